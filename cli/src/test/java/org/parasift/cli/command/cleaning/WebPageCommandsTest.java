package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.testing.XGBoostAssumption;
import org.parasift.io.internal.json.JsonWriter;

/** The options and commands for web pages. */
class WebPageCommandsTest {
    private static final String HEADLINE = "Fähre nach Sturm wieder in Betrieb";
    private static final String FIRST =
            "Die Fähre zur Insel fährt seit Montagmorgen wieder, nachdem der Sturm den Anleger schwer beschädigt hatte.";
    private static final String SECOND =
            "Nach Angaben der Reederei warteten am Hafen mehr als zweihundert Reisende, viele davon seit dem Wochenende.";
    private static final String PAGE = """
            <!doctype html><html lang=de><title>%s</title><meta name=author content=Redaktion>
            <nav><a href=/>Startseite</a></nav><article><h1>%s</h1><p>%s</p><p>%s</p></article>
            <footer><a href=/i>Impressum</a></footer></html>
            """.formatted(HEADLINE, HEADLINE, FIRST, SECOND);

    @TempDir
    Path root;

    private Path page;

    @BeforeEach
    void writePage() throws IOException {
        page = Files.writeString(root.resolve("page.html"), PAGE);
    }

    private Run run(String command, Object... options) {
        Object[] args = new Object[options.length + 4];
        System.arraycopy(new Object[] {command, page, "-m", "built-in"}, 0, args, 0, 4);
        System.arraycopy(options, 0, args, 4, options.length);
        return Run.in(root, "", args);
    }

    @Test
    void optionsSelectWhatIsKept() {
        assertThat(run("clean").out()).contains(HEADLINE, FIRST, SECOND).doesNotContain("Startseite", "Impressum");
        assertThat(run("clean", "--body-only").out()).contains(FIRST, SECOND).doesNotContain(HEADLINE);
        assertThat(run("clean", "--text-only", "--body-only").err()).contains("cannot be combined");
    }

    @Test
    void textOnlyKeepsProseThatOnlyTheMarkupRulesOut() throws IOException {
        String teaser = "Auch im vergangenen Winter war die Fähre nach einem Sturm ausgefallen.";
        Files.writeString(
                page, PAGE.replace("<footer>", "<aside class=related><a href=/w>" + teaser + "</a></aside><footer>"));
        assertThat(run("clean").out()).contains(FIRST).doesNotContain(teaser);
        assertThat(run("clean", "--text-only").out()).contains(FIRST, teaser);
    }

    @Test
    void jsonlHasTheDeclaredMetadata() {
        assertThat(run("classify", "--to", "jsonl").out())
                .contains("\"title\": \"" + HEADLINE, "\"author\": \"Redaktion\"", "\"language\": \"de\"")
                .doesNotContain("published");
    }

    @Test
    void restoreGivesBackThePageText() throws IOException {
        Path removed = root.resolve("removed.jsonl");
        Path cleaned = Files.writeString(
                root.resolve("clean.txt"), run("clean", "--removed", removed).out());
        assertThat(Run.in(root, "", "restore", cleaned, "--removed", removed).out())
                .isEqualTo(String.join("\n\n", "Startseite", HEADLINE, FIRST, SECOND, "Impressum\n"));
    }

    @Test
    void explainDescribesMarkupFeatures() {
        assertThat(run("explain", "-p", "0", "--reasons", "200").out())
                .contains("decision DROP", "fraction of the text in links: 1  [link:text]");
    }

    @Test
    void trainsAReproducibleModelThatLearnsFromItsData() throws IOException {
        XGBoostAssumption.assumeXGBoost();
        // Unlike the built-in model, this ground truth omits the last paragraph.
        Path data = Files.writeString(
                root.resolve("pages.jsonl"),
                IntStream.range(0, 60)
                        .mapToObj(i -> new JsonWriter()
                                        .put("site", "s" + i)
                                        .put("html", PAGE)
                                        .put("body", FIRST) + "\n")
                        .collect(Collectors.joining()));
        Path model = root.resolve("own.psm");
        Path again = root.resolve("again.psm");
        assertThat(Run.in(root, "", "train-markup", data, "-o", model).code()).isZero();
        assertThat(Run.in(root, "", "train-markup", data, "-o", again).code()).isZero();
        assertThat(again).hasSameBinaryContentAs(model);
        assertThat(run("clean", "--markup-model", model).out())
                .contains(HEADLINE, FIRST)
                .doesNotContain(SECOND);
    }

    @Test
    void trainingNamesTheLineThatLacksAField() throws IOException {
        Path data = Files.writeString(root.resolve("pages.jsonl"), "\n{\"html\": \"<p>x\"}\n");
        assertThat(Run.in(root, "", "train-markup", data, "-o", root.resolve("m.psm"))
                        .err())
                .contains("pages.jsonl:2", "body");
    }
}
