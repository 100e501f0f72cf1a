package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import org.parasift.cli.command.evaluation.TuningReport.ModelWriter;
import org.parasift.cli.output.LabelTuningText;
import org.parasift.cli.output.TopicText;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.scoring.TopicJson;
import org.parasift.train.internal.threshold.LabelTarget;
import org.parasift.train.internal.threshold.LabelTuner;
import org.parasift.train.internal.threshold.LabelTuner.Result;
import org.parasift.train.internal.threshold.ThresholdTrial;
import org.parasift.train.internal.threshold.TopicTrial;

/** Selects the threshold of one label, or of the topic filter, and reports it. */
final class LabelTuningRun {
    private final ThresholdTrial trial;
    private final LabelTarget target;
    private final Optional<Result> result;

    /** The highest supported target, if the given one is not. */
    private final Optional<Result> best;

    LabelTuningRun(ThresholdTrial trial, LabelTarget target, boolean bySite) {
        LabelTuner tuner = new LabelTuner(trial, SamplingUnits.of(trial.test().corpus(), bySite));
        this.trial = trial;
        this.target = target;
        this.result = tuner.select(target);
        this.best = !isSupported() && target instanceof LabelTarget.AtLeast limit
                ? tuner.bestSupported(limit)
                : Optional.empty();
    }

    private boolean isSupported() {
        return result.filter(Result::isSupported).isPresent();
    }

    /** Reports on a label. The function gives the writer of the model with a threshold. */
    TuningReport ofLabel(DoubleFunction<ModelWriter> tuned) {
        String table = result.map(found -> LabelTuningText.table(trial, found)).orElse("");
        return report(LabelTuningText.data(trial), table, this::json, tuned);
    }

    /** Reports on the topic filter, with its counts at several thresholds. */
    TuningReport ofTopic(TopicTrial topic, DoubleFunction<ModelWriter> tuned) {
        SortedMap<Double, ConfusionCounts> counts =
                topic.byThreshold(result.map(Result::threshold).stream().toList());
        Map<Double, String> notes = new HashMap<>();
        trial.ownThreshold().ifPresent(threshold -> notes.put(threshold, "before"));
        result.ifPresent(found -> notes.merge(found.threshold(), "after", (one, other) -> one + " and " + other));
        return report(
                TopicText.data(topic.relevant(), "the model"),
                TopicText.table(counts, notes),
                () -> json().set("topic", TopicJson.of(topic.relevant(), counts)),
                tuned);
    }

    private TuningReport report(
            String data, String table, Supplier<ObjectNode> json, DoubleFunction<ModelWriter> tuned) {
        String text = data + "target    " + LabelTuningText.target(trial.label(), target) + "\n" + table
                + "\nresult    "
                + result.map(found -> LabelTuningText.conclusion(trial, found))
                        .orElse("NOT REACHED: no threshold meets the target on this data")
                + "\n"
                + best.map(other -> LabelTuningText.best(trial.label(), other)).orElse("");
        return new TuningReport(
                text,
                json,
                result.map(found -> tuned.apply(found.threshold())),
                isSupported()
                        ? Optional.empty()
                        : Optional.of(trial.test().corpus().name() + ": " + objection()));
    }

    private String objection() {
        String option = LabelTuningText.option(trial.label(), target);
        if (result.isEmpty()) {
            return "no threshold reaches " + option;
        }
        return trial.test().isKnown() ? "the model was trained on this data" : "the data does not support " + option;
    }

    private ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("label", trial.label()).put("goal", LabelTuningText.target(trial.label(), target));
        json.put("rows", trial.test().rows().size())
                .put("positives", trial.current().positives());
        json.put("reached", result.isPresent()).put("supported", isSupported());
        result.ifPresent(found -> add(json, found));
        ObjectNode before = json.putObject("before");
        trial.ownThreshold().ifPresent(threshold -> before.put("threshold", threshold));
        add(before, trial.current());
        best.ifPresent(other -> add(
                json.putObject("bestSupported").put("option", LabelTuningText.option(trial.label(), other.target())),
                other));
        json.put("onTrainingData", trial.test().isKnown());
        return ScoresJson.addLeaked(json, trial.test().excluded());
    }

    private static void add(ObjectNode json, Result result) {
        json.put("threshold", result.threshold());
        add(json, result.counts());
        json.put("bound95", result.bound());
        json.put("unit", result.units().name()).put("units", result.units().all());
    }

    private static void add(ObjectNode json, ConfusionCounts counts) {
        json.put("precision", counts.precision()).put("recall", counts.recall()).put("f1", counts.f1());
        json.put("truePositives", counts.truePositives()).put("falsePositives", counts.falsePositives());
        json.put("falseNegatives", counts.falseNegatives());
    }
}
