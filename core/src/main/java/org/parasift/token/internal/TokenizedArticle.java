package org.parasift.token.internal;

import java.util.Arrays;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * An article with the tokens of all its paragraphs. Each paragraph gets the tokens it would get on its own, although
 * paragraphs separated only by whitespace are scanned in one pass.
 *
 * <p>A safely published instance can be read from any thread while no thread modifies {@link #tokens}. To avoid
 * allocation, a single thread can {@link #fill} it with the next article, which invalidates everything read from it
 * before.
 */
public final class TokenizedArticle {
    private static final Article NONE = new Article("", "", List.of());

    private Article article = NONE;
    private Tokenizer tokenizer = Tokenizer.standard();
    private final Tokens tokens = new Tokens();
    private int[] first = new int[64];

    /** Creates an empty instance for use with {@link #fill}. */
    public TokenizedArticle() {}

    /**
     * Tokenizes every paragraph of an article.
     *
     * @param article the article
     * @param tokenizer the tokenizer
     * @return a new instance
     */
    public static TokenizedArticle of(Article article, Tokenizer tokenizer) {
        TokenizedArticle tokenized = new TokenizedArticle();
        tokenized.fill(article, tokenizer);
        return tokenized;
    }

    /**
     * Replaces the contents with the tokens of another article. Nothing is allocated once the buffers are large enough.
     *
     * @param newArticle the article
     * @param newTokenizer the tokenizer
     */
    public void fill(Article newArticle, Tokenizer newTokenizer) {
        article = newArticle;
        tokenizer = newTokenizer;
        tokens.clear();
        List<Paragraph> paragraphs = newArticle.paragraphs();
        int count = paragraphs.size();
        if (first.length <= count) {
            first = Arrays.copyOf(first, Math.max(count + 1, first.length * 2));
        }
        String text = newArticle.text();
        for (int p = 0; p < count; ) {
            int next = p + 1;
            while (next < count && isPartedByWhiteSpace(text, paragraphs.get(next - 1), paragraphs.get(next))) {
                next++;
            }
            int row = tokens.size();
            tokenizer.tokenize(
                    text, paragraphs.get(p).start(), paragraphs.get(next - 1).end(), tokens);
            for (; p < next; p++) {
                while (row < tokens.size()
                        && tokens.start(row) < paragraphs.get(p).start()) {
                    row++;
                }
                first[p] = row;
            }
        }
        first[count] = tokens.size();
    }

    /**
     * Tests whether scanning two paragraphs together gives the same word boundaries as scanning each alone. The first
     * must be followed by a line break or space. The second must follow a line break, or follow a space and start with an
     * ASCII letter or digit, which never joins a space.
     */
    private static boolean isPartedByWhiteSpace(String text, Paragraph before, Paragraph behind) {
        int end = before.end();
        int start = behind.start();
        if (end == start) {
            return false;
        }
        for (int i = end; i < start; i++) {
            if (text.charAt(i) > ' ') {
                return false;
            }
        }
        char last = text.charAt(start - 1);
        char next = text.charAt(start);
        return last == '\n' || last == '\r' || (last == ' ' && next < 0x80 && Character.isLetterOrDigit(next));
    }

    /** {@return the article} */
    public Article article() {
        return article;
    }

    /** {@return the tokenizer that produced the tokens} */
    public Tokenizer tokenizer() {
        return tokenizer;
    }

    /** {@return the tokens of all paragraphs in order, with offsets into the article's text} */
    public Tokens tokens() {
        return tokens;
    }

    /**
     * {@return the index in {@link #tokens} of a paragraph's first token}
     *
     * @param paragraph the index of the paragraph
     */
    public int first(int paragraph) {
        return first[paragraph];
    }

    /**
     * {@return the index in {@link #tokens} after a paragraph's last token}
     *
     * @param paragraph the index of the paragraph
     */
    public int end(int paragraph) {
        return first[paragraph + 1];
    }
}
