package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.parts.segmenter.GapModel;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.parts.segmenter.Words;
import org.parasift.classify.internal.text.units.Gap;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Cuts lines into pieces where the gap model predicts that a line break is missing. In
 * languages other than English, it cuts long lines at sentence punctuation instead. Owned by one thread.
 */
final class LineDivider {
    /** A line may be a flattened article if it has this many characters and makes up half of the text. */
    private static final int FLATTENED_ARTICLE = 300;

    /** A line of this length may hold several paragraphs in any text. */
    private static final int FLATTENED_PASSAGE = 1500;

    /** Attached boilerplate nearly always raises the spam probability of its line above this. */
    private static final double CERTAINLY_STORY = 0.002;

    /** Attached boilerplate is looked for only beside this many characters of other text. */
    private static final int SHORTEST_STORY = 40;

    /** The most words of boilerplate that are looked for at the start of a paragraph. */
    private static final int LONGEST_HEAD = 12;

    /** In other languages, a shorter word with a full stop may be an abbreviation or an ordinal number. */
    private static final int SHORTEST_LAST_WORD = 5;

    private final GapModel.Scorer scorer;
    private final Words words;
    private final Segmenter.Margins margins;
    private final EnglishCheck english;

    /** How closely to look at a line. */
    public enum Scope {
        /** The line stays whole. */
        NONE,
        /** The line is divided if it is long enough to hold several paragraphs. */
        FLATTENED,
        /** A shorter line is divided too, if it seems to have boilerplate attached. */
        ATTACHED;

        /** Returns the scope for an ordinary line. One that is certainly story text is not searched, which saves half the time. */
        public static Scope forSpamProbability(double probability) {
            return probability < CERTAINLY_STORY ? FLATTENED : ATTACHED;
        }
    }

    public LineDivider(GapModel gaps, Segmenter.Margins margins, EnglishCheck english) {
        this.scorer = gaps.scorer();
        this.words = scorer.words();
        this.margins = margins;
        this.english = english;
    }

    /** Divides the lines of an article, given the scope for the line with each index. */
    public DividedArticle divide(Article article, IntFunction<Scope> scopes) {
        List<Segment> pieces = new ArrayList<>(article.paragraphs().size());
        for (Paragraph line : article.paragraphs()) {
            pieces.addAll(divide(article.text(), Segment.of(line), scopes.apply(line.index())));
        }
        words.release();
        return pieces.size() == article.paragraphs().size()
                ? new DividedArticle(article, List.of())
                : new DividedArticle(article, pieces).withLittleContext();
    }

    private List<Segment> divide(String text, Segment whole, Scope scope) {
        boolean isFlattened = whole.length() >= FLATTENED_PASSAGE
                || (whole.length() >= FLATTENED_ARTICLE && 2L * whole.length() >= text.length());
        boolean mayHaveAttached = scope == Scope.ATTACHED && whole.length() > SHORTEST_STORY;
        if (scope == Scope.NONE || !(isFlattened || mayHaveAttached)) {
            return List.of(whole);
        }
        words.open(text, whole.start(), whole.end());
        // A paragraph has line breaks only if the caller wants its lines to be classified as one.
        if (words.hasLineBreak()) {
            return List.of(whole);
        }
        if (isFlattened) {
            return isOtherLanguage(text, whole)
                    ? atSentenceEnds(text, whole)
                    : atPredictedBreaks(text, whole, Segment.Kind.FLATTENED);
        }
        return hasAttachedBoilerplate(text, whole)
                ? atPredictedBreaks(text, whole, Segment.Kind.ATTACHED)
                : List.of(whole);
    }

    private boolean isOtherLanguage(String text, Segment whole) {
        char[] chars = new char[whole.length()];
        text.getChars(whole.start(), whole.end(), chars, 0);
        return english.measure(chars, 0, chars.length).isOther();
    }

    /** Looks for boilerplate after a sentence, or in the first few words. Scoring only these gaps saves time. */
    private boolean hasAttachedBoilerplate(String text, Segment line) {
        for (int word = 1; word < words.size(); word++) {
            int start = words.start(word);
            boolean mayEndHead = word <= LONGEST_HEAD && line.end() - start >= SHORTEST_STORY;
            boolean mayStartTail = words.endsSentence(word - 1) && start - line.start() >= SHORTEST_STORY;
            if ((mayEndHead || mayStartTail) && words.mayStartParagraph(word)) {
                Gap gap = scorer.before(word, false);
                boolean isEdge = (mayEndHead && gap.closes() >= margins.attached())
                        || (mayStartTail && gap.opens() >= margins.attached());
                if (isEdge && isBreak(text, word, gap)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isBreak(String text, int word, Gap gap) {
        return gap.lineBreak()
                >= (SentenceBoundaries.endsSentence(text, words.end(word - 1))
                        ? margins.sentence()
                        : margins.unpunctuated());
    }

    private List<Segment> atPredictedBreaks(String text, Segment whole, Segment.Kind kind) {
        List<Segment> pieces = new ArrayList<>();
        int start = whole.start();
        Gap before = Gap.LINE_END;
        Gap inside = Gap.NONE;
        for (int word = 1; word < words.size(); word++) {
            if (!words.mayStartParagraph(word)) {
                continue;
            }
            Gap gap = scorer.before(word, false);
            if (!isBreak(text, word, gap)) {
                inside = inside.max(gap);
                continue;
            }
            pieces.add(new Segment(whole.line(), start, words.end(word - 1), kind, before, inside, gap));
            start = words.start(word);
            before = gap;
            inside = Gap.NONE;
        }
        pieces.add(new Segment(whole.line(), start, whole.end(), kind, before, inside, Gap.LINE_END));
        return pieces.size() > 1 ? pieces : List.of(whole);
    }

    private List<Segment> atSentenceEnds(String text, Segment whole) {
        List<Segment> pieces = new ArrayList<>();
        int start = whole.start();
        for (int word = 1; word < words.size(); word++) {
            int end = words.end(word - 1);
            boolean isAbbreviation = text.charAt(end - 1) == '.' && end - words.start(word - 1) < SHORTEST_LAST_WORD;
            if (words.endsSentence(word - 1)
                    && words.mayStartParagraph(word)
                    && !words.isLowerCase(word)
                    && !isAbbreviation) {
                pieces.add(Segment.unscored(whole.line(), start, end, Segment.Kind.SENTENCE));
                start = words.start(word);
            }
        }
        pieces.add(Segment.unscored(whole.line(), start, whole.end(), Segment.Kind.SENTENCE));
        return pieces.size() > 1 ? pieces : List.of(whole);
    }
}
