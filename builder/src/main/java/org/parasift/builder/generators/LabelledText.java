package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.segments.Attachments;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/**
 * A training text with its true paragraphs.
 *
 * @param language a code, or another name for a group of texts in one language
 * @param weights one per line
 */
public record LabelledText(String site, String language, List<SyntheticParagraph> lines, List<Double> weights) {
    public LabelledText {
        lines = List.copyOf(lines);
        weights = List.copyOf(weights);
    }

    /** Creates a text whose lines all have weight 1. */
    public LabelledText(String site, String language, List<SyntheticParagraph> lines) {
        this(site, language, lines, Collections.nCopies(lines.size(), 1.0));
    }

    /** Converts the rows of one article. A line without a row, and the story of an off-topic article, is only context. */
    public static LabelledText of(List<Example> rows, String language, ToDoubleFunction<Example> weight) {
        Example first = rows.getFirst();
        List<SyntheticParagraph> lines = new ArrayList<>();
        first.article()
                .paragraphs()
                .forEach(
                        line -> lines.add(new SyntheticParagraph(first.article().text(line), false, "", false)));
        List<Double> weights = new ArrayList<>(Collections.nCopies(lines.size(), 0.0));
        for (Example row : rows) {
            if (!row.kind().equals("off-topic")) {
                lines.set(row.paragraph(), line(row));
                weights.set(row.paragraph(), weight.applyAsDouble(row));
            }
        }
        return new LabelledText(first.site(), language, lines, weights);
    }

    /** Mixed rows were labelled by their larger part, but one with a sentence of the story must stay. */
    private static SyntheticParagraph line(Example row) {
        SyntheticParagraph line = SyntheticParagraph.of(row);
        boolean isMixed = row.sure() == Sure.MIXED || (!line.spam() && Attachments.hasCredit(line.text()));
        return isMixed
                ? new SyntheticParagraph(line.text(), line.spam(), Kinds.MIXED, line.sure() && !line.spam())
                : line;
    }

    /** Returns a copy in which every line has a kind. */
    public LabelledText withKind(String kind) {
        List<SyntheticParagraph> others = lines.stream()
                .map(line -> new SyntheticParagraph(line.text(), line.spam(), kind, line.sure()))
                .toList();
        return new LabelledText(site, language, others, weights);
    }

    /** Returns a text of the same site and language. */
    public LabelledText with(List<SyntheticParagraph> otherLines) {
        return new LabelledText(site, language, otherLines);
    }

    /** Returns the lines that are known to be story. */
    public List<SyntheticParagraph> story() {
        return lines.stream().filter(LabelledText::isStory).toList();
    }

    /** Returns the lines before the story. */
    public List<SyntheticParagraph> header() {
        return lines.stream().takeWhile(line -> !isStory(line)).toList();
    }

    /** Returns the lines after the story. */
    public List<SyntheticParagraph> footer() {
        int start = lines.size();
        while (start > 0 && !isStory(lines.get(start - 1))) {
            start--;
        }
        return lines.subList(start, lines.size());
    }

    private static boolean isStory(SyntheticParagraph line) {
        return line.sure() && !line.spam();
    }
}
