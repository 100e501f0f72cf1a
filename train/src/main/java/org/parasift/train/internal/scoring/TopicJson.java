package org.parasift.train.internal.scoring;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.SortedMap;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.internal.threshold.ThresholdTrial;

/** Writes what cleaning does with articles that are labelled as a whole. The counts are those of {@code on-topic}. */
public final class TopicJson {
    private TopicJson() {}

    /** Returns the counts of the model as it is, and at several thresholds. */
    public static ObjectNode of(ThresholdTrial relevant, SortedMap<Double, ConfusionCounts> byThreshold) {
        ConfusionCounts current = relevant.current();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("relevant", current.positives()).put("others", current.negatives());
        relevant.ownThreshold().ifPresent(threshold -> json.put("threshold", threshold));
        add(json, current);
        ArrayNode rows = json.putArray("thresholds");
        byThreshold.forEach((threshold, counts) -> add(rows.addObject().put("threshold", threshold), counts));
        return json;
    }

    private static void add(ObjectNode json, ConfusionCounts counts) {
        json.put("relevantLost", counts.falseNegatives()).put("othersKept", counts.falsePositives());
    }
}
