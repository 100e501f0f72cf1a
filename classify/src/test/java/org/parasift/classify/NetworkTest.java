package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.classify.internal.parts.network.Dense;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.network.NetworkSwitches;
import org.parasift.classify.internal.parts.network.Window;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.network.QuantizedRows;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.text.Article;

/** Tests a model with a network, whose weights are random or set by hand. Its other parts are the built-in ones. */
class NetworkTest {
    private static final List<String> STORY = List.of(
            "Ceasefire talks resume in Cairo",
            "Delegations from Israel and Egypt met in Cairo on Monday to discuss a ceasefire, the foreign ministry said.",
            "The mediators expect an agreement on the exchange of prisoners by the end of the week, diplomats said.",
            "The United Nations has warned that the army's offensive at the border could end the negotiations.");

    private static final Article ARTICLE = Article.of("a", STORY);

    private static final Article GERMAN = Article.of(
            "a",
            List.of(
                    "Die Außenminister beider Länder haben sich in Genf getroffen, um über einen Waffenstillstand zu sprechen.",
                    "Eine Einigung werde nicht vor der kommenden Woche erwartet, sagten mehrere Diplomaten am Rande."));

    private static final ModelImpl RANDOM = ModelImpl.of(model(
            layers -> {
                Random random = new Random(1);
                layers.all().forEach(layer -> List.of(layer.weights()).forEach(row -> fill(row, random)));
            },
            Network.Offsets.NONE));

    private static float[] fill(float[] values, Random random) {
        for (int i = 0; i < values.length; i++) {
            values[i] = random.nextFloat() - 0.5f;
        }
        return values;
    }

    static Model model(Consumer<Layers> weights, Network.Offsets offsets) {
        long[] keys = {Subwords.key("▁ceasefire") & KeyTable.high(40)};
        SubwordVectors vectors = new SubwordVectors(
                IdfTable.compact(keys, new float[] {1}, new IdfTable.Steps(40, 0, 0.01f)),
                QuantizedRows.of(1, 32, 2, row -> fill(new float[32], new Random(row))));
        Layers layers = Layers.of(Network.inputs(16, vectors), 8, 2);
        weights.accept(layers);
        QuantizedRows embeddings = QuantizedRows.of(100, 16, 4, row -> fill(new float[16], new Random(row)));
        return ModelImpl.of(NetworkEngine.of(
                        new Network(vectors, embeddings, layers, offsets),
                        Recipe.articles(),
                        NewsModel.of(ParagraphClassifier.builtIn().model()).parts()))
                .withPolicy(new DecisionPolicy("spam", 0.2, 0.8));
    }

    /** Returns the model as release 0.6.0 would have stored it. */
    static Model withoutSafeguards(Model model) {
        return TreeParts.withSwitches(model, new NetworkSwitches(true, false, false));
    }

    /** Returns a model that gives every unit the same spam score and kind. */
    static Model constant(float logOdds, Output kind, Network.Offsets offsets) {
        return model(
                layers -> {
                    layers.output().bias()[Output.SPAM.ordinal()] = logOdds;
                    layers.output().bias()[kind.ordinal()] = 1;
                },
                offsets);
    }

