package org.parasift.features.internal.page;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.cohesion.DuplicateText;
import org.parasift.features.internal.cohesion.LexicalCohesion;
import org.parasift.features.internal.cohesion.PassageCohesion;
import org.parasift.features.internal.cohesion.SemanticCohesion;
import org.parasift.features.internal.cohesion.StoryCohesion;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.features.internal.learned.TextScorer;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.ContentWords;
import org.parasift.features.internal.text.LineCounts;
import org.parasift.features.internal.text.LineShapes;
import org.parasift.features.internal.text.NameIntroductions;
import org.parasift.features.internal.text.ParagraphLayout;
import org.parasift.features.internal.text.ShapeCounter;
import org.parasift.features.internal.text.Vocabulary;
import org.parasift.features.internal.text.WordTable;
import org.parasift.features.internal.vectors.VectorSum;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/**
 * Holds an article during feature extraction. Open the article here, then extract the features of its paragraphs.
 * Analyses of the whole article are computed on first use and cached until the next article is opened.
 *
 * <p>Reusable and not thread-safe. A reused page stops allocating.
 */
public final class AnalyzedPage {
    /*
     * Analyses run through the one call in require(), which has too many targets for the JIT compiler to inline. With direct
     * calls, it compiles each analysis again into every feature family that may trigger it.
     */
    private enum Analysis {
        TOKENS,
        ENTRIES,
        LAYOUT,
        VOCABULARY,
        CONTENT_WORDS,
        INTRODUCTIONS,
        DUPLICATES,
        LEXICAL,
        SEMANTIC,
        PASSAGES,
        SCORES
    }

    /** Holds the analyses that only dense features need. The network and bags of words do without them. */
    private static final class DenseAnalyses {
        final ParagraphLayout layout = new ParagraphLayout();
        final ShapeCounter shapeCounter = new ShapeCounter();
        final ContentWords contentWords = new ContentWords();
        final NameIntroductions introductions = new NameIntroductions();
        final DuplicateText duplicates = new DuplicateText();
        final LexicalCohesion lexicalCohesion = new LexicalCohesion();
        final SemanticCohesion semanticCohesion = new SemanticCohesion();
        final PassageCohesion passageCohesion = new PassageCohesion();
        final StoryCohesion storyCohesion = new StoryCohesion();
        final LineShapes lineShapes = new LineShapes();
    }

    private final Runnable[] analyses =
            Stream.of(Analysis.values()).map(this::task).toArray(Runnable[]::new);
    private final ArticleText text = new ArticleText();
    private final ArticleEntries entries = new ArticleEntries(text);
    private final Vocabulary vocabulary = new Vocabulary();

    /** Has a bit for each analysis that is up to date. */
    private int made;

    private Tokenizer tokenizer = Tokenizer.standard();
    private Map<String, String> cells = Map.of();
    private @Nullable KeyTable stopWords;
    private @Nullable DenseAnalyses dense;
    private @Nullable VectorSum vectorSum;
    private @Nullable Object reader;
    private @Nullable WordTable lexicon;
    private @Nullable LineCounts seenLines;
    private @Nullable ArticleScores scores;

    /** Creates an empty page. */
    public AnalyzedPage() {}

    /**
     * Opens an article.
     *
     * @param article the article
     * @param tokenizer the tokenizer
     */
    public void open(Article article, Tokenizer tokenizer) {
        text.copy(article);
        reset(tokenizer);
    }

    /**
     * Opens a text as an article of one paragraph, even if it is blank.
     *
     * @param plain the text
     * @param tokenizer the tokenizer
     */
    public void open(String plain, Tokenizer tokenizer) {
        text.copy(plain);
        reset(tokenizer);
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
        text.copy(chars, from, to);
        reset(tokenizer);
    }

    private void reset(Tokenizer newTokenizer) {
        tokenizer = newTokenizer;
        cells = Map.of();
        made = 0;
    }

    /** Sets the cells of the open text's feature columns, by name. Opening another text clears them. */
    public void setCells(Map<String, String> newCells) {
        cells = newCells;
    }

    /** Returns the cells of the feature columns, which may be none. */
    public Map<String, String> cells() {
        return cells;
    }

