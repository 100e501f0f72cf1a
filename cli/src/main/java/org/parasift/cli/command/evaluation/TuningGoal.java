package org.parasift.cli.command.evaluation;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.options.LabelValue;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.train.internal.eval.Tuning;
import org.parasift.train.internal.threshold.LabelTarget;
import org.parasift.train.internal.threshold.LabelTarget.AtLeast;
import org.parasift.train.internal.threshold.LabelTarget.Metric;
import org.parasift.train.internal.threshold.TopicTrial;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code tune} that name its target. At most one is given. */
final class TuningGoal {
    @Option(
            names = "--min-precision",
            paramLabel = "[LABEL=]FRACTION",
            converter = LabelValue.ShareOfAny.class,
            description = "Minimum precision: the fraction of a label's predictions that are right. Without LABEL, the"
                    + " fraction of what cleaning removes that it should remove.")
    private @Nullable LabelValue minPrecision;

    @Option(
            names = "--min-recall",
            paramLabel = "LABEL=FRACTION",
            converter = LabelValue.Share.class,
            description = "Minimum recall: the fraction of a label's rows that get it.")
    private @Nullable LabelValue minRecall;

    @Option(
            names = "--min-kept",
            paramLabel = "FRACTION",
            converter = OptionValues.Share.class,
            description = "For cleaning: the fraction of on-topic paragraphs to keep. For labels on whole articles,"
                    + " that of the relevant articles.")
    private @Nullable Double minKept;

    @Option(
            names = "--cost",
            paramLabel = "fp=A,fn=B",
            converter = Cost.class,
            description = "For cleaning: minimize a cost of A per row wrongly dropped, and B per row wrongly kept.")
    private Tuning.@Nullable LeastCost cost;

    /** A target for a label, which is spelled as the user did. */
    record OfLabel(String label, LabelTarget target) {
        String option() {
            return target instanceof AtLeast limit ? "--min-" + limit.metric() : "--cost";
        }
    }

    /** Returns whether the option has a meaning only for cleaning. */
    boolean isForCleaning() {
        return minKept != null || cost != null;
    }

    /** Returns the target, if it names a label. */
    Optional<OfLabel> ofLabel() {
        if (minRecall != null) {
            return Optional.of(new OfLabel(minRecall.label(), new AtLeast(Metric.RECALL, minRecall.value())));
        }
        return Optional.ofNullable(minPrecision)
                .filter(given -> !given.label().isEmpty())
                .map(given -> new OfLabel(given.label(), new AtLeast(Metric.PRECISION, given.value())));
    }

    /** Returns a target that names no label, as one for the drop threshold. */
    Tuning.Goal ofRemovals() {
        if (minKept != null) {
            return new Tuning.MinKept(minKept);
        }
        return minPrecision != null ? new Tuning.MinPrecision(minPrecision.value()) : Objects.requireNonNull(cost);
    }

    /** Returns any target as one for the topic filter, which removes the articles that are off-topic. */
    OfLabel ofTopic() {
        return ofLabel().orElseGet(() -> switch (ofRemovals()) {
            case Tuning.MinKept(double share) -> new OfLabel(TopicTrial.ON_TOPIC, new AtLeast(Metric.RECALL, share));
            case Tuning.MinPrecision(double share) ->
                new OfLabel(TopicTrial.OFF_TOPIC, new AtLeast(Metric.PRECISION, share));
            case Tuning.LeastCost(double fp, double fn) ->
                new OfLabel(TopicTrial.OFF_TOPIC, new LabelTarget.LeastCost(fp, fn));
        });
    }

    /** Costs of false positives and false negatives: {@code fp=20,fn=1}. */
    static final class Cost implements ITypeConverter<Tuning.LeastCost> {
        private static final Pattern FORM = Pattern.compile("fp=([^,]+),fn=([^,]+)");

        @Override
        public Tuning.LeastCost convert(String value) {
            Matcher form = FORM.matcher(value);
            if (form.matches()) {
                double fp = OptionValues.number(form.group(1));
                double fn = OptionValues.number(form.group(2));
                if (fp >= 0 && fn >= 0 && fp + fn > 0 && fp + fn < Double.POSITIVE_INFINITY) {
                    return new Tuning.LeastCost(fp, fn);
                }
            }
            throw new TypeConversionException("'" + value + "' (expected non-negative costs, such as fp=20,fn=1)");
        }
    }
}
