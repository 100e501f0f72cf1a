package org.parasift.classify.internal.legacy.pieces;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.text.Chars;

/** Measures, in any language, how many of its long words a unit shares with the story, and whether it is a copy. */
final class SharedWords {
    /** Words are compared by this many letters, and shorter ones are ignored. */
    private static final int STEM = 6;

    /** Markers for a stem that appears in no story unit, and in more than one. */
    private static final int NONE = -1;

    private static final int SEVERAL = -2;

    /** Sums over the units before each index: their long words, and those that also occur in other story units. */
    private final int[] words;

    private final int[] shared;
    private final int[] copiesBefore;
    private final List<String> texts;
    private final Map<String, Integer> copies = new HashMap<>();
    private final DistinctKeys distinct = new DistinctKeys();

    SharedWords(List<String> texts, double[] spam) {
        this.texts = texts;
        words = new int[texts.size() + 1];
        shared = new int[texts.size() + 1];
        copiesBefore = new int[texts.size()];
        for (int unit = 0; unit < texts.size(); unit++) {
            copiesBefore[unit] = copies.merge(texts.get(unit), 1, Integer::sum) - 1;
        }
        int[][] stems = numberStems(texts);
        int[] storyUnits = new int[distinct.size()];
        Arrays.fill(storyUnits, NONE);
        for (int unit = 0; unit < stems.length; unit++) {
            if (spam[unit] < 0.5) {
                addStoryUnit(unit, stems[unit], storyUnits);
            }
        }
        for (int unit = 0; unit < stems.length; unit++) {
            words[unit + 1] = words[unit] + stems[unit].length;
            shared[unit + 1] = shared[unit] + countShared(unit, stems[unit], storyUnits);
        }
    }

    private int[][] numberStems(List<String> units) {
        distinct.clear(Integer.MAX_VALUE);
        int[][] stems = new int[units.size()][];
        Arrays.setAll(stems, unit -> stems(units.get(unit)));
        return stems;
    }

    /** Returns the number of the stem of each long word. */
    private int[] stems(String text) {
        int[] stems = new int[text.length() / STEM];
        int count = 0;
        int letters = 0;
        long hash = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            letters = Chars.isLetter(c) ? letters + 1 : 0;
            // Setting this bit folds the case of Latin letters.
            hash = letters == 0 ? 0 : hash * 31 + (c | 0x20);
            if (letters == STEM) {
                stems[count++] = distinct.number(FeatureKeys.mix(0, hash));
            }
        }
        return Arrays.copyOf(stems, count);
    }

    private static void addStoryUnit(int unit, int[] stems, int[] storyUnits) {
        for (int stem : stems) {
            storyUnits[stem] = storyUnits[stem] == NONE || storyUnits[stem] == unit ? unit : SEVERAL;
        }
    }

    private static int countShared(int unit, int[] stems, int[] storyUnits) {
        int count = 0;
        for (int stem : stems) {
            count += storyUnits[stem] == NONE || storyUnits[stem] == unit ? 0 : 1;
        }
        return count;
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
