package org.parasift.features.internal.family;

import java.util.List;
import java.util.stream.IntStream;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.vectors.VectorTable;

/**
 * The pretrained vector of the paragraph. Texts with similar meanings have similar vectors even if they share no words,
 * which helps most when there are few labels.
 *
 * @param table the pretrained vectors
 * @param scale the length of the paragraph's vector, which sets its weight relative to other features
 * @param signed false to split each dimension into a positive and a negative part, for trainers such as naive Bayes
 *     that require non-negative values
 */
public record VectorColumns(VectorTable table, double scale, boolean signed) implements DenseFamily {
    /** Starts the name of each column. */
    public static final String PREFIX = "vector:";

    /**
     * Validates the scale.
     *
     * @param table the pretrained vectors
     * @param scale a number above 0 and at most 1000
     * @param signed false for non-negative values
     */
    public VectorColumns {
        if (!(scale > 0 && scale <= 1000)) {
            throw new IllegalArgumentException("vector scale " + scale + " (expected above 0 and at most 1000)");
        }
    }

    /**
     * Creates the family with signed vectors of length 1.
     *
     * @param table the pretrained vectors
     */
    public VectorColumns(VectorTable table) {
        this(table, 1, true);
    }

    @Override
    public String line() {
        return "vectors table=" + table.name() + (scale == 1 ? "" : " scale=" + scale) + (signed ? "" : " signed=no");
    }

    @Override
    public boolean usesContext() {
        return false;
    }

    @Override
    public List<Column> columns() {
        int dimensions = table.dimensions();
        return (signed ? List.of("") : List.of("+", "-"))
                .stream()
                        .flatMap(sign -> IntStream.range(0, dimensions).mapToObj(d -> Column.flag(PREFIX + d + sign)))
                        .toList();
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        fillSigned(page, paragraph, into, at);
        if (!signed) {
            splitBySign(table.dimensions(), into, at);
        }
    }

    /** Writes the vector of a sentence encoder, or the sum of the words' vectors, scaled to a fixed length. */
    private void fillSigned(AnalyzedPage page, int paragraph, float[] into, int at) {
        ArticleText text = page.text();
        int end = at + table.dimensions();
        SentenceEncoder encoder = table.encoder().orElse(null);
        if (encoder != null) {
            encoder.fill(new String(text.chars(), text.start(paragraph), text.length(paragraph)), into, at);
        } else {
            page.vectorSum()
                    .write(table, page.entries(), text.firstToken(paragraph), text.endToken(paragraph), into, at);
        }
        double squares = 0;
        for (int i = at; i < end; i++) {
            squares += (double) into[i] * into[i];
        }
        double factor = squares == 0 ? 0 : scale / Math.sqrt(squares);
        for (int i = at; i < end; i++) {
            into[i] = (float) (into[i] * factor);
        }
    }

    /** Replaces a vector with its positive parts, followed by its negative parts. */
    private static void splitBySign(int dimensions, float[] values, int at) {
        for (int i = at; i < at + dimensions; i++) {
            values[i + dimensions] = Math.max(0, -values[i]);
            values[i] = Math.max(0, values[i]);
        }
    }
}
