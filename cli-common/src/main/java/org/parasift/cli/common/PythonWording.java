package org.parasift.cli.common;

import java.util.Optional;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.problem.Wording;

/**
 * Names the settings as arguments of the Python package. The package sends one text per line of standard input, so it has no
 * settings for columns or formats.
 */
enum PythonWording implements Wording {
    /** For a command that gets the texts of one call. */
    TEXTS,
    /** For a process that answers many calls, each of which knows the position of its own text. */
    REQUESTS;

    @Override
    public Optional<String> name(Setting setting, Optional<Value> value) {
        return switch (setting) {
            case LARGEST_RECORD -> Optional.of("largest_record");
            case FEATURE_COLUMN -> Optional.of("feature_columns");
            case DROP_LABEL -> Optional.of("drop_label");
            case ANY_TOPIC -> Optional.of("any_topic=True");
            case TOPIC_THRESHOLD -> Optional.of("topic_threshold");
            case DROP_THRESHOLD -> Optional.of("drop_threshold");
            case KEEP_PHRASE -> Optional.of("keep");
            case DROP_PHRASE -> Optional.of("drop");
            case TOPIC_TRAINING -> Optional.of("train_topic");
            case RECALL -> Optional.of("recall");
            case ANYWAY -> Optional.of("anyway=True");
            case JVM_OPTION -> value.map(given -> "PARASIFT_JAVA_OPTS=" + given.text());
            default -> Optional.empty();
        };
    }

    @Override
    public String line(String file, long line) {
        if (!file.equals(InputFiles.shown(InputFiles.STANDARD_INPUT))) {
            return Wording.super.line(file, line);
        }
        return this == TEXTS ? "position " + (line - 1) : "";
    }
}
