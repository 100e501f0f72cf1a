package org.parasift.spark;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.functional.FutureIO;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.io.TemplateFile;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.files.RecordLimit;
import org.parasift.io.internal.write.Csv;

/**
 * The output folder, written batch by batch so that an interrupted run can be resumed:
 *
 * <pre>
 * OUT/part-00000.json        the output; complete files only
 * OUT/_SUCCESS               when all is done
 * OUT/_model.psm             the model, if it has learned from the corpus
 * OUT/_templates.csv         the templates of that model
 * OUT/_parasift/plan         what the run reads, and how; must be the same when it is continued
 * OUT/_parasift/work/0       what Spark writes of a batch
 * OUT/_parasift/done/0       the batch is complete, with its counts
 * </pre>
 *
 * <p>A batch that has counts is never classified again. Moving its files to their final names is idempotent.
 */
record CorpusOutput(Path folder, FileSystem files) {
    /** The partition column that separates off-topic rows while a batch is written. */
    static final String REJECTED = "parasift_rejected";

    private static final String SUCCESS = "_SUCCESS";
    private static final String COUNTS = "_counts";
    private static final String MODEL = "_model.psm";
    private static final String TEMPLATES = "_templates.csv";

    /** Matches a partition number, a piece number and the suffix. */
    private static final Pattern PART = Pattern.compile("part-([0-9]+)-[0-9a-f-]{36}[-.]c([0-9]+)(?:-[^.]*)?(\\..*)");

    private static final int RENAME_THREADS = 16;

    /**
     * Opens the folder.
     *
     * @param resume whether an existing run may be resumed
     * @throws InvalidInputException if the folder has content that cannot be resumed
     */
    static CorpusOutput open(String name, Configuration configuration, boolean resume) throws IOException {
        Path path = new Path(name);
        FileSystem files = path.getFileSystem(configuration);
        boolean empty = !files.exists(path) || files.listStatus(path).length == 0;
        if (!empty && !resume) {
            throw new InvalidInputException(name, 0, "a folder that is not empty", "a new one, or --resume");
        }
        if (!empty && !files.exists(new Path(path, "_parasift")) && !files.exists(new Path(path, SUCCESS))) {
            throw new InvalidInputException(name, 0, "a folder that contains unrelated files", "a new one");
        }
        return new CorpusOutput(path, files);
    }

    /** Closes a local folder to other users if some of them cannot read the input. */
    void restrictTo(List<CorpusFile> inputs) throws IOException {
        if (!(files instanceof LocalFileSystem local)) {
            return;
        }
        List<String> names = inputs.stream()
                .map(CorpusFile::name)
                .filter(name -> new File(name).isFile())
                .toList();
        files.mkdirs(folder);
        if (InputPermissions.of(names).areNarrowerThan(local.pathToFile(folder).toPath())) {
            files.setPermission(folder, new FsPermission(FsAction.ALL, FsAction.NONE, FsAction.NONE));
        }
    }

    /** Opens the folder for off-topic rows. Without a name, it is a work folder that is deleted when the run completes. */
    CorpusOutput rejects(@Nullable String name, Configuration configuration, boolean resume) throws IOException {
        if (name == null) {
            return new CorpusOutput(new Path(folder, "_parasift/rejects"), files);
        }
        CorpusOutput other = open(name, configuration, resume);
        if (!other.files.getUri().equals(files.getUri()) || other.pattern().equals(pattern())) {
            throw new InvalidInputException(
                    name, 0, "unusable for --rejects", "another folder on the output's file system");
        }
        return other;
    }

    /**
     * Returns whether a run has completed in this folder.
     *
     * @param command see {@link CorpusRun#run}
     * @throws InvalidInputException if it was a different run
     */
    boolean isComplete(String command) throws IOException {
        Path success = new Path(folder, SUCCESS);
        if (!files.exists(success)) {
            return false;
        }
        requireSame(command, read(success));
        return true;
    }

    /** Refuses to resume a different run. */
    void requireSame(String command, String left) {
        if (!RecordLimit.removeFrom(command).equals(RecordLimit.removeFrom(left))) {
            throw new InvalidInputException(
                    folder.toString(),
                    0,
                    "output of a run with different inputs, options or model",
                    "the same command and Parasift version, or another folder");
        }
    }

    /** Returns the plan of the interrupted run, or empty if there is none. */
    String plan() throws IOException {
        return read(new Path(folder, "_parasift/plan"));
    }

    /** Stores the plan for resuming. */
    void plan(String text) throws IOException {
        write(new Path(folder, "_parasift/plan"), text);
    }

    /** Returns the model that an interrupted run stored. */
    Optional<Model> model() throws IOException {
        Path file = new Path(folder, MODEL);
        if (!files.exists(file)) {
            return Optional.empty();
        }
        try (InputStream in = files.open(file)) {
            return Optional.of(ModelFile.read(in));
        }
    }

