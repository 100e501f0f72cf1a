package org.parasift.io.internal.input;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.columns.ColumnChooser;
import org.parasift.io.internal.columns.ColumnSelector;
import org.parasift.io.internal.columns.TextCheck;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.files.ReadProgress;
import org.parasift.io.internal.ids.IdQualifier;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.read.DocumentReader;
import org.parasift.io.internal.read.DocumentReaders;
import org.parasift.io.internal.read.ExportScan;
import org.parasift.io.internal.read.FileIds;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/**
 * Iterates over the records of files, folders and standard input, in the order given. It does the work of {@code Documents},
 * and also gives the command line and Spark the source of each record. Not thread-safe.
 */
public final class InputDocuments implements Iterator<InputDocument>, Closeable {
    /** The file name that means standard input. */
    public static final String STANDARD_INPUT = InputFiles.STANDARD_INPUT;

    private static final Set<Format> NAMED_AFTER_FILE =
            Set.of(Format.TEXT, Format.LINES, Format.HTML, Format.MHTML, Format.DOCX);

    private final ReadProgress share;
    private final Deque<FolderFiles.Entry> sources;
    private final ReadSettings options;
    private final Opener files;
    private final boolean isOneFile;
    private FolderFiles.Entry source = new FolderFiles.Entry("", "");
    private @Nullable DocumentReader reader;
    private @Nullable InputDocument ahead;
    private Remainder remainder = Remainder.NONE;
    private boolean keepsFilesApart;
    private boolean waitsForPipes;
    private long replaced;
    private Optional<TableRow.Header> header = Optional.empty();
    private final Notices notices;
    private final List<String> localNames;
    private @Nullable ColumnSelector columns;
    private IdQualifier qualifier = IdQualifier.NONE;
    private Predicate<String> keepsIds = _ -> false;
    private TextCheck texts = new TextCheck();

    /** Opens files that are not on the default file system. */
    @FunctionalInterface
    public interface Opener {
        /**
         * Opens a file.
         *
         * @param name the file name
         * @return its bytes, without decompression
         * @throws IOException if the file cannot be opened
         */
        InputStream open(String name) throws IOException;
    }

    private InputDocuments(
            List<FolderFiles.Entry> sources,
            ReadSettings options,
            Opener files,
            List<String> localNames,
            Notices notices) {
        this.localNames = List.copyOf(localNames);
        this.notices = notices;
        this.share =
                new ReadProgress(sources.stream().map(FolderFiles.Entry::name).toList());
        this.sources = new ArrayDeque<>(sources);
        this.options = options;
        this.files = files;
        this.isOneFile = sources.size() == 1
                && (localNames.isEmpty()
                        || localNames.contains(sources.getFirst().name()));
    }

    /** Lists one file or folder, which must exist. A file named {@value #STANDARD_INPUT} is a file. */
    public static InputDocuments open(Path path, ReadSettings options) throws IOException {
        String name = path.toFile().getPath();
        if (Files.notExists(path)) {
            throw new NoSuchFileException(name);
        }
        return open(List.of(name.equals(STANDARD_INPUT) ? "./" + name : name), options, InputStream.nullInputStream());
    }

    /** Reads a stream as a file with this name. */
    public static InputDocuments open(InputStream in, String name, ReadSettings options) {
        return of(List.of(name), name.substring(0, name.lastIndexOf('/') + 1), options, _ -> in);
    }

    /**
     * Lists the inputs. No file is opened yet.
     *
     * @param names files, folders and {@value #STANDARD_INPUT}
     * @param options column names, limits and format overrides
     * @param standardInput the stream to read for {@value #STANDARD_INPUT}
     * @return the records; the caller must close them
     * @throws IOException if a folder cannot be listed
     * @throws InvalidInputException if a folder contains no articles
     */
    public static InputDocuments open(List<String> names, ReadSettings options, InputStream standardInput)
            throws IOException {
        return list(names, options, name -> InputFiles.open(name, standardInput));
    }

    /**
     * Lists local inputs, of which the command line may already have opened a pipe.
     *
     * @param names files, folders and {@value #STANDARD_INPUT}
     * @param options column names, limits and format overrides
     * @param files opens each file
     * @return the records; the caller must close them
     * @throws IOException if a folder cannot be listed
     */
    public static InputDocuments list(List<String> names, ReadSettings options, Opener files) throws IOException {
        Notices notices = new Notices();
        return new InputDocuments(sources(names, options, notices), options, files, names, notices);
    }

