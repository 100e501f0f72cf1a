package org.parasift.classify;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.tree.Trees.Node.Leaf;
import org.parasift.classify.internal.math.tree.Trees.Node.Split;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.classify.internal.parts.language.LanguageIdModelImpl;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.language.SampleScorer;
import org.parasift.classify.internal.parts.markup.BlockRows;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.classify.internal.parts.markup.PageBuilder;
import org.parasift.classify.internal.parts.markup.PageTree;
import org.parasift.classify.internal.parts.markup.WordingScore;
import org.parasift.classify.internal.parts.multilabel.LabelWeights;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.segmenter.GapModel;
import org.parasift.classify.internal.parts.segmenter.JoinFeatures;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.topic.FoldedSubwords;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.topic.TopicEvidence;
import org.parasift.classify.internal.parts.topic.TopicFilter;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.parts.topic.TopicTerms;
import org.parasift.classify.internal.parts.unrelated.Content;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.OffTopicModel;
import org.parasift.classify.internal.parts.unrelated.OffTopicWeights;
import org.parasift.classify.internal.parts.unrelated.Regression;
import org.parasift.classify.internal.parts.unrelated.Regressions;
import org.parasift.classify.internal.parts.unrelated.TaughtSpam;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.classify.internal.parts.unrelated.WordPairs;
import org.parasift.classify.internal.parts.unrelated.Wording;
import org.parasift.classify.internal.parts.unrelated.WordingModel;
import org.parasift.classify.internal.parts.unrelated.WordingWeights;
import org.parasift.classify.internal.parts.words.StrongestTerms;
import org.parasift.features.internal.encoder.EncoderReference;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.network.QuantizedRows;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;

/** Models with the sections that {@link Models#ofAllKinds} lacks. They are small enough to damage byte by byte, and predict nonsense. */
final class TinyModels {
    private static final int DIMENSIONS = 16;
    private static final long[] KEYS = {1L << 40, 2L << 40};
    private static final List<String> SPAM = List.of("Read more about our great offers today");
    private static final List<String> STORY = List.of("The talks went on in Geneva on Tuesday, officials said.");

    private TinyModels() {}

    /** Returns the models by name. */
    static SortedMap<String, Model> all() {
        return new TreeMap<>(Map.of(
                "network", network(),
                "network-fine-tuned", fineTuned(),
                "network-off-topic",
                        withUnrelated(unrelated().withOffTopic(Optional.of(new OffTopicModel(offTopic(), offTopic())))),
                "network-other-languages",
                        NewsModel.of(bareNetwork()).withParts(parts -> parts.withOtherLanguages(TinyModels::markup)),
                "network-wording",
                        withUnrelated(unrelated().withWording(wording().taught(SPAM, STORY))),
                "drop-labels",
                        Models.threeLabels()
                                .withDropLabels(List.of("a", "b"))
                                .withLabelThresholds(List.of(0.25, 0.5, 0.75)),
                "vectors", overVectors(words()),
                "encoder",
                        overVectors(VectorTable.ofEncoder(new SentenceEncoder(new EncoderReference(
                                "tiny", "model.onnx", "0".repeat(64), "", new float[] {1}, new float[1]))))));
    }

    /** Returns a network with only the parts that it requires. */
    static Model bareNetwork() {
        QuantizedRows rows = QuantizedRows.of(KEYS.length, DIMENSIONS, 4, row -> values(DIMENSIONS));
        SubwordVectors vectors =
                new SubwordVectors(IdfTable.compact(KEYS, values(KEYS.length), new IdfTable.Steps(40, 0, 0.01f)), rows);
        Layers layers = Layers.of(Network.inputs(DIMENSIONS, vectors), 2, 1);
        layers.output().bias()[0] = -2;
        Segmenter segmenter = new Segmenter(
                new GapModel(linear(3)),
                new Segmenter.Margins(1, 2, 3, 4),
                stump(JoinFeatures.NAMES).ensemble(),
                stump(List.of("unused")).ensemble(),
                new Segmenter.Thresholds(1, 1, 1, 0.5));
        return ModelImpl.of(NetworkEngine.of(
                new Network(vectors, rows, layers, new Network.Offsets(0.5f, 0.25f, -1)),
                Recipe.texts(),
                NewsParts.NONE.withSegments(segmenter)));
    }

    private static Model network() {
        LearnedDetector languages =
                new LearnedDetector(List.of("de", "en"), sampleScorer(-1, 1), sampleScorer(1), 0, 0.5);
        TopicModel topic = TopicModel.of(
                        1, KEYS, new double[] {1, -1}, IdfTable.learned(KEYS, new int[] {1, 2}, 9), 0.25, 0.5)
                .withSubwords(FoldedSubwords.of(words(), values(1), values(1)), "en", Map.of("de", 0.5));
        Model model = NewsModel.of(withUnrelated(unrelated().withInsertedStory(regression())))
                .withParts(parts -> parts.withTopic(new TopicFilter(topic, true))
                        .withLanguageId(new LanguageIdModelImpl(languages)));
        model = NewsModel.of(model).without(FixedRule.REPEATED_PARAGRAPH);
        return NetworkModel.of(model)
                .withParts(parts -> parts.withSettings(parts.settings().with(PassSetting.TOPIC_SPAM, 0.5)));
    }

