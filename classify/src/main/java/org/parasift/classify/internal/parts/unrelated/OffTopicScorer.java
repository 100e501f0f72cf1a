package org.parasift.classify.internal.parts.unrelated;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;

/** Computes and explains the score that an {@link OffTopicModel} gives one paragraph. Reusable; owned by one thread. */
public final class OffTopicScorer implements UnitScorer {
    /** The log-odds that high scores approach: a probability of 0.8, so they rank below all that the default threshold drops. */
    private static final double CEILING = 1.386;

    private final OffTopicModel model;
    private final AnalyzedPage page;
    private final OutputLayer outputLayer;
    private final ParagraphWords words;
    private final WordPairs pairs = new WordPairs();
    private OffTopicWeights weights;
    private double topic;

    /** What the score and its terms are multiplied by, to stay below the ceiling. */
    private double factor;

    private double logOdds;

    public OffTopicScorer(OffTopicModel model, AnalyzedPage page, SubwordVectors vectors, OutputLayer outputLayer) {
        this.model = model;
        this.page = page;
        this.outputLayer = outputLayer;
        this.words = new ParagraphWords(vectors);
        this.weights = model.otherNews();
    }

    /** Scores the paragraphs from {@code first} to {@code last}, inclusive, as one, and returns whether they are off-topic. */
    public boolean read(int first, int last, double topicProbability) {
        words.read(page, first, last);
        pairs.read(page, first, last);
        topic = topicProbability;
        weights = model.likelier(words, pairs, topic);
        double score = weights.score(words, pairs, topic);
        factor = CEILING / (CEILING + Math.max(0, score));
        logOdds = Regression.fixedPoint(factor * score);
        return words.size() > 0 && logOdds > 0;
    }

    @Override
    public boolean score(int unit, double[] into) {
        into[0] = logOdds;
        return true;
    }

    @Override
    public OutputLayer outputLayer() {
        return outputLayer;
    }

    @Override
    public Basis basis(int unit) {
        return Basis.SUBJECT;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        List<Reason> reasons = new ArrayList<>();
        double bias = logOdds;
        for (Map.Entry<String, Double> term :
                weights.terms(words, pairs, topic, page.chars()).entrySet()) {
            double contribution = Regression.fixedPoint(factor * term.getValue());
            reasons.add(new Reason(term.getKey(), 1, contribution));
            bias -= contribution;
        }
        reasons.add(new Reason("bias", 1, bias));
        return new Explanation(verdict, outputLayer.labels().get(1), output, logOdds, reasons);
    }
}
