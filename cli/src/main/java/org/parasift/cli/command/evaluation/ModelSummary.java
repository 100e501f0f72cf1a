package org.parasift.cli.command.evaluation;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.io.internal.numerals.NumberFormats;

/** Formats the lines that {@code inspect} prints on a terminal instead of the recipe, the manifest and the weights. */
final class ModelSummary {
    static final String MORE = "\nmore         redirect the output, as with | less, for the recipe and manifest\n";

    private static final int LABELS = 6;
    private static final int WORDS = 6;
    private static final String WORD = "word:";

    private ModelSummary() {}

    /** Names the first labels, and counts the others. */
    static String labels(List<String> labels) {
        return labels.size() <= LABELS
                ? String.join(", ", labels)
                : String.join(", ", labels.subList(0, LABELS)) + " and "
                        + NumberFormats.count(labels.size() - LABELS, "other");
    }

    /** Says how the model was trained, as far as its manifest knows. */
    static String training(Map<String, String> manifest) {
        return line("base         ", manifest, "base", "")
                + line("trainer      ", manifest, "trainer", "")
                + line("data         ", manifest, "data.counted", " labelled rows")
                + line("version      Parasift ", manifest, "version.parasift", "");
    }

    private static String line(String start, Map<String, String> manifest, String key, String end) {
        String value = manifest.get(key);
        return value == null ? "" : start + value + end + "\n";
    }

    /** Lists the single words with the highest weights, in one line for each of the first labels. */
    static String strongestWords(ModelImpl model) {
        StringBuilder text = new StringBuilder();
        for (int label = 0; label < Math.min(LABELS, model.labels().size()); label++) {
            String words = strongestWords(model, label);
            text.append(words.isEmpty() ? "" : "  " + model.labels().get(label) + ": " + words + "\n");
        }
        return text.isEmpty() ? "" : "\nstrongest words\n" + text;
    }

    private static String strongestWords(ModelImpl model, int label) {
        return IntStream.range(0, model.size())
                .filter(row -> model.weight(row, label) > 0)
                .boxed()
                .sorted(Comparator.comparingDouble(row -> -model.weight(row, label)))
                .map(row -> model.names().getOrDefault(model.key(row), ""))
                .filter(name -> name.startsWith(WORD) && !name.contains(" "))
                .limit(WORDS)
                .map(name -> name.substring(WORD.length()))
                .collect(Collectors.joining(", "));
    }
}
