package org.parasift.classify.internal.pipeline;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.LanguagePass;
import org.parasift.classify.internal.parts.markup.BlockModel;
import org.parasift.classify.internal.parts.network.NetworkScorer;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.singletext.SingleTextPass;
import org.parasift.classify.internal.parts.singletext.SingleTextScorer;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.parts.template.TemplatePass;
import org.parasift.classify.internal.parts.topic.SpamFreeStory;
import org.parasift.classify.internal.parts.topic.TopicClassifier;
import org.parasift.classify.internal.parts.topic.TopicPass;
import org.parasift.classify.internal.parts.unrelated.OffTopicPass;
import org.parasift.classify.internal.parts.unrelated.SingleParagraphPass;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedPass;
import org.parasift.classify.internal.pipeline.unit.Pass;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.TextModel;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.StyledLetters;
import org.parasift.features.internal.network.SubwordVectors;

/**
 * The parts of a model in the form that the passes use. Immutable and thread-safe.
 *
 * @param text scores paragraphs in the model's own language
 * @param language detects other languages; empty unless the model is a news model
 * @param languageNeutral scores text in other languages; if empty, such text is kept
 * @param topic the article-level topic model
 * @param filtersTopic whether the topic changes predictions, rather than only being reported
 * @param policy the thresholds
 * @param topicPolicy the thresholds by which the topic filter selects an article's story and removes an off-topic one
 * @param omittedRules the hand-set rules that are switched off
 * @param templates the site templates
 * @param segmenter joins and divides lines; if empty, lines are joined by rules and never divided
 * @param unrelated finds advertisements and paragraphs on another topic
 * @param singleTexts scores a text without an article, if the model was fine-tuned on such texts
 * @param pageTuning the lines that the model was fine-tuned on; if empty, fine-tuning does not correct the markup model
 * @param settings the hand-set numbers of the passes after a network
 * @param labelThresholds select the label of a text that {@code singleTexts} scores
 * @param furtherDropLabels the indices of the labels that are removed along with that of the policy
 */
public record CompiledModel(
        TextModel text,
        Optional<LanguageDetector> language,
        Optional<Supplier<BlockModel>> languageNeutral,
        Optional<TopicClassifier> topic,
        boolean filtersTopic,
        DecisionPolicy policy,
        DecisionPolicy topicPolicy,
        Set<FixedRule> omittedRules,
        TemplateIndex templates,
        Optional<Segmenter> segmenter,
        Optional<UnrelatedModel> unrelated,
        Optional<SingleTextModel> singleTexts,
        Optional<PageTuning> pageTuning,
        PassSettings settings,
        LabelThresholds labelThresholds,
        List<Integer> furtherDropLabels) {
    /** Returns the thresholds for the markup model's scores. Fine-tuning does not move them, but the user can. */
    DecisionPolicy markupPolicy() {
        if (pageTuning.isEmpty() || !pageTuning.get().isForTextOnly(policy.drop())) {
            return policy;
        }
        double original = topicPolicy.drop();
        return new DecisionPolicy(policy.dropLabel(), Math.min(policy.review(), original), original);
    }

    /** Returns whether a hand-set rule applies. */
    public boolean uses(FixedRule rule) {
        return !omittedRules.contains(rule);
    }

    /** Returns whether the paragraph trees score the topic, as in format versions 1 and 2. */
    public boolean hasTreeTopic() {
        return filtersTopic && topic.isEmpty();
    }

    /**
     * Returns whether styled letters are read as plain ones, and headlines in capitals are separated from their line. A
     * network without the pass for unrelated paragraphs reads as it did in training, because its results train that pass.
     */
    public boolean readsTypography() {
        return unrelated.isPresent();
    }

    /** Returns a text with the letters that the model reads. */
    public String readable(String text) {
        return readsTypography() ? StyledLetters.plain(text) : text;
    }

    /** Creates the language check of a news model, for one thread. */
    public EnglishCheck englishCheck() {
        return language.orElseThrow().englishCheck();
    }

    /** Creates the pass that identifies the language, if the model can. */
    public Pass languagePass(TextModelScorer scorer) {
        return language.isPresent() ? new LanguagePass(scorer.text(), language.get()) : Pass.SKIP;
    }

    /** Creates the pass that estimates the topic, if there is a topic model. */
    public Pass topicPass(TextModelScorer scorer, boolean forNetwork) {
        return topic.isPresent()
                ? new TopicPass(
                        scorer,
                        topic.get(),
                        language.orElseThrow(),
                        topicPolicy,
                        forNetwork,
                        settings,
                        spamFreeStory(scorer))
                : Pass.SKIP;
    }

    private Optional<SpamFreeStory> spamFreeStory(TextModelScorer scorer) {
        return unrelated
                .filter(model -> settings.rereadsTopic())
                .map(model -> new SpamFreeStory(scorer.text().page(), model, vectors(), settings));
    }

    /** Creates the pass for unrelated paragraphs, if the model uses one. */
    Optional<UnrelatedPass> unrelatedPass(TextModelScorer scorer) {
        return unrelated
                .filter(model -> settings.removesUnrelated())
                .map(model -> new UnrelatedPass(scorer, model, vectors(), topicPolicy, settings));
    }

    /** Creates the pass for a paragraph without an article, if the model uses one. */
    Optional<Pass> singleParagraphPass(TextModelScorer scorer) {
        return unrelated
                .filter(model -> settings.removesUnrelated())
                .map(model -> new SingleParagraphPass(scorer, model, language.orElseThrow(), topicPolicy, settings));
    }

    /** Creates the pass that labels an off-topic paragraph without an article, if the model uses one. */
    Optional<Pass> offTopicPass(TextModelScorer scorer) {
        return unrelated
                .filter(model -> settings.removesUnrelated())
                .flatMap(UnrelatedModel::offTopic)
                .map(model -> new OffTopicPass(scorer, model, vectors()));
    }

    private SubwordVectors vectors() {
        return ((NetworkScorer) text.scorer()).network().vectors();
    }

    /** Creates the pass for single texts, if the model has one. */
    Pass singleTextPass(TextModelScorer scorer) {
        if (singleTexts.isEmpty() || !(text.scorer() instanceof NetworkScorer own)) {
            return Pass.SKIP;
        }
        OutputLayer layer = OutputLayer.logistic(text.outputLayer().labels(), labelThresholds);
        return new SingleTextPass(
                scorer,
                new SingleTextScorer(
                        singleTexts.get(), text.extractor(), own.network().vectors(), layer),
                topicPolicy);
    }

    /** Creates the pass that applies the site templates, if there are any. */
    public Pass templatePass(TextModelScorer scorer) {
        return templates.isEmpty() ? Pass.SKIP : new TemplatePass(templates, policy.dropLabel(), scorer);
    }
}