    private static List<Explanation> explain(Model model, Article article) {
        return ParagraphClassifier.of(model).anyTopic().explain(article);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 383, 384, 385, 576, 577, 5000})
    void eachUnitIsScoredByOneWindowWithContextOnBothSides(int units) {
        for (int unit = 0; unit < units; unit++) {
            Window window = Window.of(unit, units);
            assertThat(window.scores(unit)).isTrue();
            assertThat(window).isEqualTo(Window.of(window.scoredStart(), units));
            assertThat(window.size()).isEqualTo(Math.min(units, Window.MAX_UNITS));
            assertThat(window.start()).isBetween(0, Math.max(0, unit - 48));
            assertThat(window.end()).isBetween(Math.min(units, unit + 49), units);
        }
    }

    @Test
    void termsSumExactlyToTheScoreInEveryWindow() {
        Article article = Article.of(
                "a",
                IntStream.range(0, 700)
                        .mapToObj(i -> "Observers counted " + i + " trucks at the border.")
                        .toList());
        Model tuned = FeatureWeights.of(RANDOM)
                .fineTuned(FineTuning.of(0.5, 1, new long[0], new double[0], true))
                .orElseThrow();
        for (Model model : List.of(RANDOM, tuned)) {
            List<Explanation> explanations = explain(model, article);
            for (Explanation why : explanations) {
                double sum = 0;
                for (Reason reason : why.reasons()) {
                    sum += reason.contribution();
                }
                assertThat(sum).isEqualTo(why.score());
            }
            assertThat(ParagraphClassifier.of(model).anyTopic().explain(article, 400))
                    .isEqualTo(explanations.get(400));
        }
    }

    /** If the recurrent layers copy the state, and both scores have the same weights, nothing is left for the context. */
    @Test
    void theTermsOfAUnitExplainItsOwnScore() {
        Model model = model(
                layers -> {
                    Random random = new Random(2);
                    List.of(layers.input().weights()).forEach(row -> fill(row, random));
                    fill(layers.input().bias(), random);
                    for (int i = 0; i < layers.width(); i++) {
                        for (Layers.Recurrent layer : layers.recurrent()) {
                            layer.mix().weights()[i][i] = 1;
                        }
                        layers.alone().weights()[i][0] = i - 3;
                        layers.output().weights()[i][Output.SPAM.ordinal()] = i - 3;
                    }
                },
                Network.Offsets.NONE);
        List<Reason> reasons = explain(model, ARTICLE).get(1).reasons();
        Reason last = reasons.getLast();
        assertThat(reasons).map(Reason::feature).contains("word:ceasefire", "word:foreign ministry", "shape:overall");
        assertThat(last.feature()).isEqualTo("context:other-lines");
        assertThat(last.contribution()).isCloseTo(0, within(1e-4));
    }

    @Test
    void aStoredModelHasTheSameScoresAndBytes() {
        byte[] bytes = ModelSections.bytes(SelfChecks.record(RANDOM, List.of("Read more", "")));
        Model read = ModelSections.parse(bytes);
        assertThat(ByteBuffer.wrap(bytes).getInt(8)).as("format version").isEqualTo(7);
        assertThat(explain(read, ARTICLE)).isEqualTo(explain(RANDOM, ARTICLE));
        assertThat(ModelSections.bytes(read)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(floats = {Float.NaN, 1e30f})
    void aFileWithAnUnboundedWeightIsRefused(float weight) {
        byte[] bytes = ModelSections.bytes(model(
                layers -> {
                    Dense input = layers.input();
                    input.weights()[0][0] = weight;
                },
                Network.Offsets.NONE));
        assertThatThrownBy(() -> ModelSections.parse(bytes))
                .isInstanceOf(ModelFormatException.class)
                .hasMessageContaining("network weight");
    }

    @Test
    void offsetsApplyToOtherLanguagesAndToPieces() {
        Model model = constant(1, Output.PROMO, new Network.Offsets(-2, -4, 0));
        Article flattened = Article.of("a", List.of(String.join(" ", STORY)));
        assertThat(explain(model, ARTICLE)).map(Explanation::score).containsOnly(1.0);
        assertThat(explain(model, GERMAN)).map(Explanation::score).containsOnly(-1.0);
        assertThat(explain(model, flattened)).map(Explanation::score).containsOnly(-3.0);
    }

    @ParameterizedTest
    @CsvSource({"TEASER, link to other stories", "BYLINE, byline or author note", "ERROR_PAGE, error or bot-check page"
    })
    void theReasonIsThePredictedKind(Output kind, String reason) {
        ParagraphClassifier classifier =
                ParagraphClassifier.of(withoutSafeguards(constant(5, kind, Network.Offsets.NONE)));
        assertThat(ArticleCleaner.of(classifier).clean(ARTICLE).removed())
                .map(RemovedSpan::reason)
                .containsOnly(reason);
    }

    @Test
    void aNoticeBeforeTheStoryDoesNotDecideTheTopic() {
        ParagraphClassifier classifier = ParagraphClassifier.of(constant(-5, Output.PROMO, Network.Offsets.NONE));
        List<String> lines = new ArrayList<>();
        for (String dish : List.of("bread", "pasta", "soup", "cake", "curry", "salad", "risotto", "pizza")) {
            lines.add(
                    "Our club of home cooks collects old recipes for " + dish + ", tests each one twice in an ordinary"
                            + " kitchen, and prints the best in a cookbook with photographs, shopping lists and tips for baking.");
        }
        assertThat(classifier.topic(Article.of("a", lines)).orElseThrow().status())
                .isEqualTo(Topic.Status.OFF_TOPIC);
        List<String> notice = List.copyOf(lines);
        for (String kind : List.of("new", "quick", "cheap")) {
            notice.forEach(line -> lines.add(line.replace("old", kind)));
        }
        lines.addAll(STORY);
        lines.add(
                "Russia and the United States urged both governments to accept the truce, and threatened new sanctions.");
        lines.add(
                "Troops were withdrawn from two towns near the border, the defence ministry told the Security Council.");
        lines.add(
                "Iran's foreign minister said that the treaty would hold only if the blockade of the ports were lifted.");
        lines.add(
                "NATO allies will discuss sending peacekeepers when their defence ministers meet in Brussels next month.");
        lines.add(
                "China called on all sides to respect the sovereignty of their neighbours and to stop the missile attacks.");
        assertThat(classifier.topic(Article.of("a", lines)).orElseThrow())
                .satisfies(topic -> assertThat(topic.probability()).hasValue(0.5));
    }

    @Test
    void otherLanguagesCanBeKeptWholeAlsoInAStoredModel() {
        Model model = withoutSafeguards(constant(5, Output.PROMO, Network.Offsets.NONE))
                .anySubject();
        Model stored = ModelSections.parse(ModelSections.bytes(model.keepOtherLanguages()));
        assertThat(NewsModel.find(model).filter(NewsModel::cleansOtherLanguages).isPresent())
                .isTrue();
        assertThat(NewsModel.find(stored)
                        .filter(NewsModel::cleansOtherLanguages)
                        .isPresent())
                .isFalse();
        assertThat(ParagraphClassifier.of(model).classify(GERMAN))
                .map(Verdict::decision)
                .containsOnly(Decision.DROP);
        assertThat(ParagraphClassifier.of(stored).classify(GERMAN))
                .map(Verdict::decision)
                .containsOnly(Decision.REVIEW);
    }

    @Test
    void aNetworkUsesTheTreesForOtherLanguagesThatItsFileHas() {
        Model trees = StoredTrees.model();
        assertThat(ModelDescription.trees(RANDOM.engine()).map(TreeStages::first))
                .isEmpty();
        assertThat(explain(TreeParts.withOtherLanguages(RANDOM, trees), GERMAN))
                .map(Explanation::score)
                .isEqualTo(
                        explain(trees, GERMAN).stream().map(Explanation::score).toList());
    }
}
