package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;

/** The output and the report of {@code train} name the model to beat, the trainer and the folds. */
class TrainingBaselineTest {
    private static final Path PARAGRAPHS = Run.PROJECT.resolve("docs/examples/paragraphs.csv");

    @TempDir
    Path root;

    @Test
    void articlesFromScratchAreComparedWithTheBuiltInModel() throws IOException {
        assertThat(trainWithReport(Run.SEEDS, "--from-scratch"))
                .containsPattern("\ngain .*built-in")
                .doesNotContain("best baseline");
        assertThat(report())
                .contains("Without this training, <b>built-in", "own solver")
                .doesNotContain("The best baseline", "LibLinear logistic");
    }

    @Test
    @Tag("slow")
    void theBuiltInModelScoresTheSameInBothKindsOfRun() throws IOException {
        String table = trainWithReport(PARAGRAPHS, "--model=built-in");
        String f1 = table.replaceFirst("(?s).*\ncompared .*, built-in ([.0-9]+)\n.*", "$1");
        String headline = "<b>built-in</b> scores label F1 " + f1;
        assertThat(report()).contains(headline).containsPattern("Fine-tuned with Parasift.*SVM.*Tribuo.*LibLinear");

        assertThat(trainWithReport(PARAGRAPHS, "--recipe=words")).containsPattern("texts,\\s+compared with built-in\n");
        assertThat(report()).contains(headline);
    }

    @Test
    void aModelInTribuosFormatIsComparedToo() {
        Path config = Run.PROJECT.resolve("train/configs/sgd.xml");
        assertThat(run("train", Run.SEEDS, "--trainer-config", config, "-o", root.resolve("m.tribuo")))
                .containsPattern("\ngain .*built-in");
    }

    @Test
    void otherLabelsAreComparedWithARule() throws IOException {
        assertThat(trainWithReport(articles(6), "--recipe=words")).doesNotContain("built-in");
        assertThat(report()).contains("The best baseline").doesNotContain("Without this training");
    }

    @Test
    void groupsAreMentionedOnlyIfArticlesShareSentences() throws IOException {
        assertThat(run("train", articles(6), "--recipe=words")).contains("by article: 6 articles, 6 folds\n");
        assertThat(run("train", articles(3), "--recipe=words", "-o", root.resolve("m.psm")))
                .contains("by article: 6 articles in 3 groups (those that share sentences stay together), 3 folds\n");
    }

    /** Writes six articles, of which the given number are distinct. */
    private Path articles(int distinct) throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (int i = 0; i < 6; i++) {
            String town = "Town" + (char) ('a' + i % distinct);
            rows.append("a" + i + ",0,sport,"
                    + "The X team and X fans saw X win the X cup in X today.\n".replace("X", town));
            rows.append("a" + i + ",1,law,"
                    + "A X judge told X police that X must free X men from X jail.\n".replace("X", town));
        }
        return Files.writeString(root.resolve("articles.csv"), rows);
    }

    private String trainWithReport(Path data, String option) {
        return run("train", data, option, "--report", root.resolve("report.html"), "--no-learning-curve");
    }

    private String report() throws IOException {
        return Files.readString(root.resolve("report.html"));
    }

    private String run(Object... arguments) {
        return Run.in(root, "", arguments).succeeded().out();
    }
}
