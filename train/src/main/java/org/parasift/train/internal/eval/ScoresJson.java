package org.parasift.train.internal.eval;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Scores;

/** Formats scores and decisions as JSON, with a stable key order and six decimals. */
public final class ScoresJson {
    private ScoresJson() {}

    /** Formats an evaluation that has all intervals. */
    public static ObjectNode of(Evaluation of) {
        ObjectNode json = withRows(of(of.scores()), of);
        of.decided()
                .ifPresent(decided -> add(json.putObject("decisions"), decided, Predictions.removedLabel(of, decided)));
        addLeaked(json, of.leaked());
        ObjectNode rules = json.putObject("baselines");
        of.baselines().forEach((name, rule) -> rules.set(name, withRows(of(rule), of)));
        return json;
    }

    /** Adds the member {@code leaked}, with the articles or texts that a model was trained on. */
    public static ObjectNode addLeaked(ObjectNode json, Collection<String> ids) {
        ids.forEach(json.putObject("leaked").put("count", ids.size()).putArray("articles")::add);
        return json;
    }

    private static ObjectNode withRows(ObjectNode json, Evaluation of) {
        return json.put("articles", of.articles())
                .put("paragraphs", of.paragraphs())
                .put("scored", of.scored());
    }

    /** Formats multi-label metrics, which are not rounded. */
    public static ObjectNode of(MultiLabelScores of) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("texts", of.texts())
                .put("microF1", of.microF1())
                .put("macroF1", of.macroF1())
                .put("subsetAccuracy", of.subsetAccuracy());
        add(json.putObject("micro"), of.micro());
        ObjectNode labels = json.putObject("perLabel");
        of.perLabel().forEach((label, counts) -> add(labels.putObject(label), counts));
        return json;
    }

    /** Formats all metrics, without row counts. */
    static ObjectNode of(Scores of) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        of.labels().forEach(json.putArray("labels")::add);
        json.put("accuracy", round(of.accuracy()));
        json.put("macroF1", round(of.macroF1()));
        ObjectNode perLabel = json.putObject("perLabel");
        of.perLabel()
                .forEach((label, figures) -> perLabel.putObject(label)
                        .put("precision", round(figures.precision()))
                        .put("recall", round(figures.recall()))
                        .put("f1", round(figures.f1()))
                        .put("support", figures.support()));
        ObjectNode perKind = json.putObject("perKind");
        of.perKind()
                .forEach((kind, figures) -> perKind.putObject(kind)
                        .put("recall", round(figures.recall()))
                        .put("support", figures.support()));
        ObjectNode confusion = json.putObject("confusion");
        of.confusion().forEach((truth, row) -> row.forEach(confusion.putObject(truth)::put));
        json.put("averagePrecision", round(of.averagePrecision()));
        json.put("brier", round(of.brier()));
        json.put("ece", round(of.ece()));
        if (of.intervals().containsKey("kept")) {
            json.put("kept", round(of.kept()));
            json.put("recallAtKept995", round(of.recallAtKept()));
        }
        ObjectNode intervals = json.putObject("interval95");
        of.intervals().forEach((figure, interval) -> interval(intervals, figure, interval));
        return json;
    }

    /** Formats the effect of the thresholds, with intervals. */
    private static void add(ObjectNode json, Evaluation.Decided decided, String removedLabel) {
        Decisions counts = decided.counts();
        Scores scores = decided.scores();
        json.put("review", decided.policy().review())
                .put("drop", decided.policy().drop());
        add(json, counts);
        json.put("f1", round(counts.f1())).put("reviewedShare", round(counts.reviewedShare()));
        ObjectNode intervals = json.putObject("interval95");
        interval(intervals, "f1", scores.intervals().get("f1 " + removedLabel));
        interval(intervals, "kept", scores.intervals().get("kept"));
    }

    /** Formats the counts and fractions of rows by decision. */
    static void add(ObjectNode json, Decisions counts) {
        json.put("kept", round(counts.kept()));
        json.put("recall", round(counts.recall())).put("precision", round(counts.precision()));
        json.put("dropped", counts.dropped()).put("droppedSpam", counts.droppedSpam());
        json.put("reviewed", counts.reviewed()).put("reviewedSpam", counts.reviewedSpam());
        json.put("spam", counts.spam()).put("rest", counts.rest());
    }

    private static void add(ObjectNode json, MultiLabelScores.Counts counts) {
        json.put("precision", counts.precision())
                .put("recall", counts.recall())
                .put("f1", counts.f1())
                .put("support", counts.actual())
                .put("predicted", counts.predicted());
    }

    private static void interval(ObjectNode json, String name, Scores.@Nullable Interval interval) {
        if (interval != null) {
            json.putArray(name).add(round(interval.low())).add(round(interval.high()));
        }
    }

    private static double round(double value) {
        return Math.round(value * 1e6) / 1e6;
    }
}
