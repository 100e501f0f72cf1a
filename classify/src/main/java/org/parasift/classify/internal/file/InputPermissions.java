package org.parasift.classify.internal.file;

import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The users who can read every input of a run, and who may therefore read its results: everyone, one group, or
 * only the owner. An input is protected by its own POSIX permissions and by those of the folders above it. Pipes protect nothing.
 */
public final class InputPermissions {
    /** Admits only the owner of a file. */
    public static final InputPermissions OWNER = new InputPermissions(Set.of(Optional.empty()));

    /** Restricts nothing. */
    public static final InputPermissions EVERYONE = new InputPermissions(Set.of());

    /** For the input files that not everyone can read, the group that can, or empty if only the owner can. */
    private final Set<Optional<GroupPrincipal>> files;

    /** The same for entering each folder above an input, by its real path. */
    private final Map<Path, Optional<GroupPrincipal>> folders = new HashMap<>();

    private InputPermissions(Set<Optional<GroupPrincipal>> files) {
        this.files = files;
    }

    /** Examines files and folders by name, with {@code -} for standard input. Hidden entries of a folder are not inputs. */
    public static InputPermissions of(List<String> inputs) throws IOException {
        InputPermissions permissions = new InputPermissions(new HashSet<>());
        for (String name : inputs) {
            Path input = Path.of(name.equals("-") ? "/dev/stdin" : name);
            if (FileAccess.isPosix(input)) {
                Files.walkFileTree(
                        input, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, permissions.new Survey(input));
            }
        }
        return permissions;
    }

    /**
     * Makes sure that only these users can read what is next written to a name by {@link FileReplacement}, also while it is
     * incomplete. Does nothing for a stream, or if the name's folder is missing.
     */
    public void restrict(Path name) throws IOException {
        if ((files.isEmpty() && folders.isEmpty()) || !FileAccess.isPosix(name) || Destination.isStream(name)) {
            return;
        }
        Path target = Destination.linked(name);
        Path folder = FileReplacement.folderOf(target);
        if (!Files.isDirectory(folder) || Files.isDirectory(target)) {
            return;
        }
        // A file that exists passes its permissions on to its replacement.
        restrict(Files.exists(target) ? target : FileReplacement.partial(target), folder);
    }

    /**
     * Creates or changes a file so that only these users can read it.
     *
     * @param folder the existing folder in which it will end up
     */
    public void restrict(Path file, Path folder) throws IOException {
        Set<Optional<GroupPrincipal>> groups = groupsIn(folder);
        if (!groups.isEmpty()) {
            FileAccess.restrict(file, groups.size() == 1 ? groups.iterator().next() : Optional.empty());
        }
    }

    /** Returns whether a file in an existing folder could be read by users who cannot read the input. */
    public boolean areNarrowerThan(Path folder) throws IOException {
        return !groupsIn(folder).isEmpty();
    }

    private Set<Optional<GroupPrincipal>> groupsIn(Path folder) throws IOException {
        Set<Optional<GroupPrincipal>> groups = new HashSet<>(files);
        if (!folders.isEmpty()) {
            Path real = folder.toRealPath();
            folders.forEach((above, group) -> {
                if (!real.startsWith(above)) { // otherwise it protects the new file too
                    groups.add(group);
                }
            });
        }
        return groups;
    }

    /** Like {@link #restrict}, for a writer that creates a missing folder. */
    public void createFolderAndRestrict(Path name) throws IOException {
        Path folder = FileReplacement.folderOf(name);
        if (Files.notExists(folder)) {
            Files.createDirectories(folder);
        }
        restrict(name);
    }

    /** Collects the protection of one input. What cannot be examined cannot be read either, and is reported by the reader. */
    private final class Survey extends SimpleFileVisitor<Path> {
        private final Path input;
        private final Set<Path> seen = new HashSet<>();

        Survey(Path input) {
            this.input = input;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return isHidden(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && !isHidden(file)) {
                try {
                    add(file);
                } catch (IOException e) { // such as a deleted file on standard input
                    files.add(Optional.empty());
                }
            }
            return files.contains(Optional.empty()) ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE;
        }

        private boolean isHidden(Path entry) {
            return !entry.equals(input) && String.valueOf(entry.getFileName()).startsWith(".");
        }

        private void add(Path file) throws IOException {
            PosixFileAttributes own = Files.readAttributes(file, PosixFileAttributes.class);
            if (!own.permissions().contains(OTHERS_READ)) {
                files.add(groupWith(GROUP_READ, own));
            }
            for (Path above = file.toRealPath().getParent();
                    above != null && seen.add(above);
                    above = above.getParent()) {
                PosixFileAttributes folder = Files.readAttributes(above, PosixFileAttributes.class);
                if (!folder.permissions().contains(OTHERS_EXECUTE)) {
                    folders.put(above, groupWith(GROUP_EXECUTE, folder));
                }
            }
        }
    }

    private static Optional<GroupPrincipal> groupWith(PosixFilePermission permission, PosixFileAttributes file) {
        return file.permissions().contains(permission) ? Optional.of(file.group()) : Optional.empty();
    }
}
