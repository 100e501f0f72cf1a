package org.parasift.features.internal.network;

import java.util.ArrayList;
import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.vectors.Subwords;

/**
 * Encodes consecutive units: call {@link #clear}, {@link #add} each, and {@link #finish}. The work and memory per unit are
 * bounded, whatever its length. Owned by one thread.
 */
public final class TextEncoder {
    /** The length from which a unit counts as prose. */
    public static final int PROSE = UnitSummary.PROSE;

    /** Brings the pretrained vector, which has length 1, to the scale of the other inputs. */
    private static final float VECTOR_SCALE = 2;

    /** The opening of a text ends with this many units of prose. */
    private static final int OPENING = 2;

    private final SubwordVectors vectors;
    private final Subwords subwords;
    private final RowSum vectorSum;
    private final Symbols symbols = new Symbols();
    private final Positions positions = new Positions();
    private final SharedWords sharedWords = new SharedWords();
    private final Similarities similarities;
    private final List<UnitSummary> summaries = new ArrayList<>();
    private final List<EncodedUnit> units = new ArrayList<>();
    private boolean otherLanguage;
    private int size;

    public TextEncoder(SubwordVectors vectors) {
        this.vectors = vectors;
        this.subwords = new Subwords(vectors.weights().table(), true);
        this.vectorSum = new RowSum(vectors.vectors());
        this.similarities = new Similarities(vectors.size());
    }

    /** Starts another text. Only in one that is not English are words split into subwords. */
    public void clear(boolean isOtherLanguage) {
        otherLanguage = isOtherLanguage;
        size = 0;
    }

    /** Appends a paragraph as a unit. The caller sets the inputs for its syntax and its place in a line. */
    public EncodedUnit add(AnalyzedPage page, int paragraph) {
        symbols.read(page.entries(), paragraph);
        return addSymbols();
    }

    /** Does the same for a range of normalized text, without the tokens and word entries of a page. */
    public EncodedUnit add(char[] chars, int start, int end) {
        symbols.read(chars, start, end);
        return addSymbols();
    }

    private EncodedUnit addSymbols() {
        if (size == units.size()) {
            units.add(new EncodedUnit(vectors.size(), UnitWording.MAX_FEATURES));
            summaries.add(new UnitSummary(vectors, subwords, vectorSum));
        }
        EncodedUnit unit = units.get(size);
        UnitSummary summary = summaries.get(size++);
        unit.clear();
        unit.set(Input.LAYOUT_OTHER_LANGUAGE, otherLanguage);
        UnitWording.encode(symbols, unit);
        summary.read(symbols, otherLanguage);
        for (int d = 0; d < summary.vector.length; d++) {
            unit.numbers()[Input.COUNT + d] = VECTOR_SCALE * summary.vector[d];
        }
        return unit;
    }

    /** Compares the units with each other, given the characters of prose in the whole text that they belong to. */
    public void finish(long prose) {
        int openingEnd = 0;
        for (int found = 0; found < OPENING && openingEnd < size; openingEnd++) {
            found += summaries.get(openingEnd).isProse() ? 1 : 0;
        }
        positions.encode(summaries, units, size);
        sharedWords.encode(summaries, units, size, openingEnd);
        similarities.encode(summaries, units, size, openingEnd);
        for (int i = 0; i < size; i++) {
            units.get(i).set(Input.LAYOUT_PROSE, Scales.prose(prose));
        }
    }

    /** Returns the number of units. */
    public int size() {
        return size;
    }

    /** Returns a unit, which is valid until the next text starts. */
    public EncodedUnit unit(int index) {
        return units.get(index);
    }
}
