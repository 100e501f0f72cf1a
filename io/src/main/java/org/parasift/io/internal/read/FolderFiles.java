package org.parasift.io.internal.read;

import static org.parasift.io.internal.read.JobLeftovers.name;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.stream.UnsupportedFormat;
import org.parasift.io.internal.word.WordFile;

/**
 * Lists the article files of a folder recursively, sorted by name and following links. Every other file or folder is reported as
 * skipped, except for the files in which a run keeps its own state, and for its outputs.
 */
public final class FolderFiles extends SimpleFileVisitor<Path> {
    private static final Phrase BY_NAME = Phrase.of("pass such files by name to read them");
    private static final String OFFICE_LOCK_PREFIX = "~$";
    private static final Pattern OFFICE_SUFFIX = Pattern.compile("(?i)\\.((doc|dot|xls|xlt|ppt)[xmb]?|rtf)$");

    /** Word's lock file has 162 bytes, and Excel's 165. */
    private static final int MAX_LOCK_SIZE = 165;

    private static final String MAC_ARCHIVE_FOLDER = "__MACOSX";
    private static final Set<String> NO_ARTICLES =
            Set.of("labels.csv", "Thumbs.db", "desktop.ini", "_SUCCESS", "_metadata", "_common_metadata");

    /** The markers with which Databricks records a transaction. */
    private static final Pattern COMMIT_MARKER = Pattern.compile("_(started|committed)_(vacuum)?[0-9]+");

    /** Other upper-case names, such as {@code NATO.md}, are articles. */
    private static final Pattern ABOUT_THE_FOLDER =
            Pattern.compile("(README|LICEN[CS]E|NOTICE|COPYING|COPYRIGHT|AUTHORS"
                    + "|CONTRIBUT(ING|ORS)|CHANGE(S|LOG)|INSTALL|SECURITY|CODE_OF_CONDUCT|MANIFEST|LABELS)(\\.md)?");

    /** The log of a run in place, which later runs number, and the files from which it is resumed. */
    private static final Pattern REMOVAL_LOG =
            Pattern.compile("\\.parasift(-[0-9]+)?\\.removed(\\.(gz|zst|xz|resume|parasift\\.partial))?$");

    private static final Pattern RTF_SUFFIX = Pattern.compile("(?i)\\.rtf(\\.(gz|zst|xz|br))?$");

    /** Tables in a folder usually hold labels, so they are read only if they or their format are named. */
    private static final Set<Format> READ_BY_NAME = Set.of(Format.CSV, Format.TSV, Format.LINES, Format.XLSX);

    private static final Pattern SUFFIX = Pattern.compile("\\.(?![0-9]+$)[A-Za-z0-9~]{1,8}$");

    private final Path folder;
    private final Optional<Format> asked;
    private final List<String> outputs;
    private final List<Path> files = new ArrayList<>();
    private final List<Path> others = new ArrayList<>();
    private final List<Path> ignored = new ArrayList<>();
    private final List<Path> loops = new ArrayList<>();

    /**
     * A file to read.
     *
     * @param folder its subfolder within the input folder, with a slash after each name
     * @param isListed whether it was found in a folder, where file managers and earlier runs create empty files
     */
    public record Entry(String name, String folder, boolean isListed, FileId id) {
        public Entry(String name, String folder) {
            this(name, folder, false, FileId.BY_NAME);
        }

        /** Returns a copy with the file's id, if it has one among those that {@link FileIds} chose. */
        public Entry identified(Map<String, FileId> ids) {
            return new Entry(name, folder, isListed, ids.getOrDefault(name, id));
        }
    }

    private FolderFiles(Path folder, Optional<Format> asked, List<String> outputs) {
        this.folder = folder;
        this.asked = asked;
        this.outputs = outputs;
    }

    /**
     * Lists a folder's articles in the format of the options, without the outputs that they name. Throws
     * {@link InvalidInputException} if there are none.
     */
    public static List<Entry> entries(String name, ReadSettings options, Notices notices) throws IOException {
        FolderFiles found = new FolderFiles(Path.of(name), options.format(), options.outputs());
        Files.walkFileTree(found.folder, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, found);
        found.skipLeftovers(notices);
        if (found.files.isEmpty()) {
            String first = Stream.of(found.others, found.ignored)
                    .filter(skipped -> !skipped.isEmpty())
                    .findFirst()
                    .map(skipped -> advice(Collections.min(skipped).toString()))
                    .orElse("");
            throw new InvalidInputException(
                    name, 0, "a folder without articles", "text, pages, JSON, XML or crawls in it" + first);
        }
        found.others.stream().sorted().forEach(other -> reportOtherType(other.toString(), notices));
        found.ignored.stream().sorted().forEach(entry -> reportIgnored(entry.toString(), notices));
        found.loops.stream()
                .sorted()
                .forEach(link -> notices.add("a link to an enclosing folder, skipped", link.toString()));
        return found.files.stream()
                .map(Path::toString)
                .sorted()
                .map(file -> new Entry(file, found.between(file), true, FileId.BY_NAME))
                .toList();
    }

    private static String advice(String skipped) {
        return UnsupportedFormat.conversion(skipped)
                .map(conversion -> "; " + skipped + " is " + conversion)
                .orElse("; other files must be passed by name, such as " + skipped);
    }

    /** Returns whether a name is that of a Word or RTF file. */
    public static boolean isWord(String name) {
        return RTF_SUFFIX.matcher(name).find() || Format.of(name).equals(Optional.of(Format.DOCX));
    }

