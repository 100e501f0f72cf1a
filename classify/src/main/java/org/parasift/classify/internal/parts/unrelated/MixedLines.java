package org.parasift.classify.internal.parts.unrelated;

import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.text.lines.LineEnds;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;

/**
 * Finds story text in a line that scores as a pitch, as when a scraper has attached a prompt to a sentence. It scores
 * both sides of each place where a sentence may start. Owned by one thread.
 */
final class MixedLines {
    /** A sentence with a lower pitch score is story. The opening of an advertisement mostly has a higher one. */
    private static final double STORY = -4.5;

    /** The same for short hard news next to a site's prompt. A short sentence has too few words for a very low score. */
    private static final double SHORT_STORY = -1.5;

    /** A pitch with a higher score for notices is a site's prompt. */
    private static final double PROMPT = -2;

    /** The most characters of a short part. A longer pitch is not attached to anything, but tells a story of its own. */
    private static final int SHORT = 120;

    /** A shorter part says too little. */
    private static final int MIN_PART_LENGTH = 12;

    /** Bounds the time for a paragraph, of which only the start is scored anyway. */
    private static final int MAX_LENGTH = 1000;

    private final ContentWeights content;
    private final WordingWeights wording;
    private final ParagraphWords words;
    private final WordPairs pairs;
    private final AnalyzedPage page = new AnalyzedPage();

    private record Part(double pitch, boolean isPrompt, boolean isHardNews, boolean isShort) {}

    MixedLines(ContentWeights content, WordingWeights wording, ParagraphWords words, WordPairs pairs) {
        this.content = content;
        this.wording = wording;
        this.words = words;
        this.pairs = pairs;
    }

    /** Returns whether a line starts or ends with story text. */
    boolean hasStory(String line) {
        String text = line.substring(0, Math.min(line.length(), MAX_LENGTH));
        for (int cut = MIN_PART_LENGTH; cut <= text.length() - MIN_PART_LENGTH; cut++) {
            if (text.charAt(cut - 1) != ' ' || !Character.isUpperCase(text.charAt(cut))) {
                continue;
            }
            String before = text.substring(0, cut - 1);
            if (!LineEnds.endsOpen(before)) {
                Part start = read(before);
                Part end = read(text.substring(cut));
                boolean isSentence = SentenceBoundaries.endsSentence(text, cut - 1);
                // Advertisements often open with a question on the news.
                if ((isStory(start, end, isSentence) && !isQuestion(before)) || isStory(end, start, isSentence)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isQuestion(String text) {
        return text.endsWith("?") && !text.contains(". ");
    }

    /** Only a prompt shows that a line is divided where there is no punctuation. */
    private static boolean isStory(Part part, Part other, boolean isSentence) {
        if (other.isPrompt && part.isShort && part.isHardNews) {
            return part.pitch < SHORT_STORY;
        }
        return (other.isPrompt || (isSentence && other.isShort)) && part.pitch < STORY;
    }

    private Part read(String text) {
        page.open(text, Tokenizer.standard());
        pairs.read(page, 0, 0);
        words.read(page, 0, 0);
        double pitch = wording.score(Wording.PITCH, pairs);
        return new Part(
                pitch,
                pitch > 0 && content.score(Content.NOTICE, words) > PROMPT,
                content.score(Content.SOFT_NEWS, words) < 0,
                text.length() <= SHORT);
    }
}
