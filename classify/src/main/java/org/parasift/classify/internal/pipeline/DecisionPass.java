package org.parasift.classify.internal.pipeline;

import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.unit.DecisionCause;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * Decides each unit of a text or web page: by the model's thresholds, then by safeguards against weak evidence.
 *
 * @param policy the thresholds
 * @param offTopicPolicy the thresholds for an off-topic article
 * @param guardsSingleLine whether {@link FixedRule#SINGLE_LINE} applies
 * @param markupPolicy the thresholds for scores of the markup model
 * @param furtherDropLabels the indices of the labels whose probabilities count towards that of the drop label
 */
public record DecisionPass(
        DecisionPolicy policy,
        DecisionPolicy offTopicPolicy,
        boolean guardsSingleLine,
        DecisionPolicy markupPolicy,
        List<Integer> furtherDropLabels)
        implements Pass {
    /** The probability from which a model counts as certain. */
    private static final double CERTAIN = 0.9;

    /** The index of the spam label in a news or markup model. */
    private static final int SPAM = 1;

    /** Creates the pass for a general text classifier, which may remove several labels. */
    public static DecisionPass forLabels(DecisionRules rules) {
        return new DecisionPass(rules.policy(), rules.topicPolicy(), false, rules.policy(), rules.furtherDropLabels());
    }

    /** Creates the pass for a network, whose fine-tuning can leave other thresholds to web pages. */
    public static DecisionPass forNetwork(DecisionRules rules, DecisionPolicy markupPolicy) {
        return new DecisionPass(rules.policy(), rules.topicPolicy(), false, markupPolicy, List.of());
    }

    /** Creates the pass for an old tree model of news. */
    public static DecisionPass forTrees(DecisionRules rules, boolean guardsSingleLine) {
        return new DecisionPass(rules.policy(), rules.topicPolicy(), guardsSingleLine, rules.policy(), List.of());
    }

    @Override
    public void run(UnitTable table) {
        boolean singleLine = guardsSingleLine && table.lines() == 1;
        Topic.Status topic = table.filteredTopic().status();
        for (int i = 0; i < table.size(); i++) {
            decide(table.get(i), singleLine, topic);
        }
    }

    void decide(Unit unit, boolean singleLine, Topic.Status topic) {
        UnitPrediction prediction = unit.prediction;
        boolean byMarkup = prediction.scores().scorer().readsMarkup();
        int dropLabel = byMarkup ? SPAM : prediction.labels().indexOf(policy.dropLabel());
        if (dropLabel < 0) {
            unit.decide(Decision.KEEP, DecisionCause.THRESHOLDS);
        } else {
            applyThresholds(unit, dropProbability(prediction, dropLabel), byMarkup, topic);
        }
        if (unit.basis.isUnreadable()) {
            unit.decision = Decision.REVIEW;
        }
        if (unit.decision == Decision.DROP && lacksEvidence(unit, dropLabel)) {
            unit.decision = Decision.REVIEW;
            unit.basis = Basis.UNKNOWN_WORDS;
        }
        if (dropLabel == SPAM && (unit.decision == Decision.DROP || byMarkup) && topicChangesDecision(unit)) {
            unit.basis = Basis.SUBJECT;
        }
        // A headline without its article looks like a teaser.
        if (singleLine && !byMarkup && isDoubtfulDrop(unit, dropLabel)) {
            unit.decide(Decision.REVIEW, DecisionCause.SHORT_TEXT);
        }
        if (unit.decision == Decision.KEEP && topic == Topic.Status.REVIEW) {
            unit.decision = Decision.REVIEW;
            unit.basis = Basis.SUBJECT;
        }
        // The markup model is certain that a block is story text, and the text model is not certain that it is spam.
        if (unit.markupStoryProbability >= CERTAIN && isDoubtfulDrop(unit, prediction.label())) {
            unit.decide(Decision.REVIEW, DecisionCause.STORY_MARKUP);
        }
    }

    private DecisionPolicy policyFor(Unit unit) {
        return unit.prediction.scores().scorer().readsMarkup() ? markupPolicy : policy;
    }

    private double dropProbability(UnitPrediction prediction, int dropLabel) {
        double sum = prediction.probabilities()[dropLabel];
        if (!prediction.scores().scorer().readsMarkup()) {
            for (int i = 0; i < furtherDropLabels.size(); i++) {
                sum += prediction.probabilities()[furtherDropLabels.get(i)];
            }
        }
        return sum;
    }

    private void applyThresholds(Unit unit, double probability, boolean byMarkup, Topic.Status topic) {
        if (topic == Topic.Status.OFF_TOPIC && offTopicPolicy.decide(probability) == Decision.DROP) {
            unit.decide(Decision.DROP, DecisionCause.TOPIC_THRESHOLD);
        } else if (byMarkup) {
            unit.decide(markupPolicy.decide(probability), DecisionCause.MARKUP_THRESHOLDS);
        } else {
            unit.decide(policy.decide(probability), DecisionCause.THRESHOLDS);
        }
    }

    private boolean topicChangesDecision(Unit unit) {
        return unit.prediction.isDecidedByTopic()
                && policyFor(unit).decide(unit.prediction.ownSpamProbability()) != unit.decision;
    }

    /** Returns whether only a linear model's bias, or an uncertain guess from pretrained vectors, would drop a unit. */
    private boolean lacksEvidence(Unit unit, int dropLabel) {
        UnitScores scores = unit.prediction.scores();
        return !scores.knowsFeatures()
                || (dropProbability(unit.prediction, dropLabel) < CERTAIN
                        && scores.scorer().reliesOnVectors(scores.index()));
    }

    private static boolean isDoubtfulDrop(Unit unit, int label) {
        return unit.decision == Decision.DROP
                && unit.basis == Basis.PARAGRAPH
                && unit.prediction.probabilities()[label] < CERTAIN;
    }
}
