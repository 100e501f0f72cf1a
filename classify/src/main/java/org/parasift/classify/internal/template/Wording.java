package org.parasift.classify.internal.template;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.classify.Template.Match;

/**
 * Describes a line by its words alone. A linear model of these features tells a publisher's voice from a story's: "Our
 * reporters cover the war" from "The war began in 2022". Owned by one thread.
 */
@SuppressWarnings("missing-explicit-ctor") // exported only for Parasift's other jars
public final class Wording {
    private static final String WORD = "word:";
    private static final String PART = "part:";

    /** Parts of this length match other forms of a word. */
    private static final int PART_CHARS = 4;

    /** A Hangul syllable holds two or three letters. */
    private static final int HANGUL_PART_CHARS = 3;

    /** The rest of a long paragraph is not read. */
    private static final int MAX_WORDS = 60;

    private final TemplateKeys keys = new TemplateKeys();

    /** Returns the words that all matching lines share, and their character n-grams, as a vector of length 1. */
    public Map<String, Double> of(String line, Match match) {
        keys.open(line, 0, line.length());
        List<String> words = keys.fixedWords(match);
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < Math.min(words.size(), MAX_WORDS); i++) {
            String word = words.get(i);
            names.add(WORD + word);
            if (!isCharacter(word)) {
                addParts("<" + word + ">", names);
            } else if (i > 0 && isCharacter(words.get(i - 1))) {
                names.add(WORD + words.get(i - 1) + word);
            }
        }
        Map<String, Double> features = new LinkedHashMap<>();
        Double value = 1 / Math.sqrt(names.size());
        names.forEach(name -> features.put(name, value));
        return features;
    }

    /** Chinese and Japanese are tokenized into characters, whose pairs stand in for words. */
    private static boolean isCharacter(String word) {
        return word.codePointCount(0, word.length()) == 1;
    }

    private static void addParts(String word, Set<String> names) {
        int[] letters = word.codePoints().toArray();
        boolean hangul = Character.UnicodeScript.of(letters[1]) == Character.UnicodeScript.HANGUL;
        int length = hangul ? HANGUL_PART_CHARS : PART_CHARS;
        for (int start = 0; start + length <= letters.length; start++) {
            names.add(PART + new String(letters, start, length));
        }
    }
}