    /** Leaves the words with some hashes out of the tokens, until this is called again. Null leaves none out. */
    @SuppressWarnings("ReferenceEquality") // each extractor has one table
    public void skip(@Nullable KeyTable hashes) {
        if (hashes != stopWords) {
            stopWords = hashes;
            made = 0;
        }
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
     * {@return the normalized text of a paragraph}
     *
     * @param paragraph the paragraph's index
     */
    public String paragraphText(int paragraph) {
        return new String(text.chars(), text.start(paragraph), text.length(paragraph));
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
        dense().storyCohesion.find(contentWords(), paragraphs(), story, shares, missing);
    }

    /**
     * Counts, for each paragraph, the other short lines of the same shape, such as the dates of a timeline.
     *
     * @param into receives one count per paragraph
     */
    public void countLinesOfOneShape(float[] into) {
        dense().lineShapes.count(text(), into);
    }

    /** {@return the article's characters, in a buffer that may be longer and must not be modified} */
    public char[] chars() {
        return text.chars();
    }

    /** {@return the tokens with what is known about their words} */
    public ArticleEntries entries() {
        require(Analysis.ENTRIES);
        return entries;
    }

    /** Returns whether an extractor was the last to call {@link #readBy}. */
    @SuppressWarnings("ReferenceEquality") // equal extractors may have different tables
    public boolean isReadBy(Object extractor) {
        return reader == extractor;
    }

    /** Attaches an extractor and its learned tables, and discards the analyses that depend on them. */
    public void readBy(
            Object extractor,
            @Nullable WordTable newLexicon,
            @Nullable LineCounts newSeenLines,
            @Nullable ArticleScores newScores) {
        reader = extractor;
        lexicon = newLexicon;
        seenLines = newSeenLines;
        scores = newScores;
        made &= (1 << Analysis.CONTENT_WORDS.ordinal()) - 1; // the earlier analyses need no tables
    }

    public ArticleText text() {
        require(Analysis.TOKENS);
        return text;
    }

    public VectorSum vectorSum() {
        if (vectorSum == null) {
            vectorSum = new VectorSum();
        }
        return vectorSum;
    }

    public ShapeCounter shapeCounter() {
        return dense().shapeCounter;
    }

    public ParagraphLayout layout() {
        require(Analysis.LAYOUT);
        return dense().layout;
    }

    public Vocabulary vocabulary() {
        require(Analysis.VOCABULARY);
        return vocabulary;
    }

    public ContentWords contentWords() {
        require(Analysis.CONTENT_WORDS);
        return dense().contentWords;
    }

    public NameIntroductions introductions() {
        require(Analysis.INTRODUCTIONS);
        return dense().introductions;
    }

    public DuplicateText duplicates() {
        require(Analysis.DUPLICATES);
        return dense().duplicates;
    }

    public LexicalCohesion lexicalCohesion() {
        require(Analysis.LEXICAL);
        return dense().lexicalCohesion;
    }

    /** Requires an attached extractor with a lexicon. */
    public SemanticCohesion semanticCohesion() {
        require(Analysis.SEMANTIC);
        return dense().semanticCohesion;
    }

    /** Requires an attached extractor with a lexicon. */
    public PassageCohesion passageCohesion() {
        require(Analysis.PASSAGES);
        return dense().passageCohesion;
    }

    /** Requires an attached extractor with a {@link TextScorer}. */
    public ArticleScores scores() {
        require(Analysis.SCORES);
        return Objects.requireNonNull(scores);
    }

    /** Returns the lines seen in other articles. Requires an attached extractor with a {@link LineMemory}. */
    public LineCounts seenLines() {
        return Objects.requireNonNull(seenLines);
    }

    private DenseAnalyses dense() {
        if (dense == null) {
            dense = new DenseAnalyses();
        }
        return dense;
    }

    /** Runs an analysis unless it is up to date. */
    private void require(Analysis analysis) {
        int bit = 1 << analysis.ordinal();
        if ((made & bit) == 0) {
            made |= bit;
            analyses[analysis.ordinal()].run();
        }
    }

    private void tokenize() {
        if (stopWords == null) {
            text.tokenize(tokenizer);
        } else {
            text.tokenizeWithout(tokenizer, stopWords);
        }
    }

    private Runnable task(Analysis analysis) {
        return switch (analysis) {
            case TOKENS -> this::tokenize;
            case ENTRIES -> () -> entries.read(text().tokens(), tokenizer);
            case LAYOUT -> () -> dense().layout.read(text());
            case VOCABULARY -> () -> vocabulary.read(text().tokens());
            case CONTENT_WORDS -> () -> dense().contentWords.read(text(), layout(), vocabulary(), lexicon);
            case INTRODUCTIONS -> () -> dense().introductions.find(text(), vocabulary(), contentWords());
            case DUPLICATES -> () -> dense().duplicates.find(text(), vocabulary(), contentWords());
            case LEXICAL -> () -> dense().lexicalCohesion.find(contentWords(), paragraphs());
            case SEMANTIC ->
                () -> dense().semanticCohesion.find(contentWords(), paragraphs(), Objects.requireNonNull(lexicon));
            case PASSAGES -> () -> dense().passageCohesion.find(contentWords(), semanticCohesion(), paragraphs());
            case SCORES -> () -> Objects.requireNonNull(scores).find();
        };
    }
}
