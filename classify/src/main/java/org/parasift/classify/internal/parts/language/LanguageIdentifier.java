package org.parasift.classify.internal.parts.language;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.parasift.classify.internal.text.Resources;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Identifies a language by its alphabet and function words, which {@code languages.txt} lists. It prefers no answer to a wrong
 * one: the text must be long enough, fit the language's alphabet, and have clearly more of its function words than of any
 * other language's. Stored topic models depend on this behaviour. Thread-safe.
 */
public final class LanguageIdentifier {
    /** The result for a text that is too short, mixed, or in a language that is not listed. */
    public static final String UNDETERMINED = UnitTable.UNKNOWN_LANGUAGE;

    /** The code of English. */
    public static final String ENGLISH = "en";

    /** More characters than this are not read. */
    public static final int MAX_LENGTH = 2000;

    private static final int MIN_WORDS = 20;
    private static final int MIN_IDEOGRAPHS = 40;

    /** The minimum fraction of words that are function words of the language. */
    private static final double MIN_FUNCTION_WORDS = 0.08;

    /** A text needs a distinct function word of two or more letters per this many words, because many languages have <i>a</i>. */
    private static final int WORDS_PER_DISTINCT = 20;

    /** This many distinct function words are enough for a text of any length. */
    private static final int ENOUGH_DISTINCT = 5;

    /** A language needs this many times the function words of the next one, not counting those that they share. */
    private static final int MARGIN = 2;

    /** The maximum fraction of letters outside the alphabet, which allows for foreign names. */
    private static final double MAX_FOREIGN_LETTERS = 0.015;

    private static final double MIN_KANA = 0.15;
    private static final double MAX_KANA_IN_CHINESE = 0.02;

    private record Language(String code, BitSet letters) {}

    /** Loaded on first use, which English text never causes. */
    private static final class Profiles {
        static final List<Language> LANGUAGES = new ArrayList<>();

        /** For the hash of each function word, one bit per language that has it. */
        static final Map<Long, Long> WORDS = new HashMap<>();

        static {
            String table = Resources.text(LanguageIdentifier.class, "languages.txt");
            for (String line : table.split("\n", -1)) {
                String[] fields = line.split(" ", -1);
                if (fields.length > 2 && !line.startsWith("#")) {
                    BitSet letters = new BitSet();
                    fields[1].chars().forEach(letters::set);
                    for (int i = 2; i < fields.length; i++) {
                        WORDS.merge(Tokenizer.hash(fields[i]), 1L << LANGUAGES.size(), (a, b) -> a | b);
                    }
                    LANGUAGES.add(new Language(fields[0], letters));
                }
            }
        }
    }

    private LanguageIdentifier() {}

    /** Returns the ISO 639-1 code of a text's language, or {@link #UNDETERMINED}. */
    public static String identify(String text) {
        String sample = Tokenizer.fold(text.substring(0, Math.min(text.length(), MAX_LENGTH)));
        Tokens tokens = new Tokens();
        Tokenizer.standard().tokenize(sample, 0, sample.length(), tokens);
        int words = 0;
        int ideographs = 0;
        int kana = 0;
        long[] languages = new long[tokens.size()];
        for (int i = 0; i < tokens.size(); i++) {
            TokenKind kind = tokens.kind(i);
            words += kind == TokenKind.WORD || kind == TokenKind.HANGUL ? 1 : 0;
            ideographs += kind == TokenKind.IDEOGRAPH ? 1 : 0;
            kana += kind == TokenKind.HIRAGANA || kind == TokenKind.KATAKANA ? 1 : 0;
            languages[i] = Profiles.WORDS.getOrDefault(tokens.hash(i), 0L);
        }
        int unspaced = ideographs + kana;
        if (unspaced >= MIN_IDEOGRAPHS && unspaced > 3 * words) {
            return kana >= MIN_KANA * unspaced ? "ja" : kana <= MAX_KANA_IN_CHINESE * unspaced ? "zh" : UNDETERMINED;
        }
        return words < MIN_WORDS ? UNDETERMINED : byFunctionWords(sample, tokens, languages, words);
    }

    private static String byFunctionWords(String sample, Tokens tokens, long[] languages, int words) {
        int best = 0;
        int[] hits = new int[Profiles.LANGUAGES.size()];
        for (int l = 0; l < hits.length; l++) {
            hits[l] = count(languages, 1L << l, 0);
            best = hits[l] > hits[best] ? l : best;
        }
        for (int l = 0; l < hits.length; l++) {
            if (l != best && count(languages, 1L << best, 1L << l) <= MARGIN * count(languages, 1L << l, 1L << best)) {
                return UNDETERMINED;
            }
        }
        Language language = Profiles.LANGUAGES.get(best);
        boolean frequent = hits[best] >= MIN_FUNCTION_WORDS * words;
        boolean varied =
                distinct(tokens, languages, 1L << best) >= Math.min(ENOUGH_DISTINCT, words / WORDS_PER_DISTINCT);
        return frequent && varied && fitsAlphabet(sample, language.letters) ? language.code : UNDETERMINED;
    }

    /** Counts the distinct function words of a language that have more than one letter. */
    private static long distinct(Tokens tokens, long[] languages, long language) {
        return IntStream.range(0, languages.length)
                .filter(i -> (languages[i] & language) != 0 && tokens.end(i) - tokens.start(i) > 1)
                .mapToLong(tokens::hash)
                .distinct()
                .count();
    }

    /** Counts the words that belong to one language but not to another. */
    private static int count(long[] languages, long with, long without) {
        int count = 0;
        for (long bits : languages) {
            count += (bits & (with | without)) == with ? 1 : 0;
        }
        return count;
    }

    /** Returns whether nearly all letters are in an alphabet. Every language may contain a to z. */
    private static boolean fitsAlphabet(String sample, BitSet alphabet) {
        int letters = 0;
        int foreign = 0;
        for (int i = 0; i < sample.length(); i++) {
            char c = sample.charAt(i);
            if (Character.isLetter(c)) {
                letters++;
                foreign += c < 0x80 || alphabet.get(c) ? 0 : 1;
            }
        }
        return foreign <= MAX_FOREIGN_LETTERS * letters;
    }
}
