package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables below, a slash is a line feed and a tilde is a carriage return. */
class TableOutputTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        url,text,n/a,"Talks/Advert",007/b,,1/          => url,text,n/a,"Talks/",007/b,,1/
        ;body;n~/0;"Advert/Talks, é";"x;y"~/~/         => ;body;n~/0;Talks, é;"x;y"~/
        Export//"id","text"/"1","Talks ""go"" on"      => id,text/1,"Talks ""go"" on"/
        text/Advert/Talks/                             => text/""/Talks/
        id,text/                                       => id,text/
        id,text/1,Talks,extra/2,Advert/                => id,text/1,Talks,extra/2,/
        article,paragraph,text/a,0,Talks/b,0,Talks/a,1,Advert/a,2,/ => article,paragraph,text/a,0,Talks/a,1,/a,2,/b,0,Talks/
        """)
    void aTableIsCleanedAndRestored(String table, String expected) throws IOException {
        for (String charset : List.of("UTF-8", "windows-1252")) {
            Path in = Files.writeString(root.resolve("in.csv"), lines(table), Charset.forName(charset));
            assertThat(roundTrip(in, "out.csv")).isEqualTo(lines(expected));
            roundTrip(in, "out.tsv");
            roundTrip(in, "out.jsonl");
        }
    }

    @Test
    void jsonlKeepsEveryColumnAsWellAsIdAndText() throws IOException {
        Path in = Files.writeString(root.resolve("in.csv"), lines("\uFEFF,n,n,body/0,1,2,Talks/"));
        assertThat(roundTrip(in, "out.jsonl").replace('"', '\''))
                .startsWith(
                        "{'Unnamed: 0': '0', 'n': '1', 'n.1': '2', 'body': 'Talks', 'id': 'in:1', 'text': 'Talks', ");
        assertThat(roundTrip(in, "out.csv")).isEqualTo(Files.readString(in));
    }

    @Test
    void jsonFieldsBecomeColumns() throws IOException {
        Path in = json("{'a': [{'n': 1.50, 'text': 'Talks', 'tags': [1]}], 'b': [{'text': 'Advert', 'n': null}]}/");
        assertThat(roundTrip(in, "out.csv")).isEqualTo(lines("n,text,tags/1.50,Talks,[1]/,,/"));
        roundTrip(in, "out.jsonl");
        assertThat(clean(json("{'text': 'A'}/{'text': 'B', 'new': 1}"), "x.csv").err())
                .contains("column 'new'");
        assertThat(root.resolve("x.csv")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{'parasift': {'a': ','},/ 'text': 'Advert'}", "{'text': 'Advert', 'parasift': {'a': [1, 2]}}"})
    void anEarlierResultIsReplacedAndRestored(String record) throws IOException {
        assertThat(roundTrip(json(record), "out.jsonl")).containsOnlyOnce("\"parasift\"");
    }

    @Test
    void aResumedRunWritesOneHeaderAndACompleteReport() {
        String table = "id,text\n" + "1,Talks\n".repeat(200);
        Path out = root.resolve("out.csv");
        Path report = root.resolve("r.html");
        Object[] command = {"clean", "-", "--from=csv", "--keep=talks", "-o", out, "--resume", "--report", report};
        Run.interrupted(root, table, 800, command);
        assertThat(root.resolve("out.csv.resume")).exists();
        assertThat(Run.in(root, table, command).code()).isZero();
        assertThat(out).hasContent(table);
        assertThat(report).content().contains("from 200 articles");
    }

    private String roundTrip(Path in, String name) throws IOException {
        Run cleaned = clean(in, name);
        Run restored = Run.in(
                root, "", "restore", root.resolve(name), "--removed", root.resolve("log"), "-o", root.resolve("again"));
        assertThat(restored.code()).as(cleaned.err() + restored.err()).isZero();
        assertThat(root.resolve("again")).as(name).hasSameBinaryContentAs(in);
        return Files.readString(root.resolve(name));
    }

    private Run clean(Path in, String name) {
        return Run.in(
                root,
                "",
                "clean",
                in,
                "--keep=talks",
                "--drop=advert",
                "-o",
                root.resolve(name),
                "--removed",
                root.resolve("log"));
    }

    private Path json(String text) throws IOException {
        return Files.writeString(root.resolve("in.json"), lines(text).replace('\'', '"'));
    }

    private static String lines(String text) {
        return text.replace('/', '\n').replace('~', '\r');
    }
}
