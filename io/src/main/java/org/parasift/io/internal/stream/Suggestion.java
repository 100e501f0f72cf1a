package org.parasift.io.internal.stream;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Suggests corrections for mistyped names by edit distance. */
public final class Suggestion {
    private static final int LETTERS_PER_ERROR = 3;
    private static final int SHORTEST_BEGINNING = 3;
    private static final int MAX_FILES = 10_000;

    private Suggestion() {}

    /**
     * Finds the closest known name, or none if none is close. One letter in three may be wrong, not counting a file
     * suffix; a unique prefix also matches.
     */
    public static Optional<String> of(String typed, Iterable<String> known) {
        String lower = typed.toLowerCase(Locale.ROOT);
        String best = "";
        List<String> begun = new ArrayList<>();
        int suffix = typed.lastIndexOf('.');
        int least = (suffix < 0 ? typed.length() : suffix) / LETTERS_PER_ERROR + 1;
        for (String name : known) {
            String other = name.toLowerCase(Locale.ROOT);
            int errors = distance(lower, other);
            if (errors < least) {
                least = errors;
                best = name;
            }
            if (other.startsWith(lower)) {
                begun.add(name);
            }
        }
        boolean isBeginning = begun.size() == 1 && typed.length() >= SHORTEST_BEGINNING;
        return Optional.of(best.isEmpty() && isBeginning ? begun.getFirst() : best)
                .filter(name -> !name.isEmpty());
    }

    /** Corrects the first wrong name in a missing path, if that gives a path that exists. */
    public static Optional<Path> of(Path missing) {
        Path wrong = missing;
        Path folder = missing.toAbsolutePath().getParent();
        while (folder != null && wrong.getParent() != null && Files.notExists(folder)) {
            wrong = wrong.getParent();
            folder = wrong.toAbsolutePath().getParent();
        }
        if (folder == null || wrong.getFileName() == null) {
            return Optional.empty();
        }
        Path rest = wrong.relativize(missing);
        try (Stream<Path> files = Files.list(folder)) {
            List<String> names = files.limit(MAX_FILES)
                    .map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
            Path typed = wrong;
            return of(typed.getFileName().toString(), names)
                    .map(name -> typed.resolveSibling(name).resolve(rest).normalize())
                    .filter(Files::exists);
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return Optional.empty(); // an unreadable folder gives no suggestions
        }
    }

    /** Returns a question for a message, such as {@code "did you mean train? "}, or an empty string. */
    public static String question(Optional<?> likely) {
        return likely.map(name -> "did you mean " + name + "? ").orElse("");
    }

    /** Returns the edit distance, counting insertions, deletions, substitutions and transpositions. */
    private static int distance(String a, String b) {
        int[][] errors = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    errors[i][j] = i + j;
                    continue;
                }
                int wrong = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                errors[i][j] = Math.min(errors[i - 1][j - 1] + wrong, Math.min(errors[i - 1][j], errors[i][j - 1]) + 1);
                boolean swapped =
                        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                if (swapped) {
                    errors[i][j] = Math.min(errors[i][j], errors[i - 2][j - 2] + 1);
                }
            }
        }
        return errors[a.length()][b.length()];
    }
}
