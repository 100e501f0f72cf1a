package org.parasift.classify.internal.legacy.columns;

import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.classify.internal.legacy.columns.SentenceScorer.Scores;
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

    /** Finite verbs other than the regular past tense. */
    private static final Set<String> VERBS =
            Set.of("said says told is are was were has have had will would could did met took left began held sent made"
                    .split(" ", -1));

    private static final int SHORTEST_PAST_TENSE = 4;
    private static final int LONGEST_PAST_TENSE = 32;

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
        if (text.length() < SHORTEST || !(SentenceEnds.isTerminated(text, text.length()) || hasFiniteVerb(text))) {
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
                float forward = contrast(after, before);
                boolean mayLackPeriod = isFirst
                        && hasFiniteVerb(before)
                        && !LABELLED.matcher(before).find();
                float backward = mayLackPeriod ? contrast(before + ".", after) : 0;
                if (Math.max(forward, backward) > widest) {
                    widest = Math.max(forward, backward);
                    best = forward >= backward ? after : before + ".";
                }
            }
        }
        return best;
    }

    /** Returns how much more the attached text resembles boilerplate than the candidate does; 0 unless both are clear. */
    private float contrast(String candidate, String attached) {
        if (candidate.length() < SHORTEST
                || !SentenceEnds.isTerminated(candidate, candidate.length())
                || candidate.endsWith("?")) {
            return 0;
        }
        Scores story = scorer.score(candidate);
        // Without a known verb, the candidate may be the end of a prompt or a headline.
        if (!story.isPossiblyStory() || !(story.isClearlyStory() || hasFiniteVerb(candidate))) {
            return 0;
        }
        Scores other = scorer.score(attached);
        return other.boilerplate() > SentenceScorer.PROMPT && other.notice() > 1
                ? other.boilerplate() - story.boilerplate()
                : 0;
    }

    /** Tests for a known verb or a regular past tense, in small letters between two spaces. */
    private static boolean hasFiniteVerb(String text) {
        int start = -1; // of a run of small letters that follows a space
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == ' ') {
                if (start >= 0 && isFiniteVerb(text.substring(start, i))) {
                    return true;
                }
                start = i + 1;
            } else if (c < 'a' || c > 'z') {
                start = -1;
            }
        }
        return false;
    }

    private static boolean isFiniteVerb(String word) {
        return word.endsWith("ed")
                ? word.length() >= SHORTEST_PAST_TENSE && word.length() <= LONGEST_PAST_TENSE
                : VERBS.contains(word);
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
