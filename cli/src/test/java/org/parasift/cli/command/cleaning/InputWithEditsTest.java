package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Examples of files that keep their form. An apostrophe is a quotation mark, ␊ a line feed, → a tab, and R a record's results. */
class InputWithEditsTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        a.json  => {'n':{'0':1.50,'1':null},'text':{'0':'Talks\\nAdvert','1':'Advert'}} => {'n':{'0':1.50,'1':null},'text':{'0':'Talks\\n','1':''},'parasift': {'0':R,'1':R}}
        a.json  => {'columns':['text'],'index':[5,6],'data':[['Advert'],['Talks']]}     => {'columns':['text','parasift'],'index':[5,6],'data':[['',R],['Talks',R]]}
        a.json  => {'n': [1, 2], 'text': ['Advert', 'Talks']}                           => {'n': [1, 2], 'text': ['', 'Talks'], 'parasift': [R, R]}
        a.json  => {␊  'text': 'Advert'␊}                                               => {␊  'text': '',␊  'parasift': R␊}
        a.json  => [{'type':'header'},{'data':[{'text':'Advert'}]},{'rows':1}]          => [{'type':'header'},{'data':[{'text':'', 'parasift': R}]},{'rows':1}]
        a.json  => {'body':[{'type':'p','text':'<b>Talks</b><br>'},{'type':'image','alt':'Advert'},{'type':'p','text':'<i>Advert</i>'}]} => {'body':[{'type':'p','text':'<b>Talks</b><br>'},{'type':'image','alt':'Advert'},{'type':'p','text':''}], 'parasift': R}
        a.json  => {'body':[{'type':'p','children':[{'text':'Ad'},{'text':'vert','bold':true}]}]} => {'body':[{'type':'p','children':[{'text':''},{'text':'','bold':true}]}], 'parasift': R}
        a.jsonl => {'text': 'Talks a\\/b \\u00e9\\nAdvert'}␊# note␊{'text': null}␊      => {'text': 'Talks a\\/b \\u00e9\\n', 'parasift': R}␊# note␊{'text': null, 'parasift': R}␊
        a.csv   => sep=;␊id;text;␊'1'; 'Talks␊Advert' ;␊2;'Advert'␊                     => sep=;␊id;text;␊'1'; 'Talks␊' ;␊2;''␊
        a.csv   => id,text␊1,'Talks \\'now\\'␊Advert'␊                                  => id,text␊1,'Talks \\'now\\'␊'␊
        a.csv   => 'id','text'␊'1',7,'Advert'␊                                          => 'id','text'␊'1',7,''␊
        a.csv   => text␊Advert␊Talks, at last␊                                          => text␊''␊Talks, at last␊
        a.tsv   => id→text␊1→Talks 'now'\\nAdvert\\nTalks␊                              => id→text␊1→Talks 'now'\\nTalks␊
        """)
    void aFileKeepsItsFormAndCanBeCleanedAgain(String name, String content, String cleaned) throws IOException {
        Path file = write(name, content);
        Run run = clean(file, "-o", file, "--removed", root.resolve("log")).succeeded();
        assertThat(run.err()).doesNotContain("not copied");
        assertThat(read(file)).isEqualTo(cleaned);
        assertThat(shorten(clean(file).succeeded().out())).isEqualTo(cleaned);
        assertThat(restore(file)).isEqualTo(expand(content));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        [{'text':'Talks'}, null, {'url':'u'}]  => [{'text':'Talks', 'parasift': R}, null, {'url':'u', 'parasift': R}]
        [{'text':'Talks'}                      => [{'text':'Talks', 'parasift': R}, {'id': 'a:2', 'parasift': R}]␊
        [{'text':'Talks'}, // more             => [{'text':'Talks', 'parasift': R}, // more␊{'id': 'a:2', 'parasift': R}]␊
        [[{'text':'Talks'},␊{'te               => [[{'text':'Talks', 'parasift': R},␊{'id': 'a:2', 'parasift': R}]]␊
        {'text':'Talks'}␊{'te␊{'n':1}␊         => {'text':'Talks', 'parasift': R}␊{'id': 'a:2', 'parasift': R}␊{'n':1, 'parasift': R}␊
        """)
    void failedRecordsKeepTheirPlaceInValidJson(String content, String cleaned) throws IOException {
        Path out = root.resolve("out.json");
        assertThat(clean(write("a.json", content), "-o", out, "--removed", root.resolve("log"))
                        .code())
                .isEqualTo(1);
        assertThat(read(out)).isEqualTo(cleaned);
        assertThat(restore(out)).isEqualTo(expand(content));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        a.csv   => Export of March␊␊'id';'text'␊;␊␊
        a.csv   => sep=;␊id;text
        a.tsv   => Export of March␊␊id→text␊
        a.json  => [␊  // nothing new␊]
        a.json  => [[], []]␊
        a.jsonl => # nothing new␊␊
        """)
    void aFileWithoutRecordsStaysAsItIs(String name, String content) throws IOException {
        Path file = write(name, content);
        assertThat(clean(file).succeeded().out()).isEqualTo(expand(content));
        clean(file, "-o", file, "--removed", root.resolve("log")).succeeded();
        assertThat(read(file)).isEqualTo(content);
        assertThat(restore(file)).isEqualTo(expand(content));
    }

    @Test
    void aTableWithoutRowsGetsTheAddedColumnsAndIsConverted() throws IOException {
        Path table = write("a.tsv", "Export {March}␊␊id→text␊");
        assertThat(shorten(Run.in(root, "", "predict", table).out()))
                .isEqualTo("Export {March}␊␊id→text→parasift_label→parasift_probability␊");
        assertThat(clean(table, "--to", "csv").out()).isEqualTo("id,text\n");
        assertThat(clean(table, "--to", "json").out()).isEqualTo("[]\n");
    }

    /** A and B are records that stay, and X is one that is left out. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        a.json  => [A, // next␊X]            => [A // next␊]
        a.json  => [A, /* x, */ X, B]        => [A /* x, */ , B]
        a.json  => [A /* one */ , X]         => [A /* one */ ]
        a.json  => [A, /*/ , */ X]           => [A /*/ , */ ]
        a.json  => [ # first,␊X, A]          => [ # first,␊A]
        a.json  => [A, // see 'b':␊X,␊B]     => [A // see 'b':␊,␊B]
        a.jsonl => A␊# next,␊X␊B␊            => A␊# next,␊B␊
        a.jsonl => X,␊A,␊B␊                  => A,␊B␊
        """)
    void aRecordThatIsLeftOutTakesItsCommaAndNoComment(String name, String content, String cleaned) throws IOException {
        Path out = root.resolve("out-" + name);
        String input = content.replaceAll("[ABX]", "{'id': '$0', 'text': 'Talks'}");
        Path dropped = write("ids", "X");
        clean(
                        write(name, input),
                        "-o",
                        out,
                        "--removed",
                        root.resolve("log"),
                        "--drop-ids",
                        dropped,
                        "--skip-off-topic")
                .succeeded();
        assertThat(read(out)).isEqualTo(cleaned.replaceAll("[AB]", "{'id': '$0', 'text': 'Talks', 'parasift': R}"));
        assertThat(restore(out)).isEqualTo(expand(input));
    }

    @Test
    void aCommentIsNoKey() throws IOException {
        assertThat(clean(write("a.json", "[ // see 'b':␊{'text': 'Talks'}]"), "--to", "jsonl")
                        .out())
                .startsWith(expand("{'text': 'Talks', 'parasift': {'id': 'a:1'"));
    }

    @Test
    void aConversionTakesTheRecordsOutOfTheirWrapper() throws IOException {
        Path keyed = write("a.json", "{'u1': {'text': 'Talks'}, 'u2': {'text': 'Advert'}}");
        assertThat(shorten(clean(keyed, "--to", "jsonl").out()))
                .isEqualTo("{'id': 'u1', 'text': 'Talks', 'parasift': R}␊{'id': 'u2', 'text': '', 'parasift': R}␊");
        Path wrapper = write("b.json", "{'outlet': 'x', 'items': [{'text': 'Talks'}]}");
        assertThat(clean(wrapper, "--to", "csv").err())
                .contains("'outlet': fields outside the articles are not copied");
    }

    @Test
    void severalFilesKeepTheirWrappers() throws IOException {
        String wrapper = "{'outlet': 'x',␊ 'items': [{'text': 'Advert'}]}";
        String cleaned = "{'outlet': 'x', 'items': [{'text': '', 'parasift': R}]}";
        assertThat(shorten(clean(write("a.json", wrapper), write("b.json", "[" + wrapper + "]"))
                        .out()))
                .isEqualTo("[␊" + cleaned + ",␊" + cleaned + "␊]␊");
    }

    @Test
    void anOptionAsksForARegularTable() throws IOException {
        Path table = write("a.csv", "Export␊␊id,text␊'1',Advert␊id,text␊2,Talks␊");
        assertThat(clean(table, "--to", "csv").out()).isEqualTo("id,text\n1,\n2,Talks\n");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        a.csv   => id,title,text␊x,One,Advert␊                     => {'id': 'x', 'title': 'One', 'text': '', 'parasift': R}␊
        a.jsonl => {'id': 'x', 'title': 'One', 'text': 'Advert'}␊  => {'id': 'x', 'title': 'One', 'text': '', 'parasift': R}␊
        """)
    void aRowGetsAFileWithAllItsFields(String name, String content, String cleaned) throws IOException {
        clean(write(name, content), "--out-dir", root.resolve("out")).succeeded();
        assertThat(read(root.resolve("out/x.json"))).isEqualTo(cleaned);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o=out.json", "--out-dir=out"})
    void anInterruptedJsonFileIsResumed(String output) throws IOException {
        Path in = write(
                "a.json",
                "{'outlet': 'x', 'items': [{'id': 'a', 'text': 'Talks'}, {'id': 'b', 'text': 'Talks'}, {'id': 'broken'},"
                        + " {'id': 'c', 'text': 'Advert'}], 'next': 2}");
        String[] option = output.split("=", -1);
        String[] command = {
            "clean",
            in.toString(),
            option[0],
            root.resolve(option[1]).toString(),
            "--removed=" + root.resolve("log"),
            "--drop-ids=" + write("ids", "a␊b␊"),
            "--skip-off-topic",
            "--drop=Advert",
            "--resume"
        };
        Run.interruptAtMessage(root, "broken", command);
        Run.in(root, "", (Object[]) command);

        Path out = root.resolve(option[1]);
        assertThat(read(Files.isDirectory(out) ? out.resolve("a.json") : out))
                .isEqualTo(
                        "{'outlet': 'x', 'items': [{'id': 'broken', 'parasift': R}, {'id': 'c', 'text': '', 'parasift': R}],"
                                + " 'next': 2}");
        assertThat(restore(out)).isEqualTo(Files.readString(in));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'u1': {'text': 'Talks'}, 'u2': {'text': 'Talks'}, 'u3': null, 'u4': {'error': 404}}",
                "{'count': 2, 'articles': {'u1': {'text': 'Talks'}, 'u2': {'text': 'Talks'}}}"
            })
    void keysBecomeIdsInAConversion(String content) throws IOException {
        assertThat(clean(write("a.json", content), "--to", "csv").out()).isEqualTo("id,text\nu1,Talks\nu2,Talks\n");
    }

    @Test
    void jsonFilesOfOneNameStayApartInAFolder() throws IOException {
        for (String month : new String[] {"may", "june"}) {
            Files.createDirectory(root.resolve(month));
            write(month + "/a.json", "[{'id': '" + month + "', 'text': 'Talks'}]");
        }
        clean(root.resolve("may"), root.resolve("june"), "--out-dir", root.resolve("out"))
                .succeeded();
        assertThat(read(root.resolve("out/may/a.json"))).contains("'may'");
        assertThat(read(root.resolve("out/june/a.json"))).contains("'june'");
    }

    @Test
    void anObjectWithoutATextGetsAFileToo() throws IOException {
        String content = "{'id': 'a', 'text': 'Advert'}␊{'id': 'b', 'error': 404}␊";
        Path out = root.resolve("out");
        assertThat(clean(write("a.jsonl", content), "--out-dir", out, "--removed", root.resolve("log"))
                        .code())
                .isEqualTo(1);
        assertThat(read(out.resolve("b.json"))).isEqualTo("{'id': 'b', 'error': 404, 'parasift': R}␊");
        assertThat(restore(out)).isEqualTo(expand(content));
    }

    @Test
    void linesOfWrappersMayBeginWithAnEmptyPage() throws IOException {
        Path file = write("a.jsonl", "{'page': 1, 'items': []}␊{'page': 2, 'items': [{'text': 'Advert'}]}␊");
        clean(file, "--out-dir", root.resolve("out")).succeeded();
        assertThat(read(root.resolve("out/a.jsonl")))
                .isEqualTo("{'page': 1, 'items': []}␊{'page': 2, 'items': [{'text': '', 'parasift': R}]}␊");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"a.json|[{'text': 'Talks'}]", "a.csv|id,text␊1,Talks␊"})
    void theMarkOfAnotherCharsetIsNotWritten(String name, String content) throws IOException {
        Path file = Files.writeString(root.resolve(name), "\uFEFF" + expand(content), Charset.forName("UTF-16LE"));
        assertThat(clean(file).out()).contains("Talks").doesNotContain("\uFEFF");
    }

    @Test
    void theLastEmptyRowsGetTheAddedColumns() throws IOException {
        assertThat(clean(write("a.csv", "id,text␊1,Talks␊,␊id,text␊,␊"), "--mark-duplicates")
                        .out())
                .isEqualTo("id,text,parasift_duplicate_of\n1,Talks,\n,,\nid,text,parasift_duplicate_of\n,,\n");
    }

    @Test
    void aRowThatCannotBeDecodedIsWrittenOnlyWithAMark() throws IOException {
        byte[] table = "id,text\n1,Talks\n2,Talks café\n".getBytes(Charset.forName("windows-1252"));
        Path file = Files.write(root.resolve("a.csv"), table);
        Path out = root.resolve("out.csv");
        assertThat(clean(file, "-o", out, "--removed", root.resolve("log")).code())
                .isEqualTo(1);
        assertThat(out).hasContent("id,text\n1,Talks\n");
        Run.in(root, "", "restore", out, "--removed", root.resolve("log"), "-o", out);
        assertThat(out).hasBinaryContent(table);

        assertThat(Run.in(root, "", "predict", file).out()).endsWith("\n2,,ERROR,\n");
        assertThat(clean(file, "--to", "jsonl").out()).contains("\"error\"").doesNotContain("\uFFFD");
    }

    @Test
    void aFormulaAfterAnotherSeparatorIsQuoted() throws IOException {
        assertThat(clean(write("a.jsonl", "{'text': 'Talks;=1+1'}"), "--to", "csv")
                        .out())
                .isEqualTo("text\n\"Talks;=1+1\"\n");
        assertThat(Run.in(root, "", "classify", root.resolve("a.jsonl"), "--to", "csv")
                        .out())
                .contains(",\"Talks;=1+1\",");
    }

    @Test
    void aLogLineBeyondJacksonsDefaultLimitIsRestored() throws IOException {
        String content = "{'text': 'Advert',␊'image': '" + "x".repeat(21_000_000) + "'}";
        Path out = root.resolve("out.jsonl");
        clean(
                        write("a.json", content),
                        "-o",
                        out,
                        "--removed",
                        root.resolve("log"),
                        "--drop-ids",
                        write("ids", "a:1"),
                        "--skip-off-topic")
                .succeeded();
        assertThat(restore(out).equals(expand(content))).isTrue();
    }

    private Run clean(Object... arguments) {
        Stream<Object> rules = Stream.of("clean", "--keep=Talks", "--drop=Advert");
        return Run.in(root, "", Stream.concat(rules, Stream.of(arguments)).toArray());
    }

    private String restore(Path cleaned) {
        return Run.in(root, "", "restore", cleaned, "--removed", root.resolve("log"))
                .out();
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(root.resolve(name), expand(content));
    }

    private static String read(Path file) throws IOException {
        return shorten(Files.readString(file));
    }

    private static String expand(String text) {
        return text.replace('\'', '"').replace('␊', '\n').replace('→', '\t');
    }

    private static String shorten(String output) {
        return output.replaceAll("\\{\"id\": \"[^\"]*\", \"status\"(\"([^\"\\\\]|\\\\.)*+\"|[^{}\"])*+\\}", "R")
                .replace('"', '\'')
                .replace('\n', '␊')
                .replace('\t', '→');
    }
}
