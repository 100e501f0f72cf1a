package org.parasift.io;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.read.DocumentReader;
import org.parasift.io.internal.read.DocumentReaders;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.read.InputFiles;
import org.parasift.io.internal.read.ReadProgress;
import org.parasift.train.io.IoMessages;
import org.parasift.train.io.MalformedDataException;
import org.parasift.train.io.Notices;
import org.parasift.train.io.TableRow;

/**
 * The records of files, folders and standard input, in the order they were named; folders in the order of their files'
 * names, with their sub-folders. Files are opened when their turn comes and read one record at a time, so inputs may be
 * larger than memory. Trouble with one record is a {@link Document.Failed} in its place, and the others follow; trouble
 * that ends a file is one too, and the next file follows. Owned by one thread.
 */
public final class Documents implements Iterator<Document>, Closeable {
    /** What stands for standard input. */
    public static final String STANDARD_INPUT = InputFiles.STANDARD_INPUT;

    private final ReadProgress share;
    private final Deque<FolderFiles.Source> sources;
    private final ReadOptions options;
    private final Opener files;
    private String name = "";
    private String folder = "";
    private @Nullable DocumentReader reader;
    private @Nullable Document ahead;
    private String blank = "";
    private long replaced;
    private Optional<TableRow.Header> header = Optional.empty();
    private final Notices notices;

    @FunctionalInterface
    public interface Opener {
        /** The bytes of a file, packed as they are. */
        InputStream open(String name) throws IOException;
    }

    private Documents(List<FolderFiles.Source> sources, ReadOptions options, Opener files, Notices notices) {
        this.notices = notices;
        this.share =
                new ReadProgress(sources.stream().map(FolderFiles.Source::name).toList());
        this.sources = new ArrayDeque<>(sources);
        this.options = options;
        this.files = files;
    }

    /**
     * Looks into folders, opens nothing else.
     *
     * @param names files, folders and {@value #STANDARD_INPUT}
     * @throws InvalidInputException if a folder has no article
     */
    public static Documents open(List<String> names, ReadOptions options, InputStream standardInput)
            throws IOException {
        List<FolderFiles.Source> sources = new ArrayList<>();
        Notices notices = new Notices();
        for (String name : names) {
            if (!name.equals(STANDARD_INPUT) && Files.isDirectory(Path.of(name))) {
                sources.addAll(FolderFiles.in(name, options.format(), notices));
            } else {
                sources.add(new FolderFiles.Source(name, ""));
            }
        }
        return new Documents(sources, options, name -> InputFiles.open(name, standardInput), notices);
    }

    /** The records of files that stand elsewhere, or of parts of files, all of them in the folder {@code above/}. */
    public static Documents of(List<String> names, String above, ReadOptions options, Opener files) {
        List<FolderFiles.Source> sources = names.stream()
                .map(name -> new FolderFiles.Source(name, name.substring(above.length(), name.lastIndexOf('/') + 1)))
                .toList();
        return new Documents(sources, options, files, new Notices());
    }

    /** Whether a file of a folder may hold records by its name; tables too, which {@link #open} leaves out. */
    public static boolean mayHoldRecords(String file) {
        return Format.of(file).isPresent() || FolderFiles.hasNoSuffix(file);
    }

    /** Whether what bears this name in a folder is left out without a word, as {@code README} and hidden files are. */
    public static boolean isIgnored(String name) {
        return FolderFiles.isIgnored(name);
    }

    @Override
    public boolean hasNext() {
        while (ahead == null && (reader != null || !sources.isEmpty())) {
            ahead = advance();
        }
        return ahead != null;
    }

    @Override
    public Document next() {
        if (!hasNext() || ahead == null) {
            throw new NoSuchElementException("no more documents");
        }
        Document next = ahead;
        ahead = null;
        return next;
    }

    /** The next record of the file that is open, or of the next file; null if a file ends. */
    private @Nullable Document advance() {
        try {
            if (reader == null) {
                FolderFiles.Source source = sources.remove();
                name = source.name();
                folder = source.folder();
                reader = openFile();
            }
            Document next = reader.next();
            if (next == null) {
                finish();
            }
            return next instanceof Document.Text text && !folder.isEmpty()
                    ? new Document.Text(text.id(), text.article(), text.origin().in(folder))
                    : next;
        } catch (InvalidInputException e) {
            return failed(String.valueOf(e.getMessage()));
        } catch (MalformedDataException e) {
            return failed(String.valueOf(
                    InvalidInputException.in(InputFiles.shown(name), e).getMessage()));
        } catch (UncheckedIOException e) {
            IOException cause = e.getCause();
            return failed(
                    IoMessages.of(InputFiles.shown(name), cause == null ? new IOException(e.getMessage()) : cause));
        } catch (IOException e) {
            return failed(IoMessages.of(InputFiles.shown(name), e));
        }
    }

    private Document failed(String reason) {
        try {
            finish();
        } catch (IOException e) {
            // The file has failed already; that it does not even close adds nothing.
            reader = null;
        }
        return new Document.Failed(InputFiles.id(name), reason);
    }

    private void finish() throws IOException {
        DocumentReader done = reader;
        reader = null;
        if (done != null) {
            replaced += done.replaced();
            notices.addAll(done.notices);
            blank = done.blank();
            header = done.header();
            done.close();
        }
    }

    private DocumentReader openFile() throws IOException {
        InputStream raw = files.open(name);
        try {
            return DocumentReaders.open(share.counted(raw, name), name, options, blank, share.mayBlock(name));
        } catch (IOException | RuntimeException e) {
            raw.close();
            throw e;
        }
    }

    /** How many malformed sequences have been replaced so far. */
    public long replaced() {
        return replaced;
    }

    /** What else the user should know of the files that have been read. */
    public Notices notices() {
        return notices;
    }

    /** Blank lines of JSONL after the last record read, as they stand in the file. */
    public String blank() {
        return blank;
    }

    /** Returns the header of the last finished file if it is a table, even one without rows. */
    public Optional<TableRow.Header> header() {
        return header;
    }

    /** Sets an action that runs on the reading thread whenever a pipe has no input ready. Call this before reading. */
    public void onIdle(Runnable action) {
        share.onIdle(action);
    }

    /** How much of all files has been read, 0 to 1; negative if their size is not known. */
    public double share() {
        return share.share();
    }

    @Override
    public void close() throws IOException {
        sources.clear();
        finish();
    }
}
