package org.parasift.train.eval;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.train.internal.metrics.LabelCounts;

/**
 * Counts the decisions of a policy on labelled rows. The rows with a label to remove count as spam.
 *
 * @param dropped the number of dropped rows
 * @param droppedSpam the spam rows among them
 * @param reviewed the number of rows marked for review
 * @param reviewedSpam the spam rows among them
 * @param spam the number of all spam rows
 * @param rest the number of all other rows
 */
public record Decisions(long dropped, long droppedSpam, long reviewed, long reviewedSpam, long spam, long rest) {
    /**
     * Counts the {@linkplain Prediction#decision decisions} that follow from predictions.
     *
     * @param labels the order of the probabilities
     * @param predictions one prediction per row
     * @param policy the thresholds
     * @return the counts, or empty unless the labels are the policy's drop label and one other
     */
    public static Optional<Decisions> of(List<String> labels, List<Prediction> predictions, DecisionPolicy policy) {
        if (labels.size() != 2 || !labels.contains(policy.dropLabel())) {
            return Optional.empty();
        }
        return Optional.of(count(labels, List.of(policy.dropLabel()), predictions, policy));
    }

    /** Counts the decisions for any labels, of which those in {@code dropLabels} are spam. */
    static Decisions count(
            List<String> labels, List<String> dropLabels, List<Prediction> predictions, DecisionPolicy policy) {
        long[][] counts = new long[Decision.values().length][2];
        for (Prediction row : predictions) {
            boolean spam = dropLabels.contains(row.example().label());
            counts[row.decision(labels, policy).ordinal()][spam ? 1 : 0]++;
        }
        long[] dropped = counts[Decision.DROP.ordinal()];
        long[] reviewed = counts[Decision.REVIEW.ordinal()];
        long[] kept = counts[Decision.KEEP.ordinal()];
        return new Decisions(
                dropped[0] + dropped[1],
                dropped[1],
                reviewed[0] + reviewed[1],
                reviewed[1],
                kept[1] + reviewed[1] + dropped[1],
                kept[0] + reviewed[0] + dropped[0]);
    }

    /**
     * Counts the rows with a decision.
     *
     * @param decision the decision
     * @return the number of rows of both labels
     */
    public long rows(Decision decision) {
        return switch (decision) {
            case KEEP -> spam + rest - reviewed - dropped;
            case REVIEW -> reviewed;
            case DROP -> dropped;
        };
    }

    /**
     * Counts the spam rows with a decision.
     *
     * @param decision the decision
     * @return the number of spam rows
     */
    public long spam(Decision decision) {
        return switch (decision) {
            case KEEP -> spam - reviewedSpam - droppedSpam;
            case REVIEW -> reviewedSpam;
            case DROP -> droppedSpam;
        };
    }

    /** {@return the on-topic recall: the fraction of non-spam rows that are not dropped, or 1 if there are none} */
    public double kept() {
        return rest == 0 ? 1 : 1 - (double) (dropped - droppedSpam) / rest;
    }

    /** {@return the fraction of spam that is dropped} */
    public double recall() {
        return LabelCounts.ratio(droppedSpam, spam);
    }

    /** {@return the fraction of dropped rows that are spam, or 1 if nothing is dropped} */
    public double precision() {
        return dropped == 0 ? 1 : (double) droppedSpam / dropped;
    }

    /** {@return the harmonic mean of spam precision and recall} */
    public double f1() {
        return LabelCounts.ratio(2 * droppedSpam, dropped + spam);
    }

    /** {@return the fraction of rows marked for review} */
    public double reviewedShare() {
        return LabelCounts.ratio(reviewed, spam + rest);
    }
}
