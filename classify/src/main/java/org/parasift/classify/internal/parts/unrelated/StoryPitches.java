package org.parasift.classify.internal.parts.unrelated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;

/** Describes the paragraphs of an English story that may be pitches. Owned by one thread. */
public final class StoryPitches {
    /** A shorter paragraph says too little. */
    private static final int MIN_LENGTH = 30;

    /** A paragraph with a lower score is never a pitch. */
    private static final double SUSPECT = -3;

    /** A speech's own paragraphs rarely have a higher score. */
    private static final double CLEAR = 2;

    /** Lower scores of the story count as this one: they all say that it does not address its reader. */
    private static final double IMPERSONAL = -8;

    private final ContentWeights content;
    private final WordingWeights wording;
    private final ParagraphWords words;
    private final WordPairs pairs;
    private final MixedLines mixedLines;

    /**
     * A paragraph that may be a pitch.
     *
     * @param position its index in the story
     * @param firstOfRun the position of the first of the consecutive suspects that end with it, such as a quoted message
     * @param readsLikePitch if false, it was described on request
     */
    public record Suspect(int position, int firstOfRun, Inputs inputs, boolean readsLikePitch) {}

    public StoryPitches(ContentWeights content, WordingWeights wording, ParagraphWords words, WordPairs pairs) {
        this.content = content;
        this.wording = wording;
        this.words = words;
        this.pairs = pairs;
        this.mixedLines = new MixedLines(content, wording, words, pairs);
    }

    /** Describes the suspects among some paragraphs of a page, and those at the {@code requested} positions. */
    public List<Suspect> suspects(AnalyzedPage page, int[] story, IntPredicate requested) {
        if (story.length < 2) {
            return List.of();
        }
        double[] scores = new double[story.length];
        for (int i = 0; i < story.length; i++) {
            pairs.read(page, story[i], story[i]);
            scores[i] = wording.score(Wording.PITCH, pairs);
        }
        double[] sorted = scores.clone();
        Arrays.sort(sorted);

        List<Suspect> suspects = new ArrayList<>();
        int firstOfRun = 0;
        for (int i = 0; i < story.length; i++) {
            // The lowest paragraph is no suspect, so a story is never emptied.
            boolean readsLikePitch = scores[i] > Math.max(SUSPECT, sorted[0]) && page.length(story[i]) >= MIN_LENGTH;
            if (readsLikePitch || requested.test(i)) {
                Inputs inputs = describe(page, story[i]);
                inputs.set(Evidence.STORY_PITCH, Math.max(IMPERSONAL, medianWithout(scores[i], sorted)));
                suspects.add(new Suspect(i, firstOfRun, inputs, readsLikePitch));
            }
            if (scores[i] <= SUSPECT) {
                firstOfRun = i + 1;
            }
        }
        return List.copyOf(suspects);
    }

    /** Returns whether the text of a suspect also has a sentence of the story. */
    public boolean isMixed(Suspect suspect, String text) {
        return suspect.readsLikePitch && mixedLines.hasStory(text);
    }

    /** Returns whether the words of a text are clearly those of a pitch. */
    public boolean isPitch(String text) {
        return describe(text).get(Evidence.PITCH) > CLEAR;
    }

    /** Returns whether a text on its own reads like an advertisement, rather than like a site's notice or prompt. */
    public boolean isAdvertisement(String text) {
        Inputs inputs = describe(text);
        return inputs.get(Evidence.PITCH) > 0
                && inputs.get(Evidence.ADVERTISEMENT) > Math.max(0, inputs.get(Evidence.NOTICE));
    }

    private Inputs describe(String text) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(text, Tokenizer.standard());
        return describe(page, 0);
    }

    private Inputs describe(AnalyzedPage page, int paragraph) {
        Inputs inputs = new Inputs();
        words.read(page, paragraph, paragraph);
        inputs.describe(words, page.length(paragraph), content);
        pairs.read(page, paragraph, paragraph);
        inputs.describeWording(pairs, wording);
        return inputs;
    }

    /** Returns the lower median of the other scores. */
    private static double medianWithout(double own, double[] sorted) {
        int middle = (sorted.length - 2) / 2;
        return sorted[middle] < own ? sorted[middle] : sorted[middle + 1];
    }
}
