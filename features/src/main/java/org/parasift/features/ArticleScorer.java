package org.parasift.features;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.features.FeatureFamily.WordGrams;
import org.parasift.features.text.ParagraphLayout;
import org.parasift.features.text.ParagraphLayout.Ending;
import org.parasift.features.text.Vocabulary;

/** Applies a {@link TextScorer} to the open article and to each of its paragraphs. */
final class ArticleScorer implements ArticleScores {
    /** Greater than the relative error of {@link Math#exp}, many times over. */
    private static final double ERROR = 1e-12;

    /** Nearer to 0, {@code 1 - exp} has lost too many digits. */
    private static final double LEAST = 1e-2;

    /** A sentence weighs as many words as it has, but no more than this; a headline weighs next to nothing. */
    private static final int MOST_WORDS = 80;

    private static final double HEADLINE_WEIGHT = 0.1;

    /** The article's beginning has so many words, and whole paragraphs. */
    private static final int LEAD_WORDS = 120;

    private final Page page;
    private final WeightedBags bags;
    private final TextScorer scorer;
    /** Counts words faster than the bags do; null if the recipe has other bags, or the scorer no table. */
    private final @Nullable WordGramCounter counter;

    private final FeatureVector bag = new FeatureVector();
    private final int names;
    /** Room for the scores of one text. */
    private final double[] one;
    /** The scores of the first paragraph, then those of the second, and so on. */
    private double[] scores = new double[0];
    /** The same scores {@link #squashed}, NaN until one is asked for. */
    private float[] squashed = new float[0];

    private final double[] means;
    private final double[] leads;
    private final double[] wholes;
    private boolean wholeScored;

    ArticleScorer(Page page, WeightedBags bags, TextScorer scorer) {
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
        if (scores.length < size) {
            scores = new double[Math.max(size, 2 * scores.length)];
            squashed = new float[scores.length];
        }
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
        average();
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
     * {@code (float) StrictMath.tanh(score / 2)}, in half the time. Both ways to it are off by some units in the last place of
     * a double; if numbers a thousand times as far apart are the same as floats, the fast one has found it.
     */
    static float squash(double score) {
        double part = Math.exp(-Math.abs(score));
        double tanh = (1 - part) / (1 + part);
        float less = (float) (tanh * (1 - ERROR));
        float more = (float) (tanh * (1 + ERROR));
        if (less == more && tanh > LEAST) {
            return score < 0 ? -less : less;
        }
        return (float) StrictMath.tanh(score / 2);
    }

    @Override
    public double mean(int score) {
        return means[score];
    }

    @Override
    public double lead(int score) {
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
        ParagraphLayout layout = page.layout();
        for (int score = 0; score < names; score++) {
            double sum = 0;
            double weights = 1e-9;
            double leadSum = 0;
            double leadWeights = 1e-9;
            for (int p = 0; p < page.paragraphs(); p++) {
                boolean sentence = layout.ending(p) == Ending.SENTENCE;
                double weight = sentence ? Math.min(layout.words(p), MOST_WORDS) : HEADLINE_WEIGHT;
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
