package org.parasift.classify.internal.model;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.classify.internal.parts.template.TemplateThresholds;

/**
 * Holds the switches of a model that are not trained. A model file stores them among the entries of its manifest.
 *
 * @param usesMarkup whether a built-in markup model classifies web pages
 * @param markupRelease the release that introduced this markup model; empty for that of release 0.3.0
 * @param topicDropThreshold the drop threshold that the topic filter keeps after {@link Model#withDropThreshold}
 * @param templateThresholds the thresholds for learning site templates; empty for those of release 0.5.0
 * @param requiresDropLabel whether the model cleans only after {@link Model#withDropLabels}
 */
public record ModelOptions(
        boolean usesMarkup,
        Optional<String> markupRelease,
        OptionalDouble topicDropThreshold,
        Optional<TemplateThresholds> templateThresholds,
        boolean requiresDropLabel) {
    public static final ModelOptions NONE =
            new ModelOptions(false, Optional.empty(), OptionalDouble.empty(), Optional.empty(), false);

    /** The first release with the current built-in markup model. */
    public static final String CURRENT_MARKUP = "0.4.0";

    private static final String MARKUP = "markup";
    private static final String BUILT_IN = "built-in";
    private static final String MARKUP_RELEASE = "markup.release";
    private static final String TOPIC_DROP_THRESHOLD = "topicFilter.dropThreshold";

    /** Returns a copy that uses the current built-in markup model. */
    ModelOptions withBuiltInMarkup() {
        return new ModelOptions(
                true, Optional.of(CURRENT_MARKUP), topicDropThreshold, templateThresholds, requiresDropLabel);
    }

    /** Fixes the drop threshold of the topic filter, unless it is already fixed. */
    ModelOptions keepingTopicDropThreshold(double threshold) {
        return new ModelOptions(
                usesMarkup,
                markupRelease,
                OptionalDouble.of(topicDropThreshold.orElse(threshold)),
                templateThresholds,
                requiresDropLabel);
    }

    /** Returns the thresholds of the topic filter, given those for paragraphs. */
    DecisionPolicy topicPolicy(DecisionPolicy paragraphs) {
        if (topicDropThreshold.isEmpty()) {
            return paragraphs;
        }
        double drop = topicDropThreshold.getAsDouble();
        return new DecisionPolicy(paragraphs.dropLabel(), drop, drop);
    }

    /**
     * Reads the options that a manifest mentions, and keeps the others.
     *
     * @throws IllegalArgumentException if a threshold is not a number
     */
    public ModelOptions updatedFrom(Map<String, String> manifest) {
        String markup = manifest.get(MARKUP);
        String threshold = manifest.get(TOPIC_DROP_THRESHOLD);
        return new ModelOptions(
                markup == null ? usesMarkup : markup.equals(BUILT_IN),
                Optional.ofNullable(manifest.get(MARKUP_RELEASE)).or(() -> markupRelease),
                threshold == null ? topicDropThreshold : OptionalDouble.of(Double.parseDouble(threshold)),
                TemplateThresholds.of(manifest).or(() -> templateThresholds),
                manifest.containsKey(DropLabelRequirement.KEY)
                        ? DropLabelRequirement.isIn(manifest)
                        : requiresDropLabel);
    }

    /** Returns a manifest that has these options. A stored threshold keeps its spelling, so that its file keeps its bytes. */
    SortedMap<String, String> writtenTo(Map<String, String> manifest) {
        SortedMap<String, String> entries = new TreeMap<>(manifest);
        if (usesMarkup) {
            entries.put(MARKUP, BUILT_IN);
        }
        markupRelease.ifPresent(release -> entries.put(MARKUP_RELEASE, release));
        topicDropThreshold.ifPresent(
                threshold -> entries.putIfAbsent(TOPIC_DROP_THRESHOLD, Double.toString(threshold)));
        templateThresholds.ifPresent(own -> entries.putIfAbsent(TemplateThresholds.KEY, own.toString()));
        if (requiresDropLabel) {
            entries.put(DropLabelRequirement.KEY, DropLabelRequirement.REQUIRED);
        }
        return entries;
    }
}
