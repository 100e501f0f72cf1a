package org.parasift.train.internal.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.io.JsonWriter;

/** The files of a training run. The manifest and metrics are named after the model, so that models can share a folder. */
public record TrainingOutput(Path model, Path manifest, Path metrics) {
    /** Names the files of a {@code .psm} model, such as {@code topics.manifest.json} for {@code topics.psm}. */
    static TrainingOutput of(Path model) {
        requireFile(model);
        String stem = String.valueOf(model.getFileName()).replaceFirst("\\.psm$", "");
        return named(model, model.toAbsolutePath(), stem.equals("parasift") ? "" : stem + ".");
    }

    /** Names the files of a Tribuo model. They keep its extension, to differ from those of a {@code .psm} model. */
    static TrainingOutput ofTribuo(Path model) {
        return named(model, model, model.getFileName() + ".");
    }

    private static TrainingOutput named(Path model, Path sibling, String prefix) {
        return new TrainingOutput(
                model,
                sibling.resolveSibling(prefix + "manifest.json"),
                sibling.resolveSibling(prefix + "metrics.json"));
    }

    /** Rejects a folder as the model file, before any time is spent on training. */
    public static void requireFile(Path model) {
        if (Files.isDirectory(model)) {
            throw new InputException(model.toString(), 0, "a folder", "a file to write the model to");
        }
    }

    /** Converts held-out scores to the contents of the metrics file. */
    public static ObjectNode metrics(Evaluation evaluation, Split split) {
        return withSplit(evaluation.toJson(), split);
    }

    /** Adds a description of the folds to metrics. */
    static ObjectNode withSplit(ObjectNode json, Split split) {
        json.putObject("split")
                .put("heldOut", split.name())
                .put("groups", split.groups())
                .put("folds", split.folds());
        return json;
    }

    public List<Path> all() {
        return List.of(model, manifest, metrics);
    }

    /** Writes each file atomically. */
    void write(AtomicFile.Content content, SortedMap<String, String> entries, ObjectNode scores) throws IOException {
        AtomicFile.writeToDisk(model, content);
        AtomicFile.write(manifest, JsonWriter.indented(entries));
        AtomicFile.write(metrics, JsonWriter.indented(scores));
    }
}
