package org.parasift.train.tribuo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.fit.SolverTrainer;
import org.parasift.train.fit.TrainerSpec;
import org.tribuo.Example;
import org.tribuo.Feature;
import org.tribuo.Model;
import org.tribuo.MutableDataset;
import org.tribuo.classification.Label;
import org.tribuo.classification.evaluation.LabelEvaluator;
import org.tribuo.classification.mnb.MultinomialNaiveBayesTrainer;
import org.tribuo.evaluation.TrainTestSplitter;

class CorpusDataSourceTest {
    private static final Path SEEDS = Path.of(System.getProperty("parasift.root", ".."), "seeds");

    @Test
    void trainingAndPredictionGetTheSameFeatures() throws IOException {
        Corpus seeds = CorpusReader.readSeeds(SEEDS);
        List<Example<Label>> examples = new MutableDataset<>(CorpusDataSource.read(SEEDS)).getData();
        assertThat(examples).hasSameSizeAs(seeds.counted());
        for (int r = 0; r < examples.size(); r += 7) {
            var row = seeds.counted().get(r);
            assertThat(examples.get(r).getOutput().getLabel()).isEqualTo(row.label());
            assertThat(examples.get(r))
                    .containsExactlyElementsOf(
                            withoutAliases(CorpusDataSource.examples(row.article(), FeatureRecipe.articles())
                                    .get(row.paragraph())))
                    .noneMatch(feature -> feature.getName().startsWith("key:"));
        }
    }

    private static List<Feature> withoutAliases(Example<Label> example) {
        List<Feature> named = StreamSupport.stream(example.spliterator(), false)
                .filter(feature -> !feature.getName().startsWith("key:"))
                .map(Feature::clone)
                .toList();
        assertThat(example.size()).isEqualTo(2 * named.size());
        return named;
    }

    @Test
    void aModelKnowsItsRecipeAndClassifiesUnknownWords() throws IOException {
        CorpusDataSource source = new CorpusDataSource(CorpusReader.readSeeds(SEEDS), FeatureRecipe.texts());
        Model<Label> model = new MultinomialNaiveBayesTrainer()
                .train(new MutableDataset<>(new TrainTestSplitter<>(source, 1).getTrain()));
        assertThat(CorpusDataSource.recipeOf(model)).isEqualTo(FeatureRecipe.texts());
        assertThat(model.predict(CorpusDataSource.examples(Article.of("a", List.of("zzzz")), FeatureRecipe.texts())))
                .hasSize(1);
    }

    @Test
    void stringsBecomeExamplesWithNamedFeatures() {
        FeatureRecipe recipe = FeatureRecipe.texts();
        var dataset = new MutableDataset<>(CorpusDataSource.of(
                List.of("Read\nmore", "Talks", "Talks"), List.of("spam", "Story", "story"), recipe));
        assertThat(dataset.getData())
                .extracting(example -> example.getOutput().getLabel())
                .containsExactly("spam", "Story", "story");
        assertThat(dataset.getExample(0))
                .containsExactlyElementsOf(
                        withoutAliases(CorpusDataSource.examples(Article.of("a", List.of("Read\nmore")), recipe)
                                .get(0)))
                .extracting(Feature::getName)
                .containsExactly("constant", "word:more", "word:read", "word:read more");
        assertThat(CorpusDataSource.recipeOf(new MultinomialNaiveBayesTrainer().train(dataset)))
                .isEqualTo(recipe);
    }

    @Test
    void invalidListsAreRefused() {
        FeatureRecipe recipe = FeatureRecipe.texts();
        List<String> two = List.of("a", "b");
        assertThatThrownBy(() -> CorpusDataSource.of(two, List.of("a"), recipe))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("2 texts and 1 labels (expected lists of the same length)");
        assertThatThrownBy(() -> CorpusDataSource.of(List.of("a", " "), two, recipe))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("texts has a blank string at index 1");
        assertThatThrownBy(() -> CorpusDataSource.of(two, List.of("", "b"), recipe))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("labels has a blank string at index 0");
        assertThatThrownBy(() -> CorpusDataSource.of(two, Arrays.asList("a", null), recipe))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("labels has null at index 1");
    }

    @Test
    void aFittedExtractorFeedsADataset() {
        List<String> texts = List.of("late goal wins", "goal after goal", "bank rates rise", "rates fall");
        FeatureExtractor tfIdf = FeatureRecipe.texts().fit(texts);
        var dataset = new MutableDataset<>(CorpusDataSource.of(texts, List.of("a", "a", "b", "b"), tfIdf));
        tfIdf.extract(texts.get(1))
                .toMap()
                .forEach((name, value) -> assertThat(dataset.getExample(1))
                        .anyMatch(feature ->
                                feature.getName().equals(name) && feature.getValue() == value.doubleValue()));
        List<Example<Label>> unseen = CorpusDataSource.examples(Article.of("", List.of("unknown rates")), tfIdf);
        assertThat(unseen.getFirst()).noneMatch(feature -> feature.getName().contains("unknown"));
        Model<Label> model = new SolverTrainer().train(dataset);
        assertThat(model.predict(unseen.getFirst()).getOutput().getLabel()).isEqualTo("b");
    }

    @Test
    void idfIsRefused() {
        assertThatThrownBy(() -> new CorpusDataSource(Corpus.EMPTY, FeatureRecipe.parse("words idf=yes")))
                .hasMessageContaining("idf=no");
    }

    @ParameterizedTest
    @ValueSource(strings = {"logistic", "liblinear(loss=svm)", "naive-bayes"})
    @Tag("slow")
    @Tag("ci")
    void ourSolversTrainOnAnyDatasetAndSurviveSerialization(String solver) throws IOException {
        MutableDataset<Label> data = new MutableDataset<>(CorpusDataSource.read(SEEDS));
        Model<Label> model = new SolverTrainer(TrainerSpec.parse(solver), 1).train(data);
        assertThat(new LabelEvaluator().evaluate(model, data).accuracy()).isGreaterThan(0.9);
        Model<Label> restored = Model.deserialize(model.serialize()).castModel(Label.class);
        assertThat(restored.getProvenance()).isEqualTo(model.getProvenance());
        assertThat(restored.getTopFeatures(5))
                .isEqualTo(model.getTopFeatures(5))
                .containsOnlyKeys("on-topic", "spam");
        for (Example<Label> example : data) {
            assertThat(restored.predict(example).getOutput().getScore())
                    .isCloseTo(model.predict(example).getOutput().getScore(), within(1e-12));
        }
    }

    @Test
    void thePipelineCountsTaggedNgrams() {
        NgramPipeline pipeline = new NgramPipeline(2, NgramPipeline.Tf.COUNT, false);
        assertThat(pipeline.process("title", "More, more"))
                .extracting(Feature::getName, Feature::getValue)
                .contains(tuple("title-word:more", 2.0));
        assertThat(pipeline.process("", "Read\nmore"))
                .extracting(Feature::getName)
                .containsExactly("word:more", "word:read", "word:read more");
        assertThat(pipeline.process("", "")).isEmpty();
        assertThat(pipeline.getProvenance().getConfiguredParameters()).containsOnlyKeys("maxOrder", "tf", "normalize");
    }
}
