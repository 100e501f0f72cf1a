package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.XGBoostAssumption.assumeXGBoost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Run;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.docs.DocFiles;
import org.parasift.cli.testing.BuiltInTrainingFiles;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;

/** Tests {@code train --preset news} and {@code train --shipped} on synthetic articles. */
class NewsTrainingTest {
    @TempDir
    Path root;

    private Path articles(int articles, String other) throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (int i = 0; i < articles; i++) {
            rows.append("a" + i + ",0,on-topic,The ministers met for the " + i + "th time.\n");
            for (int p = 1; p < 4; p++) {
                rows.append("a" + i + "," + p + "," + other + ",Buy mug " + p + " of day " + i + "\n");
            }
        }
        return Files.writeString(root.resolve("articles.csv"), rows);
    }

    @Test
    @Tag("slow")
    void presetWritesAModelThatSeparatesStoryAndSpam() throws IOException {
        assumeXGBoost();
        DocFiles.data(root);
        Run run = Run.in(
                root,
                "",
                "train",
                "--preset",
                "news",
                root.resolve("articles-dev.csv"),
                "--unlabelled",
                root.resolve("articles-raw.jsonl.gz"));
        assertTrained(run);
        assertThat(run.out())
                .contains("24 articles", "by article", "by site", "trainer   XGBoost")
                .containsPattern("\ngain .*built-in");
    }

    @Test
    @Tag("slow")
    void shippedRecipeWritesAModelThatSeparatesStoryAndSpam() throws IOException {
        assumeXGBoost();
        DocFiles.data(root);
        BuiltInTrainingFiles.labels(root.resolve("train/labels"));
        Path settings = Files.writeString(root.resolve("few.properties"), BuiltInTrainingFiles.FEW_GENERATED_TEXTS);
        Run run = Run.in(root, "", "train", "--shipped", root, "--settings", settings);
        assertTrained(run);
        assertThat(run.out()).contains("differs from the new model");
    }

    private void assertTrained(Run run) throws IOException {
        assertThat(run.code()).as(run.err()).isZero();
        ParagraphClassifier classifier = ParagraphClassifier.of(
                ModelFile.read(root.resolve("model/news.psm")).anySubject());
        List<Example> heldOut = CorpusReader.readCsv(root.resolve("pages-eval.csv"), CsvColumns.USUAL)
                .counted();
        assertThat(heldOut)
                .filteredOn(row -> classifier
                        .classify(row.article())
                        .get(row.paragraph())
                        .label()
                        .equals(row.label()))
                .hasSizeGreaterThan(heldOut.size() * 95 / 100);
    }

    @Test
    void thePresetWantsDataAndArticlesWithoutLabels() throws IOException {
        Path data = articles(12, "spam");
        assertThat(Run.in(root, "", "train", "--preset", "news", data).code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(Run.in(root, "", "train", "--preset", "news", "--unlabelled", root)
                        .code())
                .isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(Run.in(root, "", "train", data, "--unlabelled", root).code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(Run.in(root, "", "train", data, "--shipped", root).code()).isEqualTo(ExitCode.WRONG_USAGE);
    }

    @Test
    void tooLittleIsSaidWithWhatWouldDo() throws IOException {
        assumeXGBoost();
        Path few = Files.createDirectories(root.resolve("few"));
        Files.writeString(few.resolve("one.txt"), "Talks go on\n\nThe ministers met again.\n");
        Run raw = Run.in(root, "", "train", "--preset", "news", articles(12, "spam"), "--unlabelled", few);
        assertThat(raw.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(raw.err()).contains("1 articles (expected 200 or more; 'adapt' needs fewer)");
        assertThat(raw.err()).contains("--preset news is deprecated");
        Run labelled = Run.in(root, "", "train", "--preset", "news", articles(6, "spam"), "--unlabelled", few);
        assertThat(labelled.err()).contains("6 articles with 18 spam paragraphs (expected 10 articles");
        Run labels = Run.in(root, "", "train", "--preset", "news", articles(12, "sport"), "--unlabelled", few);
        assertThat(labels.err()).contains("the labels on-topic, sport (expected on-topic and spam)");
    }

    @Test
    void dataOfTheBuiltInModelThatIsNotThereIsNamed() throws IOException {
        assumeXGBoost();
        Files.createDirectories(root.resolve("labels"));
        Run run = Run.in(root, "", "train", "--shipped", root.resolve("nowhere"));
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("articles-raw.jsonl.gz");
    }
}
