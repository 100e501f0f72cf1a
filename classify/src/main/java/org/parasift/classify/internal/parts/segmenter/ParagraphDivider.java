package org.parasift.classify.internal.parts.segmenter;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.text.units.Gap;
import org.parasift.classify.internal.text.units.Segment;

/**
 * Cuts a paragraph into segments where the gap model predicts that a line break is missing. Owned by one thread.
 *
 * <p>A cut inside quoted speech needs a very likely line break, which has a probability of at least 0.88 with the
 * built-in settings. A gap is not doubtful if it has such a line break, lies between two sentences, or borders on a
 * headline in capitals.
 */
public final class ParagraphDivider {
    /** A paragraph may be a whole article if it has this many characters and makes up half of the text. */
    public static final int MERGED_ARTICLE = 300;

    /** A paragraph of this length may hold several in any text. */
    private static final int MERGED_PARAGRAPHS = 1500;

    /** Attached boilerplate is looked for only beside this many characters of other text. */
    private static final int SHORTEST_STORY = 40;

    /** The most words of boilerplate that are looked for at the start of a paragraph. */
    private static final int LONGEST_HEAD = 12;

    /** In other languages, a shorter word with a full stop may be an abbreviation or an ordinal number. */
    private static final int SHORTEST_LAST_WORD = 5;

    /** A segment of this length is cut before its last sentence, at a gap that misses the margin by {@link #UNLIKELY_BREAK}. */
    private static final int LONG_SEGMENT = 150;

    private static final double UNLIKELY_BREAK = 2;

    private final GapModel.Scorer scorer;
    private final Words words;
    private final Segmenter.Margins margins;
    private final EnglishCheck english;
    private final @Nullable GapScreen screen;

    /** The gap before a word that could start a paragraph. */
    private record Candidate(int word, Gap gap) {}

    /** Creates a divider. If it {@code screens}, it scores only the paragraphs that pass a {@link GapScreen}. */
    public ParagraphDivider(GapModel gaps, Segmenter.Margins margins, EnglishCheck english, boolean screens) {
        this.screen = screens ? new GapScreen(gaps, margins, LONGEST_HEAD, MERGED_PARAGRAPHS) : null;
        this.scorer = gaps.scorer();
        this.words = scorer.words();
        this.margins = margins;
        this.english = english;
    }

    /** Returns the segments of a paragraph's text, or only {@code whole}. */
    public List<Segment> divide(String text, Segment whole, long articleLength, Cuts cuts) {
        boolean isLong = isLong(text, articleLength);
        if (text.length() <= SHORTEST_STORY || (screen != null && !isLong && !screen.mayNeedDivision(text))) {
            return List.of(whole);
        }
        if (hasLineBreak(text)) {
            return List.of(whole);
        }
        words.open(text, 0, text.length());
        List<Segment> segments = List.of(whole);
        if (isLong || (text.length() >= MERGED_ARTICLE && hasGluedSentences())) {
            segments = cut(text, whole, isOtherLanguage(text) ? Segment.Kind.SENTENCE : Segment.Kind.FLATTENED, cuts);
        } else if (hasAttachedBoilerplate(text) && !isOtherLanguage(text)) {
            segments = cut(text, whole, Segment.Kind.ATTACHED, cuts);
        }
        words.release();
        return segments;
    }

    /** Divides a paragraph's segments further, so that each {@linkplain CapitalRuns headline in capitals} is one. */
    public List<Segment> separateCapitals(String text, List<Segment> segments, long articleLength, Cuts cuts) {
        Segment.Kind kind = segments.getFirst().kind();
        boolean isUncut = kind == Segment.Kind.LINE && isLong(text, articleLength) && !hasLineBreak(text);
        if (kind != Segment.Kind.FLATTENED && !isUncut) {
            return segments;
        }
        List<CapitalRuns.Run> runs = CapitalRuns.find(text);
        if (runs.isEmpty() || (isUncut && isOtherLanguage(text))) {
            return segments;
        }
        return CapitalSegments.of(text, segments, runs, cuts);
    }

    /** A paragraph has line breaks only if the caller wants its lines to be classified as one. */
    private static boolean hasLineBreak(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }

    /** Tests whether the length alone suggests that a text holds several paragraphs. */
    private static boolean isLong(String text, long articleLength) {
        return text.length() >= MERGED_PARAGRAPHS
                || (text.length() >= MERGED_ARTICLE && 2L * text.length() >= articleLength);
    }

    /** Tests for two sentences without a space between them, as in {@code said.The}. */
    private boolean hasGluedSentences() {
        return words.unusualSpacing() == 0;
    }

    private boolean isOtherLanguage(String text) {
        return english.measure(text.toCharArray(), 0, text.length()).isOther();
    }

