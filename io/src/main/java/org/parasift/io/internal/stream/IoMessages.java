package org.parasift.io.internal.stream;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Formats I/O errors for users. */
public final class IoMessages {
    /** Follows the cause of damage to a file's own structure. */
    public static final String REST_UNREAD = "; the rest of the file was not read";

    /** Follows the cause of damage to an array on one line, which is often the whole file. */
    public static final String LINE_UNREAD = "; the rest of the line was not read";

    private static final Pattern ADDRESS = Pattern.compile("(?i)https?:/");

    /** A name with a space or a sentence's last mark, and without a file extension, is probably the text itself. */
    private static final Pattern PROSE = Pattern.compile("\\s|[。！？]");

    private static final Pattern EXTENSION = Pattern.compile("\\.\\w{1,8}$");

    private static final String PIPE = "to pass a text, pipe it to standard input and use - as the file";

    private IoMessages() {}

    /** Returns whether the reason of a failure says that an unknown number of records after it were not read. */
    public static boolean leavesRestUnread(String reason) {
        return reason.contains(REST_UNREAD) || reason.contains(LINE_UNREAD);
    }

    /** Describes an error in one line that starts with the file name. */
    public static String of(String file, IOException e) {
        if (e instanceof NoSuchFileException || e instanceof FileNotFoundException) {
            if (ADDRESS.matcher(file).lookingAt()) {
                return file + ": a URL (expected a file; download it with curl, or pipe it to -)";
            }
            String likely = Suggestion.question(Suggestion.of(Path.of(file))).strip();
            String advice = likely.isEmpty() && isProse(file) ? PIPE : likely;
            return file + ": no such file" + (advice.isEmpty() ? "" : " (" + advice + ")");
        }
        if (e instanceof DamagedException) {
            return file + ": " + e.getMessage() + REST_UNREAD;
        }
        if (e instanceof AccessDeniedException) {
            return file + ": permission denied";
        }
        if (e instanceof FileAlreadyExistsException taken) {
            return file + ": " + taken.getFile() + " is not a folder";
        }
        String reason = e instanceof FileSystemException system ? system.getReason() : e.getMessage();
        if ("File name too long".equals(reason) && isProse(file)) {
            return file + ": " + reason + " (" + PIPE + ")";
        }
        return file + ": " + (reason == null ? "cannot be read (" + e.getClass().getSimpleName() + ")" : reason);
    }

    private static boolean isProse(String name) {
        return PROSE.matcher(name).find() && !EXTENSION.matcher(name).find();
    }

    /** Strips the location and details from an error message, so that failures can be counted by cause. */
    public static String cause(String message) {
        return message.replaceFirst("^.*?: (\\S+: )*", "").replaceFirst(";.*| \\(.*| at \\w+ \\d+.*", "");
    }
}
