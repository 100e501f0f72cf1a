package org.parasift.train.corpus;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.train.internal.text.SeveralLabels;

/**
 * Merges labels that differ only in case, spaces, hyphens, underscores or a final full stop, such as {@code On topic} and {@code
 * on-topic}. Signs at either end or between digits are significant ({@code -1}, {@code B-}, {@code 1-2}). {@code 1.0}
 * equals {@code 1}, because pandas writes integer columns with gaps as floats.
 */
final class LabelSpellings {
    /** Labels with a fixed spelling. */
    private static final List<String> KNOWN = List.of("on-topic", "spam");

    private static final Pattern WHOLE = Pattern.compile("-?[0-9]+\\.0+");
    private static final Pattern FINAL_STOP = Pattern.compile("(?<=\\p{L})\\.$");

    private final Map<String, String> byPlain = new HashMap<>();

    /** Caches results, since a table has few labels and many rows. */
    private final Map<String, String> known = new HashMap<>();

    /** Uses the spellings of the given labels. */
    LabelSpellings(Iterable<String> labels) {
        labels.forEach(label -> byPlain.putIfAbsent(plain(label), label));
    }

    /** Uses each label's fixed spelling, or else its most frequent one; ties are broken alphabetically. */
    static LabelSpellings commonest(Stream<String> labels) {
        Stream<String> sorted = LabelCounts.of(labels).keySet().stream();
        return new LabelSpellings(Stream.concat(KNOWN.stream(), sorted).toList());
    }

    /** Returns the canonical spelling of a label, or the label itself. */
    String of(String label) {
        return known.computeIfAbsent(label, asked -> byPlain.getOrDefault(plain(asked), asked));
    }

    /** Returns whether a label has its canonical spelling. */
    boolean keeps(String label) {
        return of(label).equals(label);
    }

    private static String plain(String written) {
        String label = SeveralLabels.unwrap(written); // older models have labels such as ['sport']
        if (WHOLE.matcher(label).matches()) {
            return label.substring(0, label.indexOf('.'));
        }
        String folded = Normalizer.normalize(label, Normalizer.Form.NFC).strip().toLowerCase(Locale.ROOT);
        String stripped = FINAL_STOP.matcher(folded).replaceFirst("");
        StringBuilder plain = new StringBuilder(stripped.length());
        for (int i = 0; i < stripped.length(); i++) {
            char c = stripped.charAt(i);
            boolean between = i > 0
                    && i + 1 < stripped.length()
                    && !(Character.isDigit(stripped.charAt(i - 1)) && Character.isDigit(stripped.charAt(i + 1)));
            boolean separates = c == '_'
                    || Character.getType(c) == Character.DASH_PUNCTUATION
                    || Character.isWhitespace(c)
                    || Character.isSpaceChar(c);
            if (!(separates && between)) {
                plain.append(c);
            }
        }
        return plain.toString();
    }
}
