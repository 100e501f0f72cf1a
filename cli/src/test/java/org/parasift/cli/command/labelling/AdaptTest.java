package org.parasift.cli.command.labelling;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.label.Stories;
import org.parasift.io.internal.write.Csv;
import org.parasift.text.Article;

@Tag("slow")
@Tag("ci")
class AdaptTest {
    @TempDir
    Path root;

    /** Articles of a site, each with an offer of its own in the middle. */
    private Path site(int articles) throws IOException {
        Path folder = Files.createDirectories(root.resolve("site"));
        for (int i = 0; i < articles; i++) {
            Files.writeString(
                    folder.resolve(i + ".txt"),
                    "Round " + i + " of the talks ends\n\nMinisters of both countries said on Monday that round " + i
                            + " of the talks had ended without a treaty.\n\nThe mug of the week is number " + i
                            + ", and it is blue.\n\nThe delegations will meet again in " + (i + 2) + " weeks.\n");
        }
        return folder;
    }

    private Path labels(int articles) throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (int i = 0; i < articles; i++) {
            int n = 100 + i;
            rows.append("l" + i + ",0,on-topic,Round " + n + " of the talks ends\n");
            rows.append("l" + i + ",1,on-topic,Ministers of both countries said that round " + n + " had ended.\n");
            rows.append("l" + i + ",2,spam,\"The mug of the week is number " + n + ", and it is blue.\"\n");
        }
        return Files.writeString(root.resolve("labels.csv"), rows);
    }

    @Test
    void aTextColumnAppliesOnlyToTheFilesThatHaveIt() throws IOException {
        Path named = Files.writeString(root.resolve("named.csv"), "id,words\n1,Talks resume\n");
        Path table = Files.writeString(root.resolve("table.csv"), "id,text\n1,Troops leave\n");
        Path records = Files.writeString(root.resolve("records.jsonl"), "{\"text\": \"Envoy returns\"}\n");
        Run run = Run.in(
                root,
                "",
                "adapt",
                "--unlabelled=" + named,
                "--unlabelled=" + table,
                "--unlabelled=" + records,
                "--text-column=words",
                "-o",
                root.resolve("x.psm"));
        assertThat(run.err())
                .contains("3 articles (expected", "table.csv: ignored", "records.jsonl: ignored")
                .doesNotContain("named.csv: ignored");
    }

    @Test
    void aSiteTakesArticlesAndAModelOfNews() throws IOException {
        Path linear = root.resolve("linear.psm");
        assertThat(Run.in(root, "", "train", Run.SEEDS, "--from-scratch", "-o", linear)
                        .code())
                .isZero();
        Run wrong = Run.in(root, "", "adapt", "--unlabelled", site(6), "-m", linear, "-o", root.resolve("x.psm"));
        assertThat(wrong.code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
        assertThat(wrong.err()).contains("the model cannot be fine-tuned").hasLineCount(1);
        assertThat(Run.in(root, "", "adapt", "-o", root.resolve("x.psm")).code())
                .isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(root.resolve("x.psm")).doesNotExist();
    }

    @Test
    void fourArticlesAreTooFew() throws IOException {
        Run few = Run.in(root, "", "adapt", "--unlabelled", site(4), "-o", root.resolve("x.psm"));
        assertThat(few.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(few.err()).contains("4 articles (expected 5 or more)");
    }

    @Test
    void labelsAreLearnedAndWhatChangedIsSaid() throws IOException {
        Path adapted = root.resolve("site.psm");
        Run run = Run.in(root, "", "adapt", "--unlabelled", site(8), labels(6), "-o", adapted);
        assertThat(run.code()).as(run.out() + run.err()).isZero();
        assertThat(run.out())
                .contains(
                        "18 labelled paragraphs of 6 articles", "in 8 unlabelled articles", "changed   the decision on")
                .contains("held out  by article, before and after", "spam F1", "wrote     " + adapted);
        assertThat(Run.in(root, "", "inspect", adapted).out()).contains("adapted.labelled = 18");
    }

    /** Labels the story of the first few of 15 articles on other topics, and the rest as spam. */
    private Path pastimes(int relevant) throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        List<Article> articles = Stories.offTopicAndRecipes();
        for (int a = 0; a < articles.size(); a++) {
            for (int p = 0; p < 3; p++) {
                rows.append(Csv.line(
                        a,
                        p,
                        a < relevant && p < 2 ? "on-topic" : "spam",
                        articles.get(a).text(p)));
            }
        }
        return Files.writeString(root.resolve("labels.csv"), rows);
    }

    @Test
    void relevantArticlesCorrectTheTopicFilter() throws IOException {
        Path adapted = root.resolve("site.psm");
        Run run = Run.in(root, "", "adapt", "--unlabelled", site(8), pastimes(1), "-o", adapted);
        assertThat(run.succeeded().out())
                .contains("filter corrected for 1 of 15", "relevant articles lost in cross-validation: 1 of 1 before");
        String football = Stories.offTopic().get(0).text();
        assertThat(Run.in(root, football, "clean", "-", "-m", adapted).out()).contains("The striker");
        assertThat(Run.in(root, football, "explain", "-", "-m", adapted).out()).contains("your label on this article");
        assertThat(Run.in(root, "", "inspect", adapted).out())
                .contains("corrected by 15 labelled articles: 1 relevant, 14 off-topic");
    }

    @Test
    void aTableOfWholeArticlesCorrectsOnlyTheTopicFilter() throws IOException {
        String football = Stories.offTopic().get(0).text();
        Path labels = Files.writeString(root.resolve("labels.csv"), "label,text\n" + Csv.line("on-topic", football));
        Path adapted = root.resolve("site.psm");
        Path site = site(8);
        Run run = Run.in(root, "", "adapt", "--unlabelled", site, labels, "-o", adapted);
        assertThat(run.succeeded().out())
                .contains("learned   1 labelled article;", "filter corrected for 1 of 1", "1 of 1 before")
                .doesNotContain("warning");
        assertThat(Run.in(root, football, "clean", "-", "-m", adapted).out())
                .contains("The striker")
                .isEqualTo(Run.in(root, football, "clean", "-", "--any-topic").out());
    }

    @Test
    void theOriginalModelIsScoredWithItsTopicFilter() throws IOException {
        Path labels = pastimes(7);
        String json = Run.in(root, "", "evaluate", labels, "--json", "-").out();
        double f1 = new ObjectMapper().readTree(json).at("/decisions/f1").asDouble();

        Run run = Run.in(root, "", "adapt", "--unlabelled", site(8), labels, "-o", root.resolve("site.psm"));
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.out())
                .contains(
                        "filter turned off, because",
                        "nothing: the model has a lower spam F1",
                        String.format(Locale.ROOT, "instead of %.3f", f1));
        assertThat(root.resolve("site.psm")).doesNotExist();
    }

    @Test
    void withoutLabelsTheModelIsNotEvaluated() throws IOException {
        Path adapted = root.resolve("site.psm");
        Run run = Run.in(root, "", "adapt", "--unlabelled", site(8), "-o", adapted);
        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("the model was not evaluated", "wrote     " + adapted);
    }
}
