package org.parasift.io.internal.read;

import java.io.File;
import java.io.IOException;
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
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.train.io.Notices;

/**
 * Lists the article files of a folder recursively, sorted by name and following links. Hidden files, system files,
 * {@code labels.csv} and {@code README} are skipped silently; other skipped files are reported.
 */
public final class FolderFiles extends SimpleFileVisitor<Path> {
    private static final Set<String> NO_ARTICLES =
            Set.of("labels.csv", "Thumbs.db", "desktop.ini", "__MACOSX", "_SUCCESS", "_metadata", "_common_metadata");

    /** The markers with which Databricks records a transaction. */
    private static final Pattern COMMIT_MARKER = Pattern.compile("_(started|committed)_(vacuum)?[0-9]+");

    /** Other upper-case names, such as {@code NATO.md}, are articles. */
    private static final Pattern ABOUT_THE_FOLDER =
            Pattern.compile("(README|LICEN[CS]E|NOTICE|COPYING|COPYRIGHT|AUTHORS"
                    + "|CONTRIBUT(ING|ORS)|CHANGE(S|LOG)|INSTALL|SECURITY|CODE_OF_CONDUCT|MANIFEST|LABELS)(\\.md)?");

    private static final Pattern SUFFIX = Pattern.compile("\\.(?![0-9]+$)[A-Za-z0-9~]{1,8}$");

    private final Path folder;
    private final Optional<Format> asked;
    private final List<Path> files = new ArrayList<>();
    private final List<Path> others = new ArrayList<>();

    /** A file and its subfolder within the input folder, with a slash after each name. */
    public record Source(String name, String folder) {}

    private FolderFiles(Path folder, Optional<Format> asked) {
        this.folder = folder;
        this.asked = asked;
    }

    /** Lists a folder's articles, optionally of one format. Throws {@link InvalidInputException} if there are none. */
    public static List<Source> in(String name, Optional<Format> asked, Notices notices) throws IOException {
        FolderFiles found = new FolderFiles(Path.of(name), asked);
        Files.walkFileTree(found.folder, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, found);
        found.skipLeftovers(notices);
        if (found.files.isEmpty()) {
            String first = found.others.isEmpty()
                    ? ""
                    : "; other files must be passed by name, such as " + Collections.min(found.others);
            throw new InvalidInputException(
                    name, 0, "a folder without articles", "text, pages, JSON, XML or crawls in it" + first);
        }
        Collections.sort(found.others);
        found.others.forEach(other ->
                notices.skip("a file of another type", "; pass such files by name to read them", other.toString()));
        return found.files.stream()
                .map(Path::toString)
                .sorted()
                .map(file -> new Source(file, found.between(file)))
                .toList();
    }

    private void skipLeftovers(Notices notices) {
        JobLeftovers leftovers = new JobLeftovers(folder, files);
        Stream.concat(files.stream(), others.stream())
                .flatMap(file -> leftovers.containing(file).stream())
                .distinct()
                .sorted()
                .forEach(leftover -> notices.skip(
                        "a leftover of a Spark or Hadoop job", "; pass it by name to read it", leftover.toString()));
        files.removeIf(file -> leftovers.containing(file).isPresent());
        others.removeIf(file -> leftovers.containing(file).isPresent());
    }

    private String between(String file) {
        Path parent = folder.relativize(Path.of(file)).getParent();
        return parent == null ? "" : parent.toString().replace(File.separatorChar, '/') + "/";
    }

    private boolean isIgnored(Path path) {
        return !path.equals(folder) && isIgnored(String.valueOf(path.getFileName()));
    }

    /** Returns whether a folder entry with this name is ignored in every format. */
    public static boolean isIgnored(String name) {
        return name.startsWith(".")
                || NO_ARTICLES.contains(name)
                || COMMIT_MARKER.matcher(name).matches()
                || ABOUT_THE_FOLDER.matcher(name).matches();
    }

    /** Returns whether a name, such as {@code part-00000}, gives no hint of a format. */
    public static boolean hasNoSuffix(String name) {
        return !SUFFIX.matcher(name).find();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
        return isIgnored(path) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        // A remaining link is broken, which is reported when it is opened.
        if ((attributes.isRegularFile() || attributes.isSymbolicLink()) && !isIgnored(file)) {
            (isWanted(String.valueOf(file.getFileName())) ? files : others).add(file);
        }
        return FileVisitResult.CONTINUE;
    }

    private boolean isWanted(String name) {
        Optional<Format> format = Format.of(name);
        if (format.isEmpty()) {
            return hasNoSuffix(name);
        }
        boolean text = format.get() == Format.TEXT && asked.equals(Optional.of(Format.LINES));
        return asked.isEmpty() ? format.get().inFolders() : format.equals(asked) || text;
    }

    /** Keeps an unreadable file, which fails when it is opened, and ignores a link to an enclosing folder. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
        if (file.equals(folder)) {
            throw e;
        }
        if (!(e instanceof FileSystemLoopException) && !isIgnored(file)) {
            files.add(file);
        }
        return FileVisitResult.CONTINUE;
    }
}
