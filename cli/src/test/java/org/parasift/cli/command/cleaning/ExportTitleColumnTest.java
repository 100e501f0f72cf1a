package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.cli.Run;
import org.parasift.io.ArticleIO;
import org.parasift.io.Documents;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.document.ReadOptions;

/** Tests where {@code classify} writes the headlines of press exports. */
class ExportTitleColumnTest {
    private static final Path DOWNLOADS =
            Run.PROJECT.resolve("docs/examples/downloads").toAbsolutePath();
    private static final Path FACTIVA = DOWNLOADS.resolve("Factiva.html");
    private static final String HEADER = "article,index,start,end,label,probability,decision,text";
    private static final String TITLE = "Border talks resume";
    private static final String STORY = "Envoys of both governments met in Geneva on Monday to discuss a ceasefire.";
    private static final String PAGE = "<html><title>A page</title><body><p>" + STORY + "</p></body></html>";

    @TempDir
    Path root;

    @Test
    void theTitleKeepsItsPosition() {
        assertThat(out("classify", FACTIVA))
                .startsWith(HEADER + ",title,reason\nFactiva.html:1,0,0,107,")
                .contains(",Sign up for our newsletter.," + TITLE + ",\n");
        assertThat(out("classify", FACTIVA, "--to", "tsv", "--segments", "--keep", "newsletter"))
                .contains("\ttext\treason\ttitle\n", "\tphrase: newsletter\t" + TITLE + "\n");
    }

    @Test
    void textOutputHasTheTitleAfterTheId() {
        assertThat(out("classify", FACTIVA, "--to", "text")).startsWith("Factiva.html:1  (" + TITLE + ")\n    0  ");
    }

    @Test
    void aTitleIsQuotedAndEscaped() throws IOException {
        Path file = write("a.html", Files.readString(FACTIVA).replace(TITLE, "=1+1, \"they\" say"));
        assertThat(out("classify", file, "--csv-safe")).contains(",\"'=1+1, \"\"they\"\" say\",\n");
    }

    @Test
    void otherInputsGetNoColumn() throws IOException {
        Path notes = write("notes.rtf", "{\\rtf1 " + STORY + "}");
        Path records = write("a.jsonl", "{\"title\": \"A record\", \"text\": \"" + STORY + "\"}\n");
        Path textExport = DOWNLOADS.resolve("ProQuestDocuments.txt");
        assertThat(out("classify", write("a.html", PAGE), notes, records, textExport))
                .startsWith(HEADER + ",reason\n")
                .contains("Ceasefire talks open in Geneva");
        assertThat(out("classify", write("empty.csv", "id,text\n"))).isEqualTo(HEADER + ",reason\n");
    }

    @Test
    void anExportAfterOtherFilesGivesEveryRowTheColumn() throws IOException {
        write("in/a.html", PAGE);
        write("in/b.txt", STORY);
        write("in/c.docx", "PK\3\4word/damaged");
        try (OutputStream zipped = new GZIPOutputStream(Files.newOutputStream(root.resolve("in/d.html.gz")))) {
            Files.copy(FACTIVA, zipped);
        }
        Run run = Run.in(root, "", "classify", root.resolve("in"), "--to", "tsv");
        assertThat(run.out()).contains("\tA page\t", STORY + "\t\t", "\tERROR\t", "\t" + TITLE + "\t\n");
        assertThat(run.out().lines())
                .allSatisfy(row -> assertThat(row.split("\t", -1)).hasSize(10));
        assertThat(run.err()).containsOnlyOnce("c.docx").doesNotContain("lacks the headlines");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "windows-1252"})
    void aLaterExportIsFoundInAnotherCharset(String charset) throws IOException {
        Path file =
                Files.write(root.resolve("b.html"), Files.readString(FACTIVA).getBytes(Charset.forName(charset)));
        assertThat(out("classify", write("a.txt", STORY), file)).contains("," + TITLE + ",\n");
    }

    @Test
    void theHeadlineOfAPipedExportFollowsItsParagraphs() throws IOException {
        Run run = Run.in(root, Files.readString(FACTIVA), "classify", "-").succeeded();
        assertThat(run.out())
                .startsWith(HEADER + ",reason\n-:1,0,0,107,")
                .contains("newsletter.,\n-:1,4,0,0,on-topic,1.000000,KEEP," + TITLE
                        + ",headline of a press export\n-:2,0,")
                .contains("-:3,2,0,0,spam,1.000000,DROP,Choir to open");
    }

    @Test
    void aPipedExportUsesTheColumnThatAFileAdds() throws IOException {
        Run run = Run.in(root, Files.readString(FACTIVA), "classify", "-", FACTIVA)
                .succeeded();
        assertThat(run.out()).startsWith(HEADER + ",title,reason\n");
        assertThat(run.out().lines().filter(row -> row.startsWith("-:1,")))
                .hasSize(4)
                .allMatch(row -> row.endsWith(TITLE + ","));
    }

    @ParameterizedTest
    @CsvSource({"--keep, 'on-topic,1.000000,KEEP'", "--drop, 'spam,1.000000,DROP'"})
    void aHeadlineThatAPhraseMatchesGetsARow(String option, String prediction) {
        assertThat(out("classify", FACTIVA, option, TITLE))
                .contains("\nFactiva.html:1,4,0,0," + String.join(",", prediction, TITLE, "phrase: " + TITLE, TITLE));
        assertThat(out("classify", FACTIVA, option, TITLE, "--to", "labels"))
                .isEqualTo(out("classify", FACTIVA, "--to", "labels"));
    }

    @Test
    void theJavaApiWritesTheSameTable() throws IOException {
        Path in = Objects.requireNonNull(write("in/a.txt", STORY).getParent());
        Files.copy(FACTIVA, in.resolve("b.html"));
        assertThat(predictions(ArticleIO.open(in))).contains(TITLE).isEqualTo(out("classify", in));
        assertThat(predictions(ArticleIO.open(Files.newInputStream(FACTIVA), "-", ReadOptions.DEFAULT)))
                .contains(TITLE);
    }

    @Test
    void aResumedRunKeepsItsColumns() throws IOException {
        write("in/a.txt", STORY);
        write("in/blank.html", "<html></html>");
        Files.copy(FACTIVA, root.resolve("in/c.html"));
        Path table = root.resolve("predictions.csv");
        String[] classify = {"classify", root.resolve("in").toString(), "-o", table.toString(), "--resume"};
        Run.interruptAtMessage(root, "blank.html", classify);
        assertThat(table).doesNotExist();
        Run.in(root, "", (Object[]) classify);
        assertThat(table)
                .content()
                .contains(TITLE)
                .isEqualTo(Run.in(root, "", "classify", root.resolve("in")).out());
    }

    private static String predictions(Documents documents) throws IOException {
        StringBuilder table = new StringBuilder();
        try (documents) {
            ArticleIO.writePredictions(documents, ArticleCleaner.builtIn(), PredictionFormat.CSV, table);
        }
        return table.toString();
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    private String out(Object... arguments) {
        return Run.in(root, "", arguments).succeeded().out();
    }
}
