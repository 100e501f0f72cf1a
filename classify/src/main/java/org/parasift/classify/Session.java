package org.parasift.classify;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.markup.BlockScores;
import org.parasift.classify.internal.markup.TextPage;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.weights.Logistic;
import org.parasift.text.Article;
import org.parasift.token.Tokens;

/**
 * Classifies paragraphs with reusable buffers, for one thread. Open a text or an article, then classify its paragraphs.
 * Results are valid until the next call. Only opening an article with a news model allocates.
 */
public final class Session {
    private final Pipeline pipeline;
    private final ParagraphPredictor predictor;
    private final TopicFilter.@Nullable State topic;
    private final Rescorer[] rescorers;
    private final ParagraphResult result;
    private final int dropLabel;
    private final Tokens tokens = new Tokens();

    private ArticleSettings settings = ArticleSettings.DEFAULT;
    private @Nullable Article article;
    private boolean unknownLanguage;

    /** The scores of the open article if it is in another language and the model can classify it. */
    private @Nullable BlockScores neutral;

    private int neutralBlock;

    /** In another language: the last paragraph's own spam probability if the topic overrode it, otherwise NaN. */
    private double overridden = Double.NaN;

    /** The predictor whose scores explain {@link #result}. */
    private ParagraphPredictor source;

    Session(Pipeline pipeline) {
        this.pipeline = pipeline;
        this.predictor = new ParagraphPredictor(pipeline.scoring);
        this.source = predictor;
        this.topic = pipeline.topic == null
                ? null
                : new TopicFilter.State(pipeline.topic, predictor.paragraph().page, this::isKept);
        this.rescorers = pipeline.rescorers();
        this.result = new ParagraphResult(pipeline.scoring.labels());
        this.dropLabel = result.labels.indexOf(pipeline.policy.dropLabel());
    }

    /** Applies settings to the texts that are opened next. */
    Session with(ArticleSettings next) {
        settings = next;
        article = null;
        predictor.paragraph().site = next.site();
        return this;
    }

    /** Opens an article unless it is already open, in which case its scores are reused. */
    @SuppressWarnings("ReferenceEquality") // a cache check: comparing the texts would cost more
    Session resume(Article other, ArticleSettings next) {
        if (article != other
                || settings.site() != next.site()
                || !settings.title().equals(next.title())) {
            with(next).open(other);
        }
        settings = next;
        return this;
    }

    /**
     * Opens an article.
     *
     * @param article the article
     */
    public void open(Article article) {
        this.article = null;
        predictor.open(article, pipeline.generation.prepare(article));
        opened(article);
    }

    /**
     * Opens a text as an article of one paragraph.
     *
     * @param text the text, which may be blank
     */
    public void open(String text) {
        predictor.open(text);
        opened(null);
    }

    /**
     * Opens a range of characters as an article of one paragraph.
     *
     * @param text the characters
     * @param from the start, inclusive
     * @param to the end, exclusive
     */
    public void open(char[] text, int from, int to) {
        predictor.open(text, from, to);
        opened(null);
    }

    private void opened(@Nullable Article opened) {
        ScoredParagraph text = predictor.paragraph();
        article = opened;
        unknownLanguage =
                pipeline.language != null && pipeline.language.isUnknown(text.page.chars(), 0, text.textLength, tokens);
        neutral = unknownLanguage && opened != null && text.prepared != null
                ? neutralScores(opened, text.prepared)
                : null;
        if (topic != null) {
            topic.reset(settings.title(), !unknownLanguage);
        }
    }

    /** Scores text in another language. A single paragraph, or a text without prose, gives no evidence and is kept. */
    private @Nullable BlockScores neutralScores(Article opened, Layout layout) {
        if (pipeline.otherLanguages == null || layout.article().paragraphs().size() < 2) {
            return null;
        }
        BlockScores scores = new BlockScores(pipeline.otherLanguages.blocks(), TextPage.of(opened, layout));
        return scores.hasProse() ? scores : null;
    }

    /** {@return the number of paragraphs in the open text} */
    public int paragraphs() {
        ScoredParagraph text = predictor.paragraph();
        return text.prepared == null ? text.page.paragraphs() : text.prepared.lines();
    }

    /**
     * Scores a paragraph of the open text.
     *
     * @param paragraph the paragraph's index
     * @return the index of the most probable label
     * @throws IndexOutOfBoundsException if there is no such paragraph
     */
    public int classify(int paragraph) {
        Objects.checkIndex(paragraph, paragraphs());
        source = predictor;
        overridden = Double.NaN;
        Layout prepared = predictor.paragraph().prepared;
        if (neutral != null && prepared != null) {
            neutralBlock = prepared.paragraphOf(paragraph);
            result.setSpam(Logistic.of(neutral.score(neutralBlock, false)));
            result.basis = Basis.LANGUAGE_NEUTRAL;
            return applyTopic();
        }
        if (unknownLanguage) {
            result.setUnknownLanguage();
            return applyTopic();
        }
        predictor.topicScore(topicScore());
        result.set(
                predictor.predict(prepared == null ? paragraph : prepared.paragraphOf(paragraph)),
                predictor.probabilities());
        result.basis = prepared != null && prepared.isJoined(paragraph) ? Basis.JOINED_LINES : Basis.PARAGRAPH;
        for (int i = 0; i < rescorers.length && result.isSpam() && result.basis != Basis.ERROR_PAGE; i++) {
            source = Objects.requireNonNullElse(rescorers[i].rescore(predictor, result), source);
        }
        return result.label;
    }

