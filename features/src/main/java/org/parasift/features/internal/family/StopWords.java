package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.text.WordLists;
import org.parasift.token.Token;
import org.parasift.token.Tokenizer;

/**
 * Words that the other families skip. A word pair joins the words on both sides of a skipped one.
 *
 * @param words the folded words, sorted
 */
public record StopWords(List<String> words) implements FeatureFamily {
    /** Folds and sorts the words. Throws {@link IllegalArgumentException} if there is none. */
    public StopWords {
        words = words.stream().map(Tokenizer::fold).distinct().sorted().toList();
        if (words.isEmpty()) {
            throw new IllegalArgumentException("no stop words (expected words=… or list=english)");
        }
    }

    /** Returns the common English words that {@code list=english} names. */
    public static StopWords english() {
        return new StopWords(WordLists.stopWords());
    }

    @Override
    public String line() {
        return "stop words=" + String.join(",", words);
    }

    @Override
    public boolean usesContext() {
        return false;
    }

    /**
     * Returns the hashes of the words' tokens.
     *
     * @throws IllegalArgumentException if a word is not exactly one token, and so could never match
     */
    public KeyTable hashes(Tokenizer tokenizer) {
        return KeyTable.of(words.stream()
                .mapToLong(word -> Tokenizer.hash(token(word, tokenizer)))
                .distinct()
                .toArray());
    }

    private static String token(String word, Tokenizer tokenizer) {
        List<String> tokens = tokenizer.tokenize(word).stream().map(Token::text).toList();
        if (tokens.size() != 1) {
            throw new IllegalArgumentException(
                    "stop word '" + word + "' (expected one token, but the tokenizer finds " + tokens + ")");
        }
        return tokens.getFirst();
    }
}
