package org.parasift.classify.internal.parts.unrelated;

/** The value of each {@link Evidence} for one paragraph. Reusable; owned by one thread. */
public final class Inputs {
    /** Longer paragraphs count as this many characters. */
    private static final int LONG = 600;

    /** Bounds the log-odds of the other models. */
    private static final double CERTAIN = 8;

    private final double[] values = new double[Evidence.ALL.size()];

    /** Creates inputs that are all 0. */
    public Inputs() {}

    /** Clears all inputs, and sets those that depend only on a paragraph's words and its length in characters. */
    public void describe(ParagraphWords words, int length, ContentWeights weights) {
        for (int i = 0; i < values.length; i++) {
            Evidence input = Evidence.ALL.get(i);
            values[i] = input.content == null ? 0 : Math.max(input.floor, weights.score(input.content, words));
        }
        set(Evidence.LENGTH, StrictMath.log1p(Math.min(length, LONG)));
        set(Evidence.WORD_WEIGHT, StrictMath.log(words.norm()));
    }

    /** Sets the inputs that depend on a paragraph's word pairs. Call {@link #describe} first. */
    public void describeWording(WordPairs pairs, WordingWeights weights) {
        set(Evidence.PITCH, weights.score(Wording.PITCH, pairs));
        set(Evidence.BOILERPLATE, weights.score(Wording.BOILERPLATE, pairs));
    }

    /** Sets an input to the bounded log-odds of a probability. */
    public void setProbability(Evidence input, double probability) {
        set(input, Math.clamp(StrictMath.log(probability / (1 - probability)), -CERTAIN, CERTAIN));
    }

    void set(Evidence input, double value) {
        values[input.ordinal()] = value;
    }

    public double get(Evidence input) {
        return values[input.ordinal()];
    }

    /** Returns whether the words are more likely an advertisement or a spam comment than not. */
    public boolean isAdvertisement() {
        return get(Evidence.ADVERTISEMENT) > 0;
    }
}