    /** Raises the spam probability of a paragraph in another language to that of its topic, and returns its label. */
    private int applyTopic() {
        double spam = topic != null && filtersTopic() ? Logistic.of(topic.score()) : 0;
        if (spam > Math.max(0.5, result.probabilities[1])) {
            overridden = result.probabilities[1];
            result.setSpam(spam);
            result.basis = result.basis == Basis.UNKNOWN_LANGUAGE ? Basis.SUBJECT : result.basis;
        }
        return result.label;
    }

    /** Returns whether a prepared paragraph is kept by its own score, which makes it evidence of the topic. */
    private boolean isKept(int paragraph) {
        if (unknownLanguage) {
            return neutral == null
                    || pipeline.policy.decide(Logistic.of(neutral.score(paragraph, false))) != Decision.DROP;
        }
        predictor.topicScore(
                pipeline.filtersTopic() ? ParagraphPredictor.ANY_TOPIC : ParagraphPredictor.NO_TOPIC_SCORE);
        return predictor.predict(paragraph) == 0
                || pipeline.policy.decide(predictor.probabilities()[1]) != Decision.DROP;
    }

    /**
     * Returns a label's probability for the paragraph classified last.
     *
     * @param label the label's index
     * @return the probability
     */
    public double probability(int label) {
        return result.probabilities[label];
    }

    /**
     * Runs all stages for a paragraph.
     *
     * @param markupStoryProbability the markup model's probability that it is story text, or NaN
     */
    ParagraphResult decide(int paragraph, double markupStoryProbability) {
        classify(paragraph);
        boolean byTopic = !unknownLanguage
                && dropLabel == 1
                && filtersTopic()
                && source.greatestOutput() == ScoredParagraph.TOPIC;
        result.dropProbability = dropLabel < 0 ? Double.NaN : result.probabilities[dropLabel];
        result.ownDropProbability = byTopic ? source.probabilityWithoutTopic() : result.dropProbability;
        if (!Double.isNaN(overridden)) {
            result.ownDropProbability = overridden;
        }
        result.markupStoryProbability = markupStoryProbability;
        result.knowsFeatures = source.knowsFeatures();
        result.singleLine = paragraphs() == 1;
        result.uncertainTopic = isTopicUncertain();
        return pipeline.decision.apply(result);
    }

    /** Explains the paragraph that was classified last. */
    Explanation explain(Verdict verdict) {
        if (topic != null && !Double.isNaN(overridden)) {
            return new Explanation(
                    verdict, result.labels.get(1), ScoredParagraph.TOPIC, topic.score(), topic.reasons());
        }
        if (verdict.basis() == Basis.UNKNOWN_LANGUAGE) {
            return new Explanation(verdict, verdict.label(), 0, 0, List.of(new Reason("unknown language", 1, 0)));
        }
        if (neutral != null) {
            double own = neutral.score(neutralBlock, false);
            return new Explanation(verdict, result.labels.get(1), 0, own, neutral.reasons(neutralBlock, false));
        }
        int label = source.hasSingleScore() ? 1 : result.label;
        int output = source.hasSingleScore() ? source.greatestOutput() : label;
        List<Reason> reasons =
                topic != null && output == ScoredParagraph.TOPIC ? topic.reasons() : source.reasons(output);
        double score = source.paragraph().scores[output];
        double fromNeighbours = score;
        for (Reason reason : reasons) {
            fromNeighbours -= reason.contribution();
        }
        if (fromNeighbours > 0
                && pipeline.scoring.scorer() instanceof TreeScorer trees
                && trees.smoothing().isPresent()) {
            reasons.add(new Reason("run", 1, fromNeighbours));
        }
        return new Explanation(verdict, result.labels.get(label), output, score, reasons);
    }

    /** Returns the probabilities of a text before the language check and rescoring, as self-checks store them. */
    double[] scoreOnly(String text) {
        open(text);
        predictor.topicScore(topicScore());
        predictor.predict(0);
        return predictor.probabilities();
    }

    /** Returns the inputs and scores behind the last prediction, or null if the language is unsupported. */
    @Nullable
    ScoredParagraph scored() {
        return unknownLanguage || result.basis == Basis.UNKNOWN_LANGUAGE ? null : source.paragraph();
    }

    /** Returns the topic of the open article; empty without a topic model. */
    Optional<Topic> topic() {
        return Optional.ofNullable(topic).map(TopicFilter.State::topic);
    }

    /** Returns the words behind the topic of the open article. */
    List<Reason> topicWords() {
        return topic == null ? List.of() : topic.words();
    }

    /** Declares that all paragraphs of the open article belong to its story. */
    Session withoutBoilerplate() {
        if (topic != null) {
            topic.readAll();
        }
        return this;
    }

    /** Returns whether the open text is not in the language of a news model. */
    boolean isUnknownLanguage() {
        return unknownLanguage;
    }

    /** Returns whether the topic filter marks the open article for review. */
    boolean isTopicUncertain() {
        return topic != null && filtersTopic() && topic.isUncertain();
    }

    /** Returns the terms of the spam score that the topic gives each paragraph; empty if the filter is disabled. */
    List<Reason> topicReasons() {
        if (!filtersTopic() || (topic == null && unknownLanguage)) {
            return List.of();
        }
        if (topic != null) {
            return topic.reasons();
        }
        predictor.predict(0); // models of format versions 1 and 2 score the topic with their paragraph trees
        return predictor.reasons(ScoredParagraph.TOPIC);
    }

    private boolean filtersTopic() {
        return pipeline.filtersTopic() && !settings.anyTopic();
    }

    private double topicScore() {
        if (filtersTopic()) {
            return topic == null ? ParagraphPredictor.NO_TOPIC_SCORE : topic.score();
        }
        return pipeline.filtersTopic() ? ParagraphPredictor.ANY_TOPIC : ParagraphPredictor.NO_TOPIC_SCORE;
    }
}
