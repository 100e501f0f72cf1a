package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.SiteSamples.ARTICLES;
import static org.parasift.cli.testing.SiteSamples.FOOTER;
import static org.parasift.cli.testing.SiteSamples.footers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ModelFile;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.testing.Samples;
import org.parasift.cli.testing.SiteSamples;

/** Tests {@code --templates} and {@code --drop-threshold} in the commands that take them. */
class TemplateOptionsTest {
    @TempDir
    Path root;

    private Path input;
    private Path templates;

    @BeforeEach
    void writeFiles() throws IOException {
        input = Files.writeString(root.resolve("a.jsonl"), SiteSamples.jsonl());
        templates = Files.writeString(root.resolve("t.csv"), SiteSamples.templates("news.example", "drop"));
    }

    private Run run(Object... arguments) {
        Run run = Run.in(root, "", arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    @Test
    void cleanRemovesALineOnlyOnItsSite() {
        assertThat(footers(run("clean", input).out())).isEqualTo(ARTICLES + 1);
        Run run = run("clean", input, "--templates", templates);
        assertThat(footers(run.out())).isOne();
        assertThat(run.err()).contains("templates removed 12 lines").doesNotContain("t.csv");
    }

    @Test
    void classifyAndExplainGiveTheReason() {
        assertThat(run("classify", input, "--templates", templates, "--to=jsonl", "--details")
                        .out())
                .contains("\"reason\": \"in 58 of 60 articles of this site\"");
        assertThat(run("explain", input, "--templates", templates, "--id=3", "-p=5")
                        .out())
                .contains("decision DROP\ndropped by a template for news.example: in 58 of 60 articles of this site\n");
    }

    @Test
    void singleLinesAreMatchedByTemplatesForEverySite() throws IOException {
        String line = "The foreign ministers of Peru and Ecuador signed a border agreement in Lima on Monday.";
        Files.writeString(templates, "line,decision\n" + line + ",drop\n");
        assertThat(Run.in(root, line, "classify", "-", "--from=lines", "--to=labels")
                        .out())
                .isEqualTo("on-topic\n");
        assertThat(Run.in(root, line, "classify", "-", "--from=lines", "--to=labels", "--templates", templates)
                        .out())
                .isEqualTo("spam\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"site.csv", "url.csv", "site.jsonl", "url.jsonl"})
    void evaluateUsesTheSameSiteAsClean(String name) throws IOException {
        Path data = labelled(name);
        JsonNode scores = new ObjectMapper()
                .readTree(run("evaluate", data, "--templates", templates, "--json=-")
                        .out());
        assertThat(scores.path("decisions").path("dropped").asInt()).isEqualTo(ARTICLES);
        assertThat(scores.path("decisions").path("droppedSpam").asInt()).isEqualTo(ARTICLES);
        assertThat(footers(run("clean", data, "--templates", templates).out())).isOne();
    }

    @Test
    void evaluateAppliesARowForAnArchive() throws IOException {
        Path data = labelled("url.csv");
        Files.writeString(data, Files.readString(data).replace("https://www.news.", "https://archive.ph/newest/news."));
        Files.writeString(templates, SiteSamples.templates("archive.ph", "drop"));
        Run run = run("evaluate", data, "--templates", templates, "--json=-");
        JsonNode scores = new ObjectMapper().readTree(run.out());
        assertThat(scores.path("decisions").path("dropped").asInt()).isEqualTo(ARTICLES);
        assertThat(run.err()).doesNotContain("t.csv");
    }

    /** Labels the footer as spam on its own site only. The file's name starts with the field that gives the site. */
    private Path labelled(String name) throws IOException {
        String field = name.substring(0, name.indexOf('.'));
        boolean json = name.endsWith("jsonl");
        String format = json
                ? "{\"article\":\"a%d\",\"paragraph\":%d,\"label\":\"%s\",\"" + field + "\":\"%s\",\"text\":\"%s\"}\n"
                : "a%d,%d,%s,%s,\"%s\"\n";
        StringBuilder rows = new StringBuilder(json ? "" : "article,paragraph,label," + field + ",text\n");
        for (int i = 0; i <= ARTICLES; i++) {
            List<String> lines = SiteSamples.article(i).lines().toList();
            for (int p = 0; p < lines.size(); p++) {
                String label = i < ARTICLES && lines.get(p).equals(FOOTER) ? "spam" : "on-topic";
                rows.append(format.formatted(
                        i, p, label, SiteSamples.url(i < ARTICLES ? "news" : "other", i), lines.get(p)));
            }
        }
        return Files.writeString(root.resolve(name), rows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"clean", "classify", "explain", "evaluate"})
    void sitesThatCannotMatchAreReported(String command) throws IOException {
        Files.writeString(templates, SiteSamples.templates("News Example", "drop"));
        assertThat(run(command, labelled("url.csv"), "--templates", templates).err())
                .contains("t.csv: none of its sites is in the input", "'news example'", "'news.example'");
        assertThat(run(command, labelled("note.csv"), "--templates", templates).err())
                .contains("not applied to 13 articles without a site");
    }

    @Test
    void aTunedModelStoresTheTemplatesAndAFileAddsToThem() throws IOException {
        Path model = root.resolve("tuned.psm");
        run("tune", labelled("site.csv"), "--cost=fp=1,fn=1", "--anyway", "--templates", templates, "-o", model);
        assertThat(footers(run("clean", input, "-m", model).out())).isOne();
        Files.writeString(templates, SiteSamples.templates("other.example", "drop"));
        assertThat(run("clean", input, "-m", model, "--templates", templates).out())
                .doesNotContain(FOOTER);
    }

    @Test
    void aClientCanSendASiteOrAUrlWithEachText() {
        String page = Base64.getEncoder()
                .encodeToString(SiteSamples.page(3, SiteSamples.url("news", 3)).getBytes(StandardCharsets.UTF_8));
        String requests = SiteSamples.record(0, "\"site\":\"news.example\",\"request\":{\"details\":true},")
                + SiteSamples.record(1, "\"site\":\"" + SiteSamples.url("news", 1) + "\",")
                + SiteSamples.record(2, "\"url\":\"" + SiteSamples.url("news", 2) + "\",")
                + "{\"text\":\"" + page + "\",\"request\":{\"page\":true,\"details\":true}}\n";
        Run run =
                Run.in(root, requests, "clean", "-", "--to=jsonl", "--request-field=request", "--templates", templates);
        assertThat(run.err()).contains("templates removed 4 lines").doesNotContain("t.csv");
        assertThat(run.lines()[3]).contains("in 58 of 60 articles of this site");
    }

    @Test
    void aBadTemplateFileIsAnInputErrorAndIsNotOverwritten() throws IOException {
        assertThat(Run.in(root, "", "clean", input, "--templates", templates, "-o", templates)
                        .err())
                .contains("would overwrite the input");
        Files.writeString(templates, SiteSamples.templates("a", "remove"));
        Run run = Run.in(root, "", "clean", input, "--templates", templates);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).endsWith("t.csv:2: decision 'remove' (expected drop, keep or auto)\n");
    }

    @Test
    void theDropThresholdMovesDecisionsButNotTheTopicFilter() {
        assertThat(Run.in(root, Samples.csv(), "clean", "-", "--from=csv")
                        .succeeded()
                        .out())
                .doesNotContain(Samples.TEASER);
        assertThat(Run.in(root, Samples.csv(), "clean", "-", "--from=csv", "--drop-threshold=1")
                        .out())
                .contains(Samples.TEASER)
                .doesNotContain("striker");
        assertThat(run("explain", input, "--id=0", "--drop-threshold=0.5").out())
                .contains("drop from 0.5");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void aFineTunedModelKeepsTheDropThreshold() throws IOException {
        Path file = root.resolve("own.psm");
        run("train", Run.SEEDS, "--drop-threshold=0.55", "-o", file);
        assertThat(ModelFile.read(file).policy().drop()).isEqualTo(0.55);
    }

    @ParameterizedTest
    @CsvSource({
        "predict - --templates t.csv, --templates applies to the lines of articles",
        "predict - --drop-threshold 0.5, --drop-threshold does not change the label",
        "classify - --to labels --drop-threshold 0.5, --drop-threshold changes decisions",
        "train - --templates t.csv, --templates does not apply to training",
        "train - --from-scratch --drop-threshold 0.5, --drop-threshold applies to fine-tuning",
        "train - --multi-label --drop-threshold 0.5, --drop-threshold",
        "tune - --min-kept 0.9 --drop-threshold 0.5, --drop-threshold cannot be combined with tune",
        "clean - --drop-threshold 7, option '--drop-threshold'"
    })
    void anOptionWithoutEffectIsRefused(String command, String message) {
        Run run = Run.in(root, "", (Object[]) command.split(" ", -1));
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains(message);
    }

    @Test
    void modelsWithoutASpamLabelAreRefused() {
        Path topics = Run.topics(root);
        Path tags = root.resolve("tags.psm");
        run("train", Run.PROJECT.resolve("docs/examples/tags.csv"), "--multi-label", "-o", tags);
        for (Path model : List.of(topics, tags)) {
            for (String option : List.of("--templates=" + templates, "--drop-threshold=0.5")) {
                Run run = Run.in(root, "", "explain", input, "-m", model, option);
                assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.UNUSABLE_MODEL);
            }
            assertThat(Run.in(root, "", "templates", input, "-m", model).code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
        }
    }

    @Test
    void helpCompletionsAndManualListTheOptions() {
        for (String command : List.of("clean --help", "completion bash", "completion fish", "man clean")) {
            assertThat(run((Object[]) command.split(" ", -1)).out().replace("\\-", "-"))
                    .contains("drop-threshold", "learn-templates");
        }
        assertThat(run("predict", "--help").out()).doesNotContain("--templates", "--drop-threshold");
    }
}
