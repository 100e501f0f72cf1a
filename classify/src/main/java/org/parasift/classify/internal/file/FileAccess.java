package org.parasift.classify.internal.file;

import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps POSIX owners, permissions and access control lists. File systems without them keep their defaults.
 *
 * <p>The setuid and setgid bits are not kept.
 */
public final class FileAccess {
    private static final Set<PosixFilePermission> PRIVATE_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> GROUP_FILE = PosixFilePermissions.fromString("rw-rw----");
    private static final Set<PosixFilePermission> PRIVATE_FOLDER = PosixFilePermissions.fromString("rwx------");
    private static final Map<PosixFilePermission, PosixFilePermission> GROUP_TO_OTHERS =
            Map.of(GROUP_READ, OTHERS_READ, GROUP_WRITE, OTHERS_WRITE, GROUP_EXECUTE, OTHERS_EXECUTE);

    /** The size up to which a file is copied for the sake of its attributes. */
    private static final long LARGEST_COPY = 64 << 20;

    private FileAccess() {}

    /** Creates a folder that only its owner can enter. */
    public static void createPrivateFolder(Path folder) throws IOException {
        if (isPosix(folder)) {
            Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(PRIVATE_FOLDER));
        } else {
            Files.createDirectory(folder);
        }
    }

    /**
     * Creates an empty file that is to replace an original, and that only its owner can read until {@link #copy} is called. If the
     * file exists, it is only restricted, where that is allowed.
     */
    public static void createReplacement(Path original, Path file) throws IOException {
        if (!isPosix(file)) {
            return;
        }
        // Java cannot read an access control list, but copies it with a file. Without the list, the owning group
        // would get the permissions of every user that the list names.
        boolean copied = Files.size(original) <= LARGEST_COPY
                && attempt(() -> Files.copy(original, file, StandardCopyOption.COPY_ATTRIBUTES));
        if (!copied) {
            attempt(() -> Files.createFile(file, PosixFilePermissions.asFileAttribute(PRIVATE_FILE)));
        }
        if (Files.isRegularFile(file)) {
            attempt(() -> Files.setPosixFilePermissions(file, PRIVATE_FILE));
        }
        if (copied) {
            Files.write(file, new byte[0]);
        }
    }

    /**
     * Gives a file the permissions of an original, if that exists, and its group and owner where the system allows it. If the
     * group differs afterwards, its members get no more access than everyone else.
     */
    public static void copy(Path original, Path file) throws IOException {
        if (!isPosix(file) || !Files.exists(original)) {
            return;
        }
        PosixFileAttributes wanted = Files.readAttributes(original, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        PosixFileAttributes actual = view.readAttributes();

        Set<PosixFilePermission> permissions = new HashSet<>(wanted.permissions());
        boolean sameGroup = actual.group().equals(wanted.group()) || attempt(() -> view.setGroup(wanted.group()));
        if (!sameGroup) {
            permissions.removeIf(own -> !wanted.permissions().contains(GROUP_TO_OTHERS.getOrDefault(own, own)));
        }
        // File systems with fixed permissions, such as FAT, refuse any change.
        if (!actual.permissions().equals(permissions)) {
            attempt(() -> view.setPermissions(permissions));
        }
        // The owner comes last, because only the owner may change the rest.
        if (!actual.owner().equals(wanted.owner())) {
            attempt(() -> view.setOwner(wanted.owner()));
        }
    }

    /**
     * Closes a file to all but its owner, and its group if that is the given one. A missing file is created, and is at no time open
     * to others. Symbolic links are left alone.
     */
    static void restrict(Path file, Optional<GroupPrincipal> group) throws IOException {
        Set<PosixFilePermission> shared = group.isPresent() ? GROUP_FILE : PRIVATE_FILE;
        boolean created = attempt(() -> Files.createFile(file, PosixFilePermissions.asFileAttribute(shared)));
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        PosixFileAttributes actual = Files.readAttributes(file, PosixFileAttributes.class);
        boolean sameGroup = group.equals(Optional.of(actual.group()));
        if (created && group.isPresent() && !sameGroup) {
            Files.delete(file); // a member of the other group may have opened it already
            restrict(file, Optional.empty());
            return;
        }
        Set<PosixFilePermission> permissions = new HashSet<>(actual.permissions());
        if (permissions.retainAll(sameGroup ? GROUP_FILE : PRIVATE_FILE)) {
            attempt(() -> Files.setPosixFilePermissions(file, permissions));
        }
    }

    static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private interface Change {
        void apply() throws IOException;
    }

    /** Returns whether the system allowed a change. */
    private static boolean attempt(Change change) throws IOException {
        try {
            change.apply();
            return true;
        } catch (FileSystemException e) {
            return false;
        }
    }
}