    /** Looks for boilerplate after a sentence, or in the first few words. Scoring only these gaps saves time. */
    private boolean hasAttachedBoilerplate(String text) {
        for (int word = 1; word < words.size(); word++) {
            int start = words.start(word);
            boolean mayEndHead = word <= LONGEST_HEAD && text.length() - start >= SHORTEST_STORY;
            boolean mayStartTail = start >= SHORTEST_STORY && words.endsSentence(word - 1);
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
        boolean endsSentence = SentenceBoundaries.endsSentence(text, words.end(word - 1));
        return gap.lineBreak() >= (endsSentence ? margins.sentence() : margins.unpunctuated());
    }

    private List<Segment> cut(String text, Segment whole, Segment.Kind kind, Cuts cuts) {
        boolean otherLanguage = kind == Segment.Kind.SENTENCE;
        List<Candidate> candidates = new ArrayList<>();
        for (int word = 1; word < words.size(); word++) {
            if (words.mayStartParagraph(word) && !isInsideMarks(text, word)) {
                candidates.add(new Candidate(word, scorer.before(word, otherLanguage)));
            }
        }
        BitSet selected = select(text, candidates, otherLanguage, cuts);
        if (selected.isEmpty()) {
            return List.of(whole);
        }
        List<Segment> segments = new ArrayList<>();
        int start = 0;
        Gap before = Gap.LINE_END;
        Gap inside = Gap.NONE;
        for (int i = 0; i < candidates.size(); i++) {
            int word = candidates.get(i).word;
            Gap gap = candidates.get(i).gap;
            if (selected.get(i)) {
                segments.add(new Segment(whole.line(), start, words.end(word - 1), kind, before, inside, gap));
                start = words.start(word);
                before = gap;
                inside = Gap.NONE;
            } else {
                inside = inside.max(gap);
            }
        }
        segments.add(new Segment(whole.line(), start, text.length(), kind, before, inside, Gap.LINE_END));
        return List.copyOf(segments);
    }

    /** Returns the indexes of the candidates at which to cut. */
    private BitSet select(String text, List<Candidate> candidates, boolean otherLanguage, Cuts cuts) {
        BitSet selected = new BitSet();
        int first = 0;
        int start = 0;
        for (int i = 0; i <= candidates.size(); i++) {
            boolean isLast = i == candidates.size();
            if (!isLast && !isCut(text, candidates.get(i), otherLanguage, cuts)) {
                continue;
            }
            int end = isLast ? text.length() : words.end(candidates.get(i).word - 1);
            if (end - start >= LONG_SEGMENT && SentenceBoundaries.isTerminated(text, end)) {
                int sentence = likelySentenceStart(candidates.subList(first, i), start, end, cuts);
                if (sentence >= 0) {
                    selected.set(first + sentence);
                }
            }
            if (!isLast) {
                selected.set(i);
                first = i + 1;
                start = words.start(candidates.get(i).word);
            }
        }
        return selected;
    }

    private boolean isCut(String text, Candidate candidate, boolean otherLanguage, Cuts cuts) {
        int word = candidate.word;
        int end = words.end(word - 1);
        int nextStart = words.start(word);
        return (isBreak(text, word, candidate.gap) || (otherLanguage && startsSentence(text, word)))
                && (candidate.gap.lineBreak() >= margins.removal()
                        || !SentenceBoundaries.isInSpeech(text, end, nextStart))
                && cuts.allows(end, nextStart);
    }

    /**
     * A long segment may be a menu that runs into a sentence. Returns the index of the best gap before that sentence, or -1.
     * Both parts are then scored, but removed only together.
     */
    private int likelySentenceStart(List<Candidate> inside, int start, int end, Cuts cuts) {
        int best = -1;
        double greatest = margins.unpunctuated() - UNLIKELY_BREAK;
        for (int i = 0; i < inside.size(); i++) {
            int word = inside.get(i).word;
            int at = words.start(word);
            if (inside.get(i).gap.lineBreak() >= greatest
                    && at - start >= SHORTEST_STORY
                    && end - at >= SHORTEST_STORY
                    && !words.endsSentence(word - 1)
                    && cuts.allows(words.end(word - 1), at)) {
                best = i;
                greatest = inside.get(i).gap.lineBreak();
            }
        }
        return best;
    }

    /** Tests for the gap after an opening quotation mark or before a closing one, where French has a space. */
    private boolean isInsideMarks(String text, int word) {
        char before = text.charAt(words.end(word - 1) - 1);
        char after = text.charAt(words.start(word));
        boolean isAlone = words.end(word) == words.start(word) + 1;
        boolean isAfterLoneMark = words.end(word - 1) == words.start(word - 1) + 1;
        return (isAfterLoneMark && (before == '“' || before == '«'))
                || after == '”'
                || (isAlone && after != '•' && words.spacesBefore(word) == 0);
    }

    private boolean startsSentence(String text, int word) {
        int end = words.end(word - 1);
        boolean isAbbreviation = text.charAt(end - 1) == '.' && end - words.start(word - 1) < SHORTEST_LAST_WORD;
        return words.endsSentence(word - 1) && !words.isLowerCase(word) && !isAbbreviation;
    }

    /** Returns whether the gap between two segments of a text may lie inside a sentence. */
    public boolean isDoubtfulGap(String text, Segment first, Segment second) {
        return first.after().lineBreak() < margins.removal()
                && !SentenceBoundaries.isBetweenSentences(text, first.end(), second.start());
    }
}
