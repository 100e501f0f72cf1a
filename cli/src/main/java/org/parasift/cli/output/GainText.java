package org.parasift.cli.output;

import java.util.Comparator;
import java.util.Optional;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.summary.BaseComparison;
import org.parasift.train.internal.tuning.GuessingCheck;

/** Formats the line {@code gain}, which says whether training was worthwhile. */
final class GainText {
    private GainText() {}

    /** Compares a model from scratch with the built-in model if that has the same labels, and otherwise with a rule. */
    static String fromScratch(Corpus corpus, Evaluation evaluation) {
        if (GuessingCheck.warning(evaluation.scores()).isPresent()) {
            return "gain      none: the model does no better than guessing; see the warning above\n";
        }
        return overBuiltIn(corpus, evaluation.scores()).orElseGet(() -> overRule(evaluation));
    }

    static Optional<String> overBuiltIn(Corpus corpus, Scores heldOut) {
        return BaseComparison.withBuiltIn(corpus, heldOut).map(comparison -> overBase(comparison, corpus.plain()));
    }

    static String overBase(BaseComparison comparison, boolean isPlain) {
        double f1 = shown(comparison.trained().f1()) - shown(comparison.base().f1());
        double kept =
                shown(comparison.trained().kept()) - shown(comparison.base().kept());
        String data = " on held-out " + (isPlain ? "texts" : "articles");
        String caveat = comparison.knownArticles() == 0
                ? ""
                : "          That model was trained on " + Figures.grouped(comparison.knownArticles())
                        + " of them, so its score is optimistically biased.\n";
        if (f1 == 0 && kept == 0) {
            return "gain      none: " + comparison.name() + " scores the same" + data + "\n" + caveat;
        }
        return "gain      " + (f1 > 0 || kept > 0 ? "" : "none: ") + "spam F1 " + Figures.signed(f1)
                + ", on-topic recall " + Figures.signed(kept) + data + ", compared with " + comparison.name() + "\n"
                + caveat;
    }

    /** Uses macro F1, because accuracy hides errors on a rare label. */
    private static String overRule(Evaluation evaluation) {
        double own = shown(evaluation.scores().macroF1());
        return evaluation.baselines().entrySet().stream()
                .max(Comparator.comparingDouble(rule -> rule.getValue().macroF1()))
                .map(rule -> {
                    double lead = own - shown(rule.getValue().macroF1());
                    return "gain      " + (lead > 0 ? "" : "none: ") + "macro F1 " + Figures.signed(lead)
                            + " on held-out rows, compared with the best baseline (" + rule.getKey() + ")\n";
                })
                .orElse("");
    }

    private static double shown(double score) {
        return Double.parseDouble(Figures.score(score));
    }
}
