package org.parasift.io.internal.cleaning;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.classify.internal.file.FileReplacement;

/** Numbers file names before their suffix, so that files which would have the same name can all be kept. */
final class NumberedNames {
    private static final Pattern SUFFIX = Pattern.compile("(?i)(\\.[^./]+)?(\\.(gz|zst|xz|br))?$");

    private NumberedNames() {}

    /** Returns the name itself for 1, and a name such as {@code a-2.csv.gz} for higher numbers. */
    static String of(String name, int number) {
        return number == 1 ? name : SUFFIX.matcher(name).replaceFirst("-" + number + "$0");
    }

    /** Numbers the name of a file. */
    static Path of(Path file, int number) {
        return file.resolveSibling(of(String.valueOf(file.getFileName()), number));
    }

    /** Returns the highest number under which a file exists, or 0. */
    static int last(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        Pattern numbered = Pattern.compile("(?s).*-([1-9][0-9]{0,8})[^-]*");
        int last = Files.exists(file, LinkOption.NOFOLLOW_LINKS) ? 1 : 0;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(FileReplacement.folderOf(file))) {
            for (Path entry : entries) {
                String other = String.valueOf(entry.getFileName());
                Matcher match = numbered.matcher(other);
                int number = match.matches() ? Integer.parseInt(match.group(1)) : 0;
                if (number > last && other.equals(of(name, number))) {
                    last = number;
                }
            }
        }
        return last;
    }

    /** Copies a file to the first free numbered name in its folder, with its permissions, and returns the copy once it is on disk. */
    static Path copy(Path file) throws IOException {
        for (int number = 2; ; number++) {
            Path copy = of(file, number);
            if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                FileReplacement.flush(copy);
                return copy;
            }
        }
    }
}
