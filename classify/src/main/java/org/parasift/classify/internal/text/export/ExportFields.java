package org.parasift.classify.internal.text.export;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The parts of an exported article that a reader has left out of its text, and that phrase rules treat as if they were in it.
 * They are stored as the declared text of the article's page, because the components of a record's origin are fixed.
 *
 * @param above the lines before the text, including the headline
 * @param labels the label of each paragraph of the text, such as {@code Highlight:}, or an empty string
 * @param below the lines after the text
 */
public record ExportFields(List<String> above, List<String> labels, List<String> below) {
    public static final ExportFields NONE = new ExportFields(List.of(), List.of(), List.of());

    /** Ends the line of a label. No other line ends with whitespace. */
    private static final String LABEL_END = "\t";

    public ExportFields {
        above = List.copyOf(above);
        labels = List.copyOf(labels);
        below = List.copyOf(below);
    }

    /** Reads the result of {@link #encode}. A text without the line of a label gives {@link #NONE}. */
    public static ExportFields decode(String text) {
        List<String> lines = text.lines().toList();
        int[] labelled = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).endsWith(LABEL_END))
                .toArray();
        if (labelled.length == 0) {
            return NONE;
        }
        return new ExportFields(
                lines.subList(0, labelled[0]),
                IntStream.of(labelled).mapToObj(i -> lines.get(i).strip()).toList(),
                lines.subList(labelled[labelled.length - 1] + 1, lines.size()));
    }

    /** Returns all parts as the lines of one text. */
    public String encode() {
        return Stream.of(above.stream(), labels.stream().map(label -> label + LABEL_END), below.stream())
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
    }

    /** Returns the label of a paragraph, or an empty string. */
    public String label(int paragraph) {
        return paragraph < labels.size() ? labels.get(paragraph) : "";
    }
}
