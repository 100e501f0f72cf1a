package org.parasift.io.internal.stream;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/** Formats I/O errors for users. */
public final class IoMessages {

    private static final Pattern ADDRESS = Pattern.compile("(?i)https?:/");

    /** A name with a space or a sentence's last mark, and without a file extension, is probably the text itself. */
    private static final Pattern PROSE = Pattern.compile("\\s|[。！？]");

    private static final Pattern EXTENSION = Pattern.compile("\\.\\w{1,8}$");

    private static final String PIPE = "to pass a text, pipe it to standard input and use - as the file";

    private IoMessages() {}

    /** Returns the problem that an exception reports. Its cause is the class name if there is no message. */
    public static Problem problemOf(Throwable failure) {
        return switch (failure) {
            case MalformedDataException malformed -> malformed.problem();
            case ProblemException refusal -> refusal.problem();
            case DamagedException damage -> damage.problem();
            case RuntimeException worded
            when worded.getCause() instanceof MalformedDataException located
                    && located.problem().isLocated() -> located.problem();

            default -> Problem.of(Objects.requireNonNullElseGet(failure.getMessage(), failure::toString));
        };
    }

    /** Describes an error in one line that starts with the file name. */
    public static String of(String file, IOException e) {
        return problemIn(file, e).toString();
    }

    /** Locates an error in a file. */
    public static Problem problemIn(String file, IOException e) {
        Problem problem = switch (e) {
            case NoSuchFileException _, FileNotFoundException _ -> missing(file);
            case DamagedException damage -> problemOf(damage).endingFile();
            case ProblemException refusal -> refusal.problem();
            case AccessDeniedException _ -> Problem.of("permission denied");
            case FileAlreadyExistsException taken -> Problem.of(taken.getFile() + " is not a folder");
            case FileSystemException system -> other(file, system.getReason(), e);
            default -> other(file, e.getMessage(), e);
        };
        return problem.at(file);
    }

    private static Problem missing(String file) {
        if (ADDRESS.matcher(file).lookingAt()) {
            return Problem.of("a URL", "a file").withRemedy("download it with curl, or pipe it to -");
        }
        String likely = Suggestion.question(Suggestion.of(Path.of(file))).strip();
        return Problem.of("no such file").withRemedy(likely.isEmpty() && isProse(file) ? PIPE : likely);
    }

    private static Problem other(String file, @Nullable String reason, IOException e) {
        if (reason == null) {
            return Problem.of("cannot be read (" + e.getClass().getSimpleName() + ")");
        }
        boolean isText = reason.equals("File name too long") && isProse(file);
        return Problem.of(reason).withRemedy(isText ? PIPE : "");
    }

    private static boolean isProse(String name) {
        return PROSE.matcher(name).find() && !EXTENSION.matcher(name).find();
    }
}
