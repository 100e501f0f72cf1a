package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.cli.Run;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.OutputTarget;

/** In the tables below, a slash is a line feed and a tilde is a carriage return. */
class TableOutputTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        url,text,n/a,"Talks/Advert",007/b,,1/          => url,text,n/a,"Talks/",007/b,,1/
        ;body;n~/0;"Advert/Talks, é";"x;y"~/~/         => ;body;n~/0;"Talks, é";"x;y"~/~/
        Export//"id","text"/"1","Talks ""go"" on"      => Export//"id","text"/"1","Talks ""go"" on"
        text/Advert/Talks/                             => text/""/Talks/
        id,text/                                       => id,text/
        html,markdown/,"Talks/Advert"/Advert,Advert/   => html,markdown/,"Talks/"/,Advert/
        id,text/1,Talks,extra/2,Advert/                => id,text/1,Talks,extra/2,/
        article,paragraph,text/a,0,Talks/b,0,Talks/a,1,Advert/a,2,/ => article,paragraph,text/a,0,Talks/b,0,Talks/a,1,/a,2,/
        """)
    @Tag("slow")
    @Tag("ci")
    void aTableIsCleanedAndRestored(String table, String expected) throws IOException {
        for (String charset : List.of("UTF-8", "windows-1252", "UTF-16", "x-UTF-16LE-BOM")) {
            if (charset.contains("16") && table.equals("id,text/")) {
                continue; // no record carries the charset
            }
            Path in = Files.writeString(root.resolve("in.csv"), lines(table), Charset.forName(charset));
            assertThat(roundTrip(in, "out.csv", option(charset))).isEqualTo(lines(expected));
            roundTrip(in, "out.tsv", option(charset));
            roundTrip(in, "out.jsonl", option(charset));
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

    /** The percent sign is the text. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'markdown': '%', 'html': null, 'metadata': {'title': 'T'}}",
                "{'success': true, 'data': {'markdown': '%', 'links': ['a'], 'metadata': {'title': 'T'}}}",
                "{'url': 'a', 'markdown': {'raw_markdown': '%', 'fit_markdown': 'Advert'}}",
                "{'code': 200, 'data': {'title': 'T', 'url': 'a', 'content': '%'}}",
                "{'pageContent': '%', 'metadata': {}}",
                "{'lc': 1, 'id': ['langchain', 'Document'], 'kwargs': {'page_content': '%', 'type': 'Document'}}",
            })
    void aCrawlersRecordKeepsItsShape(String record) throws IOException {
        Path in = json(record.replace("%", "Advert\\nTalks"));
        String cleaned = record.substring(0, record.length() - 1).replace("%", "Talks");
        assertThat(roundTrip(in, "out.jsonl").replace('"', '\'')).startsWith(cleaned + ", 'parasift': ");
    }

    @Test
    void aNullInPlaceOfTheFirstNestedTextKeepsLaterColumns() throws IOException {
        Path in = json("{'body': null}\n{'body': {'text': 'Talks', 'n': 1}}");
        assertThat(roundTrip(in, "out.csv"))
                .isEqualTo(lines("text,body/,/Talks,\"{\"\"text\"\": null, \"\"n\"\": 1}\"/"));
    }

    @Test
    void jsonFieldsBecomeColumns() throws IOException {
        Path in = json("{'a': [{'n': 1.50, 'text': 'Talks', 'tags': [1]}], 'b': [{'text': 'Advert', 'n': null}]}/");
        assertThat(roundTrip(in, "out.csv")).isEqualTo(lines("n,text,tags/1.50,Talks,[1]/,,/"));
        roundTrip(in, "out.jsonl");
        assertThat(roundTrip(json("{'text': 'Talks'}/{'new': 1, 'text': 'Talks'}"), "x.csv"))
                .isEqualTo(lines("text,new/Talks,/Talks,1/"));
    }

    @Test
    void aNestedTextMovesToItsOwnColumn() throws IOException {
        assertThat(roundTrip(json("{'doc': {'body': 'Talks\\nAdvert', 'n': 1}}"), "x.csv"))
                .doesNotContain("Advert")
                .contains("null", "Talks");
    }

    @Test
    void aTableInOneObjectIsRestoredFromCsv() throws IOException {
        clean(json("{'n': [1, 2], 'text': ['Talks\\nAdvert', 'Advert']}"), "out.csv");
        assertThat(Run.in(root, "", "restore", root.resolve("out.csv"), "--removed", root.resolve("log"))
                        .out())
                .isEqualTo("{\"n\": [1, 2], \"text\": [\"Talks\\nAdvert\", \"Advert\"]}");
    }

    @Test
    void aNewFieldOnAPipeIsRefused() {
        Run run = Run.in(
                root, "{\"text\": \"A\"}\n{\"text\": \"B\", \"new\": 1}", "clean", "-", "-o", root.resolve("x.csv"));
        assertThat(run.err()).contains("column 'new'");
        assertThat(root.resolve("x.csv")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "''", "' '", "NaN", "[]"})
    void aMissingJsonTextPassesThrough(String value) throws IOException {
        for (String field : List.of("text", "body")) {
            String empty = "{'" + field + "': " + value + ", 'n': 1";
            Path in = json(empty + "}/{'" + field + "': 'Talks', 'n': 2}/" + empty + "}/");
            assertThat(clean(in, "out.jsonl").code()).isZero();
            assertThat(roundTrip(in, "out.jsonl").replace('"', '\'').lines())
                    .filteredOn(line -> line.startsWith(empty))
                    .hasSize(2);
            assertThat(roundTrip(in, "out.csv").replace(" ", "")).isEqualTo(lines(field + ",n/,1/Talks,2/,1/"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
    void jsonIsRestoredInItsCharset(String charset) throws IOException {
        String json = lines("[{'text': 'Talks in the café'},~/ {broken/ {'text': 'Advert'}]~/")
                .replace('\'', '"');
        roundTrip(
                Files.writeString(root.resolve("in.json"), json, Charset.forName(charset)),
                "out.jsonl",
                option(charset));
    }

    @Test
    void htmlInPlainTextIsConvertedAndRestored() throws IOException {
        Path in =
                Files.writeString(root.resolve("in.txt"), "Talks <Laughs> if a < b\n<p>Talks go on</p><p>Advert</p>\n");
        assertThat(roundTrip(in, "out.txt").lines())
                .filteredOn(line -> !line.isEmpty())
                .containsExactly("Talks <Laughs> if a < b", "Talks go on");
        roundTrip(in, "out.csv");
        roundTrip(in, "out.jsonl");
        String prose = "Talks use <b>bold</b>, the <br> tag and the </p> tag\n";
        assertThat(roundTrip(Files.writeString(in, prose), "out.txt")).isEqualTo(prose);
    }

    @Test
    void aBlankParagraphRowIsNotReportedAsSkipped() throws IOException {
        Path in = Files.writeString(root.resolve("in.csv"), lines("article,paragraph,text/a,0,Talks/a,1,/"));
        assertThat(clean(in, "out.csv").succeeded().err()).doesNotContain("skipped");
        assertThat(root.resolve("out.csv")).hasSameTextualContentAs(in);
    }

    @Test
    void aWorkbookNameIsRefused() throws IOException {
        assertThat(clean(json("{'text': 'Talks'}"), "out.xlsx").code()).isEqualTo(2);
        assertThat(root.resolve("out.xlsx")).doesNotExist();
    }

    @Test
    void skippingARecordKeepsItsWaitingRows() throws IOException {
        Path in = Files.writeString(
                root.resolve("in.csv"), lines("article,paragraph,text/a,0,Talks/b,0,Talks/a,1,Talks on/"));
        ArticleCleaner cleaner = ArticleCleaner.builtIn();
        List<String> last = new ArrayList<>();
        for (boolean resumed : List.of(false, true)) {
            CleanedRecords records = writer(OutputFormat.CSV);
            try (InputDocuments documents = InputDocuments.open(in, ReadSettings.DEFAULT)) {
                InputDocument.Text first = (InputDocument.Text) documents.next();
                InputDocument.Text second = (InputDocument.Text) documents.next();
                if (resumed) {
                    records.skip(first, text -> cleaner.clean(text.article()));
                } else {
                    var _ = records.prepare(first, cleaner.clean(first.article()), "", Optional.empty())
                            .get();
                }
                last.add(records.prepare(second, cleaner.clean(second.article()), "", Optional.empty())
                        .get()
                        .text());
            }
        }
        assertThat(last.get(1)).isEqualTo(last.get(0)).startsWith("b,0,").contains("\na,1,");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'parasift': {'a': ',', 'status': 'ok'},/ 'text': 'Advert'}",
                "{'text': 'Advert', 'parasift': {'status': 'ok', 'a': [1, 2]}}"
            })
    void anEarlierResultIsReplacedAndRestored(String record) throws IOException {
        assertThat(roundTrip(json(record), "out.jsonl"))
                .containsOnlyOnce("\"parasift\"")
                .doesNotContain("parasift.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "'mine'", "{'a': 1}", "{'job': {'status': 'ok'}}"})
    void aFieldNamedParasiftIsRenamed(String value) throws IOException {
        assertThat(roundTrip(json("{'parasift': " + value + ", 'text': 'Talks'}"), "out.jsonl")
                        .replace('"', '\''))
                .startsWith("{'parasift.1': " + value + ", 'text': 'Talks', 'parasift': {");
    }

    @Test
    void aRenamedFieldGetsANameThatIsFree() throws IOException {
        assertThat(roundTrip(json("{'parasift': 7, 'parasift.1': 8, 'text': 'Talks'}"), "out.jsonl"))
                .startsWith("{\"parasift.2\": 7, \"parasift.1\": 8, ");
    }

    @Test
    void whatAWrapperHoldsBesidesArticlesIsReported() throws IOException {
        Path in = json("{'feeds': [{'site': 'a', 'articles': [{'text': 'Talks'}]}], 'more': ['Envoys meet in Oman']}");
        assertThat(clean(in, "out.jsonl").err())
                .contains("'site': fields outside the articles", "'more': a text in an unrecognized field");
    }

    @Test
    void anEmptyXmlRowPassesThrough() throws IOException {
        Path in = Files.writeString(
                root.resolve("in.xml"), "<data><row><text>Talks</text></row><row><text/></row></data>");
        assertThat(clean(in, "out.csv").code()).isZero();
        assertThat(root.resolve("out.csv")).content().endsWith("in:2,\n");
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
        assertThat(report).content().contains("Read 200 articles");
    }

    /** Names a charset that has no byte order mark. */
    private static String[] option(String charset) {
        return charset.startsWith("windows") ? new String[] {"--encoding=" + charset} : new String[0];
    }

    private String roundTrip(Path in, String name, String... options) throws IOException {
        Run cleaned = clean(in, name, options);
        Run restored = Run.in(
                root, "", "restore", root.resolve(name), "--removed", root.resolve("log"), "-o", root.resolve("again"));
        assertThat(restored.code()).as(cleaned.err() + restored.err()).isZero();
        assertThat(root.resolve("again")).as(name).hasSameBinaryContentAs(in);
        return Files.readString(root.resolve(name));
    }

    private Run clean(Path in, String name, String... options) {
        Stream<Object> words = Stream.of(
                "clean",
                in,
                "--keep=talks",
                "--drop=advert",
                "-o",
                root.resolve(name),
                "--removed",
                root.resolve("log"));
        return Run.in(root, "", Stream.concat(words, Stream.of(options)).toArray());
    }

    private Path json(String text) throws IOException {
        return Files.writeString(root.resolve("in.json"), lines(text).replace('\'', '"'));
    }

    private static String lines(String text) {
        return text.replace('/', '\n').replace('~', '\r');
    }

    private static CleanedRecords writer(OutputFormat format) {
        OutputTarget target = new OutputTarget(format, OutputTarget.Choice.OPTION, OutputTarget.Scope.SEVERAL_FILES);
        return new CleanedRecords(new CleanedRecords.Options(target, false, false, false, false), false);
    }
}
