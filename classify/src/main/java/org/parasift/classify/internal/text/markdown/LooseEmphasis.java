package org.parasift.classify.internal.text.markdown;

import java.util.List;

/**
 * Pairs the delimiters that the specification leaves as text although a converter meant emphasis, as in
 * {@code ** text**}, {@code _text _} and {@code **Note:**text}. A single asterisk is left alone, because plain text uses
 * it for footnotes and products.
 */
final class LooseEmphasis {
    private LooseEmphasis() {}

    /** Pairs neighbors among the runs that are left over at one level of nesting. */
    static void pair(Source source, List<DelimiterRun> runs, List<Inline> inlines) {
        for (int i = 0; i + 1 < runs.size(); i++) {
            DelimiterRun opener = runs.get(i);
            DelimiterRun closer = runs.get(i + 1);
            if (isPair(source, opener, closer)) {
                inlines.add(opener.pairWith(closer, opener.length()));
            }
        }
    }

    private static boolean isPair(Source source, DelimiterRun opener, DelimiterRun closer) {
        int length = opener.marker == '*' ? 2 : 1;
        if (closer.marker != opener.marker || opener.length() != length || closer.length() != length) {
            return false;
        }
        // emphasis of a space      one** **two
        if (length == 2 && source.skipSpaces(opener.end, closer.start) == closer.start) {
            return true;
        }
        // neither masked words nor identifiers      s** and f**, _id and _name
        if (opener.afterWord || (closer.beforeWord && closer.marker == '_')) {
            return false;
        }
        // at least one side is regular      not 2 ** 3 ** 4
        return opener.canOpen || closer.canClose;
    }
}