    private static Model fineTuned() {
        UnrelatedTuning subwords = new UnrelatedTuning(new TreeMap<>(Map.of(1, 0.5f)), values(DIMENSIONS));
        SingleTextModel texts = new SingleTextModel(
                SingleTextModel.untrained(DIMENSIONS, 600).inputs(), linear(1), subwords, 600, true);
        TopicEvidence article = new TopicEvidence(0.5, TopicTerms.of(KEYS, new double[] {1, 2}));
        Model model = NetworkModel.of(network())
                .withParts(parts ->
                        parts.plus(subwords).plus(texts).plus(PageTuning.of(SPAM, STORY, OptionalDouble.of(0.75))));
        model = FeatureWeights.of(model)
                .fineTuned(FineTuning.of(0.75, 0.25, KEYS, new double[] {1, -1}, true))
                .orElseThrow();
        model = NewsModel.of(model)
                .withTopicCorrection(TopicCorrection.of(List.of(new TopicCorrection.Example(article, true))));
        model = FeatureWeights.of(model)
                .withStrongestTerms(
                        new StrongestTerms(Collections.nCopies(2, List.of(new StrongestTerms.Term("word:talks", 1)))));
        model = ModelLabels.of(model).withThreshold("spam", 0.625);
        return ModelLabels.of(model)
                .withNames(new LabelNames("keep", "drop"))
                .withTemplates(SiteTemplates.of(List.of(Template.of("", "Read more", Template.Action.DROP))));
    }

    private static Model withUnrelated(UnrelatedModel unrelated) {
        return NetworkModel.of(bareNetwork()).withParts(parts -> parts.withUnrelated(unrelated));
    }

    private static UnrelatedModel unrelated() {
        float[][] weights = new float[Content.COUNT][];
        Arrays.setAll(weights, _ -> values(KEYS.length));
        Regressions regressions = new Regressions(regression(), regression(), regression(), Optional.of(regression()));
        return new UnrelatedModel(
                ContentWeights.of(values(Content.COUNT), weights),
                regressions,
                Optional.of(regressions),
                List.of("de"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static WordingModel wording() {
        WordingWeights weights = WordingWeights.of(values(Wording.COUNT), new float[Wording.COUNT][WordPairs.ROWS]);
        return new WordingModel(
                weights, regression(), regression(), regression(), Optional.of(regression()), TaughtSpam.NONE);
    }

    private static OffTopicWeights offTopic() {
        return OffTopicWeights.of(0.5, 1, values(KEYS.length), new float[OffTopicWeights.PAIR_ROWS]);
    }

    private static Regression regression() {
        return HandSetPass.regression(Evidence.SOFT_NEWS);
    }

    private static MarkupModel markup() {
        WordingScore wording = new WordingScore(linear(1));
        PageTree page = new PageBuilder()
                .build("", "", PageMetadata.NONE, List.of(), "", "")
                .tree();
        BlockRows first = BlockRows.of(page, wording);

        return MarkupModel.of(
                wording.weights(),
                stump(first.columns()),
                stump(first.secondStage(new double[0]).columns()),
                Map.of());
    }

    private static Model overVectors(VectorTable table) {
        Recipe recipe = new Recipe(Set.of(), List.of(new VectorColumns(table)), Weighting.BINARY);
        return ModelImpl.of(LinearEngine.of(
                recipe, List.of("a", "b"), Link.SOFTMAX, new double[2], KEYS, new double[] {1, 0, 0, 1}));
    }

    private static VectorTable words() {
        return VectorTable.of(List.of("talks"), List.of(new float[] {1, -1}));
    }

    private static SampleScorer sampleScorer(double... biases) {
        return new SampleScorer(
                Recipe.texts(),
                SparseWeights.of(
                        new long[0],
                        Arrays.stream(biases).mapToObj(LabelWeights::constant).toList()));
    }

    private static LinearWeights linear(int outputs) {
        return LinearWeights.sorted(new double[outputs], KEYS, i -> i - 0.5);
    }

    private static Trees stump(List<String> columns) {
        return Trees.builder(columns, new double[1])
                .tree(0, new Split(0, 0.5f, true, new Leaf(-2, 3), new Leaf(2, 1)))
                .build();
    }

    private static float[] values(int count) {
        float[] values = new float[count];
        Arrays.fill(values, 0.5f);
        return values;
    }
}
