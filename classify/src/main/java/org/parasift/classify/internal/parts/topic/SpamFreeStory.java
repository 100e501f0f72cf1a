package org.parasift.classify.internal.parts.topic;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Inputs;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.classify.internal.parts.unrelated.StoryInputs;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;

/** Selects the units for the second reading of a topic: those that are unlikely to be any kind of spam. Owned by one thread. */
public final class SpamFreeStory {

    private final AnalyzedPage page;
    private final UnrelatedModel model;
    private final ParagraphWords words;
    private final StoryInputs inputs;
    private final double spamProbability;
    private final double minLength;
    private final double openingLength;

    public SpamFreeStory(AnalyzedPage page, UnrelatedModel model, SubwordVectors vectors, PassSettings settings) {
        this.page = page;
        this.model = model;
        this.words = new ParagraphWords(vectors);
        this.inputs = new StoryInputs(model.content(), vectors, words);
        this.spamProbability = settings.get(PassSetting.TOPIC_SPAM);
        this.openingLength = settings.get(PassSetting.TOPIC_LONG_TEXT);
        this.minLength = settings.get(PassSetting.TOPIC_STORY_LENGTH);
    }

    /**
     * Returns a story without its suspected spam, or empty if there is none or too little would remain. No safeguard
     * applies, since nothing is removed.
     *
     * @param boilerplate the probability that a unit is boilerplate
     */
    Optional<BitSet> of(BitSet story, IntToDoubleFunction boilerplate, boolean isOtherLanguage) {
        int[] units = story.stream().toArray();
        BitSet rest = new BitSet();
        for (int unit : units) {
            rest.set(unit, boilerplate.applyAsDouble(unit) < spamProbability);
        }
        for (StoryInputs.Suspect suspect : inputs.suspects(page, opening(units))) {
            if (Logistic.of(model.highestScore(suspect.inputs(), isOtherLanguage)) >= spamProbability) {
                rest.clear(units[suspect.position()]);
            }
        }
        return rest.equals(story) || !isLongEnough(rest) ? Optional.empty() : Optional.of(rest);
    }

    /** Returns whether the page, as one paragraph, reads more like politics than like advertising or soft news. */
    boolean isHardNews() {
        Inputs own = new Inputs();
        words.read(page, 0, page.paragraphs() - 1);
        own.describe(words, page.length(0), model.content());
        return own.get(Evidence.SOFT_NEWS) < 0;
    }

    /** The topic model reads mostly the start of a story, so the rest is not worth scoring. */
    private int[] opening(int[] units) {
        int count = 0;
        for (long length = 0; count < units.length && length < openingLength; count++) {
            length += page.length(units[count]);
        }
        return Arrays.copyOf(units, count);
    }

    private boolean isLongEnough(BitSet units) {
        long length = 0;
        for (int i = units.nextSetBit(0); i >= 0 && length < minLength; i = units.nextSetBit(i + 1)) {
            length += StoryInputs.length(page, i);
        }
        return length >= minLength;
    }
}
