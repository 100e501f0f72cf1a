package org.parasift.cli.command.evaluation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.io.internal.numerals.NumberFormats;

/** Formats the lines that {@code inspect} prints on a terminal instead of the recipe, the manifest and the weights. */
final class ModelSummary {
    static final String MORE = "\nmore         redirect the output, as with | less, for the recipe and manifest\n";

    private static final int LABELS = 6;
    private static final int WORDS = 6;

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

    /** Lists the strongest words and cells of feature columns, in one line for each of the first labels. */
    static String strongestWords(List<String> labels, Function<String, List<Term>> terms) {
        StringBuilder text = new StringBuilder();
        for (String label : labels.subList(0, Math.min(LABELS, labels.size()))) {
            String words = terms.apply(label).stream()
                    .flatMap(term -> term.words().or(() -> cell(term)).stream())
                    .limit(WORDS)
                    .collect(Collectors.joining(", "));
            text.append(words.isEmpty() ? "" : "  " + label + ": " + words + "\n");
        }
        return text.isEmpty() ? "" : "\nstrongest words\n" + text;
    }

    private static Optional<String> cell(Term term) {
        return Optional.of(term.name())
                .filter(name -> name.startsWith(FeatureColumn.PREFIX))
                .map(name -> name.substring(FeatureColumn.PREFIX.length()));
    }
}
