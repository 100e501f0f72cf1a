package org.parasift.builder.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import org.parasift.builder.development.ChangedDecisions;
import org.parasift.builder.development.DevelopmentComparison;
import org.parasift.builder.development.DevelopmentComparison.Row;
import org.parasift.builder.development.Metric;
import org.parasift.builder.development.SetResult;
import org.parasift.builder.development.SpeedComparison;
import org.parasift.train.internal.eval.PairedComparison.Difference;

/** Converts a comparison on the development sets to JSON. Only the values under {@code speed} vary between runs. */
final class DevelopmentJson {
    private DevelopmentJson() {}

    static ObjectNode of(String a, String b, DevelopmentComparison comparison) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("a", a).put("b", b);
        ArrayNode sets = json.putArray("sets");
        comparison.sets().forEach(set -> add(sets.addObject(), set));
        ArrayNode skipped = json.putArray("skipped");
        comparison
                .skipped()
                .forEach(file -> skipped.addObject().put("file", file.file()).put("reason", file.reason()));
        ArrayNode speed = json.putArray("speed");
        comparison.speed().forEach(measurement -> add(speed.addObject(), measurement));
        ArrayNode worse = json.putArray("worse");
        for (Row row : comparison.worse()) {
            ObjectNode entry = worse.addObject()
                    .put("set", row.set().title())
                    .put("file", row.set().file());
            add(entry, row.metric(), row.set().conclusion(row.metric()));
        }
        return json;
    }

    private static void add(ObjectNode json, SetResult set) {
        json.put("name", set.title()).put("file", set.file());
        json.put("articles", set.articles()).put("sites", set.sites()).put("unit", set.unit());
        set.overlap().trainedOn().forEach(json.putArray("trainedOn")::add);
        set.overlap().excluded().forEach(json.putArray("excluded")::add);
        ArrayNode metrics = json.putArray("metrics");
        set.metrics().forEach(metric -> add(metrics.addObject(), metric, set.conclusion(metric)));
        ArrayNode damaged = json.putArray("damagedOnlyByB");
        set.damagedOnlyByB()
                .forEach(text -> damaged.addObject()
                        .put("id", text.id())
                        .put("a", text.a())
                        .put("b", text.b()));
        set.changedDecisions().ifPresent(changed -> add(json.putObject("changedDecisions"), changed));
    }

    private static void add(ObjectNode json, ChangedDecisions changed) {
        json.put("unit", changed.unit().name().toLowerCase(Locale.ROOT));
        add(json.putObject("story"), changed.story());
        add(json.putObject("spam"), changed.spam());
    }

    private static void add(ObjectNode json, ChangedDecisions.Counts counts) {
        json.put("newlyWrong", counts.newlyWrong()).put("newlyRight", counts.newlyRight());
    }

    private static void add(ObjectNode json, Metric metric, SetResult.Conclusion conclusion) {
        Difference difference = metric.difference();
        json.put("name", metric.name()).put("sites", metric.sites());
        json.put("a", difference.a()).put("b", difference.b()).put("difference", difference.value());
        if (metric.hasInterval()) {
            json.putArray("interval95")
                    .add(difference.interval().low())
                    .add(difference.interval().high());
        }
        json.put("conclusion", conclusion.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        json.put("significant", metric.significant()).put("storyLoss", metric.measuresStoryLoss());
    }

    private static void add(ObjectNode json, SpeedComparison speed) {
        json.put("name", speed.title()).put("file", speed.file()).put("unit", speed.unit());
        json.put("a", speed.a()).put("b", speed.b()).put("ratio", speed.ratio());
        json.putArray("range80").add(speed.low()).add(speed.high());
    }
}
