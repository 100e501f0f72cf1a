package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.cohesion.DuplicateText;
import org.parasift.features.internal.cohesion.ParagraphOverlap;
import org.parasift.features.internal.page.AnalyzedPage;

/** Measures how much of a paragraph is repeated elsewhere: the whole line, its trigrams or its content words. */
public record RepetitionColumns() implements DenseFamily {
    private static final List<Column> COLUMNS = List.of(
            Column.flag("repetition:equal"),
            Column.number("repetition:equal-before", 2, 3),
            Column.number("repetition:equal-after", 1, 2),
            Column.number("repetition:runs-before", 0.1, 0.25, 0.5, 0.75, 1),
            Column.number("repetition:runs-after", 0.1, 0.25, 0.5, 0.75, 1),
            Column.number("repetition:runs-anywhere", 0.1, 0.25, 0.5, 0.75, 1),
            Column.number("repetition:words-before", 0.25, 0.5, 0.75, 0.9, 1),
            Column.number("repetition:words-after", 0.25, 0.5, 0.75, 0.9, 1),
            Column.number("repetition:likeness", 0.1, 0.25, 0.5, 0.75, 1),
            Column.flag("repetition:of-first"),
            Column.number("repetition:holds", 0.25, 0.5, 0.75, 1),
            Column.flag("repetition:beginning"),
            Column.flag("repetition:ending"));

    /** The cap on counts of equal lines. */
    private static final int MAX_COUNT = 3;

    @Override
    public String line() {
        return "repetition";
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        DuplicateText duplicates = page.duplicates();
        ParagraphOverlap trigrams = duplicates.trigrams();
        ParagraphOverlap words = duplicates.words();
        into[at++] = duplicates.equalBefore(paragraph) > 0 ? 1 : 0;
        into[at++] = Math.min(MAX_COUNT, duplicates.equalBefore(paragraph));
        into[at++] = Math.min(MAX_COUNT, duplicates.equalAfter(paragraph));
        into[at++] = trigrams.inEarlier(paragraph);
        into[at++] = trigrams.inLater(paragraph);
        into[at++] = trigrams.inAny(paragraph);
        into[at++] = words.inEarlier(paragraph);
        into[at++] = words.inLater(paragraph);
        into[at++] = words.similarity(paragraph);
        into[at++] = words.similarity(paragraph) >= 0.8f && words.mostSimilar(paragraph) == 0 ? 1 : 0;
        into[at++] = trigrams.ofEarlier(paragraph);
        into[at++] = duplicates.sameBeginning(paragraph);
        into[at] = duplicates.sameEnding(paragraph);
    }
}
