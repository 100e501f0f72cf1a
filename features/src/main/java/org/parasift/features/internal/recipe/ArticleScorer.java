package org.parasift.features.internal.recipe;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.learned.TextScorer;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.page.ArticleScores;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.sparse.WordGramCounter;
import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.ParagraphLayout;
import org.parasift.features.internal.text.ParagraphLayout.Ending;
import org.parasift.features.internal.text.Vocabulary;

/** Applies a {@link TextScorer} to the open article and to each of its paragraphs. */
final class ArticleScorer implements ArticleScores {
    /** A generous upper bound on the relative error of {@link Math#exp}. */
    private static final double ERROR = 1e-12;

    /** Closer to 0 than this, {@code 1 - exp} loses too much precision. */
    private static final double MIN_TANH = 1e-2;

    /** A paragraph's weight is its number of words up to this limit, if it ends like a sentence. */
    private static final int MAX_WORDS = 80;

    private static final double HEADLINE_WEIGHT = 0.1;

    /** The length of the lead, which is rounded up to whole paragraphs. */
    private static final int LEAD_WORDS = 120;

    private final AnalyzedPage page;
    private final WeightedBags bags;
    private final TextScorer scorer;
    /** The fast path for counting words. Null if the recipe has other sparse features or the scorer has no table. */
    private final @Nullable WordGramCounter counter;

    private final FeatureBuffer bag = new FeatureBuffer();
    private final int names;
    /** A buffer for the scores of one text. */
    private final double[] one;
    /** All scores, ordered by paragraph. */
    private double[] scores = new double[0];
    /** Caches the {@link #squashed} scores, with NaN for those not yet computed. */
    private float[] squashed = new float[0];

    private final double[] means;
    private final double[] leads;
    private final double[] wholes;
    private boolean averaged;
    private boolean wholeScored;

    ArticleScorer(AnalyzedPage page, WeightedBags bags, TextScorer scorer) {
        this.page = page;
        this.bags = bags;
        this.scorer = scorer;
        KeyTable table = scorer.table().orElse(null);
        WordGrams family = bags.onlyWords();
        this.counter = table == null || family == null || !WordGramCounter.counts(family.orders())
                ? null
                : new WordGramCounter(family.orders(), family.edges(), table.index());
        this.names = scorer.names().size();
        this.one = new double[names];
        this.means = new double[names];
        this.leads = new double[names];
        this.wholes = new double[names];
    }

    @Override
    public void find() {
        int size = names * page.paragraphs();
        scores = Buffers.fit(scores, size);
        squashed = Buffers.fit(squashed, size);
        Arrays.fill(squashed, 0, size, Float.NaN);
        if (counter != null) {
            counter.read(page.vocabulary());
        }
        for (int p = 0; p < page.paragraphs(); p++) {
            if (counter != null && counter.count(page.text(), page.vocabulary(), p, bag)) {
                bags.weigh(bag);
            } else {
                bags.extract(page, p, bag);
            }
            scorer.score(bag, one);
            System.arraycopy(one, 0, scores, p * names, names);
        }
        averaged = false;
        wholeScored = false;
    }

    @Override
    public double paragraph(int paragraph, int score) {
        return scores[paragraph * names + score];
    }

    @Override
    public float squashed(int paragraph, int score) {
        int i = paragraph * names + score;
        if (Float.isNaN(squashed[i])) {
            squashed[i] = squash(scores[i]);
        }
        return squashed[i];
    }

    /**
     * Computes {@code (float) StrictMath.tanh(score / 2)} in half the time. Both methods are within a few ulps in
     * double precision, so the fast result is exact if bounds a thousand times wider round to the same float.
     */
    static float squash(double score) {
        double part = Math.exp(-Math.abs(score));
        double tanh = (1 - part) / (1 + part);
        float less = (float) (tanh * (1 - ERROR));
        float more = (float) (tanh * (1 + ERROR));
        if (less == more && tanh > MIN_TANH) {
            return score < 0 ? -less : less;
        }
        return (float) StrictMath.tanh(score / 2);
    }

    @Override
    public double mean(int score) {
        average();
        return means[score];
    }

    @Override
    public double lead(int score) {
        average();
        return leads[score];
    }

    @Override
    public double whole(int score) {
        if (!wholeScored) {
            if (counter != null) {
                counter.countWords(page.vocabulary(), bag);
            } else {
                countWords(page.vocabulary());
            }
            bag.weigh(Weighting.SUBLINEAR_L2, null);
            scorer.score(bag, wholes);
            wholeScored = true;
        }
        return wholes[score];
    }

    private void countWords(Vocabulary vocabulary) {
        bag.clear();
        for (int word = 0; word < vocabulary.size(); word++) {
            bag.add(NGrams.wordKey(vocabulary.hash(word)), vocabulary.count(word));
        }
    }

    private void average() {
        if (averaged) {
            return;
        }
        averaged = true;
        ParagraphLayout layout = page.layout();
        for (int score = 0; score < names; score++) {
            double sum = 0;
            double weights = 1e-9;
            double leadSum = 0;
            double leadWeights = 1e-9;
            for (int p = 0; p < page.paragraphs(); p++) {
                boolean sentence = layout.ending(p) == Ending.SENTENCE;
                double weight = sentence ? Math.min(layout.words(p), MAX_WORDS) : HEADLINE_WEIGHT;
                sum += weight * paragraph(p, score);
                weights += weight;
                if (leadWeights < LEAD_WORDS) {
                    leadSum += weight * paragraph(p, score);
                    leadWeights += weight;
                }
            }
            means[score] = sum / weights;
            leads[score] = leadSum / leadWeights;
        }
    }
}
