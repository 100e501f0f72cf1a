package org.parasift.classify.internal.parts.unrelated;

import java.util.List;
import java.util.Map;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.safeguard.Protection;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.features.internal.page.AnalyzedPage;

/** Holds and explains the score that an {@link UnrelatedModel} gives one paragraph. Reusable; owned by one thread. */
public final class UnrelatedScorer implements UnitScorer {
    /** Below this probability, a unit keeps the score and the explanation that it has. */
    public static final double NOTABLE = 0.05;

    /** The lowest score of a paragraph whose topic is under review, in formats 8 and 9: just above the review threshold. */
    public static final double DOUBTFUL = -1.375;

    private final Reader reader;
    private final Target target;
    private final Regression regression;
    private final Inputs inputs;
    private int first;
    private int last;
    private Protection protection = Protection.NONE;
    private double tuning;
    private double otherKinds;
    private boolean hasDoubtfulTopic;

    /** The spam that a regression finds. */
    public enum Target {
        /** Advertisements, soft news, and whatever else is not about the topic. */
        UNRELATED,

        /** Notices and other boilerplate. */
        NOTICE,

        /** Advertisements, scams, appeals and prompts, on any topic. */
        PITCH,
        /** The body of another story, below its headline. */
        INSERTED_STORY
    }

    /** What the scorers of one page share. */
    public record Reader(
            UnrelatedModel model, AnalyzedPage page, ParagraphWords words, WordPairs pairs, OutputLayer outputLayer) {}

    public UnrelatedScorer(Reader reader, Target target, Regression regression, Inputs inputs) {
        this.reader = reader;
        this.target = target;
        this.regression = regression;
        this.inputs = inputs;
    }

    /** Records the paragraphs of the page that the inputs describe. Both ends are inclusive. */
    public void select(int firstParagraph, int lastParagraph) {
        first = firstParagraph;
        last = lastParagraph;
    }

    /** Returns the first paragraph that the inputs describe. */
    public int paragraph() {
        return first;
    }

    /** Limits the score. */
    public void protect(Protection safeguards) {
        protection = safeguards;
    }

    /** Sets what fine-tuning adds to the log-odds. */
    public void setTuning(double change) {
        tuning = change;
    }

    /** Sets what the odds of other kinds of spam add to the log-odds. */
    public void setOtherKinds(double change) {
        otherKinds = Regression.fixedPoint(change);
    }

    /** Sets whether the topic filter marks the paragraph for review, which its probability should then show. */
    public void setDoubtfulTopic(boolean isDoubtful) {
        hasDoubtfulTopic = isDoubtful;
    }

    public double logOdds() {
        return tuning > 0 ? Math.max(untuned(), beforeIncrease() + tuning) : untuned() + tuning;
    }

    private double untuned() {
        double score = regression.score(inputs) + otherKinds;
        return Regression.fixedPoint(protection.applyTo(hasDoubtfulTopic ? Math.max(DOUBTFUL, score) : score));
    }

    private double beforeIncrease() {
        return protection.beforeIncrease(untuned());
    }

    /** Returns whether the paragraph is suspected only because it resembles labelled spam. */
    public boolean isTaught() {
        return tuning > 0 && (protection.kind() == Protection.Kind.NO_EVIDENCE || Logistic.of(untuned()) < NOTABLE);
    }

    /** Describes the paragraph for fine-tuning, given its lines. */
    public TunableParagraph tunable(List<Integer> lines) {
        reader.words.read(reader.page, first, last);
        return new TunableParagraph(
                lines,
                logOdds(),
                beforeIncrease() + tuning,
                protection.kind() != Protection.Kind.NO_EVIDENCE,
                TuningFeatures.of(reader.words));
    }

    /** Returns what the paragraph is most like. */
    public Content content() {
        if (target == Target.NOTICE || inputs.get(Evidence.NOTICE) > Math.max(0, inputs.get(Evidence.ADVERTISEMENT))) {
            return Content.NOTICE;
        }
        return inputs.isAdvertisement() ? Content.ADVERTISEMENT : Content.SOFT_NEWS;
    }

    /** Returns whether the paragraph is scored as the body of another story. */
    public boolean isInsertedStory() {
        return target == Target.INSERTED_STORY;
    }

    /** Returns whether the paragraph is scored as a pitch, or has the wording of one. */
    public boolean isPitch() {
        return target == Target.PITCH || inputs.get(Evidence.PITCH) > 0;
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
        reader.pairs.read(reader.page, first, last);
        char[] chars = reader.page.chars();
        Map<String, Double> terms = regression.terms(inputs, reader.model.wordTerms(reader.words, reader.pairs, chars));
        if (otherKinds != 0) {
            terms.put("unrelated:other-kinds", otherKinds);
        }
        if (tuning != 0) {
            terms.put(UnrelatedTuning.FEATURE, tuning);
            reader.model.tuning().ifPresent(own -> own.explain(tuning, reader.words, chars, terms));
        }
        double limit = logOdds() - tuning - otherKinds - regression.score(inputs);
        if (limit != 0) {
            terms.put(protection.kind() == Protection.Kind.NONE ? "unrelated:doubtful" : "unrelated:protected", limit);
        }
        List<Reason> reasons = terms.entrySet().stream()
                .map(term -> new Reason(term.getKey(), 1, term.getValue()))
                .toList();
        return new Explanation(verdict, outputLayer().labels().get(1), output, logOdds(), reasons);
    }
}
