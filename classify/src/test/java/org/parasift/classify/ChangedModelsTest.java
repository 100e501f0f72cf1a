package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.topic.TopicEvidence;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.parts.topic.TopicTerms;
import org.parasift.classify.internal.parts.words.StrongestTerms;
import org.parasift.features.internal.sparse.IdfTable;

/** A model can be saved and read again after any sequence of changes, and then makes the same predictions. */
@Tag("slow")
@Tag("ci")
class ChangedModelsTest {
    private static final int CASE_FACTOR = Integer.getInteger("parasift.caseFactor", 1);
    private static final Model BUILT_IN = ParagraphClassifier.builtIn().model();

    private static final List<String> TEXTS = List.of(
            "Troops leave Iraq\nThe troops left on Monday, the ministry said. Sign up now.\nRead more\nTroops leave Iraq",
            "Die Außenminister beider Länder haben sich in Genf getroffen, um über den Krieg zu sprechen.\nMehr lesen",
            "The Rovers beat United 3-2 on Saturday after the striker scored twice in the second half.",
            "Read more \uD83D",
            "");

    private record Change(String method, UnaryOperator<Model> call) {}

    @Test
    void theBuiltInModelWithAnotherCalibration() {
        assertReadBack(ModelLabels.of(BUILT_IN).withCalibration(new Calibration.Platt(0.5, 0)));
    }

    @ParameterizedTest
    @MethodSource("org.parasift.classify.Models#ofAllKinds")
    void smallModels(Model model) {
        changeAtRandom(model, 3);
    }

    @Test
    void aNetwork() {
        changeAtRandom(BUILT_IN, 2);
    }

    @Test
    void storedTrees() {
        changeAtRandom(StoredTrees.model(), 2);
    }

