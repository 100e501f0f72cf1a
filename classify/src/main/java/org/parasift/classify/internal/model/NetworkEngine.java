package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.legacy.ScoringPass;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.language.ForeignParagraphPass;
import org.parasift.classify.internal.parts.language.LanguagePass;
import org.parasift.classify.internal.parts.layout.UnitLayoutPass;
import org.parasift.classify.internal.parts.layout.UnitReader;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.network.NetworkPass;
import org.parasift.classify.internal.parts.network.NetworkScorer;
import org.parasift.classify.internal.parts.network.NetworkSwitches;
import org.parasift.classify.internal.parts.rules.CaptionPass;
import org.parasift.classify.internal.parts.rules.EndingPass;
import org.parasift.classify.internal.parts.rules.ErrorPagePass;
import org.parasift.classify.internal.parts.rules.OwnHeadlinePass;
import org.parasift.classify.internal.parts.rules.RepeatPass;
import org.parasift.classify.internal.parts.rules.ShortItemPass;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.singletext.SingleTextPass;
import org.parasift.classify.internal.parts.singletext.SingleTextScorer;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.template.TaughtBlockPass;
import org.parasift.classify.internal.parts.topic.SpamFreeStory;
import org.parasift.classify.internal.parts.topic.TopicClassifier;
import org.parasift.classify.internal.parts.topic.TopicFilter;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.parts.topic.TopicPass;
import org.parasift.classify.internal.parts.unrelated.OffTopicPass;
import org.parasift.classify.internal.parts.unrelated.SingleParagraphPass;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedPass;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.DecisionPass;
import org.parasift.classify.internal.pipeline.DecisionRules;
import org.parasift.classify.internal.pipeline.LineResultPass;
import org.parasift.classify.internal.pipeline.PageReading;
import org.parasift.classify.internal.pipeline.Passes;
import org.parasift.classify.internal.pipeline.UnitSegments;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.TextModel;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.StyledLetters;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.network.TextEncoder;
import org.parasift.features.internal.recipe.Recipe;

/** A news model in which one network scores every language and layout, as in the built-in model. */
public final class NetworkEngine extends NewsEngine {
    private final NetworkScorer scorer;
    private final Segmenter segmenter;
    private final NetworkParts parts;

    private NetworkEngine(CommonParts common, NetworkScorer scorer, NewsParts news, NetworkParts parts) {
        super(common, scorer, news);
        if (news.segments() == null || common.labels().size() != 2) {
            throw new IllegalArgumentException("a network requires two labels and a segment model");
        }
        parts.requireMatch(scorer.network());
        this.scorer = scorer;
        this.segmenter = news.segments();
        this.parts = parts;
    }

    /**
     * Creates an engine for a newly trained network.
     *
     * @param recipe the features that fine-tuning may use
     * @param news the language identifier and the segment model that the network was trained with, and any topic model
     */
    public static NetworkEngine of(Network network, Recipe recipe, NewsParts news) {
        return new NetworkEngine(
                new CommonParts(recipe, MarkupScorer.LABELS, Link.EITHER, Knowledge.NONE),
                new NetworkScorer(network, NetworkSwitches.ALL),
                news.withOtherLanguages(null),
                NetworkParts.NONE);
    }

    Network network() {
        return scorer.network();
    }

    public NetworkParts networkParts() {
        return parts;
    }

    @Override
    public boolean canBeFineTuned() {
        return true;
    }

    @Override
    boolean cleansOtherLanguages() {
        return scorer.switches().cleansOtherLanguages() || super.cleansOtherLanguages();
    }

    // Prediction

    @Override
    Analyzer analyzer(TextModel text, DecisionRules rules) {
        TextModelScorer units = new TextModelScorer(text);
        return new Analyzer(
                units,
                passes(units, rules),
                filtersTopic(),
                Optional.of(new UnitSegments(unitReader())),
                unrelatedPass(units, rules),
                pageReading(text, rules));
    }

    private Passes passes(TextModelScorer units, DecisionRules rules) {
        Pass topic = topicPass(units, rules);
        DecisionPass decision = DecisionPass.forNetwork(rules, markupPolicy(rules));
        return new Passes(
                new UnitLayoutPass(units.text(), unitReader()),
                new LanguagePass(units.text(), languageDetector()),
                scoringPass(units),
                topic,
                rescoringPasses(units, rules, topic),
                scorer.switches().protectsShortItems() ? Passes.inOrder(decision, new ShortItemPass(units)) : decision,
                rules.templatePass(units),
                Passes.inOrder(new LineResultPass(units, decision), offTopicPass(units)));
    }

    private List<Pass> rescoringPasses(TextModelScorer units, DecisionRules rules, Pass topic) {
        boolean protectsShortItems = scorer.switches().protectsShortItems();
        PassSettings settings = parts.settings();
        List<Pass> passes = new ArrayList<>();
        if (protectsShortItems) {
            passes.add(new CaptionPass(units));
        }
        passes.add(new OwnHeadlinePass(units));
        parts.removingUnrelated()
                .ifPresent(model -> passes.add(new SingleParagraphPass(
                        units, model, scorer, languageDetector(), rules.topicPolicy(), settings)));
        if (settings.removesUnrelated() && settings.needsTopic()) {
            passes.add(Passes.ensuringTopic(topic));
        }
        unrelatedPass(units, rules).ifPresent(passes::add);
        if (uses(FixedRule.FOREIGN_PARAGRAPH)) {
            passes.add(new ForeignParagraphPass(units, languageDetector(), false));
        }
        passes.add(new ErrorPagePass(units, protectsShortItems));
        if (uses(FixedRule.REPEATED_PARAGRAPH)) {
            passes.add(new RepeatPass(units, cleansOtherLanguages(), TextEncoder.PROSE, rules.policy(), settings));
        }
        passes.add(new EndingPass(units, settings));
        if (parts.singleTexts() != null) {
            OutputLayer layer = OutputLayer.logistic(common().labels(), rules.labelThresholds());
            SingleTextScorer texts = new SingleTextScorer(parts.singleTexts(), extractor(), vectors(), layer);
            passes.add(new SingleTextPass(units, texts, rules.topicPolicy()));
        }
        return passes;
    }

