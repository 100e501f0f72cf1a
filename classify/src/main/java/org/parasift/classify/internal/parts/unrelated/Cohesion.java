package org.parasift.classify.internal.parts.unrelated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.features.internal.network.Cosines;
import org.parasift.features.internal.network.RowSum;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.Chars;
import org.parasift.token.Tokenizer;

/**
 * Measures the words and the meaning that a paragraph shares with its story. Unlike the network's encoder, it reads only
 * the kept paragraphs, and counts short ones too. Reusable; owned by one thread.
 */
final class Cohesion {
    /** Subwords with shorter vectors are mostly function words, and are skipped. */
    private static final float MIN_VECTOR_LENGTH = 0.6f;

    /** Words are compared by this many letters. */
    private static final int STEM = 5;

    private static final float MAX_WORD_WEIGHT = 6;

    /** Added to a paragraph's weight, so that a few shared words prove little. */
    private static final double PRIOR_WEIGHT = 2;

    /** Longer paragraphs count as this many characters. */
    private static final int FULL_LENGTH = 300;

    // The similarity among the others starts from this value, with this weight, because a short story has few pairs.
    private static final double PRIOR_SIMILARITY = 0.33;
    private static final double PRIOR_PAIRS = 0.3;

    private final RowSum sum;
    private final DistinctKeys stems = new DistinctKeys();
    private final List<Summary> summaries = new ArrayList<>();
    private final float[] total;
    private final float[] rest;
    private double totalWeight;
    private double squaredWeights;

    /** By the number of the stem, the first and the last paragraph that has it. */
    private int[] firstUse = {};

    private int[] lastUse = {};

    private record Word(int stem, float weight, boolean isName) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Summary(List<Word> words, BitSet stems, float[] vector, float weight) {
        boolean has(int stem) {
            return stems.get(stem);
        }
    }

    Cohesion(SubwordVectors vectors) {
        this.sum = new RowSum(vectors.vectors());
        this.total = new float[vectors.size()];
        this.rest = new float[vectors.size()];
    }

    /** Reads two or more paragraphs of a page. */
    void read(AnalyzedPage page, int[] story, ParagraphWords words) {
        summaries.clear();
        stems.clear(page.entries().text().tokens().size());
        Arrays.fill(total, 0);
        totalWeight = 0;
        squaredWeights = 0;
        for (int paragraph : story) {
            words.read(page, paragraph, paragraph);
            summaries.add(summary(page, paragraph, words));
        }
    }

    /** A copy shares the summary of its original, so that a repeated advertisement does not vouch for itself. */
    private Summary summary(AnalyzedPage page, int paragraph, ParagraphWords words) {
        float[] vector = vector(words);
        for (Summary earlier : summaries) {
            if (Arrays.equals(earlier.vector, vector)) {
                return earlier;
            }
        }
        float weight = Math.min(page.length(paragraph), FULL_LENGTH) / (float) FULL_LENGTH;
        totalWeight += weight;
        squaredWeights += weight * weight;
        for (int d = 0; d < total.length; d++) {
            total[d] += weight * vector[d];
        }
        List<Word> content = contentWords(words, page.chars());
        BitSet used = new BitSet(stems.size());
        for (Word word : content) {
            used.set(word.stem);
        }
        return new Summary(content, used, vector, weight);
    }

    private List<Word> contentWords(ParagraphWords words, char[] chars) {
        List<Word> found = new ArrayList<>(words.size());
        for (int first = 0, next; first < words.size(); first = next) {
            int start = words.start(first);
            float weight = 0;
            for (next = first; next < words.size() && words.start(next) == start; next++) {
                float length = words.length(next);
                weight += length < MIN_VECTOR_LENGTH ? 0 : length * length;
            }
            if (weight > 0) {
                int stem = recordUse(stem(words, first, chars));
                found.add(new Word(stem, Math.min(weight, MAX_WORD_WEIGHT), first > 0 && Chars.isUpper(chars[start])));
            }
        }
        return found;
    }

    private static long stem(ParagraphWords words, int subword, char[] chars) {
        int start = words.start(subword);
        return Tokenizer.hash(chars, start, Math.min(words.end(subword), start + STEM));
    }

