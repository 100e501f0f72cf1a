package org.parasift.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.features.FeatureRecipe;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.tribuo.CorpusDataSource;
import org.tribuo.classification.dtree.CARTClassificationTrainer;
import org.tribuo.classification.sgd.linear.LogisticRegressionTrainer;

class TrainingTest {
    private static final Path ROOT = Path.of(System.getProperty("parasift.root", ".."));
    private static final Path EXAMPLES = ROOT.resolve("docs/examples");
    private static final String SPORT = "The goalkeeper saved a penalty in the final";

    @TempDir
    Path folder;

    private static List<Example> rows(String file) throws IOException {
        return CorpusReader.readCsv(EXAMPLES.resolve(file), CsvColumns.USUAL).counted();
    }

    private static List<String> texts(List<Example> rows) {
        return rows.stream().map(Example::text).toList();
    }

    private static Training sections() throws IOException {
        List<Example> rows = rows("sections.csv");
        return Training.of(texts(rows), rows.stream().map(Example::label).toList());
    }

    private static Training paragraphs(String story, String spam) throws IOException {
        List<Example> rows = rows("paragraphs.csv");
        return Training.of(
                texts(rows),
                rows.stream()
                        .map(row -> row.label().equals("spam") ? spam : story)
                        .toList());
    }

    @Test
    void listsGiveTheModelOfTheirFile() throws IOException {
        TrainingResult result = sections().run();
        TrainingResult ofFile = Training.of(EXAMPLES.resolve("sections.csv")).run();
        Path file = folder.resolve("sections.psm");
        result.save(file);

        Verdict verdict = result.classifier().classifyText(SPORT);
        assertThat(verdict.label()).isEqualTo("sport");
        assertThat(ofFile.classifier().classifyText(SPORT)).isEqualTo(verdict);
        assertThat(ParagraphClassifier.load(file).classifyText(SPORT)).isEqualTo(verdict);
        assertThat(result.scores()).isEqualTo(ofFile.scores());
        assertThat(result.scores().accuracy()).isGreaterThan(0.9);
        assertThat(result.reason()).isEqualTo("from scratch, because there are more than two labels");
        assertThat(result.warnings()).anyMatch(warning -> warning.contains("too few"));
        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("sections.psm", "sections.manifest.json", "sections.metrics.json");
    }

    @Test
    void aResultPrintsItsMethodScoresAndWarnings() throws IOException {
        TrainingResult result = sections().run();
        TrainingResult tags =
                Training.ofMultiLabel(EXAMPLES.resolve("tags.csv")).run();

        assertThat(result.toString())
                .startsWith("Method: from scratch, because there are more than two labels\nCross-validated scores:\n")
                .contains(result.scores().toString().strip())
                .endsWith("\nWarning: 30 texts are too few to estimate performance on other data.");
        assertThat(tags.toString())
                .startsWith("Method: one linear model per label")
                .contains(tags.multiLabelScores().toString().strip());
    }

    @Test
    void warningsNameJavasMethods() {
        TrainingResult result = Training.of(
                        List.of("one", "two", " ", "three", "four"), List.of("ham", "spam", "ham", "ham", "spam"))
                .run();

        assertThat(result.reason()).endsWith("(see Training.dropLabels)");
        assertThat(result.warnings()).anyMatch(warning -> warning.contains("that each label belongs to its text"));
        assertThat(result.warnings().get(0)).contains("blank text");
        assertThat(result.toString()).doesNotContain(" --", "(--");
    }

    @Test
    void theColumnsOfAFileAreFoundAndRemembered() throws IOException {
        String table = Files.readString(EXAMPLES.resolve("sections.csv")).replaceFirst("label,text", "desk,snippet");
        TrainingResult result = Training.of(Files.writeString(folder.resolve("desks.csv"), table))
                .run();

        assertThat(result.classifier().classifyText(SPORT).label()).isEqualTo("sport");
        assertThat(result.model().manifest()).containsEntry("data.column.label", "desk");
        assertThat(result.warnings().get(0)).contains("'snippet'");
    }

