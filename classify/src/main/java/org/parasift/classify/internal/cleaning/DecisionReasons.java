package org.parasift.classify.internal.cleaning;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Template;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleAnalysis.Results;
import org.parasift.classify.internal.cleaning.Predictions.Entry;

/**
 * Describes the decisions that do not follow from a probability and the model's thresholds.
 *
 * @param dropLabels the labels whose probabilities the policy applies to
 */
record DecisionReasons(DecisionPolicy policy, List<String> dropLabels) {
    /** Returns the reason for a final prediction, given the classifier's own results that its index refers to. */
    Optional<String> of(Entry entry, Results own) {
        Verdict verdict = entry.verdict();
        if (!entry.rule().isEmpty()) {
            return Optional.of(entry.rule());
        }
        return ofReview(verdict).or(() -> departs(verdict) ? ofCause(entry, own) : ofSeveralLabels(verdict));
    }

    /** These apply whatever the thresholds give, because the probability says nothing about the doubt. */
    private static Optional<String> ofReview(Verdict verdict) {
        if (verdict.decision() != Decision.REVIEW) {
            return Optional.empty();
        }
        return switch (verdict.basis()) {
            case SUBJECT -> Optional.of("article may be off-topic");
            case UNKNOWN_LANGUAGE -> Optional.of("unknown language");
            case WRONG_CHARSET -> Optional.of("wrong charset");
            case UNKNOWN_WORDS -> Optional.of("no known words");
            default -> Optional.empty();
        };
    }

    private boolean departs(Verdict verdict) {
        if (Collections.disjoint(verdict.probabilities().labels(), dropLabels)) {
            return verdict.decision() != Decision.KEEP;
        }
        double sum = 0; // added as in DecisionPass; a stream's sum may differ in the last digit
        for (String label : dropLabels) {
            sum += verdict.probability(label);
        }
        return policy.decide(sum) != verdict.decision();
    }

    private static Optional<String> ofCause(Entry entry, Results own) {
        // Without a rule, only the subheading of an export gets another decision than the classifier's.
        if (entry.verdict().decision() != own.verdicts().get(entry.index()).decision()) {
            return Optional.of("kept because it may belong to the headline");
        }
        return switch (own.causes().get(entry.index())) {
            case THRESHOLDS -> Optional.empty();
            case MARKUP_THRESHOLDS -> Optional.of("the markup model has its own thresholds");
            case TOPIC_THRESHOLD -> Optional.of("article is off-topic");
            case SEGMENT_THRESHOLD -> Optional.of("segments have their own drop threshold");
            case SHORT_TEXT -> Optional.of("kept because a short text alone may be a headline");
            case STORY_MARKUP -> Optional.of("kept because the markup indicates story text");
            case LAST_SEGMENT -> Optional.of("kept because nothing else of its line remains");
            case TEMPLATE -> own.template(entry.index()).map(DecisionReasons::ofTemplate);
        };
    }

    private static String ofTemplate(Template template) {
        return template.action() == Template.Action.DROP ? template.reason() : "kept by a site template";
    }

    /** A prediction shows the probability of one label, but the thresholds apply to the sum. */
    private Optional<String> ofSeveralLabels(Verdict verdict) {
        if (dropLabels.size() == 1 || verdict.decision() == Decision.KEEP) {
            return Optional.empty();
        }
        boolean isEnoughAlone =
                dropLabels.stream().anyMatch(label -> policy.decide(verdict.probability(label)) == verdict.decision());
        return isEnoughAlone
                ? Optional.empty()
                : Optional.of("combined probability of " + String.join(" and ", dropLabels));
    }
}
