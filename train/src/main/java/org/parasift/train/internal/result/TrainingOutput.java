package org.parasift.train.internal.result;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.internal.eval.ScoresJson;

/** The files of a training run. The manifest and metrics are named after the model, so that models can share a folder. */
public record TrainingOutput(Path model, Path manifest, Path metrics) {
    /**
     * Names the files of a {@code .psm} model, such as {@code topics.manifest.json} for {@code topics.psm}.
     *
     * @throws IOException if one cannot be written, or if the manifest or metrics would replace another kind of file
     */
    public static TrainingOutput of(Path model) throws IOException {
        String stem = String.valueOf(model.getFileName()).replaceFirst("\\.psm$", "");
        return checked(model, model.toAbsolutePath(), stem);
    }

    /** Checks as {@link #of} does, before any time is spent on training. */
    public static void check(Path model) throws IOException {
        of(model);
    }

    /** Does the same as {@link #of} for a Tribuo model. The names keep its extension, to differ from those of a {@code .psm} model. */
    public static TrainingOutput ofTribuo(Path model) throws IOException {
        return checked(model, model, String.valueOf(model.getFileName()));
    }

    private static TrainingOutput checked(Path model, Path sibling, String stem) throws IOException {
        requireWritable(model);
        TrainingOutput files = new TrainingOutput(
                model, sibling.resolveSibling(stem + ".manifest.json"), sibling.resolveSibling(stem + ".metrics.json"));
        requireReplaceable(files.manifest, "/version.parasift", "manifest");
        requireReplaceable(files.metrics, "/split/folds", "metrics");
        return files;
    }

    /** Rejects a path that cannot be written, so that no time is spent on training. It creates no folder. */
    public static void requireWritable(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new InputException(file.toString(), 0, "a folder", "a file to write the model to");
        }
        if (AtomicFile.isDevice(file)) {
            return;
        }
        try {
            Path target = AtomicFile.linked(file).toAbsolutePath();
            Path folder = target.getParent();
            while (folder != null && !Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
                folder = folder.getParent();
            }
            if (folder == null || !Files.isDirectory(folder)) {
                throw new IOException(folder + " is not a folder");
            }
            // Permissions do not tell it all: the disk may be read-only, or the name too long.
            Path trial = Files.createTempDirectory(folder, ".parasift");
            try {
                Files.delete(Files.createFile(trial.resolve(target.getFileName() + ".partial")));
            } finally {
                Files.delete(trial);
            }
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e), e);
        }
    }

    /** Accepts a new file, or JSON with an entry that only training writes. */
    private static void requireReplaceable(Path file, String ownEntry, String kind) throws IOException {
        if (Files.exists(file) && !hasEntry(file, ownEntry)) {
            throw new IOException(file + ": the model's " + kind + " would replace this file, which training did not"
                    + " write (move it, or give the model another name)");
        }
        requireWritable(file);
    }

    private static boolean hasEntry(Path file, String pointer) throws IOException {
        try {
            return Files.isRegularFile(file)
                    && !new ObjectMapper().readTree(file.toFile()).at(pointer).isMissingNode();
        } catch (JacksonException e) {
            return false;
        }
    }

    /** Converts held-out scores to the contents of the metrics file. */
    public static ObjectNode metrics(Evaluation evaluation, Split split) {
        return withSplit(ScoresJson.of(evaluation), split);
    }

    /** Adds a description of the folds to metrics. */
    public static ObjectNode withSplit(ObjectNode json, Split split) {
        json.putObject("split")
                .put("heldOut", split.name())
                .put("groups", split.groups())
                .put("folds", split.folds());
        return json;
    }

    /** Returns who can read the files or folders of a corpus. A name that is no file, as for a list, restricts nothing. */
    public static InputPermissions readersOf(Corpus corpus) throws IOException {
        return InputPermissions.of(corpus.files());
    }

    public List<Path> all() {
        return List.of(model, manifest, metrics);
    }

    /** Writes each file atomically. */
    public void write(
            InputPermissions readers, AtomicFile.Content content, SortedMap<String, String> entries, ObjectNode scores)
            throws IOException {
        for (Path file : all()) {
            readers.createFolderAndRestrict(file);
        }
        AtomicFile.writeToDisk(model, content);
        AtomicFile.write(manifest, JsonWriter.indented(entries));
        AtomicFile.write(metrics, JsonWriter.indented(scores));
    }
}
