package org.parasift.io.internal.output;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.IoMessages;

/** An output folder with one file per record. Each file appears only when it is complete. */
public final class OutputFolder implements AutoCloseable {
    private static final String LOCK = ".parasift.lock";
    private static final int LONGEST = 150;
    private static final int MAX_BYTES = 200;

    private final Path folder;
    private final String suffix;
    private final FileChannel lock;
    private InputPermissions readers = InputPermissions.EVERYONE;
    private final Set<String> names = new HashSet<>();

    /** Whether {@code Iran.txt} and {@code iran.txt} are two files; on macOS and Windows they are one. */
    private final boolean caseCounts;

    private OutputFolder(Path folder, String suffix, FileChannel lock, boolean caseCounts) {
        this.folder = folder;
        this.suffix = suffix;
        this.lock = lock;
        this.caseCounts = caseCounts;
    }

    /** Opens or creates a folder whose files get the given suffix. */
    public static OutputFolder open(Path folder, String suffix) throws IOException {
        try {
            Files.createDirectories(folder);
            FileChannel lock = AtomicFile.lock(folder.resolve(LOCK));
            boolean caseCounts = !Files.exists(folder.resolve(LOCK.toUpperCase(Locale.ROOT)));
            return new OutputFolder(folder, suffix, lock, caseCounts);
        } catch (IOException e) {
            throw new IOException(IoMessages.of(folder.toString(), e), e);
        }
    }

    /** Limits who can read the files that are written from now on. */
    public void restrictTo(InputPermissions permissions) {
        readers = permissions;
    }

    /** Returns a record's path in the folder: its input subfolder, and a name based on its id. */
    public String name(InputDocument document) {
        // The first result keeps its name when a later run reads more files, which leaves no stale copy behind.
        return document.origin()
                .qualifiedId()
                .filter(id -> !id.isFirstInFolder())
                .map(id -> name(document.origin().folder(), id.id()))
                .orElseGet(() -> nameByOwnId(document));
    }

    /** Returns a record's path as if no other record had its id. */
    public String nameByOwnId(InputDocument document) {
        return hasPathAsId(document)
                ? nameByPath(document)
                : name(document.origin().folder(), idInFolder(document));
    }

    private String name(String where, String id) {
        StringBuilder name = new StringBuilder();
        // An id may be a URL, so characters that are invalid in file names are replaced.
        id.codePoints()
                .limit(LONGEST)
                .forEach(c -> name.appendCodePoint(isPlain(c) && !(name.isEmpty() && c == '.') ? c : '_'));
        return where + fitting(name.toString(), id) + suffix;
    }

    /** A user's own id may look like a path too, but only the folders that its file is in become subfolders. */
    private static boolean hasPathAsId(InputDocument record) {
        if (!record.ownId().startsWith(FileId.PATH_START)) {
            return false;
        }
        String file =
                Path.of(record.origin().file()).toAbsolutePath().normalize().toString();
        String path = record.ownId().substring(1).replaceFirst(":\\d+$", "");
        file = file.replace(File.separatorChar, '/');
        return file.endsWith(path) || InputFiles.withoutSuffix(file).endsWith(path);
    }

    /** Names the result of a file that shares its name with another: {@code ./a/4} as {@code a/4.txt}. */
    private String nameByPath(InputDocument record) {
        String path = record.ownId().substring(FileId.PATH_START.length());
        String id = path.substring(path.lastIndexOf('/') + 1);
        String where = path.substring(0, path.length() - id.length());
        Origin origin = record.origin();
        String file = InputFiles.fileName(origin.file());
        Path own = folder.resolve(origin.folder() + file);
        if (Files.exists(own) && ProtectedFiles.same(own, Path.of(origin.file()))) {
            // In place, the other file may be this one's earlier result, which must keep its name.
            boolean keepsSuffix = !id.startsWith(file) || hasSuffixInPlainId(origin);
            return name(origin.folder(), keepsSuffix ? id : InputFiles.id(file) + id.substring(file.length()));
        }
        return name(where, id.equals(file) && id.endsWith(suffix) ? InputFiles.id(file) : id);
    }

    /** Returns whether an article is from a Word file or an HTML export. Unlike the latter, a web page has no row. */
    private static boolean hasSuffixInPlainId(Origin origin) {
        return switch (origin.format()) {
            case DOCX -> true;
            case HTML, MHTML -> !origin.records().isEmpty();
            default -> false;
        };
    }

    /** The id of an article from an HTML or Word export starts with its folder, which the file name need not repeat. */
    private static String idInFolder(InputDocument record) {
        String folder = record.origin().folder();
        return switch (record.origin().format()) {
            case HTML, MHTML, DOCX ->
                record.ownId().startsWith(folder) ? record.ownId().substring(folder.length()) : record.ownId();
            default -> record.ownId();
        };
    }

    /** Returns whether a character stays in a file name. Marks and joiners distinguish words in Hindi, Thai and Persian. */
    private static boolean isPlain(int c) {
        int type = Character.getType(c);
        return Character.isLetterOrDigit(c)
                || type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || type == Character.ENCLOSING_MARK
                || "-_. \u200C\u200D".indexOf(c) >= 0;
    }

    /** Limits a name's length in bytes. A truncated name ends with a hash, so that ids stay distinct. */
    private static String fitting(String name, String id) {
        if (id.length() <= LONGEST && name.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES) {
            return name;
        }
        int kept = Math.min(name.codePointCount(0, name.length()), MAX_BYTES / 4);
        return name.substring(0, name.offsetByCodePoints(0, kept)) + "-" + Integer.toHexString(id.hashCode());
    }

    /** Reserves a name for a record. Returns false if another record of this run has it. */
    public boolean take(String name) {
        return names.add(key(name, caseCounts));
    }

    /** Returns a key that is equal for all names of one file. */
    static String key(String name, boolean caseCounts) {
        return caseCounts
                ? name
                : Normalizer.normalize(name, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    }

    /** Returns whether the file exists, from this run or another. */
    public boolean has(String name) {
        return Files.exists(folder.resolve(name));
    }

    /** Returns whether the file exists and has this content. */
    public boolean has(String name, byte[] content) throws IOException {
        Path file = folder.resolve(name);
        return Files.isRegularFile(file)
                && Files.size(file) == content.length
                && Arrays.equals(Files.readAllBytes(file), content);
    }

    /** Writes a file. One that already has this content only gets a new date, which saves a flush to disk. */
    public void write(String name, byte[] bytes) throws IOException {
        Path file = folder.resolve(name);
        readers.createFolderAndRestrict(file);
        if (!(Files.isReadable(file)
                && has(name, bytes)
                && file.toFile().setLastModified(System.currentTimeMillis()))) {
            AtomicFile.write(file, out -> out.write(bytes));
        }
    }

    /** Flushes the files whose names were {@linkplain #take taken} to disk. */
    public void flush() throws IOException {
        Set<Path> folders = new HashSet<>(Set.of(FileReplacement.folderOf(folder)));
        for (String name : names) {
            Path file = folder.resolve(name);
            FileReplacement.flush(file);
            folders.add(FileReplacement.folderOf(file));
        }
        folders.forEach(FileReplacement::flushFolder);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(folder.resolve(LOCK));
        lock.close();
    }
}