    /** Returns whether a file is RTF. Classic Nexis names it {@code .doc}, which Word's binary format has too. */
    public static boolean isRtf(String name, FileContent content) {
        if (!name.toLowerCase(Locale.ROOT).endsWith(".doc")) {
            return RTF_SUFFIX.matcher(name).find();
        }
        try (InputStream in = content.open()) {
            return WordFile.beginsRtf(in.readNBytes(FormatDetector.HEAD));
        } catch (IOException e) {
            return false; // it is reported as a file of another type
        }
    }

    /** Reports a file that was skipped because of its suffix, or because it is a pipe or device. */
    public static void reportOtherType(String file, Notices notices) {
        Phrase hint = UnsupportedFormat.conversion(file)
                .map(conversion -> Phrase.of("it is " + conversion))
                .orElse(BY_NAME);
        notices.skip("a file of another type", hint, Phrase.of(file));
    }

    /** Reports a file or folder that was skipped because its name {@linkplain #isIgnored(String) is ignored}. */
    public static void reportIgnored(String entry, Notices notices) {
        notices.skip("a hidden, system or documentation file", BY_NAME, Phrase.of(entry));
    }

    private void skipLeftovers(Notices notices) {
        JobLeftovers leftovers = new JobLeftovers(folder, files);
        Stream.concat(files.stream(), others.stream())
                .flatMap(file -> leftovers.containing(file).stream())
                .distinct()
                .sorted()
                .forEach(leftover -> notices.skip(
                        "a leftover of a Spark or Hadoop job",
                        Phrase.of("pass it by name to read it"),
                        Phrase.of(leftover.toString())));
        files.removeIf(file -> leftovers.containing(file).isPresent());
        others.removeIf(file -> leftovers.containing(file).isPresent());
        ignored.removeIf(entry -> leftovers
                .containing(entry)
                .filter(outer -> !outer.equals(entry))
                .isPresent());
    }

    private String between(String file) {
        Path parent = folder.relativize(Path.of(file)).getParent();
        return parent == null ? "" : parent.toString().replace(File.separatorChar, '/') + "/";
    }

    /** Returns whether a file with this name is ignored in every format. */
    public static boolean isIgnored(String name) {
        return isIgnoredFolder(name)
                || isRemovalLog(name)
                || (name.startsWith(OFFICE_LOCK_PREFIX)
                        && OFFICE_SUFFIX.matcher(name).find())
                || NO_ARTICLES.contains(name)
                || COMMIT_MARKER.matcher(name).matches()
                || ABOUT_THE_FOLDER.matcher(name).matches();
    }

    /** Returns whether a name is one that a run in place gives its log. */
    public static boolean isRemovalLog(String name) {
        return name.contains(".parasift") && REMOVAL_LOG.matcher(name).find();
    }

    /** Returns whether a file is the lock that Word keeps beside any open file. {@code ~$5bn deal.txt} may be an article. */
    public static boolean isOfficeLock(String name, long size, FileContent content) {
        if (!name.startsWith(OFFICE_LOCK_PREFIX) || size > MAX_LOCK_SIZE) {
            return false;
        }
        try (InputStream in = content.open()) {
            return size == 0 || new String(in.readNBytes(MAX_LOCK_SIZE), StandardCharsets.ISO_8859_1).contains("\0");
        } catch (IOException e) {
            return true; // Word does not let others open it
        }
    }

    /** Returns whether a subfolder with this name is ignored. One named {@code SECURITY} or {@code NOTICE} holds articles. */
    public static boolean isIgnoredFolder(String name) {
        return name.startsWith(".") || name.equals(MAC_ARCHIVE_FOLDER);
    }

    /** Returns whether a name, such as {@code part-00000}, gives no hint of a format. */
    public static boolean hasNoSuffix(String name) {
        return !SUFFIX.matcher(name).find();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
        if (outputs.contains(path.toString())) {
            return FileVisitResult.SKIP_SUBTREE;
        }
        if (path.equals(folder) || !isIgnoredFolder(name(path))) {
            return FileVisitResult.CONTINUE;
        }
        ignore(path);
        return FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (outputs.contains(file.toString())) {
            return FileVisitResult.CONTINUE;
        }
        // A remaining link is broken, which is reported when it is opened.
        boolean readable = attributes.isRegularFile() || attributes.isSymbolicLink();
        if (isIgnored(name(file))
                || (readable && isOfficeLock(name(file), attributes.size(), () -> Files.newInputStream(file)))) {
            ignore(file);
        } else {
            (readable && isWanted(file) ? files : others).add(file);
        }
        return FileVisitResult.CONTINUE;
    }

    private void ignore(Path entry) {
        if (!name(entry).startsWith(".parasift.") && !isRemovalLog(name(entry))) {
            ignored.add(entry);
        }
    }

    private boolean isWanted(Path file) {
        String name = name(file);
        boolean isRtf = isRtf(name, () -> Files.newInputStream(file));
        Optional<Format> format = isRtf ? Optional.of(Format.DOCX) : Format.of(name);
        if (format.isEmpty()) {
            return hasNoSuffix(name);
        }
        boolean text = format.get() == Format.TEXT && asked.equals(Optional.of(Format.LINES));
        return asked.isEmpty() ? !READ_BY_NAME.contains(format.get()) : format.equals(asked) || text;
    }

    /** Keeps an unreadable file, which fails when it is opened, and skips a link to an enclosing folder. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
        if (file.equals(folder)) {
            throw e;
        }
        if (e instanceof FileSystemLoopException) {
            loops.add(file);
        } else if (isIgnoredFolder(name(file))) {
            ignore(file);
        } else {
            files.add(file);
        }
        return FileVisitResult.CONTINUE;
    }
}