    /** Stores the model that classifies the corpus, and its templates. Both are kept for use on the command line. */
    void model(Model model) throws IOException {
        // The model comes last, because a resumed run that finds it does not learn again.
        if (ModelLabels.of(model).supportsTemplates()) {
            ByteArrayOutputStream table = new ByteArrayOutputStream();
            Csv.writeByteOrderMark(table);
            TemplateFile.write(model.templates(), table);
            write(new Path(folder, TEMPLATES), table.toByteArray());
        }
        write(new Path(folder, MODEL), SharedModel.bytes(model));
    }

    /** Returns the counts of a batch that has been written, or empty if it must be processed. */
    String counts(int batch) throws IOException {
        String done = read(done(batch));
        return done.isEmpty() ? read(new Path(work(batch), COUNTS)) : done;
    }

    /** Returns the folder to which Spark writes a batch. Its content is valid only once the batch has counts. */
    Path work(int batch) {
        return new Path(folder, "_parasift/work/" + batch);
    }

    private Path done(int batch) {
        return new Path(folder, "_parasift/done/" + batch);
    }

    /**
     * Moves the files of a written batch to their final names. Idempotent.
     *
     * @param prefix the text before each file's number
     * @param first the number of the first file
     * @param rejects receives the files of off-topic rows, if the batch is partitioned by {@link #REJECTED}
     */
    void place(int batch, String prefix, int first, String counts, @Nullable CorpusOutput rejects) throws IOException {
        Path work = work(batch);
        if (files.exists(done(batch))) {
            return;
        }
        write(new Path(work, COUNTS), counts);
        Map<Path, Path> moves = new LinkedHashMap<>();
        for (Path file : dataFiles(work)) {
            Matcher part = PART.matcher(file.getName());
            String relative = file.toUri()
                    .getPath()
                    .substring(files.makeQualified(work).toUri().getPath().length());
            String name = "part-batch" + batch + relative.replace('/', '-');
            if (part.matches()) {
                String piece = part.group(2).equals("000") ? "" : "-" + part.group(2);
                int number = first + Integer.parseInt(part.group(1));
                name = String.format(Locale.ROOT, "part-%s%05d%s%s", prefix, number, piece, part.group(3));
            }
            // JSONL is written by the text source, which chooses its own suffix.
            Path target = (rejects != null && relative.contains(REJECTED + "=true")) ? rejects.folder : folder;
            Path other = moves.put(new Path(target, name.replace(".txt", ".json")), file);
            if (other != null) {
                throw new IOException(file + " and " + other + ": two files for one partition; both were kept");
            }
        }
        renameAll(moves);
        write(done(batch), counts);
    }

    /** Lists every file that Spark would read as data, whatever the committer has called it. */
    private List<Path> dataFiles(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        for (FileStatus entry :
                files.listStatus(directory, path -> !path.getName().matches("[_.].*"))) {
            found.addAll(entry.isDirectory() ? dataFiles(entry.getPath()) : List.of(entry.getPath()));
        }
        return found;
    }

    /** Object stores rename by copying, so this runs in parallel. */
    private void renameAll(Map<Path, Path> sourcesByTarget) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(RENAME_THREADS);
        try {
            List<Future<?>> renames = new ArrayList<>();
            sourcesByTarget.forEach((to, from) -> renames.add(threads.submit(() -> {
                rename(from, to);
                return to;
            })));
            for (Future<?> rename : renames) {
                FutureIO.awaitFuture(rename);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns the folder as a pattern for Spark's readers. */
    String pattern() {
        return SliceReader.pattern(CorpusFile.name(files.makeQualified(folder)));
    }

    /** Marks the run as successful and deletes its work files. Call this only after verifying the record count. */
    void complete(String command) throws IOException {
        write(new Path(folder, SUCCESS), command);
        files.delete(new Path(folder, "_parasift"), true);
    }

    private String read(Path file) throws IOException {
        try (InputStream in = files.open(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (FileNotFoundException e) {
            return "";
        }
    }

    private void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a file atomically. */
    private void write(Path file, byte[] bytes) throws IOException {
        Path whole = new Path(file.getParent(), "_new_" + file.getName());
        try (OutputStream out = files.create(whole, true)) {
            out.write(bytes);
        }
        rename(whole, file);
    }

    /** The target may exist after an interrupted run, and not every file system replaces it. */
    private void rename(Path from, Path to) throws IOException {
        files.delete(to, false);
        if (!files.rename(from, to)) {
            throw new IOException(to + ": cannot be written");
        }
    }

    @Override
    public String toString() {
        return folder.toString();
    }
}
