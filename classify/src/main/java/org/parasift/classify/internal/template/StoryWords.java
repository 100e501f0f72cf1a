package org.parasift.classify.internal.template;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/** Counts the lines of one story that use each word, to tell whether a recurring line is about it. Owned by one thread. */
final class StoryWords {
    /** Words are compared by this many characters, which ignores both short function words and endings. */
    private static final int STEM_CHARS = 5;

    private static final int HANGUL_STEM_CHARS = 2;

    /** Names are compared by this many characters. */
    static final int NAME_CHARS = 4;

    private final Map<Long, Integer> linesWithWord = new HashMap<>();

    /** Adds a line of the story. */
    void add(String text, Tokens line) {
        Set<Long> words = stems(text, line);
        words.addAll(names(text, line));
        words.forEach(word -> linesWithWord.merge(word, 1, Integer::sum));
    }

    /**
     * Returns the fraction of some words that other lines of the story use.
     *
     * @param added whether the line with these words has been added
     */
    double overlap(Set<Long> words, boolean added) {
        // If every line of an article recurs, as in generated reports, these lines are its story.
        if (linesWithWord.isEmpty()) {
            return 1;
        }
        long shared = words.stream()
                .filter(word -> linesWithWord.getOrDefault(word, 0) > (added ? 1 : 0))
                .count();
        return words.isEmpty() ? 0 : (double) shared / words.size();
    }

    /** Hashes the starts of the longer words, and pairs of adjacent ideographs. */
    static Set<Long> stems(String text, Tokens tokens) {
        Set<Long> stems = new HashSet<>();
        char[] stem = new char[STEM_CHARS];
        for (int i = 0; i < tokens.size(); i++) {
            TokenKind kind = tokens.kind(i);
            int start = tokens.start(i);
            int length = kind == TokenKind.HANGUL ? HANGUL_STEM_CHARS : STEM_CHARS;
            if (kind == TokenKind.IDEOGRAPH && i > 0 && tokens.kind(i - 1) == kind && tokens.end(i - 1) == start) {
                stems.add(TemplateKeys.mix(tokens.hash(i - 1), tokens.hash(i)));
            } else if (kind != TokenKind.NUMBER && tokens.end(i) - start >= length) {
                text.getChars(start, start + length, stem, 0);
                stems.add(Tokenizer.hash(stem, 0, length));
            }
        }
        return stems;
    }

    /** Hashes the starts of the capitalized words. */
    static Set<Long> names(String text, Tokens tokens) {
        Set<Long> names = new HashSet<>();
        for (int i = 0; i < tokens.size(); i++) {
            int start = tokens.start(i);
            if (tokens.end(i) - start >= NAME_CHARS && Character.isUpperCase(text.charAt(start))) {
                names.add(Tokenizer.hash(text.substring(start, start + NAME_CHARS)));
            }
        }
        return names;
    }
}
