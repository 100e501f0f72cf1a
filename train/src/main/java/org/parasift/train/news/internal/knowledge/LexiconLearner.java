package org.parasift.train.news.internal.knowledge;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.parasift.features.Lexicon;
import org.parasift.features.Stems;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.TokenizedArticle;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.Prose;

/**
 * Learns a {@link Lexicon}, the idf and a vector for each content word, from unlabelled articles. The vectors are the
 * truncated SVD of a {@link PmiMatrix}, with each dimension weighted by the square root of its singular value (Levy,
 * Goldberg and Dagan 2015). They are scaled to the word's idf and refined by {@link ContrastiveTuning}.
 */
public final class LexiconLearner {
    /** Shorter paragraphs say too little about their article. */
    private static final int PROSE_WORDS = 8;

    private LexiconLearner() {}

    /** Learns up to {@code words} frequent words. Small data gives fewer dimensions, and 0 dimensions gives no vectors. */
    public static Lexicon learn(
            List<Article> articles,
            Tokenizer tokenizer,
            int words,
            int dimensions,
            int epochs,
            Settings settings,
            long seed) {
        int minArticles = settings.integer("word-vectors.min-articles");
        Map<Long, Integer> frequency = new HashMap<>();
        for (Article article : articles) {
            contentWords(article, tokenizer).forEach(word -> frequency.merge(word, 1, Integer::sum));
        }
        long[] keys = frequency.entrySet().stream()
                .filter(entry -> entry.getValue() >= minArticles)
                .sorted(Map.Entry.<Long, Integer>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .limit(words)
                .mapToLong(Map.Entry::getKey)
                .sorted()
                .toArray();
        List<int[][]> prose = articles.stream()
                .map(article -> prose(article, tokenizer, keys))
                .filter(paragraphs -> paragraphs.length > 0)
                .toList();
        int documents = articles.size();
        float[] idf = new float[keys.length];
        for (int i = 0; i < keys.length; i++) {
            idf[i] = (float) StrictMath.log((documents + 1.0) / (frequency.getOrDefault(keys[i], 0) + 1.0));
        }
        float unknown = (float) StrictMath.log((documents + 1.0) / minArticles);
        // Few articles or words span few dimensions; what is beyond them would be noise.
        int some = Math.min(dimensions, Math.min(prose.size(), keys.length) / 2 - SparseMatrix.SPARE);
        if (some <= 0) {
            return Lexicon.learned(unknown, keys, idf, new float[0][]);
        }
        float[][] vectors = PmiMatrix.of(prose, keys.length, settings).columnVectors(some, seed);
        for (int word = 0; word < keys.length; word++) {
            stretch(vectors[word], idf[word]);
        }
        ContrastiveTuning.tune(prose, vectors, epochs, settings, seed);
        return Lexicon.learned(unknown, keys, idf, vectors);
    }

    /** Scales a non-zero vector to a length. */
    private static void stretch(float[] vector, float length) {
        double square = 0;
        for (float number : vector) {
            square += number * number;
        }
        for (int d = 0; d < vector.length && square > 0; d++) {
            vector[d] *= (float) (length / Math.sqrt(square));
        }
    }

    /** The known words of each prose paragraph that has any, as indices of the keys. */
    private static int[][] prose(Article article, Tokenizer tokenizer, long[] keys) {
        char[] text = article.text().toCharArray();
        Tokens tokens = TokenizedArticle.of(article, tokenizer).tokens();
        List<int[]> prose = new ArrayList<>();
        int token = 0;
        for (Paragraph paragraph : article.paragraphs()) {
            int first = token;
            while (token < tokens.size() && tokens.start(token) < paragraph.end()) {
                token++;
            }
            int[] words = IntStream.range(first, token)
                    .map(i -> Arrays.binarySearch(keys, Stems.key(text, tokens, i)))
                    .filter(word -> word >= 0)
                    .toArray();
            if (words.length > 0 && Prose.isProse(article.text(paragraph), PROSE_WORDS)) {
                prose.add(words);
            }
        }
        return prose.toArray(int[][]::new);
    }

    /** Returns the distinct content words of an article. */
    private static LongStream contentWords(Article article, Tokenizer tokenizer) {
        char[] text = article.text().toCharArray();
        Tokens tokens = TokenizedArticle.of(article, tokenizer).tokens();
        return IntStream.range(0, tokens.size())
                .mapToLong(i -> Stems.key(text, tokens, i))
                .filter(key -> key != 0)
                .distinct();
    }
}
