package org.parasift.classify;

import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.classify.internal.text.SentenceEnds;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.Page;

/** Scores the sentences of a paragraph separately, so that attached boilerplate does not hide a story sentence. Owned by one thread. */
final class SentenceScores {
    /** The number of values that {@link #fill} writes. */
    static final int COLUMNS = 6;

    /** Stands for the score of a sentence or neighbour that does not exist. */
    static final float NONE = 12;

    private static final int SHORTEST = 12;
    private static final int PROSE = 60;
    private static final int MOST_SENTENCES = 24;

    /** The score of an unmistakable prompt such as "Subscribe now." */
    private static final float BLATANT = 4;

    /** A sentence whose three scores add up to less than this is story text whatever surrounds it. */
    private static final float CLEAR_STORY = -4;

    private static final int LAST_CUT = 300;
    private static final int SHORTEST_UNSEPARATED = 25;
    private static final int MOST_CUTS = 12;

    /** A capital letter after one of these words continues a sentence. */
    private static final Set<String> CONTINUING =
            Set.of("a an the of in on at to for from by with and or as is was about our that its his her their"
                    .split(" ", -1));

    private static final Pattern FINITE_VERB = Pattern.compile(
            " (?:[a-z]{2,30}ed|said|says|told|is|are|was|were|has|have|had|will|would|could|did|met|took|left|began|held|sent|made) ");

    /** Marks text that is more probably a teaser or a label than a sentence that lost its period. */
    private static final Pattern LABELLED = Pattern.compile("[:?]|[A-Z] [A-Z]{4}");

    private final int spamColumn;
    private final int pageColumn;
    private final int noticeColumn;
    private final Page sentence = new Page();
    private final float[] row;

    /** The scores of the text that was scored last. */
    private float spam;

    private float page;
    private float notice;

    /** Takes the positions of three text scores among {@code columns} first-stage columns. */
    SentenceScores(int spamColumn, int pageColumn, int noticeColumn, int columns) {
        this.spamColumn = spamColumn;
        this.pageColumn = pageColumn;
        this.noticeColumn = noticeColumn;
        this.row = new float[columns];
    }

    /**
     * Writes the number of sentences, three scores and the length of the most story-like one, and the highest spam score.
     *
     * @param start where the text begins after a timestamp, or 0
     * @param split false to treat the text as one sentence
     * @param into a row that starts with the paragraph's first-stage values
     * @return the most story-like sentence if the paragraph also has boilerplate wording, or an empty string
     */
    String fill(FeatureExtractor extractor, String text, int start, boolean split, float[] into, int at) {
        Arrays.fill(into, at + 1, at + 4, NONE);
        into[at + 5] = -NONE;
        int from = start;
        int best = 0;
        boolean opensAsNotice = false;
        float worst = -NONE;
        while (from < text.length() && into[at] < MOST_SENTENCES) {
            int end = split ? SentenceEnds.next(text, from) : text.length();
            if (end - from < text.length()) {
                score(extractor, text.substring(from, end));
            } else {
                read(into);
            }
            opensAsNotice |=
                    from == start && !isStory(spam + page, notice, true) && (spam < BLATANT || end - from > PROSE);
            worst = Math.max(worst, Math.max(spam, page));
            into[at]++;
            if (end - from >= SHORTEST
                    && SentenceEnds.isTerminated(text, end)
                    && spam + page < into[at + 1] + into[at + 2]) {
                into[at + 1] = spam;
                into[at + 2] = page;
                into[at + 3] = notice;
                into[at + 4] = end - from;
                best = from;
            }
            into[at + 5] = Math.max(into[at + 5], spam);
            from = text.startsWith(" ", end) ? end + 1 : end;
        }
        // Biographies and appeals also have story-like sentences, but they open with one about the author or outlet.
        boolean mixed = isStory(into[at + 1] + into[at + 2], into[at + 3], worst >= BLATANT && best == start)
                && (!opensAsNotice
                        || (into[at + 5] >= BLATANT && into[at + 1] + into[at + 2] + into[at + 3] < CLEAR_STORY))
                && (worst > 1 || start > 0)
                && (best == start || text.charAt(best + (int) into[at + 4] - 1) != '?');
        return mixed ? text.substring(best, best + (int) into[at + 4]) : "";
    }

    /**
     * Finds a story sentence that no punctuation separates from the boilerplate, as in "Share this article The talks failed …".
     *
     * @return the sentence whose scores differ most from those of the attached text, or an empty string
     */
    String unseparated(FeatureExtractor extractor, String text) {
        String best = "";
        if (text.length() < SHORTEST_UNSEPARATED
                || !(SentenceEnds.isTerminated(text, text.length())
                        || FINITE_VERB.matcher(text).find())) {
            return best;
        }
        int firstEnd = SentenceEnds.next(text, 0);
        float widest = 0;
        for (int cut = 2, tried = 0; cut < Math.min(text.length(), LAST_CUT) && tried < MOST_CUTS; cut++) {
            if (mayStartSentence(text, cut)) {
                tried++;
                String before = text.substring(0, cut).strip();
                String after = text.substring(cut, SentenceEnds.next(text, cut));
                boolean isFirst = firstEnd > cut;
                float forward = contrast(extractor, after, true, before);
                float backward = isFirst && !LABELLED.matcher(before).find()
                        ? contrast(extractor, before + ".", false, after)
                        : 0;
                if (Math.max(forward, backward) > widest) {
                    widest = Math.max(forward, backward);
                    best = forward >= backward ? after : before + ".";
                }
            }
        }
        return best;
    }

    /**
     * Returns how much more the attached text resembles boilerplate than the candidate does; 0 unless both are clear.
     *
     * @param complete false if the candidate's period was added
     */
    private float contrast(FeatureExtractor extractor, String candidate, boolean complete, String attached) {
        if (candidate.length() < SHORTEST_UNSEPARATED
                || !SentenceEnds.isTerminated(candidate, candidate.length())
                || candidate.endsWith("?")) {
            return 0;
        }
        score(extractor, candidate);
        float story = spam + page;
        // Without a known verb, the candidate may be the end of a prompt or a headline.
        boolean isSentence = FINITE_VERB.matcher(candidate).find() || (complete && story + notice < CLEAR_STORY);
        if (!isSentence || !isStory(story, notice, true)) {
            return 0;
        }
        score(extractor, attached);
        return spam + page > BLATANT && notice > 1 ? spam + page - story : 0;
    }

    /** Returns whether a sentence may be story text; {@code lenient} if it stands next to unmistakable boilerplate. */
    private static boolean isStory(float spamAndPage, float notice, boolean lenient) {
        return lenient ? notice < 0 && spamAndPage + notice < 1 : notice < -1 && spamAndPage < 0;
    }

    private static boolean mayStartSentence(String text, int at) {
        char first = text.charAt(at);
        char before = text.charAt(at - 1);
        if (!Character.isUpperCase(first) && first != '"' && first != '“') {
            return false;
        }
        if (before != ' ') {
            return Character.isLowerCase(before) || before == ')' || before == ']';
        }
        String word = text.substring(text.lastIndexOf(' ', at - 2) + 1, at - 1);
        return !word.endsWith(",") && !CONTINUING.contains(word);
    }

    private void score(FeatureExtractor extractor, String text) {
        sentence.open(text, extractor.tokenizer());
        extractor.fillTextScores(sentence, 0, row);
        read(row);
    }

    private void read(float[] values) {
        spam = values[spamColumn];
        page = values[pageColumn];
        notice = values[noticeColumn];
    }
}
