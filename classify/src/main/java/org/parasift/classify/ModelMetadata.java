package org.parasift.classify;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.internal.format.SelfCheck;

/** Holds the parts of a model that can be set after training. */
record ModelMetadata(
        Calibration calibration,
        DecisionPolicy policy,
        SortedMap<String, String> manifest,
        SortedMap<Long, String> names,
        List<SelfCheck> selfChecks) {
    static final ModelMetadata NONE =
            new ModelMetadata(Calibration.NONE, DecisionPolicy.STANDARD, new TreeMap<>(), new TreeMap<>(), List.of());

    ModelMetadata {
        manifest = Collections.unmodifiableSortedMap(new TreeMap<>(manifest));
        names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
        selfChecks = List.copyOf(selfChecks);
    }
}
