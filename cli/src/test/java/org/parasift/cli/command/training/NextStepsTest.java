package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** A training run says what it gained, and a usual mistake gets a next step. */
class NextStepsTest {
    private static final Path SECTIONS = Run.PROJECT.resolve("docs/examples/sections.csv");

    @TempDir
    Path folder;

    private Run run(Object... arguments) {
        return Run.in(folder, "", arguments);
    }

    private Run train(Object... arguments) {
        List<Object> all = new ArrayList<>(List.of("train", "-o", folder.resolve("m.psm")));
        all.addAll(List.of(arguments));
        return run(all.toArray());
    }

    @Test
    void theLastLinesGiveTheResult() {
        Run run = train(Run.PROJECT.resolve("seeds")).succeeded();
        assertThat(run.err()).contains("fine-tuning").doesNotContain(" 0 %", "by site");
        assertThat(run.out()).containsPattern("\ngain {6}.*\n(.*\n)*next {6}.*parasift label.*\nuse it {4}.*\n$");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void labelsThatNoModelCanFollowAreCountedWithAnExample() throws IOException {
        Path labels = Files.writeString(folder.resolve("labels.csv"), StoryLossTest.conflictingLabels());
        assertThat(train(labels, "--any-topic", "--anyway").succeeded().out().replaceAll("\n {10}", " "))
                .containsPattern(
                        "missed {4}\\d+ labels? with the opposite label on the same text.* 'a\\d+', paragraph 1, '")
                .containsPattern("\nlabels {4}followed: \\d+ of 20 for spam, \\d+ of 28 for story \\(built-in: ")
                .contains("Give both paragraphs the same label");
    }

    /** Writes short articles whose middle paragraph is one kind of spam, which a model from scratch learns at once. */
    private Path notices(String storyLabel, String noticeLabel, String notice) throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (String country : List.of("Armenia", "Sudan", "Serbia", "Pakistan", "Colombia", "Lebanon")) {
            rows.append("""
                    %1$s,0,%2$s,The army of %1$s left the border after %1$s had agreed to a ceasefire.
                    %1$s,1,%3$s,%4$s
                    %1$s,2,%2$s,Sanctions on %1$s will end if %1$s resumes the peace talks.
                    """.formatted(country, storyLabel, noticeLabel, notice.formatted(rows.length())));
        }
        return Files.writeString(folder.resolve("notices.csv"), rows);
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void aFewArticlesDoNotReplaceWhatTheBuiltInModelKnows() throws IOException {
        assertThat(train(notices("on-topic", "spam", "Lane %d of the ring road is closed for resurfacing tonight."))
                        .succeeded()
                        .out())
                .contains("chosen    fine-tuned")
                .doesNotContain("reversed", "missed");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void reversedLabelsAreRefused() throws IOException {
        Run run = train(notices("spam", "on-topic", "Sign up for our newsletter and get %d stories free."));

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("the labels seem reversed", "--anyway");
        assertThat(run.out()).endsWith("wrote     nothing\n").doesNotContain("gain");
        assertThat(folder.resolve("m.psm")).doesNotExist();
    }

    @Test
    void articlesWithOnlySpamLabelsNeedStoryLabelsToo() throws IOException {
        assertThat(train(notices("", "spam", "Offer %d")).err()).contains("also label the story paragraphs");
        Path menu = Files.writeString(
                folder.resolve("menu.csv"), "article,paragraph,label,kind,text\na,0,spam,promo,Subscribe\n");
        assertThat(train(menu).err()).contains("also label the story paragraphs");
    }

    @Test
    void aUsefulModelHasAGainButIsNotScoredSilentlyOnItsOwnTable() {
        assertThat(train(SECTIONS).succeeded().out())
                .contains("\ngain      macro F1 +")
                .doesNotContain("GUESSING");
        assertThat(run("evaluate", SECTIONS, "-m", folder.resolve("m.psm"))
                        .succeeded()
                        .out())
                .contains("warning: the model was trained on these texts");
    }

    @Test
    void swappedColumnsAreNamedAsTheCause() {
        assertThat(train(SECTIONS, "--text-column", "label", "--label-column", "text")
                        .err())
                .contains("as in a column of ids", "--label-column and --text-column");
        assertThat(folder).isEmptyDirectory();
        assertThat(train(SECTIONS, "--text-column", "label", "--label-column", "text", "--anyway")
                        .succeeded()
                        .out())
                .contains("NO BETTER THAN GUESSING", "texts and labels may be swapped", "\ngain      none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"article.txt", "page.html"})
    void anUnlabelledFolderPointsToTheLabellingPage(String name) throws IOException {
        Path crawl = Files.createDirectory(folder.resolve("crawl"));
        Files.writeString(crawl.resolve(name), "Talks resume\n");
        assertThat(train(crawl).err()).contains("parasift label");
    }

    @Test
    void anUnlabelledTablePointsToTheLabellingPage() {
        assertThat(train(Run.PROJECT.resolve("docs/examples/unlabelled.csv")).err())
                .contains("parasift label");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void aTextInPlaceOfAFilePointsToStandardInput(int sentences) {
        assertThat(run("classify", "The ministers met in Geneva. ".repeat(sentences))
                        .err())
                .contains("standard input");
        assertThat(run("classify", "my article.txt").err())
                .contains("no such file")
                .doesNotContain("standard input");
    }
}