    @Test
    void wrongListsAreRefused() {
        List<String> two = List.of("first text", "second text");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Training.of(two, List.of("a")))
                .withMessageContaining("2 texts and 1 labels");
        assertThatIllegalArgumentException().isThrownBy(() -> Training.of(List.of(), List.of()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Training.of(two, List.of("a", "a")))
                .withMessageContaining("all texts have the label 'a'");
        assertThatNullPointerException()
                .isThrownBy(() -> Training.of(Arrays.asList("text", null), List.of("a", "b")))
                .withMessage("texts has null at index 1");
        assertThatNullPointerException()
                .isThrownBy(() -> Training.of(two, Arrays.asList(null, "b")))
                .withMessage("labels has null at index 0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Training.of(two, List.of("a", "b")).dropLabels("c"))
                .withMessageContaining("'c' (expected one of a, b");
    }

    @Test
    void skippedRowsAreReported() {
        TrainingResult result = Training.of(
                        List.of("the team won", " ", "shares fell", "a late goal", "profits rose"),
                        List.of("sport", "sport", "NA", "sport", "NA"))
                .recipe(FeatureRecipe.parse("words"))
                .run();

        assertThat(result.model().labels()).containsExactly("NA", "sport");
        assertThat(result.warnings().get(0)).contains("blank text", "list:2");
    }

    @Test
    void contradictingOptionsAreRefused() throws IOException {
        Model builtIn = ParagraphClassifier.builtIn().model();

        assertThatIllegalStateException()
                .isThrownBy(paragraphs("on-topic", "spam").startFrom(builtIn).fromScratch()::run)
                .withMessage("startFrom applies to fine-tuning and cannot be combined with fromScratch");
        assertThatThrownBy(sections().startFrom(builtIn)::run)
                .isInstanceOf(InputException.class)
                .hasMessageContaining("which startFrom requires");
    }

    @Test
    void aTribuoTrainerGivesTheSameModelEveryTime() throws IOException {
        Training training = sections().trainer(new LogisticRegressionTrainer());
        TrainingResult first = training.run();

        assertThat(training.run().classifier().classifyText(SPORT))
                .isEqualTo(first.classifier().classifyText(SPORT));
        assertThat(first.model().manifest().get("provenance.trainer")).contains("org.tribuo");
        assertThatIllegalStateException().isThrownBy(first::tribuoModel).withMessageContaining("use classifier");
    }

    @Test
    void aModelThatCannotBeExportedStaysInTribuosFormat() throws IOException {
        List<String> texts = new ArrayList<>();
        IntStream.range(0, 30).forEach(i -> texts.add((i % 2 == 0 ? "goal w" : "bank w") + i));
        TrainingResult result = Training.of(
                        texts, texts.stream().map(text -> text.substring(0, 4)).toList())
                .trainer(new CARTClassificationTrainer())
                .run();
        result.save(folder.resolve("tree.tribuo"));
        var saved = org.tribuo.Model.deserializeFromFile(folder.resolve("tree.tribuo"));
        var input = CorpusDataSource.examples(
                Article.of("a", List.of("goal")), CorpusDataSource.recipeOf(result.tribuoModel()));

        assertThat(result.tribuoModel().predict(input).get(0).getOutput().getLabel())
                .isEqualTo("goal");
        assertThat(saved.getOutputIDInfo().size()).isEqualTo(2);
        assertThat(result.scores().accuracy()).isEqualTo(1);
        assertThatIllegalStateException().isThrownBy(result::classifier).withMessageContaining("use tribuoModel");
        assertThatIllegalArgumentException().isThrownBy(() -> result.save(folder.resolve("tree.psm")));
    }

    @Test
    void listsMayHaveSeveralLabels() throws IOException {
        List<Example> rows =
                MultiLabelCorpus.read(EXAMPLES.resolve("tags.csv")).texts().counted();
        List<Set<String>> labels =
                rows.stream().map(row -> Set.of(row.label().split(";", -1))).toList();
        TrainingResult result = Training.ofMultiLabel(texts(rows), labels).run();
        String text = "Heavy rain delayed the potato harvest";

        assertThat(result.multiLabelClassifier().predict(text))
                .isEqualTo(Training.ofMultiLabel(EXAMPLES.resolve("tags.csv"))
                        .run()
                        .multiLabelClassifier()
                        .predict(text));
        assertThat(result.multiLabelClassifier().predict(text).labels()).contains("farming", "weather");
        assertThat(result.multiLabelScores().microF1()).isGreaterThan(0.7);
        assertThatIllegalStateException().isThrownBy(result::scores).withMessageContaining("multiLabelScores");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void theNamesOfTwoLabelsDoNotChangeTheModel() throws IOException {
        Model anyTopic = ParagraphClassifier.builtIn().model().anySubject();
        TrainingResult standard =
                paragraphs("on-topic", "spam").startFrom(anyTopic).run();
        TrainingResult named = paragraphs("keep", "drop").dropLabels("drop").run();
        Article article = ParagraphSplitter.split("a", Files.readString(EXAMPLES.resolve("news.txt")));

        assertThat(named.model().judgesSubject()).isFalse();
        assertThat(named.model().manifest())
                .containsEntry("data.labels", "drop, keep")
                .containsKeys("scores.f1.drop", "scores.f1.keep")
                .doesNotContainKey("scores.f1.spam");
        assertThat(named.scores().label("drop")).isEqualTo(standard.scores().label("spam"));
        assertThat(named.evaluation().decided().orElseThrow().counts())
                .isEqualTo(standard.evaluation().decided().orElseThrow().counts());
        assertThat(named.classifier().classify(article))
                .extracting(verdict -> verdict.probability("drop"))
                .isEqualTo(standard.classifier().classify(article).stream()
                        .map(verdict -> verdict.probability("spam"))
                        .toList());
        // A model remembers which of its labels is spam.
        assertThat(paragraphs("keep", "drop")
                        .startFrom(named.model())
                        .run()
                        .model()
                        .dropLabels())
                .containsExactly("drop");
    }

    @Test
    void fineTunerRefusesAnUnknownLabel() {
        FineTuner tuner = new FineTuner(ParagraphClassifier.builtIn().model(), 1);
        List<Example> rows = List.of(Example.ofText("1", "Share this article", "Spam", ""));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> tuner.fit(rows))
                .withMessageContaining("label 'Spam' in article '1' (expected on-topic or spam");
        assertThatIllegalArgumentException().isThrownBy(() -> tuner.fitTexts(rows));
    }
}
