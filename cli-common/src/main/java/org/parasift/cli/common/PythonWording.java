package org.parasift.cli.common;

import java.util.Optional;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.problem.Wording;

/** Names the settings as arguments of the Python package. That passes texts rather than files, so it has no columns or formats. */
final class PythonWording implements Wording {
    @Override
    public Optional<String> name(Setting setting, Optional<Value> value) {

        return switch (setting) {
            case LARGEST_RECORD -> Optional.of("largest_record");
            case FEATURE_COLUMN -> Optional.of("feature_columns");
            case DROP_LABEL -> Optional.of("drop_label");
            case TOPIC_THRESHOLD -> Optional.of("topic_threshold");
            case RECALL -> Optional.of("recall");
            case ANYWAY -> Optional.of("anyway=True");
            case JVM_OPTION -> value.map(given -> "PARASIFT_JAVA_OPTS=" + given.text());
            default -> Optional.empty();
        };
    }
}
