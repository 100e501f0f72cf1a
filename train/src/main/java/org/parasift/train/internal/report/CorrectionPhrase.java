package org.parasift.train.internal.report;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.classify.internal.text.JoinedWords;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/** The opening words of a paragraph, as a phrase for {@code --keep} or {@code --drop}. */
record CorrectionPhrase(String text) {
    /** A rule applies to every article, so a phrase such as "United Nations" would also match story text. */
    private static final int MIN_WORDS = 4;

    private static final int MAX_WORDS = 20;
    private static final int MAX_CHARS = 400;

    // The page cannot show these characters, or a terminal would act on them.
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]+");
    private static final Pattern BIDI_CONTROLS = Pattern.compile("[\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

    /** Returns a phrase that matches the paragraph, or empty if it has too few words to identify it. */
    static Optional<CorrectionPhrase> of(String paragraph) {
        Tokens tokens = tokenize(paragraph);
        int words = Math.min(tokens.size(), MAX_WORDS);
        while (words > 0 && tokens.end(words - 1) - tokens.start(0) > MAX_CHARS) {
            words--;
        }
        if (words < MIN_WORDS) {
            return Optional.empty();
        }
        String opening = paragraph.substring(tokens.start(0), tokens.end(words - 1));
        String visible = BIDI_CONTROLS.matcher(opening).replaceAll("");
        return Optional.of(new CorrectionPhrase(SEPARATORS.matcher(visible).replaceAll(" ")))
                .filter(phrase -> phrase.occursIn(paragraph));
    }

    boolean occursIn(String other) {
        List<List<Long>> phrases = readings(text);
        return readings(other).stream()
                .anyMatch(words -> phrases.stream().anyMatch(phrase -> Collections.indexOfSubList(words, phrase) >= 0));
    }

    /** A phrase rule tries both readings. */
    private static List<List<Long>> readings(String text) {
        return List.of(words(text), words(JoinedWords.separate(text)));
    }

    private static List<Long> words(String text) {
        Tokens tokens = tokenize(text);
        return IntStream.range(0, tokens.size()).mapToObj(tokens::hash).toList();
    }

    private static Tokens tokenize(String text) {
        Tokens tokens = new Tokens();
        Tokenizer.standard().tokenize(text, 0, text.length(), tokens);
        return tokens;
    }
}
