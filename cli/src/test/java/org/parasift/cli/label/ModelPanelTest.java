package org.parasift.cli.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.cli.Run;
import org.parasift.cli.command.training.StoryLossTest;
import org.parasift.cli.testing.Browser;
import org.parasift.io.internal.write.Csv;
import org.parasift.text.Article;

/** Checks in a real browser that the panel's scores, model and command are what it says. */
@Tag("slow")
@Tag("ci")
class ModelPanelTest {
    @TempDir
    Path folder;

    /** The user marks eight articles as off-topic, and seven on other topics as relevant, which turns the filter off. */
    @Test
    void theOriginalModelHasTheScoresOfEvaluateAndAWorseOneIsNotSaved() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        try (Served served = Served.start(labels, Stories.offTopicAndRecipes());
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 1100, 740)) {
            for (int done = 1; done <= 15; done++) {
                browser.await(Served.ACCEPTS);
                browser.press(
                        browser.value("document.getElementById('place').textContent")
                                        .contains("recipe")
                                ? "o"
                                : "r");
                browser.press("Enter");
                browser.await("document.getElementById('done').textContent === '" + done + "'");
            }
            saveModel(browser);
            assertThat(browser.value("document.getElementById('filter-off').textContent"))
                    .startsWith("Topic filter turned off, because");

            String json = Run.in(folder, "", "evaluate", labels, "--json", "-").out();
            JsonNode evaluated = new ObjectMapper().readTree(json).path("decisions");
            double f1 = evaluated.path("f1").asDouble();
            assertThat(f1).isGreaterThan(0.8);
            assertThat(browser.value("document.querySelector('.figures td').textContent"))
                    .isEqualTo(String.format(Locale.ROOT, "%.2f", f1));
            assertThat(browser.value("document.getElementById('tried').textContent"))
                    .contains("has a lower spam F1", "was not saved")
                    .doesNotContain("the same prediction");
            assertThat(served.models).isEmpty();
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void correctionsInAnUnfinishedArticleCount() throws IOException, InterruptedException {
        try (Served served = Served.start(folder.resolve("labels.csv"), Stories.onTopic());
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 1100, 740)) {
            browser.await(Served.ACCEPTS);
            browser.press("Enter");
            browser.await("document.getElementById('done').textContent === '1' && " + Served.ACCEPTS);
            browser.press("d");
            browser.await("document.querySelectorAll('#labelled li').length === 2");
            saveModel(browser);
            assertThat(served.models).as("labelled paragraphs").containsExactly("3");
            assertThat(browser.value("[...document.querySelectorAll('#labelled li')]"
                            + ".map(item => item.textContent.startsWith('unfinished'))"))
                    .isEqualTo("false,true");

            browser.press("z");
            browser.await("document.querySelectorAll('#labelled li').length === 1");
            assertThat(browser.value("document.getElementById('tried').textContent"))
                    .as("the saved model lacks this change")
                    .doesNotContain("Saved to");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void theCommandReadsTheInputAsThePageDid() throws IOException, InterruptedException {
        StringBuilder table = new StringBuilder("text,full story\n");
        for (Article article : Stories.offTopic().subList(0, 2)) {
            table.append(Csv.line(Stories.PROMPT, article.text()));
        }
        Files.writeString(folder.resolve("crawl.csv"), table);
        String command;
        try (LabelProcess label = LabelProcess.start(
                        folder, "crawl.csv", "-osite.csv", "--text-field", "full story", "--lenient", "--any-topic");
                Browser browser = Browser.open(folder, label.link, 1100, 740)) {
            browser.await(Served.ACCEPTS);
            browser.press("Enter");
            browser.await("document.getElementById('done').textContent === '1'");
            saveModel(browser);
            command = browser.value("document.querySelector('.command code').textContent");
        }
        assertThat(command)
                .isEqualTo("parasift clean -m site.psm crawl.csv --text-column 'full story' --lenient"
                        + " -o crawl.clean.csv");

        List<Object> words = new ArrayList<>(List.of("clean", "-m", folder.resolve("site.psm")));
        words.addAll(List.of(folder.resolve("crawl.csv"), "--text-column", "full story", "--to", "text"));
        assertThat(Run.in(folder, "", words.toArray()).succeeded().out())
                .as("the model has stored --any-topic")
                .contains("The striker", "Melt the butter")
                .doesNotContain(Stories.PROMPT);
    }

    @Test
    void anExistingModelIsReplacedOnlyOnRequest() throws IOException, InterruptedException {
        Path labels = folder.resolve("site.csv");
        Path model = folder.resolve("site.psm");
        Path crawl = Files.writeString(
                folder.resolve("talks.txt"), Stories.onTopic().getFirst().text());
        // This model is even from a label file of the same name.
        Files.writeString(labels, StoryLossTest.conflictingLabels());
        Run.in(folder, "", "train", labels, "-o", model, "--anyway").succeeded();
        Files.delete(labels);
        byte[] trained = Files.readAllBytes(model);
        try (LabelProcess label = LabelProcess.start(folder, crawl.toString(), "-osite.csv");
                Browser browser = Browser.open(folder, label.link, 1100, 740)) {
            browser.await(Served.ACCEPTS);
            browser.press("k");
            browser.await("!document.getElementById('try').disabled");
            saveModel(browser);
            assertThat(browser.value("document.getElementById('tried').textContent"))
                    .startsWith("Not saved yet: site.psm already exists");
            assertThat(model).hasBinaryContent(trained);

            Files.writeString(model, "written while the page was asking");
            clickAndAwaitAnswer(browser, "replace");
            assertThat(model).hasContent("written while the page was asking");

            clickAndAwaitAnswer(browser, "replace");
            assertThat(ModelFile.read(model).manifest()).containsEntry("adapted.labelled", "1");

            browser.press("d");
            browser.await("!(" + Served.TRIED + ")");
            clickAndAwaitAnswer(browser, "try");
            assertThat(ModelFile.read(model).manifest())
                    .as("the page replaces its own model without asking")
                    .containsEntry("adapted.labelled", "2");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void scoresAreCalledCrossValidatedAndClaimNothingAboutOtherText() throws IOException, InterruptedException {
        try (Served served = Served.start(folder.resolve("labels.csv"), Stories.onTopic());
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 1100, 740)) {
            for (int done = 1; done <= 4; done++) {
                browser.await(Served.ACCEPTS);
                browser.press("Enter");
                browser.await("document.getElementById('done').textContent === '" + done + "'");
            }
            saveModel(browser);
            assertThat(browser.value("document.getElementById('figure').textContent"))
                    .contains("in cross-validation");
            assertThat(browser.value("document.querySelector('.figures th').textContent"))
                    .isEqualTo("Cross-validated on 4 articles");
            assertThat(browser.value("document.getElementById('tried').textContent"))
                    .contains("both models agree on your labelled paragraphs. They can differ on other text.")
                    .doesNotContain("every row");
        }
    }

    private static void clickAndAwaitAnswer(Browser browser, String id) throws InterruptedException {
        browser.value("(document.getElementById('" + id + "').click(), document.querySelector('.totals')?.remove())");
        browser.await(Served.TRIED);
    }

    static void saveModel(Browser browser) throws InterruptedException {
        browser.press("t");
        // The button moves when new scores arrive, so a click at its coordinates could miss.
        browser.value("document.getElementById('try').click() ?? ''");
        browser.await(Served.TRIED);
    }
}
