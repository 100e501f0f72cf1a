package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.FixedRule;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentPrediction;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;

/**
 * Decides each segment of a text or web page: by the model's thresholds, then by safeguards against weak evidence.
 *
 * @param policy the thresholds
 * @param offTopicPolicy the thresholds for an off-topic article
 * @param guardsSingleLine whether {@link FixedRule#SINGLE_LINE} applies
 */
public record DecisionPass(DecisionPolicy policy, DecisionPolicy offTopicPolicy, boolean guardsSingleLine)
        implements Pass {
    /** The probability from which a model counts as certain. */
    private static final double CERTAIN = 0.9;

    /** The index of the spam label in a news or markup model. */
    private static final int SPAM = 1;

    @Override
    public void run(SegmentTable table) {
        boolean singleLine = guardsSingleLine && table.lines() == 1;
        Topic.Status topic = table.filteredTopic().status();
        for (int i = 0; i < table.size(); i++) {
            decide(table.get(i), singleLine, topic);
        }
    }

    private void decide(Segment segment, boolean singleLine, Topic.Status topic) {
        SegmentPrediction prediction = segment.prediction;
        boolean byMarkup = prediction.scores().scorer().readsMarkup();
        int dropLabel = byMarkup ? SPAM : prediction.labels().indexOf(policy.dropLabel());
        segment.decision =
                dropLabel < 0 ? Decision.KEEP : byThresholds(prediction.probabilities()[dropLabel], topic);
        if (segment.basis.isUnreadable()) {
            segment.decision = Decision.REVIEW;
        }
        if (segment.decision == Decision.DROP && lacksEvidence(segment, dropLabel)) {
            segment.decision = Decision.REVIEW;
            segment.basis = Basis.UNKNOWN_WORDS;
        }
        if (dropLabel == SPAM && (segment.decision == Decision.DROP || byMarkup) && topicChangesDecision(segment)) {
            segment.basis = Basis.SUBJECT;
        }
        // A headline without its article looks like a teaser.
        if (singleLine && !byMarkup && isDoubtfulDrop(segment, dropLabel)) {
            segment.decision = Decision.REVIEW;
        }
        if (segment.decision == Decision.KEEP && topic == Topic.Status.REVIEW) {
            segment.decision = Decision.REVIEW;
            segment.basis = Basis.SUBJECT;
        }
        // The markup model is certain that a block is story text, and the text model is not certain that it is spam.
        if (segment.markupStoryProbability >= CERTAIN && isDoubtfulDrop(segment, prediction.label())) {
            segment.decision = Decision.REVIEW;
        }
    }

    private Decision byThresholds(double probability, Topic.Status topic) {
        boolean removed = topic == Topic.Status.OFF_TOPIC && offTopicPolicy.decide(probability) == Decision.DROP;
        return removed ? Decision.DROP : policy.decide(probability);
    }

    private boolean topicChangesDecision(Segment segment) {
        return segment.prediction.isDecidedByTopic()
                && policy.decide(segment.prediction.ownSpamProbability()) != segment.decision;
    }

    /** Returns whether only a linear model's bias, or an uncertain guess from pretrained vectors, would drop a segment. */
    private static boolean lacksEvidence(Segment segment, int dropLabel) {
        SegmentScores scores = segment.prediction.scores();
        return !scores.knowsFeatures()
                || (segment.prediction.probabilities()[dropLabel] < CERTAIN
                        && scores.scorer().reliesOnVectors(scores.index()));
    }

    private static boolean isDoubtfulDrop(Segment segment, int label) {
        return segment.decision == Decision.DROP
                && segment.basis == Basis.PARAGRAPH
                && segment.prediction.probabilities()[label] < CERTAIN;
    }
}