    /** Lists the files among local inputs, with their ids. */
    public static List<FolderFiles.Entry> sources(List<String> names, ReadSettings options, Notices notices)
            throws IOException {
        List<FolderFiles.Entry> sources = new ArrayList<>();
        for (String name : names) {
            if (!name.equals(STANDARD_INPUT) && Files.isDirectory(Path.of(name))) {
                sources.addAll(FolderFiles.entries(name, options, notices));
            } else {
                sources.add(new FolderFiles.Entry(name, ""));
            }
        }
        Map<String, FileId> ids = FileIds.of(sources, options.format(), InputDocuments::absolute);
        sources.replaceAll(source -> source.identified(ids));
        return sources;
    }

    private static String absolute(String name) {
        return Path.of(name).toAbsolutePath().normalize().toString().replace(File.separatorChar, '/');
    }

    /**
     * Reads files, or parts of files, through an opener.
     *
     * @param names the file names, which must all start with {@code above}
     * @param above their common folder, ending with a slash, or an empty string
     * @param options column names, limits and format overrides
     * @param files opens each file
     * @return the records; the caller must close them
     */
    public static InputDocuments of(List<String> names, String above, ReadSettings options, Opener files) {
        return of(names, above, ids(names, above, options), options, files);
    }

    /** Reads some of the files for which {@link #ids} were chosen. */
    public static InputDocuments of(
            List<String> names, String above, Map<String, FileId> ids, ReadSettings options, Opener files) {
        List<FolderFiles.Entry> sources = entries(names, above).stream()
                .map(source -> source.identified(ids))
                .toList();
        return new InputDocuments(sources, options, files, List.of(), new Notices());
    }

    /** Chooses the ids for all files of a run that reads them in parts. */
    public static Map<String, FileId> ids(List<String> names, String above, ReadSettings options) {
        return FileIds.of(entries(names, above), options.format(), name -> name);
    }

    private static List<FolderFiles.Entry> entries(List<String> names, String above) {
        return names.stream()
                .map(name -> new FolderFiles.Entry(name, name.substring(above.length(), name.lastIndexOf('/') + 1)))
                .toList();
    }

    /**
     * Checks by its name whether a file may contain records.
     *
     * @param file the file name
     * @return true if it has no suffix or the suffix of a supported format, including tables
     */
    public static boolean mayHoldRecords(String file) {
        return Format.of(file).isPresent() || FolderFiles.hasNoSuffix(file);
    }

    /**
     * Checks whether a file in a folder is skipped because of its name, as hidden files and {@code README} are.
     *
     * @param name the name of the file
     * @return true if it is skipped
     */
    public static boolean isIgnored(String name) {
        return FolderFiles.isIgnored(name);
    }

    /**
     * Lets the command line choose the columns of each input.
     *
     * @param selector is asked whenever an input is opened
     * @return these records
     */
    public InputDocuments selectingColumns(ColumnSelector selector) {
        columns = selector;
        return this;
    }

    /** Gives a unique id to each record whose own id other records have too, except in the selected files. */
    public InputDocuments qualifyingIds(IdQualifier ids, Predicate<String> except) {
        keepsIds = except;
        qualifier = ids;
        return this;
    }

    /** Sets whether the text after a file's last record is dropped, instead of preceding the first record of the next file. */
    public InputDocuments keepingFilesApart(boolean apart) {
        keepsFilesApart = apart;
        return this;
    }

    /** Sets whether readers wait for a pipe as for a file, because its writer expects no answer before its end. */
    public InputDocuments waitingForPipes(boolean waits) {
        waitsForPipes = waits;
        return this;
    }

    /** Returns whether the input is one file or stream, as opposed to a folder or several inputs. */
    public boolean isOneFile() {
        return isOneFile;
    }

    /** Returns whether a file that has not been opened yet may give its records ids, judging by its name. */
    public boolean mayHaveOwnIdsAhead() {
        return sources.stream()
                .anyMatch(file -> options.format()
                        .or(() -> Format.of(file.name()))
                        .filter(NAMED_AFTER_FILE::contains)
                        .isEmpty());
    }

    /** Returns whether a local file that has not been opened yet is a press export in HTML, Word or RTF. */
    public boolean hasExportAhead() {
        return ExportScan.anyAmong(sources, options);
    }

