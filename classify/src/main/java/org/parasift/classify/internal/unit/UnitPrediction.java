package org.parasift.classify.internal.unit;

import java.util.List;
import org.parasift.classify.Explanation;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.score.OutputLayer;

/**
 * The probabilities of a unit. {@link #set} is the only place that combines a unit's own scores with the topic of
 * its article. Reusable.
 *
 * <p>The greater of the two scores counts. An off-topic article therefore raises the spam probability of its units,
 * and one threshold serves for both reasons to drop a unit.
 */
public final class UnitPrediction {
    private final double[] probabilities;
    private UnitScores scores;
    private ArticleTopic topic = ArticleTopic.NONE;
    private int label;
    private boolean decidedByTopic;
    private double ownSpamProbability;

    /** Creates a prediction for the labels of some scores. It is empty until {@link #set} is called. */
    public UnitPrediction(UnitScores scores) {
        this(scores, scores.scorer().outputLayer().labels().size());
    }

    UnitPrediction(UnitScores scores, int labels) {
        this.scores = scores;
        this.probabilities = new double[labels];
    }

    /** Computes the probabilities. The scores must not change while the prediction is in use. */
    public void set(UnitScores newScores, ArticleTopic newTopic) {
        scores = newScores;
        topic = newTopic;
        decidedByTopic = false;
        OutputLayer outputLayer = scores.scorer().outputLayer();
        if (outputLayer.isBinary()) {
            double minimum = topic.minimumScore(scores);
            decidedByTopic = minimum >= scores.logOdds();
            ownSpamProbability = scores.probability();
            probabilities[1] = decidedByTopic ? outputLayer.probability(minimum) : ownSpamProbability;
            probabilities[0] = 1 - probabilities[1];
        } else {
            outputLayer.apply(scores.values(), probabilities);
        }
        label = outputLayer.thresholds().select(probabilities);
    }

    /** Drops the references to the last scores and topic, which may belong to another table. */
    void release(UnitScores own) {
        scores = own;
        topic = ArticleTopic.NONE;
    }

    /** Returns the scores behind the prediction. */
    public UnitScores scores() {
        return scores;
    }

    /** Returns the topic that was combined with the scores. */
    ArticleTopic topic() {
        return topic;
    }

    /** Returns the labels, sorted. */
    public List<String> labels() {
        return scores.scorer().outputLayer().labels();
    }

    /** Returns the index of the predicted label. */
    public int label() {
        return label;
    }

    /** Returns the index of the label to report. A fixed threshold applies whichever pass has scored the unit. */
    public int label(LabelThresholds thresholds) {
        return thresholds.fixed().isEmpty() ? label : thresholds.select(probabilities);
    }

    /** Returns the probabilities by label, which must not be modified. */
    public double[] probabilities() {
        return probabilities;
    }

    /** Returns whether a news or markup model considers the unit more likely spam than not. */
    public boolean isSpam() {
        return probabilities[1] > probabilities[0];
    }

    /** Returns the spam probability that a news or markup model gives the unit. */
    public double spamProbability() {
        return probabilities[1];
    }

    /** Returns whether the topic, rather than the unit's own scores, determines the probabilities. */
    public boolean isDecidedByTopic() {
        return decidedByTopic;
    }

    /** Returns the spam probability that the unit would have without the topic. */
    public double ownSpamProbability() {
        return ownSpamProbability;
    }

    /** Explains the score that determines the probabilities. */
    public Explanation explain(Verdict verdict) {
        return decidedByTopic ? topic.explain(verdict, scores) : explainOwnScore(verdict);
    }

    /** Explains the score that would determine the probabilities without the topic. */
    public Explanation explainOwnScore(Verdict verdict) {
        boolean binary = scores.scorer().outputLayer().isBinary();
        return scores.explain(verdict, binary ? scores.decidingOutput() : label);
    }
}
