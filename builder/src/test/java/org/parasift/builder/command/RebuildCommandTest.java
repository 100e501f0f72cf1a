package org.parasift.builder.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.builder.testing.XGBoostAssumption.assumeXGBoost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.builder.testing.BuiltInTrainingFiles;
import org.parasift.builder.testing.Run;
import org.parasift.builder.testing.SampleData;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.common.ExitCode;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;

/** Tests {@code train --shipped} on synthetic articles. */
class RebuildCommandTest {
    @TempDir
    Path root;

    @Test
    @Tag("slow")
    void shippedRecipeWritesAModelThatSeparatesStoryAndSpam() throws IOException {
        assumeXGBoost();
        SampleData.write(root);
        BuiltInTrainingFiles.labels(root.resolve("builder/labels"));
        Path settings = Files.writeString(root.resolve("few.properties"), BuiltInTrainingFiles.FEW_GENERATED_TEXTS);
        Run run = Run.builder(root, "train", "--shipped", root, "--settings", settings);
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
    void dataOfTheBuiltInModelThatIsNotThereIsNamed() throws IOException {
        assumeXGBoost();
        Files.createDirectories(root.resolve("builder/labels"));
        Run run = Run.builder(root, "train", "--shipped", root.resolve("nowhere"));
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("articles-raw.jsonl.gz");
    }
}
