package org.parasift.classify.internal.score;

import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.unrelated.Content;
import org.parasift.classify.internal.unrelated.Evidence;
import org.parasift.classify.internal.unrelated.Inputs;
import org.parasift.classify.internal.unrelated.ParagraphWords;
import org.parasift.classify.internal.unrelated.Regression;
import org.parasift.classify.internal.unrelated.UnrelatedModel;
import org.parasift.features.Page;

/** Holds and explains the score that an {@link UnrelatedModel} gives one paragraph. Reusable; owned by one thread. */
public final class UnrelatedScorer implements UnitScorer {
    /** Below this probability, a unit keeps the score and the explanation that it has. */
    public static final double NOTABLE = 0.05;

    /** The lowest score of a paragraph whose topic is under review: just above the default review threshold. */
    public static final double DOUBTFUL = -1.375;

    /** The highest score of a protected paragraph: just below even odds, which the default thresholds mark for review. */
    private static final double PROTECTED = -0.125;

    private final Reader reader;
    private final Regression regression;
    private final Inputs inputs;
    private int first;
    private int last;
    private boolean isProtected;
    private boolean hasDoubtfulTopic;

    /** What the scorers of one page share. */
    public record Reader(UnrelatedModel model, Page page, ParagraphWords words, OutputLayer outputLayer) {}

    public UnrelatedScorer(Reader reader, Regression regression, Inputs inputs) {
        this.reader = reader;
        this.regression = regression;
        this.inputs = inputs;
    }

    /** Records the paragraphs of the page that the inputs describe. Both ends are inclusive. */
    public void select(int firstParagraph, int lastParagraph) {
        first = firstParagraph;
        last = lastParagraph;
    }

    /** Limits the score, because a safeguard applies to the paragraph. */
    public void protect() {
        isProtected = true;
    }

    /** Sets whether the topic filter marks the paragraph for review, which its probability should then show. */
    public void setDoubtfulTopic(boolean isDoubtful) {
        hasDoubtfulTopic = isDoubtful;
    }

    public double logOdds() {
        double score = hasDoubtfulTopic ? Math.max(DOUBTFUL, regression.score(inputs)) : regression.score(inputs);
        return isProtected ? Math.min(score, PROTECTED) : score;
    }

    /** Returns what the paragraph is most like. */
    public Content content() {
        if (regression.equals(reader.model.singleNotice())
                || inputs.get(Evidence.NOTICE) > Math.max(0, inputs.get(Evidence.ADVERTISEMENT))) {
            return Content.NOTICE;
        }
        return inputs.isAdvertisement() ? Content.ADVERTISEMENT : Content.SOFT_NEWS;
    }

    @Override
    public boolean score(int unit, double[] into) {
        into[0] = logOdds();
        return true;
    }

    @Override
    public OutputLayer outputLayer() {
        return reader.outputLayer;
    }

    @Override
    public Basis basis(int unit) {
        return Basis.PARAGRAPH;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        reader.words.read(reader.page, first, last);
        List<Reason> reasons = regression.explain(inputs, reader.model.content(), reader.words, reader.page.chars());
        if (logOdds() != regression.score(inputs)) {
            reasons.add(new Reason(
                    isProtected ? "unrelated:protected" : "unrelated:doubtful",
                    1,
                    logOdds() - regression.score(inputs)));
        }
        return new Explanation(verdict, outputLayer().labels().get(1), output, logOdds(), reasons);
    }
}
