package org.parasift.classify.internal.segmenter;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.features.text.Chars;

/** Measures, in any language, how many of its long words a unit shares with the story, and whether it is a copy. */
final class SharedWords {
    /** Words are compared by this many letters, and shorter ones are ignored. */
    private static final int STEM = 6;

    /** Sums over the units before each index: their long words, and those that also occur in other story units. */
    private final int[] words;

    private final int[] shared;
    private final int[] copiesBefore;
    private final List<String> texts;
    private final Map<String, Integer> copies = new HashMap<>();

    SharedWords(List<String> texts, double[] spam) {
        this.texts = texts;
        words = new int[texts.size() + 1];
        shared = new int[texts.size() + 1];
        copiesBefore = new int[texts.size()];
        long[][] stems = new long[texts.size()][];
        // The first story unit with each stem, or -1 if there are several.
        Map<Long, Integer> storyUnits = new HashMap<>();
        for (int unit = 0; unit < stems.length; unit++) {
            copiesBefore[unit] = copies.merge(texts.get(unit), 1, Integer::sum) - 1;
            stems[unit] = stems(texts.get(unit));
            for (int i = 0; spam[unit] < 0.5 && i < stems[unit].length; i++) {
                storyUnits.merge(stems[unit][i], unit, (first, other) -> first.equals(other) ? first : -1);
            }
        }
        for (int unit = 0; unit < stems.length; unit++) {
            words[unit + 1] = words[unit] + stems[unit].length;
            shared[unit + 1] = shared[unit];
            for (long stem : stems[unit]) {
                shared[unit + 1] += storyUnits.getOrDefault(stem, unit) == unit ? 0 : 1;
            }
        }
    }

    private static long[] stems(String text) {
        long[] stems = new long[text.length() / STEM];
        int count = 0;
        int letters = 0;
        long hash = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            letters = Chars.isLetter(c) ? letters + 1 : 0;
            // Setting this bit folds the case of Latin letters.
            hash = letters == 0 ? 0 : hash * 31 + (c | 0x20);
            if (letters == STEM) {
                stems[count++] = hash;
            }
        }
        return Arrays.copyOf(stems, count);
    }

    /** Returns the fraction of the long words in a range of units that are shared, or -1 if there are none. */
    double fraction(int from, int to) {
        return words[to] == words[from] ? -1 : (double) (shared[to] - shared[from]) / (words[to] - words[from]);
    }

    /** Returns the number of units with the same text, including this one. */
    int copies(int unit) {
        return copies.getOrDefault(texts.get(unit), 1);
    }

    int copiesBefore(int unit) {
        return copiesBefore[unit];
    }
}