    @Override
    public boolean hasNext() {
        while (ahead == null && (reader != null || !sources.isEmpty())) {
            ahead = advance();
        }
        return ahead != null;
    }

    @Override
    public InputDocument next() {
        if (!hasNext() || ahead == null) {
            throw new NoSuchElementException("no more documents");
        }
        InputDocument next = ahead;
        ahead = null;
        if (next instanceof InputDocument.Failed failure && failure.problem().leavesRestUnread()) {
            notices.leftRestUnread();
        }
        return next;
    }

    /** Returns the next record, opening the next file if necessary, or null at the end of a file. */
    private @Nullable InputDocument advance() {
        try {
            if (reader == null) {
                source = sources.remove();
                reader = openFile();
                if (!keepsIds.test(source.name())) {
                    reader.qualifyIds(qualifier, source.folder());
                }
            }
            InputDocument next = reader.next();
            if (next == null) {
                finish();
            } else {
                texts.add(next);
            }
            return next == null || source.folder().isEmpty() ? next : inFolder(next);
        } catch (InvalidInputException e) {
            return failed(InputFiles.problemOf(e));
        } catch (MalformedDataException e) {
            return failed(e.problem().at(InputFiles.shown(source.name()), e.line()));
        } catch (IOException e) {
            return failed(e);
        } catch (UncheckedIOException e) {
            return failed(Objects.requireNonNull(e.getCause()));
        }
    }

    private InputDocument inFolder(InputDocument document) {
        Origin origin = document.origin().in(source.folder());
        return switch (document) {
            case InputDocument.Text text -> new InputDocument.Text(text.id(), text.article(), origin);
            case InputDocument.Failed failure -> new InputDocument.Failed(failure.id(), failure.problem(), origin);
        };
    }

    private InputDocument failed(IOException cause) {
        return failed(IoMessages.problemIn(InputFiles.shown(source.name()), cause));
    }

    private InputDocument failed(Problem problem) {
        try {
            finish();
        } catch (IOException e) {
            // The file has already been reported as failed.
        }
        return new InputDocument.Failed(source.id().wholeOr(InputFiles.id(source.name())), problem);
    }

    private void finish() throws IOException {
        DocumentReader done = reader;
        reader = null;
        if (done != null) {
            replaced += done.replaced();
            notices.addAll(done.notices);
            // The later parts of a file say nothing about the whole column.
            if (options.firstLine() == 1 && columns != null && !columns.hasWarned(source.name())) {
                texts.report(InputFiles.shown(source.name()), notices);
            }
            remainder = done.remainder();
            header = done.header();
            done.close();
        }
    }

    private DocumentReader openFile() throws IOException {
        String name = source.name();
        InputStream raw = files.open(name);
        try {
            texts = new TextCheck();
            if (columns == null) {
                columns = ColumnChooser.ofLibrary(localNames, options, notices);
            }
            ColumnSelector.Selection input = columns.select(name, share.counted(raw, name), options);
            return DocumentReaders.open(
                    input.bytes(),
                    source,
                    input.options(),
                    keepsFilesApart ? "" : remainder.text(),
                    share.mayBlock(name) && !waitsForPipes);
        } catch (IOException | RuntimeException e) {
            raw.close();
            throw e;
        }
    }

    /** {@return the number of malformed byte sequences that were replaced with U+FFFD in all finished files} */
    public long replaced() {
        return replaced;
    }

    /** {@return the warnings for all finished files, including those about skipped records} */
    public Notices notices() {
        return notices;
    }

    /** {@return the text after the last record of the last finished JSON file or table, such as blank lines} */
    public Remainder blank() {
        return remainder;
    }

    /** {@return the header of the last finished file, even if it had no rows, or empty if it was not a table} */
    public Optional<TableRow.Header> header() {
        return header;
    }

    /**
     * Sets an action that runs whenever a pipe has no input ready. Call this before reading. Readers then also stop
     * looking ahead when a pipe has been idle for half a second.
     *
     * @param action runs on the reading thread, typically to flush output
     */
    public void onIdle(Runnable action) {
        share.onIdle(action);
    }

    /** {@return whether the open input can be read without blocking, so that an {@linkplain #onIdle idle action} can stop early} */
    public boolean isInputReady() {
        return share.isReady();
    }

    /** {@return the fraction of all bytes read so far, or a negative number if the total is unknown} */
    public double share() {
        return share.share();
    }

    @Override
    public void close() throws IOException {
        sources.clear();
        finish();
    }
}
