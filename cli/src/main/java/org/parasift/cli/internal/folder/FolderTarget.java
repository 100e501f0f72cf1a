package org.parasift.cli.internal.folder;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.internal.folder.FolderNames.Name;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.OutputFolder;
import org.parasift.io.document.ReadOptions;
import org.parasift.train.corpus.InputException;

/**
 * The folder of {@code clean --out-dir}, and what an interrupted run has left in it. Files that are cleaned in place are {@linkplain
 * StagedFiles staged}. If the folder is itself an input, new files are staged too, because a resumed run would read them.
 */
public final class FolderTarget implements Closeable {
    private final Path path;
    private final String suffix;
    private final List<String> inputs;
    private final OutputFolder files;
    private final boolean isInput;
    private final LegacyInPlaceRun legacy;
    private final FolderSettings settings;
    private boolean replacesInput;

    /** Whether a resumed run finds the finished records by their files, because it has no checkpoint. */
    private boolean resumesByFile;

    /** Whether it skips as many records as the checkpoint of its log or rejects has. */
    private boolean resumesByCount;

    /** Whether a file that is not staged counts as finished if the settings cover it. */
    private boolean keepsFiles;

    @SuppressWarnings("NullAway.Init") // set by begin
    private StagedFiles staged;

    /** Opens and locks a folder whose new files get the given suffix, and are determined by the given settings. */
    public FolderTarget(Path path, String suffix, List<String> inputs, String settings) throws IOException {
        this.path = path;
        this.suffix = suffix;
        this.inputs = List.copyOf(inputs);
        this.files = OutputFolder.open(path, suffix);
        this.isInput = isAmongInputs(path);
        this.replacesInput = isInput || inputs.stream().map(Path::of).anyMatch(this::holds);
        this.legacy = new LegacyInPlaceRun(path);
        this.settings = new FolderSettings(path, settings);
    }

    private boolean holds(Path input) {
        return Files.isRegularFile(input) && OverwriteGuard.same(input, path.resolve(input.getFileName()));
    }

    /** Returns whether an interrupted run has replaced only some files of a folder. */
    public static boolean isPartlyReplaced(Path folder) {
        return new LegacyInPlaceRun(folder).isPartlyApplied() || Files.exists(new StagingFolder(folder).plan());
    }

    /** Replaces the remaining files of such a run, which must have had the same command. */
    public void finishReplacing(String command) throws IOException {
        legacy.finish();
        Optional<ReplacementPlan> plan = ReplacementPlan.interrupted(path);
        if (plan.isPresent()) {
            if (!plan.get().command().equals(StagedFiles.oneLine(command))) {
                throw new InputException(
                        path.toString(),
                        0,
                        "partly replaced by a run with other inputs, options or model",
                        "the same command with --resume; to leave the other files as they are, delete "
                                + new StagingFolder(path).path());
            }
            plan.get().apply();
        }
    }

    /**
     * Decides which files of an earlier run to keep, and throws if they were written with other or unknown settings. Changes nothing.
     *
     * @param anyway whether to keep such files instead
     * @param checkpointed the log and the rejects file, or null if there are none
     * @param writesOthers whether the run has a log or rejects, to which an existing file has contributed nothing
     * @param options how the input is read
     */
    public void recall(
            boolean resume,
            boolean anyway,
            @Nullable OutputFiles checkpointed,
            boolean writesOthers,
            ReadOptions options)
            throws IOException {
        resumesByFile = resume && checkpointed == null;
        keepsFiles = resume && !writesOthers;
        resumesByCount = checkpointed != null && checkpointed.records() > 0;
        if (resumesByFile && legacy.hasJournal() && !anyway) {
            String found = "partly cleaned in place by release 0.4.0, which did not record its model";
            throw new InputException(path.toString(), 0, found, "--anyway to clean the other files with this one");
        }
        if (!keepsFiles && !resumesByCount) {
            return;
        }
        boolean differs = !settings.resume();
        // A checkpoint has its own record of the settings, which has been compared.
        if ((differs && anyway) || (settings.isUnrecorded() && (anyway || resumesByCount))) {
            settings.adopt();
        } else if (!replacesInput) {
            // A run in place starts again instead, because the settings may be those of the run that wrote its input.
            refuseOtherRun(differs, options);
        }
    }

    /** Returns whether the run completes a folder that has no record of the run that began it. */
    public boolean completesUnrecorded() {
        return settings.completesUnrecorded();
    }

    private void refuseOtherRun(boolean differs, ReadOptions options) throws IOException {
        String choices = "--anyway to keep its files, or omit --resume to write them again";
        if (differs) {
            String found = "left by a run with other inputs, options or model";
            String expected = "the same command and model, " + (keepsFiles ? choices : "or omit --resume");
            throw new InputException(path.toString(), 0, found, expected);
        }
        if (settings.isUnrecorded() && new UnrecordedResults(suffix, inputs).existIn(path, files, options)) {
            String found = "no record of the model and options that its files were written with";
            throw new InputException(path.toString(), 0, found, choices);
        }
    }

    private boolean isAmongInputs(Path file) {
        return inputs.stream().anyMatch(input -> OverwriteGuard.same(file, Path.of(input)));
    }

    /** Starts or continues a run after {@link #recall}, and returns its staging area, which the caller closes. */
    public StagedFiles begin(String command) throws IOException {
        staged = StagedFiles.open(path, command, resumesByFile || resumesByCount);
        if (resumesByFile) {
            legacy.migrateJournal(staged);
        } else if (resumesByCount) {
            legacy.migrateStaged(staged);
        }
        legacy.delete();
        if (replacesInput) {
            staged.begin();
        }
        return staged;
    }

    public Path path() {
        return path;
    }

    public OutputFolder files() {
        return files;
    }

    /** Returns whether the folder itself is one of the inputs. */
    public boolean isInput() {
        return isInput;
    }

    /** Returns whether the run works in place, so that an earlier log may have the only copy of some text. */
    public boolean replacesInput() {
        return replacesInput;
    }

    /** Returns whether an interrupted run without a checkpoint has finished a file. Thread-safe. */
    public boolean isFinished(Name name) throws IOException {
        return isStaged(name)
                ? resumesByFile && staged.isStaged(name.path())
                : keepsFiles && settings.isFinished(name.path());
    }

    /** Keeps the result of a record that an interrupted run has finished. Returns false if there is none to apply. */
    public boolean keep(Name name) throws IOException {
        if (name.inPlace() && !staged.isContinued()) {
            throw new IOException(path + ": the files that the interrupted run staged are missing"
                    + " (start again without --resume)");
        }
        replacesInput |= name.inPlace();
        return staged.keep(name.path());
    }

    /** Writes or stages a file. Returns false if the file already has other content under another name. */
    public boolean write(Name name, byte[] content) throws IOException {
        replacesInput |= name.inPlace();
        if (isStaged(name)) {
            return staged.add(name.path(), content);
        }
        settings.store();
        files.write(name.path(), content);
        return true;
    }

    private boolean isStaged(Name name) {
        return isInput || name.inPlace();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
