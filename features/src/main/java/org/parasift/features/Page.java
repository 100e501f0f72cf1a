package org.parasift.features;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.features.cohesion.DuplicateText;
import org.parasift.features.cohesion.LexicalCohesion;
import org.parasift.features.cohesion.PassageCohesion;
import org.parasift.features.cohesion.SemanticCohesion;
import org.parasift.features.cohesion.StoryCohesion;
import org.parasift.features.text.ArticleText;
import org.parasift.features.text.ContentWords;
import org.parasift.features.text.LineCounts;
import org.parasift.features.text.LineShapes;
import org.parasift.features.text.NameIntroductions;
import org.parasift.features.text.ParagraphLayout;
import org.parasift.features.text.ShapeCounter;
import org.parasift.features.text.Vocabulary;
import org.parasift.features.text.WordTable;
import org.parasift.text.Article;
import org.parasift.token.TokenizedArticle;
import org.parasift.token.Tokenizer;

/**
 * Holds an article during feature extraction. Open the article here, then extract the features of its paragraphs.
 * Analyses of the whole article are computed on first use and cached until the next article is opened.
 *
 * <p>Reusable and not thread-safe. A reused page stops allocating.
 */
public final class Page {
    private static final int LAYOUT = 1;
    private static final int VOCABULARY = 1 << 1;
    private static final int CONTENT_WORDS = 1 << 2;
    private static final int INTRODUCTIONS = 1 << 3;
    private static final int DUPLICATES = 1 << 4;
    private static final int LEXICAL = 1 << 5;
    private static final int SEMANTIC = 1 << 6;
    private static final int PASSAGES = 1 << 7;
    private static final int SCORES = 1 << 8;

    private final ArticleText text = new ArticleText();
    private final ParagraphLayout layout = new ParagraphLayout();
    private final Vocabulary vocabulary = new Vocabulary();
    private final ShapeCounter shapeCounter = new ShapeCounter();
    private final ContentWords contentWords = new ContentWords();
    private final NameIntroductions introductions = new NameIntroductions();
    private final DuplicateText duplicates = new DuplicateText();
    private final LexicalCohesion lexicalCohesion = new LexicalCohesion();
    private final SemanticCohesion semanticCohesion = new SemanticCohesion();
    private final PassageCohesion passageCohesion = new PassageCohesion();
    private final StoryCohesion storyCohesion = new StoryCohesion();
    private final LineShapes lineShapes = new LineShapes();

    /** The analyses of this article that have been made, a bit each. */
    private int made;

    private @Nullable Object reader;
    private @Nullable WordTable lexicon;
    private @Nullable LineCounts seenLines;
    private @Nullable ArticleScores scores;

    /** Creates an empty page. */
    public Page() {}

    /**
     * Opens a tokenized article. Does nothing if the same object is already open.
     *
     * @param tokenized the article
     */
    public void open(TokenizedArticle tokenized) {
        if (!text.isOf(tokenized)) {
            text.read(tokenized);
            made = 0;
        }
    }

    /**
     * Opens an article.
     *
     * @param article the article
     * @param tokenizer the tokenizer
     */
    public void open(Article article, Tokenizer tokenizer) {
        text.read(article, tokenizer);
        made = 0;
    }

    /**
     * Opens a text as an article of one paragraph, even if it is blank.
     *
     * @param plain the text
     * @param tokenizer the tokenizer
     */
    public void open(String plain, Tokenizer tokenizer) {
        text.read(plain, tokenizer);
        made = 0;
    }

    /**
     * Opens a range of characters as an article of one paragraph.
     *
     * @param chars the characters
     * @param from the start index
     * @param to the end index, exclusive
     * @param tokenizer the tokenizer
     */
    public void open(char[] chars, int from, int to, Tokenizer tokenizer) {
        text.read(chars, from, to, tokenizer);
        made = 0;
    }

    /** {@return the number of paragraphs} */
    public int paragraphs() {
        return text.paragraphs();
    }

