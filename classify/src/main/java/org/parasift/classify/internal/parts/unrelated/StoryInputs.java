package org.parasift.classify.internal.parts.unrelated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.network.Window;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.Chars;

/** Compares the paragraphs of a story that read like soft news or advertising with the others. Owned by one thread. */
public final class StoryInputs {
    /** A shorter paragraph says too little. */
    private static final int MIN_LENGTH = 40;

    /** A paragraph with a lower score for soft news is never unrelated, however poorly it fits its article. */
    private static final double SUSPECT = 0;

    // Bound the scores of the other paragraphs, so that a single one cannot decide.
    private static final double LOWEST = -7;
    private static final double HIGHEST = 5;

    /** This quantile is in the story even if half of the paragraphs are spam. */
    private static final double LOW_QUANTILE = 0.3;

    /** A story is hard news if its low quantile is below this score. */
    private static final double HARD_NEWS = -2.5;

    // Advertisement scores: of a clear one, and the highest median of a story that does not sell anything itself.
    private static final double CLEAR_ADVERTISEMENT = 2;
    private static final double EDITORIAL = -4;

    /** Longer stories count as this many paragraphs. */
    private static final int MANY = 40;

    /** Prose has up to this fraction of capitalized words. */
    private static final double MOST_NAMES = 0.5;

    // A paragraph below a teaser is scored from this spam probability, in a story of this many paragraphs.
    private static final double MIN_INSERTED_PROBABILITY = 0.05;
    private static final int MIN_HOST_PARAGRAPHS = 5;

    /** Unrelated texts reach this similarity by chance. It is a cosine of 0.2, on the scale of the inputs. */
    private static final double CHANCE_SIMILARITY = 0.4;

    /** A headline behind a label, such as "Read more:", has no body. Editors put it above the paragraph that it relates to. */
    private static final Pattern LINK_LABEL = Pattern.compile("[^:|>»→]{0,20}[:|>»→]");

    private final ContentWeights weights;
    private final ParagraphWords words;
    private final Cohesion cohesion;

    /**
     * A paragraph that may be unrelated.
     *
     * @param position its index in the story
     * @param readsSoft whether it reads like advertising or soft news; if not, it was described on request
     */
    public record Suspect(int position, Inputs inputs, boolean readsSoft) {
        /** Returns whether the story starts with this paragraph, and announces soft news with it. */
        public boolean isSoftOpening() {
            return position == 0 && readsSoft && !inputs.isAdvertisement();
        }

        /** The scores cannot tell one kind of soft news from another, so in a soft story only a clear advertisement stands out. */
        public boolean standsOut() {
            return inputs.get(Evidence.STORY_LOW) < HARD_NEWS
                    || (inputs.get(Evidence.ADVERTISEMENT) > CLEAR_ADVERTISEMENT
                            && inputs.get(Evidence.STORY_ADVERTISEMENT) < EDITORIAL);
        }
    }

    public StoryInputs(ContentWeights weights, SubwordVectors vectors, ParagraphWords words) {
        this.weights = weights;
        this.words = words;
        this.cohesion = new Cohesion(vectors);
    }

    /** Describes the suspects among some paragraphs of a page. A long story is read in windows, so time is linear. */
    public List<Suspect> suspects(AnalyzedPage page, int[] story) {
        return suspects(page, story, position -> false);
    }

    /** Also describes the paragraphs at the {@code requested} positions in the story. */
    public List<Suspect> suspects(AnalyzedPage page, int[] story, IntPredicate requested) {
        List<Suspect> suspects = new ArrayList<>();
        for (int next = 0; story.length > 1 && next < story.length; ) {
            Window window = Window.of(next, story.length);
            addSuspects(page, Arrays.copyOfRange(story, window.start(), window.end()), window, requested, suspects);
            next = window.scoredEnd();
        }
        return suspects;
    }

    /**
     * Describes the paragraphs that may be the body of an inserted story. Each is directly below a teaser, and shares a word
     * with it that the rest of the story lacks, or is closer to it in meaning.
     *
     * @param spamProbability gives the network's result for a paragraph of the page
     * @param isTeaser tests whether a paragraph that is missing from the story was removed as a teaser
     */
    public List<Suspect> belowTeasers(
            AnalyzedPage page, int[] story, IntToDoubleFunction spamProbability, IntPredicate isTeaser) {
        BitSet below = new BitSet();
        for (int i = 1; i < story.length && story.length >= MIN_HOST_PARAGRAPHS; i++) {
            if (story[i - 1] < story[i] - 1
                    && length(page, story[i]) >= MIN_LENGTH
                    && spamProbability.applyAsDouble(story[i]) >= MIN_INSERTED_PROBABILITY
                    && isTeaser.test(story[i] - 1)
                    && !LINK_LABEL.matcher(page.paragraphText(story[i] - 1)).lookingAt()) {
                below.set(i);
            }
        }
        if (below.isEmpty()) {
            return List.of();
        }
        List<Suspect> found = suspects(page, story, below::get).stream()
                .filter(suspect -> below.get(suspect.position()) && continuesHeadline(suspect.inputs()))
                .toList();
        for (Suspect suspect : found) {
            suspect.inputs()
                    .setProbability(Evidence.NETWORK_SCORE, spamProbability.applyAsDouble(story[suspect.position()]));
        }
        return found;
    }

