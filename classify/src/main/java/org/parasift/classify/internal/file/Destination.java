package org.parasift.classify.internal.file;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves the name of an output to a file that can be replaced, or to a <i>stream</i> that must be written directly: a pipe, a
 * device, or an open descriptor such as {@code /dev/stdout} or {@code /dev/fd/3}. A descriptor is a stream even if the shell has
 * connected it to a file.
 */
public final class Destination {
    /** The longest chain of symbolic links that operating systems follow. */
    private static final int MAX_LINKS = 40;

    /** The real path of a descriptor on Linux, with the process id, or on macOS and BSD. */
    private static final Pattern DESCRIPTOR = Pattern.compile("(?:/proc/(\\d+)(?:/task/\\d+)?|/dev)/fd/(\\d+)");

    private Destination() {}

    /** Follows symbolic links to a descriptor or to the file that would be written, which need not exist. Throws on a loop. */
    public static Path linked(Path name) throws IOException {
        Path target = name;
        for (int links = 0; Files.isSymbolicLink(target) && !descriptor(target).matches(); links++) {
            if (links == MAX_LINKS) {
                throw new IOException("a symbolic link loop (expected a file name)");
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return target;
    }

    /** Returns whether a name leads to a pipe, a device or a descriptor. */
    public static boolean isStream(Path name) {
        return (Files.exists(name) && !Files.isRegularFile(name) && !Files.isDirectory(name))
                || linkedDescriptor(name).matches();
    }

    /** Returns whether a name leads to descriptor 1 of this process. */
    public static boolean isStandardOutput(Path name) {
        return isOwnDescriptor(name, "1");
    }

    /** Returns whether a name leads to descriptor 2 of this process. */
    public static boolean isStandardError(Path name) {
        return isOwnDescriptor(name, "2");
    }

    /** Opens a stream as a {@link DirectOutput}, without truncating it. Closing the result leaves standard output and standard error open. */
    public static OutputStream openStream(Path name) throws IOException {
        if (isStandardOutput(name)) {
            return unclosable(FileDescriptor.out, name);
        }
        if (isStandardError(name)) {
            return unclosable(FileDescriptor.err, name);
        }
        // Java cannot write to other descriptors by number. Linux opens their files anew, even the JVM's
        // own, which are open only for reading. The permissions of the link show how each was opened.
        Path target = linked(name);
        if (Files.isSymbolicLink(target)
                && !Files.getPosixFilePermissions(target, LinkOption.NOFOLLOW_LINKS)
                        .contains(PosixFilePermission.OWNER_WRITE)) {
            throw new IOException("a descriptor that is not open for writing");
        }
        target.getFileSystem().provider().checkAccess(target, AccessMode.WRITE); // names the cause, unlike the stream
        return new DirectOutput(new FileOutputStream(target.toFile(), true), target);
    }

    /** Writes through the descriptor itself, which shares its position in the file with the shell. */
    private static OutputStream unclosable(FileDescriptor descriptor, Path name) {
        return new DirectOutput(new FileOutputStream(descriptor), name) {
            @Override
            public void close() {}
        };
    }

    private static boolean isOwnDescriptor(Path name, String number) {
        Matcher descriptor = linkedDescriptor(name);
        if (!descriptor.matches() || !descriptor.group(2).equals(number)) {
            return false;
        }
        String process = descriptor.group(1);
        return process == null || Files.isDirectory(Path.of("/proc/self/task", process));
    }

    private static Matcher linkedDescriptor(Path name) {
        try {
            return descriptor(linked(name));
        } catch (IOException e) {
            return DESCRIPTOR.matcher(""); // opening it reports the loop
        }
    }

    /** Matches a path without following its last name. */
    private static Matcher descriptor(Path path) {
        String name = String.valueOf(path.getFileName());
        if (name.isEmpty() || !Character.isDigit(name.charAt(name.length() - 1))) {
            return DESCRIPTOR.matcher("");
        }
        try {
            return DESCRIPTOR.matcher(FileReplacement.folderOf(path).toRealPath() + "/" + name);
        } catch (IOException e) {
            return DESCRIPTOR.matcher(""); // a missing folder has no descriptors
        }
    }
}