    /**
     * {@return the length of a paragraph in chars}
     *
     * @param paragraph the paragraph's index
     */
    public int length(int paragraph) {
        return text.length(paragraph);
    }

    /**
     * Measures the overlap in content words between each paragraph and the story. An extractor must have read the page
     * first.
     *
     * @param story whether each paragraph is confidently part of the story
     * @param shares receives the idf-weighted fraction of each paragraph's words that other story paragraphs contain
     * @param missing receives the idf of the words that none of them contains
     */
    public void compareWithStory(boolean[] story, float[] shares, float[] missing) {
        storyCohesion.find(contentWords(), paragraphs(), story, shares, missing);
    }

    /**
     * Counts, for each paragraph, the other short lines of the same shape, such as the dates of a timeline.
     *
     * @param into receives one count per paragraph
     */
    public void countLinesOfOneShape(float[] into) {
        lineShapes.count(text, into);
    }

    /** {@return the article's characters, in a buffer that may be longer and must not be modified} */
    public char[] chars() {
        return text.chars();
    }

    /** Whether an extractor was the last to call {@link #readBy}. */
    boolean isReadBy(Object extractor) {
        return reader == extractor;
    }

    /** Says which extractor reads the page from now on, and what it has learned; what depends on that is found anew. */
    void readBy(
            Object extractor,
            @Nullable WordTable newLexicon,
            @Nullable LineCounts newSeenLines,
            @Nullable ArticleScores newScores) {
        reader = extractor;
        lexicon = newLexicon;
        seenLines = newSeenLines;
        scores = newScores;
        made &= LAYOUT | VOCABULARY;
    }

    ArticleText text() {
        return text;
    }

    /** Room for counting what a paragraph looks like. */
    ShapeCounter shapeCounter() {
        return shapeCounter;
    }

    ParagraphLayout layout() {
        if (isDue(LAYOUT)) {
            layout.read(text);
        }
        return layout;
    }

    Vocabulary vocabulary() {
        if (isDue(VOCABULARY)) {
            vocabulary.read(text.tokens());
        }
        return vocabulary;
    }

    ContentWords contentWords() {
        if (isDue(CONTENT_WORDS)) {
            contentWords.read(text, layout(), vocabulary(), lexicon);
        }
        return contentWords;
    }

    NameIntroductions introductions() {
        if (isDue(INTRODUCTIONS)) {
            introductions.find(text, vocabulary(), contentWords());
        }
        return introductions;
    }

    DuplicateText duplicates() {
        if (isDue(DUPLICATES)) {
            duplicates.find(text, vocabulary(), contentWords());
        }
        return duplicates;
    }

    LexicalCohesion lexicalCohesion() {
        if (isDue(LEXICAL)) {
            lexicalCohesion.find(contentWords(), paragraphs());
        }
        return lexicalCohesion;
    }

    /** To be called only while an extractor with a lexicon reads the page. */
    SemanticCohesion semanticCohesion() {
        if (isDue(SEMANTIC)) {
            semanticCohesion.find(contentWords(), paragraphs(), Objects.requireNonNull(lexicon));
        }
        return semanticCohesion;
    }

    /** To be called only while an extractor with a lexicon reads the page. */
    PassageCohesion passageCohesion() {
        if (isDue(PASSAGES)) {
            passageCohesion.find(contentWords(), semanticCohesion(), paragraphs());
        }
        return passageCohesion;
    }

    /** To be called only while an extractor with a {@link TextScorer} reads the page. */
    ArticleScores scores() {
        ArticleScores known = Objects.requireNonNull(scores);
        if (isDue(SCORES)) {
            known.find();
        }
        return known;
    }

    /** Lines that were seen elsewhere; to be called only while an extractor with a {@link LineMemory} reads the page. */
    LineCounts seenLines() {
        return Objects.requireNonNull(seenLines);
    }

    /** Whether an analysis has yet to be made; from now on it counts as made. */
    private boolean isDue(int analysis) {
        boolean due = (made & analysis) == 0;
        made |= analysis;
        return due;
    }
}
