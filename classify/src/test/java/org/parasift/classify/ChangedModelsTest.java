package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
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
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.TopicModel;
import org.parasift.classify.internal.model.file.ModelSections;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.topic.TopicEvidence;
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
        assertReadBack(ModelImpl.of(BUILT_IN).with(new Calibration.Platt(0.5, 0)));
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
        List<String> methods = Stream.of(ModelImpl.class.getMethods())
                .filter(method ->
                        method.getReturnType() == ModelImpl.class && !Modifier.isStatic(method.getModifiers()))
                .map(Method::getName)
                .toList();
        assertThat(changes(new Random(0))).map(Change::method).hasSameElementsAs(methods);
    }

    /** The first case applies all changes, and the others some. */
    private static void changeAtRandom(Model start, int cases) {
        for (int number = 0; number < cases * CASE_FACTOR; number++) {
            long seed = 1_000_003L * number
                    + ModelImpl.of(start).recipe().toString().hashCode();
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
            Model checked = ModelImpl.of(model).selfChecks().isEmpty()
                    ? ModelImpl.of(model).withGolden(TEXTS)
                    : model;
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
        assertThat(read.selfChecks()).hasSameSizeAs(ModelImpl.of(model).selfChecks());
        assertThat(read.options()).isEqualTo(ModelImpl.of(model).options());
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
        long[] keys = {ModelImpl.of(Models.articles()).key(0)};
        double[] weights = {random.nextGaussian()};
        Calibration calibration = random.nextBoolean()
                ? new Calibration.Platt(0.5 + p, p)
                : new Calibration.Isotonic(List.of(0.1, 0.9), List.of(0.0, p));
        TopicModel topic = random.nextInt(8) == 0 // rarely, because it is large
                ? donor.topicModel().orElseThrow()
                : TopicModel.of(0, keys, weights, IdfTable.learned(keys, new int[] {1}, 9), p, p);
        TopicEvidence article = new TopicEvidence(p, TopicTerms.of(keys, new double[] {1}));
        TopicCorrection correction = TopicCorrection.of(List.of(new TopicCorrection.Example(article, p < 0.5)))
                .withWeights(-p, weights);
        SiteTemplates templates = SiteTemplates.of(List.of(Template.of("", "Read more", Template.Action.KEEP)));
        FixedRule rule = FixedRule.values()[random.nextInt(FixedRule.values().length)];
        return List.of(
                new Change("anySubject", Model::anySubject),
                new Change("compact", m -> ModelImpl.of(m).compact(2)),
                // Stored tree models can have a correction too.
                new Change("with", m -> TreeParts.corrected(m, FineTuning.of(0.5 + p, p, keys, weights, p < 0.5))),
                new Change("withLabelNames", m -> ModelImpl.of(m).withLabelNames(new LabelNames("keep", "drop"))),
                new Change(
                        "withNetworkParts",
                        m -> ModelImpl.of(m).withNetworkParts(parts -> parts.withSettings(PassSettings.DEFAULT))),
                new Change("withTaughtSpam", m -> ModelImpl.of(m).withTaughtSpam(TEXTS.subList(2, 3), List.of())),
                new Change("keepOtherLanguages", Model::keepOtherLanguages),
                new Change(
                        "withDropLabels",
                        model -> model.withDropLabels(
                                model.labels().subList(1, model.labels().size()))),
                new Change(
                        "withLabelThresholds",
                        model -> model.withLabelThresholds(
                                random.doubles(model.labels().size(), 0.1, 0.9)
                                        .boxed()
                                        .toList())),
                new Change(
                        "withThreshold",
                        model -> ParagraphClassifier.of(model)
                                .withThreshold(model.labels().getFirst(), p)
                                .model()),
                new Change(
                        "withStrongestTerms",
                        m -> ModelImpl.of(m)
                                .withStrongestTerms(new StrongestTerms(Collections.nCopies(
                                        m.labels().size(), List.of(new StrongestTerms.Term("word:troops", 1)))))),
                new Change("keepUnrelated", Model::keepUnrelated),
                new Change("with", m -> ModelImpl.of(m).with(calibration)),
                new Change(
                        "withPolicy",
                        m -> m.withPolicy(new DecisionPolicy(m.labels().get(p < 0.2 ? 0 : 1), p / 2, p))),
                new Change("withBuiltInMarkup", Model::withBuiltInMarkup),
                new Change("withDropThreshold", m -> m.withDropThreshold(1 - p)),
                new Change("withGolden", m -> ModelImpl.of(m).withGolden(TEXTS)),
                new Change(
                        "withNewsParts",
                        m -> ModelImpl.of(m)
                                .withNewsParts(parts -> parts.withLanguageId(
                                        donor.languageIdModel().orElseThrow()))),
                new Change("withManifest", m -> m.withManifest(p < 0.5 ? Map.of("markup", "none") : donor.manifest())),
                new Change("withNames", m -> ModelImpl.of(m).withNames(Map.of(keys[0], "name"))),
                new Change(
                        "withNewsParts",
                        m -> ModelImpl.of(m)
                                .withNewsParts(parts ->
                                        parts.withSegments(donor.segmentModel().orElseThrow()))),
                new Change(
                        "withTopicCorrection",
                        m -> ModelImpl.of(m).topicModel().isPresent()
                                ? ModelImpl.of(m).withTopicCorrection(correction)
                                : m),
                new Change("withSubjectThreshold", m -> ModelImpl.of(m).withSubjectThreshold(p / 2)),
                new Change("withTemplates", m -> m.withTemplates(templates)),
                new Change("withNewsTopic", m -> ModelImpl.of(m).withNewsTopic(topic)),
                new Change("without", m -> ModelImpl.of(m).without(rule)));
    }
}
