package org.parasift.features.internal.family;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.vectors.VectorTable;

/** Computes the vector of a paragraph: that of a sentence encoder, or the sum of those of its words, scaled to a fixed length. */
final class VectorColumns {
    private VectorColumns() {}

    static List<Column> columns(int dimensions, boolean signed) {
        return (signed ? List.of("") : List.of("+", "-"))
                .stream()
                        .flatMap(sign ->
                                IntStream.range(0, dimensions).mapToObj(d -> Column.value("vector:" + d + sign)))
                        .toList();
    }

    static void fill(VectorTable table, double scale, ArticleText text, int paragraph, float[] into, int at) {
        int end = at + table.dimensions();
        SentenceEncoder encoder = table.encoder().orElse(null);
        if (encoder != null) {
            encoder.fill(new String(text.chars(), text.start(paragraph), text.length(paragraph)), into, at);
        } else {
            Arrays.fill(into, at, end, 0);
            table.subwords()
                    .split(
                            text.chars(),
                            text.tokens(),
                            text.firstToken(paragraph),
                            text.endToken(paragraph),
                            (row, wordStart, wordEnd) -> table.add(row, 1, into, at));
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
    static void splitBySign(int dimensions, float[] values, int at) {
        for (int i = at; i < at + dimensions; i++) {
            values[i + dimensions] = Math.max(0, -values[i]);
            values[i] = Math.max(0, values[i]);
        }
    }
}
