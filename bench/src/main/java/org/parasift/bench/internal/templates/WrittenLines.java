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
import java.util.regex.Pattern;
import org.parasift.train.corpus.Hashes;
import org.parasift.train.markup.JsonLines;

/** Model-written lines. They teach the difference between a sub-heading and a prompt, or a background sentence and a footer. */
final class WrittenLines {
    private static final List<String> DATELINE_ENDINGS = List.of(" —", " -", ":", " (AP) —", " (Reuters) -", "");

    /** The files of the paragraph model's synthetic data that hold boilerplate, and those that hold story text. */
    private static final List<String> BOILERPLATE =
            List.of("about.txt", "appeals.txt", "biographies.txt", "prompts.txt");

    private static final List<String> STORY = List.of("endings.txt", "lookalikes.txt", "voices.txt");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\w+}");
    private static final Pattern SENTENCE_BREAK = Pattern.compile("(?<=\\p{Ll}{2}[.!?]) +");

    /** The weights of a phrase, a synthetic sentence and a sentence of a news brief in the wording model. */
    private static final double PHRASE_WEIGHT = 3;

    private static final double SENTENCE_WEIGHT = 1;
    private static final double BRIEF_WEIGHT = 0.5;

    private final Map<String, List<String>> phrases = new HashMap<>();
    private final List<Text> texts = new ArrayList<>();

    /** An example for the wording model. */
    record Text(String line, boolean spam, double weight) {}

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
            return this == ANSWER ? 0.7 : 1.1;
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

    /** Reads the files in the folder of the training labels, and adds their SHA-256 to {@code hashes}. */
    static WrittenLines read(Path labels, Map<String, String> hashes) throws IOException {
        WrittenLines written = new WrittenLines();
        lines(labels.resolve("templates/written.txt"), hashes).forEach(written::addPhrases);
        Path synthetic = labels.resolve("synthetic");
        for (String file : BOILERPLATE) {
            lines(synthetic.resolve(file), hashes).forEach(line -> written.addSentences(line, true));
        }
        for (String file : STORY) {
            lines(synthetic.resolve(file), hashes).forEach(line -> written.addSentences(line, false));
        }
        JsonLines.read(synthetic.resolve("briefs.jsonl"), List.of("text"), hashes, (json, line) -> {
            String[] sentences = SENTENCE_BREAK.split(json.path("text").asText(), -1);
            written.texts.add(new Text(sentences[sentences.length - 1], false, BRIEF_WEIGHT));
        });
        return written;
    }

    private static List<String> lines(Path file, Map<String, String> hashes) throws IOException {
        hashes.put(file.getFileName().toString(), Hashes.sha256(Files.readAllBytes(file)));
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    private void addPhrases(String line) {
        String[] parts = line.split(" ", 3);
        boolean spam = Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)).isSpam();
        for (String phrase : parts[2].split(" \\| ", -1)) {
            phrases.computeIfAbsent(parts[0] + " " + parts[1], absent -> new ArrayList<>())
                    .add(phrase);
            texts.add(new Text(phrase, spam, PHRASE_WEIGHT));
        }
    }

    private void addSentences(String paragraph, boolean spam) {
        SENTENCE_BREAK
                .splitAsStream(PLACEHOLDER.matcher(paragraph).replaceAll(""))
                .forEach(sentence -> texts.add(new Text(sentence, spam, SENTENCE_WEIGHT)));
    }

    /** Returns all phrases and sentences. */
    List<Text> texts() {
        return texts;
    }

    List<String> of(Kind kind, boolean english) {
        return phrases.getOrDefault(kind.name().toLowerCase(Locale.ROOT) + (english ? " en" : " other"), List.of());
    }
}