    /** Records that the paragraph being read has a stem, and returns the stem's number. */
    private int recordUse(long key) {
        int known = stems.size();
        int stem = stems.number(key);
        if (stem == firstUse.length) {
            firstUse = Arrays.copyOf(firstUse, 2 * stem + 1);
            lastUse = Arrays.copyOf(lastUse, firstUse.length);
        }
        if (stem == known) {
            firstUse[stem] = summaries.size();
        }
        lastUse[stem] = summaries.size();
        return stem;
    }

    private float[] vector(ParagraphWords words) {
        for (int i = 0; i < words.size(); i++) {
            if (words.length(i) >= MIN_VECTOR_LENGTH) {
                sum.add(words.row(i));
            }
        }
        float[] vector = new float[total.length];
        sum.moveTo(vector, 0, 1);
        Cosines.normalize(vector);
        return vector;
    }

    /** Sets the inputs of the paragraph with an index in the story. */
    void describe(int index, Inputs inputs) {
        Summary own = summaries.get(index);
        Summary previous = other(index - 1, index);
        Summary next = other(index, index);
        Summary first = other(0, index);
        Summary second = other(1, index);

        double all = PRIOR_WEIGHT;
        double anywhere = 0;
        double near = 0;
        double opening = 0;
        int names = 0;
        for (Word word : own.words) {
            all += word.weight;
            if (firstUse[word.stem] != lastUse[word.stem]) {
                anywhere += word.weight;
                near += previous.has(word.stem) || next.has(word.stem) ? word.weight : 0;
                opening += first.has(word.stem) || second.has(word.stem) ? word.weight : 0;
                names += word.isName ? 1 : 0;
            }
        }
        inputs.set(Evidence.SHARED_ANYWHERE, anywhere / all);
        inputs.set(Evidence.SHARED_WITH_NEIGHBOURS, near / all);
        inputs.set(Evidence.SHARED_WITH_OPENING, opening / all);
        inputs.set(Evidence.SHARED_NAMES, StrictMath.log1p(names));
        inputs.set(
                Evidence.SIMILAR_TO_NEIGHBOURS,
                Math.max(Cosines.dot(own.vector, previous.vector), Cosines.dot(own.vector, next.vector)));
        inputs.set(
                Evidence.SIMILAR_TO_OPENING,
                (Cosines.dot(own.vector, first.vector) + Cosines.dot(own.vector, second.vector)) / 2);
        describeRest(own, inputs);
    }

    /** Compares a paragraph with a line that is not in the story. Call {@link #describe} for that paragraph first. */
    void describeHeadline(int index, ParagraphWords headline, char[] chars, Inputs inputs) {
        BitSet inHeadline = new BitSet(stems.size());
        for (int i = 0; i < headline.size(); i++) {
            int stem = stems.find(stem(headline, i, chars));
            if (stem >= 0) {
                inHeadline.set(stem);
            }
        }
        Summary own = summaries.get(index);
        double shared = 0;
        for (Word word : own.words) {
            shared += inHeadline.get(word.stem) && firstUse[word.stem] == lastUse[word.stem] ? word.weight : 0;
        }
        float[] vector = vector(headline);
        inputs.set(Evidence.SHARED_WITH_HEADLINE, StrictMath.log1p(shared));
        inputs.set(Evidence.SIMILAR_TO_HEADLINE, Cosines.dot(own.vector, vector));
        inputs.set(Evidence.HEADLINE_SIMILAR_TO_REST, Cosines.dot(vector, rest) / Cosines.length(rest));
    }

    /** Returns the paragraph that is nearest to an index in the story without paragraph {@code own}. */
    private Summary other(int index, int own) {
        int nearest = Math.max(0, Math.min(summaries.size() - 2, index));
        return summaries.get(nearest < own ? nearest : nearest + 1);
    }

    private void describeRest(Summary own, Inputs inputs) {
        for (int d = 0; d < rest.length; d++) {
            rest[d] = total[d] - own.weight * own.vector[d];
        }
        double length = Cosines.length(rest);
        inputs.set(Evidence.SIMILAR_TO_REST, Cosines.dot(own.vector, rest) / length);

        double weights = totalWeight - own.weight;
        double squares = squaredWeights - own.weight * own.weight;
        // The squared length of a sum contains the product of every pair.
        double products = length * length - squares + PRIOR_PAIRS * PRIOR_SIMILARITY;
        inputs.set(Evidence.SIMILAR_AMONG_REST, products / (weights * weights - squares + PRIOR_PAIRS));
    }
}
