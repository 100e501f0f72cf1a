package org.parasift.classify.internal.parts.markup;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Finds groups of keywords in one pass over a text (Aho and Corasick, 1975). Case is ignored, and any run of other
 * characters matches {@code _} in a keyword. Immutable and thread-safe.
 */
final class Keywords {
    private static final int GAP = 0;
    private static final int OTHER_LETTER = 1;

    private final List<String> names = new ArrayList<>();
    private final char[] symbols = new char[Character.MAX_VALUE + 1];
    private final int width;
    private final char[] next;
    private final long[] found;

    /** Compiles up to 64 groups, each a line of the form {@code name: keyword keyword}. */
    Keywords(String table) {
        int count = OTHER_LETTER + 1;
        for (char c = 'A'; c < 0x530; c++) {
            symbols[c] = (char) (Character.isLetter(c) ? OTHER_LETTER : GAP);
        }
        for (int i = 0; i < table.length(); i++) {
            char c = table.charAt(i);
            // Indic and Thai vowel signs are not letters.
            if ((Character.isLetter(c) || c >= 0x900) && symbols[c] <= OTHER_LETTER) {
                char upper = Character.toUpperCase(c);
                // The capital of the Turkish dotless i already belongs to i.
                symbols[upper] = symbols[upper] <= OTHER_LETTER ? (char) count : symbols[upper];
                symbols[c] = (char) count++;
            }
        }
        width = count;
        char[] trie = new char[table.length() * width];
        found = new long[table.length()];
        int states = 1;
        for (String line : table.lines().toList()) {
            String[] words = line.split(":? +", -1);
            if (!words[0].isEmpty()) {
                names.add(words[0]);
            }
            for (int w = 1; w < words.length; w++) {
                int state = 0;
                for (int i = 0; i < words[w].length(); i++) {
                    char c = words[w].charAt(i);
                    int edge = state * width + symbols[c];
                    if (trie[edge] == 0) {
                        trie[edge] = (char) states++;
                    }
                    state = trie[edge];
                }
                found[state] |= 1L << (names.size() - 1);
            }
        }
        next = Arrays.copyOf(trie, states * width);
        link(states);
    }

    /** Replaces each missing edge with that of the longest suffix that is also in the trie. */
    private void link(int states) {
        int[] suffix = new int[states];
        Deque<Integer> queue = new ArrayDeque<>(List.of(0));
        while (!queue.isEmpty()) {
            int state = queue.remove();
            found[state] |= found[suffix[state]];
            for (int symbol = 0; symbol < width; symbol++) {
                int child = next[state * width + symbol];
                char fallback = state == 0 ? 0 : next[suffix[state] * width + symbol];
                if (child == 0) {
                    next[state * width + symbol] = fallback;
                } else {
                    suffix[child] = fallback;
                    queue.add(child);
                }
            }
        }
    }

    /** Returns the group names in bit order. */
    List<String> names() {
        return names;
    }

    /** Returns one bit for each group with a keyword in the first {@code limit} characters. */
    long find(String text, int limit) {
        int state = next[GAP];
        int previous = GAP;
        long groups = 0;
        int end = Math.min(limit, text.length());
        for (int i = 0; i < end; i++) {
            int symbol = symbols[text.charAt(i)];
            if (symbol != GAP || previous != GAP) {
                state = next[state * width + symbol];
                groups |= found[state];
            }
            previous = symbol;
        }
        return end < text.length() ? groups : groups | found[next[state * width + GAP]];
    }
}