    private UnitReader unitReader() {
        return new UnitReader(
                segmenter,
                languageDetector().englishCheck(),
                true,
                scorer.switches().decodesEntities(),
                readsTypography());
    }

    private Pass scoringPass(TextModelScorer units) {
        Pass network = new NetworkPass(units, cleansOtherLanguages());
        return otherLanguageTrees().isEmpty()
                ? network
                : Passes.byLanguage(network, new ScoringPass(units, otherLanguageTrees(), languageDetector()));
    }

    private Pass topicPass(TextModelScorer units, DecisionRules rules) {
        Optional<TopicClassifier> topic = topicClassifier();
        if (topic.isEmpty()) {
            return Pass.SKIP;
        }
        Optional<SpamFreeStory> spamFree = Optional.ofNullable(parts.unrelated())
                .filter(_ -> parts.settings().rereadsTopic())
                .map(model -> new SpamFreeStory(units.text().page(), model, vectors(), parts.settings()));
        return new TopicPass(
                units, topic.get(), languageDetector(), rules.topicPolicy(), true, parts.settings(), spamFree);
    }

    private Optional<UnrelatedPass> unrelatedPass(TextModelScorer units, DecisionRules rules) {
        return parts.removingUnrelated()
                .map(model -> new UnrelatedPass(units, model, vectors(), rules.topicPolicy(), parts.settings()));
    }

    private Pass offTopicPass(TextModelScorer units) {
        return parts.removingUnrelated()
                .flatMap(UnrelatedModel::offTopic)
                .<Pass>map(model -> new OffTopicPass(units, model, vectors()))
                .orElse(Pass.SKIP);
    }

    private PageReading pageReading(TextModel text, DecisionRules rules) {
        DecisionPolicy markup = markupPolicy(rules);
        PageTuning lines = parts.pageTuning();
        Pass taught = lines == null
                ? Pass.SKIP
                : new TaughtBlockPass(text, lines, rules.policy(), markup, () -> analyzer(text, rules));
        return new PageReading(markup, englishTest(), this::readable, false, taught);
    }

    /** Returns the thresholds for the markup model's scores. Fine-tuning does not move them, but the user can. */
    private DecisionPolicy markupPolicy(DecisionRules rules) {
        DecisionPolicy policy = rules.policy();
        if (parts.pageTuning() == null || !parts.pageTuning().isForTextOnly(policy.drop())) {
            return policy;
        }
        double original = rules.topicPolicy().drop();
        return new DecisionPolicy(policy.dropLabel(), Math.min(policy.review(), original), original);
    }

    private SubwordVectors vectors() {
        return scorer.network().vectors();
    }

    /**
     * Returns whether styled letters are read as plain ones, and headlines in capitals are separated from their line. A
     * network without the pass for unrelated paragraphs reads as it did in training, because its results train that pass.
     */
    private boolean readsTypography() {
        return parts.unrelated() != null;
    }

    @Override
    public String readable(String text) {
        return readsTypography() ? StyledLetters.plain(text) : text;
    }

    @Override
    public boolean readsOneLineAsArticle() {
        return true;
    }

    // Changes

    @Override
    NetworkEngine with(CommonParts other) {
        return new NetworkEngine(other, scorer, newsParts(), parts);
    }

    @Override
    NetworkEngine with(NewsParts other) {
        return new NetworkEngine(common(), scorer, other, parts);
    }

    NetworkEngine with(NetworkParts other) {
        return new NetworkEngine(common(), scorer, newsParts(), other);
    }

    NetworkEngine with(NetworkSwitches other) {
        return new NetworkEngine(common(), new NetworkScorer(scorer.network(), other), newsParts(), parts);
    }

    @Override
    NewsEngine withTopicModel(TopicModel other) {
        boolean isSameTopic = newsParts()
                .topicModel()
                .map(own -> own.name().equals(other.name()))
                .orElse(true);
        return with(parts.withoutSingleTopic().withSettings(parts.settings().forTopicModel(isSameTopic)))
                .withTopic(new TopicFilter(other, true));
    }

    @Override
    NewsEngine withTopicThreshold(double probability) {
        NewsParts moved = super.withTopicThreshold(probability).newsParts();
        // Whoever lowers the threshold expects to get single paragraphs back too.
        boolean isLower = probability < newsParts().topicModel().orElseThrow().threshold();
        return with(moved).with(isLower ? parts.withoutSingleTopic() : parts);
    }

    @Override
    NewsEngine keepingOtherLanguages() {
        return with(newsParts().inOneLanguage()).with(scorer.switches().keepingOtherLanguages());
    }

    // File

    static NetworkEngine read(ModelContainer file, CommonParts common) {
        return new NetworkEngine(common, NetworkScorer.read(file), NewsParts.read(file), NetworkParts.read(file));
    }

    @Override
    public int formatVersion() {
        return Math.max(super.formatVersion(), parts.formatVersion());
    }

    @Override
    void writeScorer(ModelWriter out) throws IOException {
        scorer.write(out);
    }

    @Override
    void writeParts(ModelWriter out) throws IOException {
        super.writeParts(out);
        parts.write(out);
    }
}
