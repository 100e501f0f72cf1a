package org.parasift.cli.launch;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the options that this Java accepts, by starting it with them. Any release may remove an option: Java 27 has no
 * {@code -XX:PretenureSizeThreshold}, for example.
 *
 * <p>{@code -XX:+IgnoreUnrecognizedVMOptions} is no substitute. It would also hide the user's misspelt options, and Java would
 * still warn about obsolete ones and reject unknown log tags.
 */
final class OptionTrial {
    private OptionTrial() {}

    /** Returns the options, in order, except those that make Java fail or print a warning. */
    static List<String> accepted(List<String> options) {
        List<String> accepted = new ArrayList<>();
        addAccepted(options, accepted);
        return accepted;
    }

    /** Tries the candidates after the accepted options, which may unlock them. If that fails, it tries each half. */
    private static void addAccepted(List<String> candidates, List<String> accepted) {
        List<String> together = new ArrayList<>(accepted);
        together.addAll(candidates);
        if (startsSilently(together)) {
            accepted.addAll(candidates);
        } else if (candidates.size() > 1) {
            int middle = candidates.size() / 2;
            addAccepted(candidates.subList(0, middle), accepted);
            addAccepted(candidates.subList(middle, candidates.size()), accepted);
        }
    }

    private static boolean startsSilently(List<String> options) {
        List<String> command = new ArrayList<>(List.of(CacheWriter.java()));
        command.addAll(options);
        // A dry run loads a main class, but does not call it.
        command.addAll(List.of("--dry-run", "-cp", System.getProperty("java.class.path"), CacheWriter.class.getName()));
        try {
            Process trial =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            try (InputStream output = trial.getInputStream()) {
                boolean silent = output.readAllBytes().length == 0;
                return trial.waitFor() == 0 && silent;
            }
        } catch (IOException | InterruptedException e) {
            return false;
        }
    }
}
