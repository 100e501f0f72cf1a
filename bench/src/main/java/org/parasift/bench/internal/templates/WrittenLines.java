package org.parasift.bench.internal.templates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/** Model-written short lines that recur on sites. They teach the difference between a sub-heading and a prompt. */
final class WrittenLines {
    private static final List<String> DATELINE_ENDINGS = List.of(" —", " -", ":", " (AP) —", " (Reuters) -", "");

    private final Map<String, List<String>> phrases = new HashMap<>();

    /** The kinds of line, and how they appear in articles. */
    enum Kind {
        HEADING,
        ANSWER,
        DATELINE,
        BACKGROUND,
        /** The name in a row of figures. */
        FIGURE,
        PROMPT,
        NOTICE,
        /** A prefix that is followed by the headline of another article. */
        LABEL;

        boolean isSpam() {
            return this == PROMPT || this == NOTICE || this == LABEL;
        }

        /** Returns the greatest fraction of a site's articles that have such a line. */
        double maxFraction() {
            return this == ANSWER || this == BACKGROUND ? 0.7 : 1.1;
        }

        /** Draws whether the line ends every article that has it. */
        boolean endsArticles(Random random) {
            if (this == BACKGROUND || this == NOTICE) {
                return random.nextInt(3) > 0;
            }
            return isSpam() && random.nextInt(3) == 0;
        }

        String suffix(Random random) {
            return switch (this) {
                case DATELINE -> DATELINE_ENDINGS.get(random.nextInt(DATELINE_ENDINGS.size()));
                case LABEL -> ": ";
                case HEADING, ANSWER, BACKGROUND, FIGURE, PROMPT, NOTICE -> "";
            };
        }

        /** Returns the index at which to insert the line into a story of so many lines. */
        int place(int lines, Random random) {
            return this == DATELINE || lines < 2 ? 0 : 1 + random.nextInt(lines - 1);
        }
    }

    private WrittenLines() {}

    static WrittenLines read(Path file) throws IOException {
        WrittenLines written = new WrittenLines();
        for (String line : Files.readAllLines(file)) {
            if (!line.startsWith("#")) {
                String[] parts = line.split(" ", 3);
                written.phrases
                        .computeIfAbsent(parts[0] + " " + parts[1], absent -> new ArrayList<>())
                        .addAll(List.of(parts[2].split(" \\| ", -1)));
            }
        }
        return written;
    }

    List<String> of(Kind kind, boolean english) {
        return phrases.getOrDefault(kind.name().toLowerCase(Locale.ROOT) + (english ? " en" : " other"), List.of());
    }
}
