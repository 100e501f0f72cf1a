package org.parasift.features.internal.text;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Holds an article's characters, tokens and paragraph boundaries in flat arrays. Reusable and not thread-safe. A reused
 * instance stops allocating.
 */
public final class ArticleText {
    private char[] chars = new char[4096];
    private int length;
    private int paragraphs;
    private int[] start = new int[64];
    private int[] end = new int[64];
    private int[] block = new int[64];
    /** The first token of each paragraph, followed by the total number of tokens. */
    private int[] firstToken = new int[65];

    private final Tokens tokens = new Tokens();
    private @Nullable Tokens unfiltered;

    /** Copies and tokenizes an article. */
    public void read(Article article, Tokenizer tokenizer) {
        copy(article);
        tokenize(tokenizer);
    }

    /** Copies and tokenizes a text as an article of one paragraph, even if it is blank. */
    public void read(String plain, Tokenizer tokenizer) {
        copy(plain);
        tokenize(tokenizer);
    }

    /** Copies and tokenizes a range of characters as an article of one paragraph. */
    public void read(char[] plain, int from, int to, Tokenizer tokenizer) {
        copy(plain, from, to);
        tokenize(tokenizer);
    }

    /** Copies a text as an article of one paragraph, without tokenizing it. */
    public void copy(String plain) {
        reserve(plain.length(), 1);
        plain.getChars(0, length, chars, 0);
        setParagraph(0, 0, length, 0);
    }

    /** Copies a range of characters as an article of one paragraph, without tokenizing it. */
    public void copy(char[] plain, int from, int to) {
        reserve(to - from, 1);
        System.arraycopy(plain, from, chars, 0, length);
        setParagraph(0, 0, length, 0);
    }

    /** Returns the normalized characters, which may have padding after each paragraph. Do not modify them. */
    public char[] chars() {
        return chars;
    }

    public int paragraphs() {
        return paragraphs;
    }

    /** Returns the start of a paragraph in {@link #chars()}. */
    public int start(int paragraph) {
        return start[paragraph];
    }

    /** Returns the end of a paragraph, exclusive. */
    public int end(int paragraph) {
        return end[paragraph];
    }

    public int length(int paragraph) {
        return end[paragraph] - start[paragraph];
    }

    /** Returns the index of a paragraph's block. Blocks are separated by blank lines. */
    public int block(int paragraph) {
        return block[paragraph];
    }

    public Tokens tokens() {
        return tokens;
    }

    /** Returns the index of a paragraph's first token in {@link #tokens()}. */
    public int firstToken(int paragraph) {
        return firstToken[paragraph];
    }

    /** Returns the index after a paragraph's last token. */
    public int endToken(int paragraph) {
        return firstToken[paragraph + 1];
    }

    /** Copies an article without tokenizing it. */
    public void copy(Article article) {
        reserve(article.text().length(), article.paragraphs().size());
        article.text().getChars(0, length, chars, 0);
        for (int p = 0; p < paragraphs; p++) {
            Paragraph paragraph = article.paragraphs().get(p);
            setParagraph(p, paragraph.start(), paragraph.end(), paragraph.block());
        }
    }

    /** Normalizes the paragraph, so that invisible characters and the encoding of accents do not affect features. */
    private void setParagraph(int p, int newStart, int newEnd, int newBlock) {
        start[p] = newStart;
        end[p] = Tokenizer.normalize(chars, newStart, newEnd);
        if (end[p] < newEnd) {
            // A joiner beside a soft hyphen goes only now. Words with one hash must also have the same characters.
            end[p] = Tokenizer.normalize(chars, newStart, end[p]);
        }
        Arrays.fill(chars, end[p], newEnd, ' ');
        block[p] = newBlock;
    }

    /** Tokenizes the text that was copied last. */
    public void tokenize(Tokenizer tokenizer) {
        tokens.clear();
        for (int p = 0; p < paragraphs; p++) {
            firstToken[p] = tokens.size();
            tokenizer.tokenize(chars, start[p], end[p], tokens);
        }
        firstToken[paragraphs] = tokens.size();
    }

    /** Tokenizes the text that was copied last, without the tokens that have one of some hashes. */
    public void tokenizeWithout(Tokenizer tokenizer, KeyTable skipped) {
        if (unfiltered == null) {
            unfiltered = new Tokens();
        }
        tokens.clear();
        for (int p = 0; p < paragraphs; p++) {
            firstToken[p] = tokens.size();
            unfiltered.clear();
            tokenizer.tokenize(chars, start[p], end[p], unfiltered);
            int from = start[p];
            for (int i = 0; i < unfiltered.size(); i++) {
                if (skipped.row(unfiltered.hash(i)) >= 0) {
                    tokenizer.tokenize(chars, from, unfiltered.start(i), tokens);
                    from = unfiltered.end(i);
                }
            }
            tokenizer.tokenize(chars, from, end[p], tokens);
        }
        firstToken[paragraphs] = tokens.size();
    }

    private void reserve(int newLength, int newParagraphs) {
        length = newLength;
        if (chars.length < length) {
            chars = new char[Math.max(length, 2 * chars.length)];
        }
        paragraphs = newParagraphs;
        start = Buffers.fit(start, paragraphs);
        end = Buffers.fit(end, paragraphs);
        block = Buffers.fit(block, paragraphs);
        firstToken = Buffers.fit(firstToken, paragraphs + 1);
    }
}
