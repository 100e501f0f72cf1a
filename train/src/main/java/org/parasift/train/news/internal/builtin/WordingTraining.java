package org.parasift.train.news.internal.builtin;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.parasift.classify.TextScores;
import org.parasift.classify.internal.markup.WordingScore;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TextScoreFitter;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.NewsExamples;

/**
 * Trains the {@link WordingScore} of the model for other languages. The trees learn from out-of-fold scores, so that
 * they trust it only as far as it holds on unseen sites.
 */
public final class WordingTraining {
    /** The constant in the denominator of AdaGrad. */
    private static final double EPSILON = 1e-3;

    private final Settings settings;
    private final List<Example> rows = new ArrayList<>();
    private final List<Integer> folds = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();

    /** The score that is trained on all lines, and those that are trained without one fold each. */
    public record Scores(TextScores all, List<TextScores> heldOut) {
        /** Returns the score that has seen no line of a site. */
        public TextScores without(String site) {
            return heldOut.get(fold(site, heldOut.size()));
        }
    }

    public WordingTraining(Settings settings) {
        this.settings = settings;
    }

    /** Returns the fold of a site, or of a line that belongs to no site. */
    static int fold(String siteOrLine, Settings settings) {
        return fold(siteOrLine, settings.integer("other-languages.wording.folds"));
    }

    private static int fold(String siteOrLine, int folds) {
        return Math.floorMod(Long.hashCode(Tokenizer.hash(siteOrLine)), folds);
    }

    /** Adds the labelled lines of an article. A line counts once per site. */
    public void addArticle(List<Example> article) {
        for (Example row : article) {
            if (row.sure() == Sure.YES && seen.add(row.site() + '\n' + row.text())) {
                rows.add(row);
                folds.add(fold(row.site(), settings));
            }
        }
    }

    public void addLine(String text, boolean spam) {
        rows.add(Example.ofText(text, text, spam ? NewsExamples.SPAM : NewsExamples.ON_TOPIC, ""));
        folds.add(fold(text, settings));
    }

    public Scores fit() {
        int candidates = settings.integer("other-languages.wording.candidate-count");
        float[] weights = new float[rows.size()];
        for (int r = 0; r < weights.length; r++) {
            weights[r] =
                    rows.get(r).site().isEmpty() ? settings.floatNumber("other-languages.wording.written-weight") : 1;
        }
        TrainerSpec trainer = new TrainerSpec.Logistic(
                settings.integer("other-languages.wording.epochs"),
                settings.number("other-languages.wording.learning-rate"),
                EPSILON);
        TextScoreFitter fitter = TextScoreFitter.ofKeys(
                "wording", NewsExamples.LABELS, rows, weights, WordingScore::keys, candidates, trainer);
        List<TextScores> heldOut = IntStream.range(0, settings.integer("other-languages.wording.folds"))
                .mapToObj(fold -> without(fold, fitter))
                .toList();
        return new Scores(without(-1, fitter), heldOut);
    }

    private TextScores without(int fold, TextScoreFitter fitter) {
        int[] others = IntStream.range(0, rows.size())
                .filter(r -> folds.get(r) != fold)
                .toArray();
        return TextScoreFitter.together(List.of(fitter.fit(others, settings.seed())))
                .compact(settings.integer("other-languages.wording.feature-count"));
    }
}
