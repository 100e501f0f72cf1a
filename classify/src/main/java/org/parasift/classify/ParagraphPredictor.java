package org.parasift.classify;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.score.Correction;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.Scoring;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.weights.Logistic;
import org.parasift.text.Article;

/**
 * Computes the probabilities of paragraphs by running the stages of a {@link Scoring}. Open a text or an article first.
 * Predicting allocates nothing. Owned by one thread.
 */
final class ParagraphPredictor {
    /** The topic score that leaves the scorer's own outputs unchanged. */
    static final double NO_TOPIC_SCORE = Double.NaN;

    /** The topic score that disables the topic filter of any model that has one. */
    static final double ANY_TOPIC = Double.NEGATIVE_INFINITY;

    private final Scoring scoring;
    private final ScoreAdjustment[] adjustments;
    private final ScoredParagraph paragraph;
    private final Scorer.Worker trees;
    private final double[] probabilities;
    private final double[] buffer = new double[2];
    private double topicScore = NO_TOPIC_SCORE;

    ParagraphPredictor(Scoring scoring) {
        this.scoring = scoring;
        this.adjustments = scoring.adjustments().toArray(ScoreAdjustment[]::new);
        this.paragraph = new ScoredParagraph(scoring.extractor(), scoring.outputs());
        this.trees = scoring.scorer().worker(paragraph.extractor, paragraph.page);
        this.probabilities = new double[scoring.labels().size()];
    }

    /** Sets the log-odds of spam that the article's topic gives each paragraph. */
    void topicScore(double score) {
        topicScore = score;
    }

    /** Returns whether the topic filter drops the open article. */
    boolean isOffTopic() {
        return topicScore > 0;
    }

    /** Takes over the site and topic of another predictor, in order to score parts of its article. */
    void inherit(ParagraphPredictor whole) {
        paragraph.site = whole.paragraph.site;
        topicScore = whole.topicScore;
    }

    /** Opens an article, in its prepared form if it has one. */
    void open(Article article, @Nullable Layout prepared) {
        Article scored = prepared == null ? article : prepared.article();
        reset(prepared, scored.text().length());
        paragraph.page.open(scored, paragraph.extractor.tokenizer());
    }

    /** Opens a text as an article of one paragraph. */
    void open(String text) {
        reset(null, text.length());
        paragraph.page.open(text, paragraph.extractor.tokenizer());
    }

    /** Opens a range of characters as an article of one paragraph. */
    void open(char[] text, int from, int to) {
        reset(null, to - from);
        paragraph.page.open(text, from, to, paragraph.extractor.tokenizer());
    }

    private void reset(@Nullable Layout prepared, int length) {
        paragraph.textLength = length;
        paragraph.prepared = prepared;
        trees.reset(prepared);
    }

    /** Computes the scores and probabilities of a paragraph, and returns the index of its most probable label. */
    int predict(int index) {
        double[] scores = paragraph.scores;
        paragraph.index = index;
        trees.score(index, scores);
        for (ScoreAdjustment adjustment : adjustments) {
            adjustment.adjust(paragraph);
        }
        if (!Double.isNaN(topicScore)) {
            Arrays.fill(scores, ScoredParagraph.TOPIC, scores.length, topicScore);
        }
        if (hasSingleScore()) {
            probabilities[1] = Logistic.of(scores[greatestOutput()]);
            probabilities[0] = 1 - probabilities[1];
        } else {
            System.arraycopy(scores, 0, probabilities, 0, scores.length);
            scoring.link().apply(probabilities);
        }
        scoring.calibration().apply(probabilities);
        int best = 0;
        for (int i = 1; i < probabilities.length; i++) {
            best = probabilities[i] > probabilities[best] ? i : best;
        }
        return best;
    }

    /** Returns whether one score, in favour of the second label, determines the probabilities. */
    boolean hasSingleScore() {
        return scoring.outputs() == 1 || scoring.link() == Link.EITHER;
    }

    /** Returns the open text and the scores of the last paragraph. */
    ScoredParagraph paragraph() {
        return paragraph;
    }

    /** Returns the state of tree scoring for the open text; requires a tree model. */
    Scorer.Worker trees() {
        return trees;
    }

    /** Returns the probabilities of the last paragraph, by label. */
    double[] probabilities() {
        return probabilities;
    }

    /** Returns the index of the greatest score. */
    int greatestOutput() {
        double[] scores = paragraph.scores;
        int greatest = 0;
        for (int i = 1; i < scores.length; i++) {
            greatest = scores[i] >= scores[greatest] ? i : greatest;
        }
        return greatest;
    }

    /** Returns the spam probability of the last paragraph without its topic score. */
    double probabilityWithoutTopic() {
        buffer[1] = Logistic.of(Correction.spamScore(paragraph.scores));
        buffer[0] = 1 - buffer[1];
        scoring.calibration().apply(buffer);
        return buffer[1];
    }

    /** Returns whether the last score depends on more than a linear model's bias. */
    boolean knowsFeatures() {
        return trees.knowsFeatures();
    }

    /** Returns the terms that add up to one of the scorer's outputs for the last paragraph. */
    List<Reason> reasons(int output) {
        List<Reason> reasons = trees.reasons(paragraph.index, output);
        for (ScoreAdjustment adjustment : adjustments) {
            adjustment.explain(paragraph, output, reasons);
        }
        return reasons;
    }
}
