package org.parasift.io.internal.folder;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.output.Checkpoint;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.OutputFolder;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.output.ReplacementPlan;
import org.parasift.io.internal.output.ResultMarks;
import org.parasift.io.internal.output.StagedFiles;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;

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
    private final boolean replacesInput;
    private final FolderSettings settings;
    private final ResultMarks marks;

    /** The marks of the new files that are staged, by name. */
    private final Map<String, String> stagedMarks = new LinkedHashMap<>();

    private InputPermissions readers = InputPermissions.EVERYONE;

    /** Whether a resumed run skips as many records as the checkpoint of its log or rejects has. */
    private boolean resumesByCount;

    /** Whether a file that is not staged counts as finished if the settings cover it and its input is unchanged. */
    private boolean keepsFiles;

    @SuppressWarnings("NullAway.Init") // set by begin
    private StagedFiles staged;

    /** The files to replace once the log and the rejects are complete. */
    private @Nullable ReplacementPlan plan;

    /**
     * Opens and locks a folder whose new files get the given suffix, and are determined by the given settings.
     *
     * @param replacesInput whether the run works {@linkplain InPlaceCleaning#replacesInput in place}, and therefore has a log
     */
    public FolderTarget(Path path, String suffix, List<String> inputs, String settings, boolean replacesInput)
            throws IOException {
        this.path = path;
        this.suffix = suffix;
        this.inputs = List.copyOf(inputs);
        this.replacesInput = replacesInput;
        this.isInput = inputs.stream().anyMatch(input -> ProtectedFiles.same(path, Path.of(input)));
        this.settings = new FolderSettings(path, settings);
        this.marks = new ResultMarks(path);
        this.files = OutputFolder.open(path, suffix);
    }

    /** Limits who can read the new results. A file that is cleaned in place keeps its permissions. */
    public void restrictTo(InputPermissions permissions) {
        readers = permissions;
        files.restrictTo(permissions);
    }

    /** Replaces the remaining files of such a run, which must have had the same command. */
    public void finishReplacing(String command) throws IOException {
        Optional<ReplacementPlan> interrupted = ReplacementPlan.interrupted(path);
        if (interrupted.isPresent()) {
            if (!interrupted.get().isOf(command)) {
                throw new ProblemException(Problem.of("partly replaced by a run with other inputs, options or model")
                        .expecting(Phrase.of("the same command with ").plus(Setting.RESUME))
                        .withRemedy("to leave the other files as they are, delete "
                                + interrupted.get().stagingFolder())
                        .at(path.toString()));
            }
            interrupted.get().apply();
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
            ReadSettings options)
            throws IOException {
        keepsFiles = resume && !writesOthers;
        resumesByCount = checkpointed != null && checkpointed.records() > 0;
        if (!keepsFiles && !resumesByCount) {
            return;
        }
        boolean differs = !settings.resume();
        // A checkpoint has its own record of the settings, which has been compared.
        if ((differs && anyway) || (settings.isUnrecorded() && (anyway || resumesByCount))) {
            settings.adopt();
        } else if (!holdsInput()) {
            // A run in place starts again instead, because the settings may be those of the run that wrote its input.
            refuseOtherRun(differs, options);
        }
    }

    private boolean holdsInput() {
        return isInput || inputs.stream().anyMatch(input -> InPlaceCleaning.holds(path, Path.of(input)));
    }

    private void refuseOtherRun(boolean differs, ReadSettings options) throws IOException {
        Phrase keep = Phrase.of(Setting.ANYWAY).plus(" to keep its files, ");
        if (differs) {
            throw otherRun((keepsFiles ? keep : Phrase.none()).plus(restartAdvice(hasProtectedFiles(options))));
        }
        if (settings.isUnrecorded() && new UnrecordedResults(suffix, inputs, _ -> true).existIn(path, files, options)) {
            throw new ProblemException(Problem.of("no record of the model and options that its files were written with")
                    .expecting(keep.plus(restartAdvice(hasProtectedFiles(options))))
                    .at(path.toString()));
        }
    }

    /**
     * Refuses to resume from another run's checkpoint, which {@code --anyway} cannot override. Returns if the checkpoint's own
     * refusal has the right advice.
     *
     * @param isOfFolder whether the checkpoint is in this folder, instead of next to a log
     */
    public void refuseOtherCheckpoint(boolean isOfFolder, ReadSettings options) throws IOException {
        if (!holdsInput()) {
            boolean isProtected = hasProtectedFiles(options);
            if (isOfFolder || isProtected) {
                throw otherRun(restartAdvice(isProtected));
            }
        }
    }

    private ProblemException otherRun(Phrase choices) {
        return Checkpoint.ofOtherRun(
                path, Phrase.of("the same command and model, ").plus(choices));
    }

    /** Returns whether a new run could be refused a file, because that was edited or has no mark. */
    private boolean hasProtectedFiles(ReadSettings options) throws IOException {
        return new UnrecordedResults(suffix, inputs, file -> !marks.isUnedited(name(file)))
                .existIn(path, files, options);
    }

    private String name(Path file) {
        return path.relativize(file).toString().replace(File.separatorChar, '/');
    }

    private static Phrase restartAdvice(boolean hasProtectedFiles) {
        return Phrase.of("or omit ")
                .plus(Setting.RESUME)
                .plus(
                        hasProtectedFiles
                                ? " and choose an empty folder, because edited files and those of earlier releases are not replaced"
                                : " to write the files again");
    }

    /** Starts or continues a run after {@link #recall}, and returns its staging area, which the caller closes. */
    public StagedFiles begin(String command) throws IOException {
        staged = StagedFiles.open(path, command, resumesByCount);
        if (replacesInput) {
            staged.begin();
        }
        return staged;
    }

    List<String> inputs() {
        return inputs;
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

    /** Returns whether the user has asked to replace an input file: by its name, or by that of the folder in which it really is. */
    boolean mayReplace(String source) throws IOException {
        return replacesInput && (Path.of(source).toRealPath().startsWith(path.toRealPath()) || inputs.contains(source));
    }

    /** Returns whether an earlier run without a checkpoint has finished a file, from an input with this checksum. Thread-safe. */
    public boolean isFinished(RecordFile name, Supplier<String> input) throws IOException {
        return keepsFiles && settings.isFinished(name.path()) && hasResult(name, input);
    }

    /** Returns whether a file was written from an input with this checksum, as far as the folder records it. Thread-safe. */
    public boolean hasResult(RecordFile name, Supplier<String> input) {
        return marks.isResultOf(name.path(), input.get()) || (settings.isAdopted() && !marks.has(name.path()));
    }

    /** Keeps the result of a record that an interrupted run has finished. Returns false if there is none to apply. */
    public boolean keep(RecordFile name) throws IOException {
        if (name.inPlace() && !staged.isContinued()) {
            throw new ProblemException(Problem.of("the files that the interrupted run staged are missing")
                    .withRemedy(Phrase.START_AGAIN)
                    .at(path.toString()));
        }
        return staged.keep(name.path());
    }

    /** Returns whether a new result would replace no file of the user's. */
    public boolean mayWrite(RecordFile name, byte[] content) throws IOException {
        return marks.mayWrite(name.path(), content);
    }

    /**
     * Writes or stages a new result. Returns false if the file already has other content under another name.
     *
     * @param input the checksum of the record
     */
    public boolean write(RecordFile name, byte[] content, String input) throws IOException {
        String mark = ResultMarks.of(input, content);
        if (isInput) {
            stagedMarks.put(name.path(), mark);
            return staged.add(name.path(), content, readers);
        }
        settings.store();
        files.write(name.path(), content);
        marks.add(name.path(), mark, readers);
        return true;
    }

    /** Stages the new content of an input, which remains the user's file. Returns false as {@link #write} does. */
    public boolean replace(RecordFile name, byte[] content) throws IOException {
        return staged.add(name.path(), content, InputPermissions.EVERYONE);
    }

    /** Flushes the staged files to disk. Call it after the last record. */
    public void prepare() throws IOException {
        plan = staged.prepare();
    }

    /** Puts the staged files in place. Call it once the log and the rejects are complete. */
    public void apply() throws IOException {
        if (plan != null) {
            plan.apply();
        }
        for (Map.Entry<String, String> mark : stagedMarks.entrySet()) {
            marks.add(mark.getKey(), mark.getValue(), readers);
        }
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
