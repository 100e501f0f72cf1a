package org.parasift.classify.internal.columns;

import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.classify.internal.columns.SentenceScorer.Scores;
import org.parasift.classify.internal.text.SentenceEnds;

/**
 * Finds a story sentence that is joined to boilerplate without punctuation, as in "Share this article The talks failed." Not
 * thread-safe.
 */
final class UnseparatedSentences {
    private static final int LAST_CUT = 300;
    private static final int SHORTEST = 25;
    private static final int MAX_CUTS = 12;

    /** A capital letter after one of these words continues a sentence. */
    private static final Set<String> CONTINUING =
            Set.of("a an the of in on at to for from by with and or as is was about our that its his her their"
                    .split(" ", -1));

    private static final Pattern FINITE_VERB = Pattern.compile(
            " (?:[a-z]{2,30}ed|said|says|told|is|are|was|were|has|have|had|will|would|could|did|met|took|left|began|held|sent|made) ");

    /** Marks text that is more probably a teaser or a label than a sentence that lost its period. */
    private static final Pattern LABELLED = Pattern.compile("[:?]|[A-Z] [A-Z]{4}");

    private final SentenceScorer scorer;

    UnseparatedSentences(SentenceScorer scorer) {
        this.scorer = scorer;
    }

    /**
     * Tries each likely sentence start in a paragraph.
     *
     * @return the sentence whose scores differ most from those of the attached text, or an empty string
     */
    String find(String text) {
        String best = "";
        if (text.length() < SHORTEST
                || !(SentenceEnds.isTerminated(text, text.length())
                        || FINITE_VERB.matcher(text).find())) {
            return best;
        }
        int firstEnd = SentenceEnds.next(text, 0);
        float widest = 0;
        for (int cut = 2, tried = 0; cut < Math.min(text.length(), LAST_CUT) && tried < MAX_CUTS; cut++) {
            if (mayStartSentence(text, cut)) {
                tried++;
                String before = text.substring(0, cut).strip();
                String after = text.substring(cut, SentenceEnds.next(text, cut));
                boolean isFirst = firstEnd > cut;
                float forward = contrast(after, true, before);
                float backward = isFirst && !LABELLED.matcher(before).find() ? contrast(before + ".", false, after) : 0;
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
    private float contrast(String candidate, boolean complete, String attached) {
        if (candidate.length() < SHORTEST
                || !SentenceEnds.isTerminated(candidate, candidate.length())
                || candidate.endsWith("?")) {
            return 0;
        }
        Scores story = scorer.score(candidate);
        // Without a known verb, the candidate may be the end of a prompt or a headline.
        boolean isSentence = FINITE_VERB.matcher(candidate).find() || (complete && story.isClearlyStory());
        if (!isSentence || !story.isPossiblyStory()) {
            return 0;
        }
        Scores other = scorer.score(attached);
        return other.boilerplate() > SentenceScorer.PROMPT && other.notice() > 1
                ? other.boilerplate() - story.boilerplate()
                : 0;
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
}