    @Test
    void everyMethodThatReturnsAModelIsCovered() {
        List<String> methods = Stream.of(
                        Model.class,
                        NewsModel.class,
                        NetworkModel.class,
                        FeatureWeights.class,
                        ModelLabels.class,
                        SelfChecks.class)
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getGenericReturnType().getTypeName().matches(".*\\.Model(Impl)?>?"))
                .filter(method -> !method.getName().equals("model"))
                .map(method -> method.getDeclaringClass().getSimpleName() + "." + method.getName())
                .toList();
        assertThat(changes(new Random(0))).map(Change::method).hasSameElementsAs(methods);
    }

    /** The first case applies all changes, and the others some. */
    private static void changeAtRandom(Model start, int cases) {
        for (int number = 0; number < cases * CASE_FACTOR; number++) {
            long seed = 1_000_003L * number
                    + ModelImpl.of(start).engine().recipe().toString().hashCode();
            Random random = new Random(seed);
            List<Change> changes = new ArrayList<>(changes(random));
            Collections.shuffle(changes, random);
            List<Change> chosen = number == 0 ? changes : changes.subList(0, 1 + random.nextInt(changes.size()));
            assertThatCode(() -> assertReadBack(changed(start, chosen)))
                    .as("seed %d: %s", seed, chosen.stream().map(Change::method).toList())
                    .doesNotThrowAnyException();
        }
    }

    private static Model changed(Model start, List<Change> changes) {
        Model model = start;
        for (Change change : changes) {
            Model checked =
                    ModelImpl.of(model).metadata().selfChecks().isEmpty() ? SelfChecks.record(model, TEXTS) : model;
            try {
                model = change.call().apply(checked);
            } catch (IllegalArgumentException notForThisKind) {
                model = checked;
            }
        }
        return model;
    }

    private static void assertReadBack(Model model) {
        ModelImpl read = ModelImpl.of(ModelSections.parse(ModelSections.bytes(model)));
        assertThat(read.metadata().selfChecks())
                .hasSameSizeAs(ModelImpl.of(model).metadata().selfChecks());
        assertThat(read.metadata().options())
                .isEqualTo(ModelImpl.of(model).metadata().options());
        assertThat(predictions(read)).isEqualTo(predictions(model));
    }

    private static List<String> predictions(Model model) {
        return TEXTS.stream()
                .map(ArticleCleaner.of(ParagraphClassifier.of(model))::clean)
                .map(result -> result.text() + result.topic() + result.verdicts() + result.segments())
                .toList();
    }

    private static List<Change> changes(Random random) {
        Model trees = StoredTrees.model();
        ModelImpl donor = ModelImpl.of(random.nextBoolean() ? trees : BUILT_IN);
        double p = random.nextDouble();
        long[] keys = {FeatureWeights.of(Models.articles()).key(0)};
        double[] weights = {random.nextGaussian()};
        Calibration calibration = random.nextBoolean()
                ? new Calibration.Platt(0.5 + p, p)
                : new Calibration.Isotonic(List.of(0.1, 0.9), List.of(0.0, p));
        TopicModel topic = random.nextInt(8) == 0 // rarely, because it is large
                ? NewsModel.topicOf(donor).orElseThrow()
                : TopicModel.of(0, keys, weights, IdfTable.learned(keys, new int[] {1}, 9), p, p);
        TopicEvidence article = new TopicEvidence(p, TopicTerms.of(keys, new double[] {1}));
        TopicCorrection correction = TopicCorrection.of(List.of(new TopicCorrection.Example(article, p < 0.5)))
                .withWeights(-p, weights);
        SiteTemplates templates = SiteTemplates.of(List.of(Template.of("", "Read more", Template.Action.KEEP)));
        FixedRule rule = FixedRule.values()[random.nextInt(FixedRule.values().length)];
        return List.of(
                new Change("Model.anySubject", Model::anySubject),
                new Change("FeatureWeights.compact", m -> FeatureWeights.of(m).compact(2)),
                // Stored tree models can have a correction too.
                new Change(
                        "FeatureWeights.fineTuned",
                        m -> TreeParts.corrected(m, FineTuning.of(0.5 + p, p, keys, weights, p < 0.5))),
                new Change("ModelLabels.withNames", m -> ModelLabels.of(m).withNames(new LabelNames("keep", "drop"))),
                new Change(
                        "NetworkModel.withParts",
                        m -> NetworkModel.of(m).withParts(parts -> parts.withSettings(PassSettings.DEFAULT))),
                new Change(
                        "NetworkModel.withTaughtSpam",
                        m -> NetworkModel.of(m).withTaughtSpam(TEXTS.subList(2, 3), List.of())),
                new Change("Model.keepOtherLanguages", Model::keepOtherLanguages),
                new Change(
                        "Model.withDropLabels",
                        model -> model.withDropLabels(
                                model.labels().subList(1, model.labels().size()))),
                new Change(
                        "Model.withLabelThresholds",
                        model -> model.withLabelThresholds(
                                random.doubles(model.labels().size(), 0.1, 0.9)
                                        .boxed()
                                        .toList())),
                new Change(
                        "ModelLabels.withThreshold",
                        model -> ParagraphClassifier.of(model)
                                .withThreshold(model.labels().getFirst(), p)
                                .model()),
                new Change(
                        "FeatureWeights.withStrongestTerms",
                        m -> FeatureWeights.of(m)
                                .withStrongestTerms(new StrongestTerms(Collections.nCopies(
                                        m.labels().size(), List.of(new StrongestTerms.Term("word:troops", 1)))))),
                new Change("Model.keepUnrelated", Model::keepUnrelated),
                new Change("ModelLabels.withCalibration", m -> ModelLabels.of(m).withCalibration(calibration)),
                new Change(
                        "Model.withPolicy",
                        m -> m.withPolicy(new DecisionPolicy(m.labels().get(p < 0.2 ? 0 : 1), p / 2, p))),
                new Change("Model.withBuiltInMarkup", Model::withBuiltInMarkup),
                new Change("Model.withDropThreshold", m -> m.withDropThreshold(1 - p)),
                new Change("SelfChecks.record", m -> SelfChecks.record(m, TEXTS)),
                new Change(
                        "NewsModel.withParts",
                        m -> NewsModel.of(m)
                                .withParts(parts -> parts.withLanguageId(
                                        donor.languageIdModel().orElseThrow()))),
                new Change(
                        "Model.withManifest",
                        m -> m.withManifest(p < 0.5 ? Map.of("markup", "none") : donor.manifest())),
                new Change("FeatureWeights.withNames", m -> FeatureWeights.of(m).withNames(Map.of(keys[0], "name"))),
                new Change(
                        "NewsModel.withParts",
                        m -> NewsModel.of(m)
                                .withParts(parts -> parts.withSegments(
                                        NewsModel.of(donor).parts().segmenter().orElseThrow()))),
                new Change(
                        "NewsModel.withTopicCorrection",
                        m -> NewsModel.topicOf(m).isPresent() ? NewsModel.of(m).withTopicCorrection(correction) : m),
                new Change("NewsModel.withTopicThreshold", m -> NewsModel.withTopicThreshold(m, p / 2)),
                new Change("Model.withTemplates", m -> m.withTemplates(templates)),
                new Change("NewsModel.withTopic", m -> NewsModel.of(m).withTopic(topic)),
                new Change("NewsModel.without", m -> NewsModel.of(m).without(rule)));
    }
}
