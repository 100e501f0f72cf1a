package org.parasift.train.internal.summary;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * Compares the held-out scores of a trained model with those of the model that the user already has.
 *
 * @param name the existing model, such as {@code built-in}
 * @param knownArticles how many of the scored articles trained the existing model
 */
public record BaseComparison(String name, SpamScores base, SpamScores trained, int knownArticles) {
    private static final String BUILT_IN = "built-in";

    /** The network is much slower than a linear model, so it would dominate the time of a larger run. */
    private static final int MAX_ROWS = 20_000;

    private static final long MAX_CHARS = 8_000_000;

    /** The spam F1 and the on-topic recall of a model. */
    public record SpamScores(double f1, double kept) {
        static SpamScores of(Decisions counts) {
            return new SpamScores(counts.f1(), counts.kept());
        }

        static SpamScores of(Scores scores) {
            return new SpamScores(scores.label("spam").f1(), scores.kept());
        }
    }

    /** Compares the chosen model with the last candidate, which is the base model with the same topic setting. */
    public static Optional<BaseComparison> of(ModelSelection selection) {
        List<ModelSelection.Candidate> candidates = selection.candidates();
        Optional<Decisions> chosen = candidates.stream()
                .filter(ModelSelection.Candidate::chosen)
                .findFirst()
                .flatMap(ModelSelection.Candidate::heldOut);
        if (chosen.isEmpty()) {
            return Optional.empty();
        }
        ModelSelection.Candidate base = candidates.getLast();
        return base.heldOut()
                .map(counts -> new BaseComparison(base.name(), SpamScores.of(counts), SpamScores.of(chosen.get()), 0));
    }

    /**
     * Scores the built-in model on the data of a run from scratch. For articles, the better topic setting counts. The
     * result is empty for large data, and for labels other than {@code on-topic} and {@code spam}.
     */
    public static Optional<BaseComparison> withBuiltIn(Corpus corpus, Scores heldOut) {
        if (!CleaningLabels.areStandard(corpus) || isLarge(corpus)) {
            return Optional.empty();
        }
        ParagraphClassifier builtIn = ParagraphClassifier.builtIn();
        SpamScores trained = SpamScores.of(heldOut);
        SpamScores filtered = score(builtIn, corpus);
        SpamScores anyTopic = corpus.standalone() ? filtered : score(builtIn.anyTopic(), corpus);
        int known = TrainedOn.leaked(builtIn, corpus).size();
        return Optional.of(
                anyTopic.f1() > filtered.f1()
                        ? new BaseComparison(BUILT_IN + " --any-topic", anyTopic, trained, known)
                        : new BaseComparison(BUILT_IN, filtered, trained, known));
    }

    private static boolean isLarge(Corpus corpus) {
        long chars = corpus.articles().stream()
                .mapToLong(article -> article.text().length())
                .sum();
        return corpus.examples().size() > MAX_ROWS || chars > MAX_CHARS;
    }

    /** As in fine-tuning, single texts are scored by their labels, and articles by what cleaning removes. */
    private static SpamScores score(ParagraphClassifier classifier, Corpus corpus) {
        List<String> labels = corpus.labels();
        List<Prediction> predictions = corpus.standalone()
                ? Prediction.of(classifier, labels, corpus.counted())
                : Predictions.decisions(classifier, labels, corpus.counted());
        return SpamScores.of(Scores.of(labels, predictions, 1, Intervals.NONE));
    }
}