    /** A story paragraph may share no word with the others, so a poor fit alone is not enough. */
    private static boolean continuesHeadline(Inputs inputs) {
        return inputs.get(Evidence.SHARED_WITH_HEADLINE) > 0
                || inputs.get(Evidence.SIMILAR_TO_HEADLINE)
                        > Math.max(CHANCE_SIMILARITY, inputs.get(Evidence.SIMILAR_TO_REST));
    }

    private void addSuspects(
            AnalyzedPage page, int[] story, Window window, IntPredicate requested, List<Suspect> into) {
        double[] soft = new double[story.length];
        double[] advertising = new double[story.length];
        double lowest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < story.length; i++) {
            words.read(page, story[i], story[i]);
            soft[i] = weights.score(Content.SOFT_NEWS, words);
            advertising[i] = weights.score(Content.ADVERTISEMENT, words);
            lowest = Math.min(lowest, soft[i]);
        }
        int earlier = into.size();
        for (int i = window.scoredStart() - window.start(); i < window.scoredEnd() - window.start(); i++) {
            // The lowest paragraph is no suspect, so a story is never emptied.
            boolean readsSoft = soft[i] > Math.max(SUSPECT, lowest) && length(page, story[i]) >= MIN_LENGTH;
            if (!readsSoft && !requested.test(window.start() + i)) {
                continue;
            }

            Inputs inputs = new Inputs();
            words.read(page, story[i], story[i]);
            inputs.describe(words, length(page, story[i]), weights);
            describeShape(page, story[i], inputs);
            describeOthers(i, others(soft, i), others(advertising, i), inputs);

            if (into.size() == earlier) {
                cohesion.read(page, story, words);
            }
            describePosition(i, story.length, inputs);
            cohesion.describe(i, inputs);
            int linesAbove = i == 0 ? 0 : story[i] - story[i - 1] - 1;
            if (linesAbove > 0) {
                words.read(page, story[i] - 1, story[i] - 1);
                cohesion.describeHeadline(i, words, page.chars(), inputs);
                inputs.set(Evidence.HEADLINE_IN_LIST, linesAbove > 1 ? 1 : 0);
            }
            into.add(new Suspect(window.start() + i, inputs, readsSoft));
        }
    }

    /** Returns the length of a paragraph, in which a Chinese or Japanese character counts as several. */
    public static int length(AnalyzedPage page, int paragraph) {
        ArticleText text = page.entries().text();
        return Letters.weightedLength(text.chars(), text.start(paragraph), text.end(paragraph));
    }

    /** Tells headlines and lists of names from prose. */
    private void describeShape(AnalyzedPage page, int paragraph, Inputs inputs) {
        String text = page.paragraphText(paragraph);
        inputs.set(Evidence.ENDS_SENTENCE, SentenceBoundaries.isTerminated(text, text.length()) ? 1 : 0);
        int capitalized = 0;
        for (int i = 0; i < words.size(); i++) {
            capitalized += Chars.isUpper(page.chars()[words.start(i)]) ? 1 : 0;
        }
        inputs.set(Evidence.CAPITALIZED, Math.max(MOST_NAMES, capitalized / (words.size() + 1.0)));
    }

    private static double[] others(double[] scores, int own) {
        double[] others = new double[scores.length - 1];
        for (int i = 0; i < others.length; i++) {
            others[i] = Math.clamp(scores[i < own ? i : i + 1], LOWEST, HIGHEST);
        }
        return others;
    }

    private static void describeOthers(int own, double[] soft, double[] advertising, Inputs inputs) {
        int last = soft.length - 1;
        inputs.set(Evidence.STORY_OPENING, Math.min(soft[0], soft[Math.min(1, last)]));
        inputs.set(Evidence.STORY_NEIGHBOURS, Math.max(soft[Math.max(0, own - 1)], soft[Math.min(own, last)]));
        int softParagraphs = 0;
        for (double score : soft) {
            softParagraphs += score > 0 ? 1 : 0;
        }
        inputs.set(Evidence.STORY_SOFT_FRACTION, (double) softParagraphs / soft.length);

        Arrays.sort(soft);
        Arrays.sort(advertising);
        inputs.set(Evidence.STORY_MEDIAN, quantile(soft, 0.5));
        inputs.set(Evidence.STORY_LOW, quantile(soft, LOW_QUANTILE));
        inputs.set(Evidence.STORY_LOW_IF_SOFT, Math.max(HARD_NEWS, quantile(soft, LOW_QUANTILE)));
        inputs.set(Evidence.STORY_ADVERTISEMENT, quantile(advertising, 0.5));
    }

    private static double quantile(double[] sorted, double fraction) {
        double rank = fraction * (sorted.length - 1);
        int below = (int) rank;
        return sorted[below] + (rank - below) * (sorted[(int) Math.ceil(rank)] - sorted[below]);
    }

    private static void describePosition(int own, int paragraphs, Inputs inputs) {
        inputs.set(Evidence.PARAGRAPHS, StrictMath.log(Math.min(paragraphs, MANY)));
        inputs.set(Evidence.FEW_PARAGRAPHS, 1.0 / paragraphs);
        inputs.set(Evidence.FIRST, own == 0 ? 1 : 0);
        inputs.set(Evidence.LAST, own == paragraphs - 1 ? 1 : 0);
    }
}
