package org.parasift.train.internal.markup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.model.TextScores;
import org.parasift.classify.internal.parts.markup.PooledColumns;
import org.parasift.classify.internal.parts.markup.WordingScore;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.CommonFeatures;
import org.parasift.train.internal.fit.TextScoreFitter;
import org.parasift.train.internal.settings.Settings;

/** Trains the {@link WordingScore} of a markup model, on the blocks that the first stage does not rule out. It has only the n-grams that a model {@linkplain CommonFeatures may store}, for which a page is one text. */
final class PageWording {
    /** The constant in the denominator of AdaGrad. */
    private static final double EPSILON = 1e-3;

    private static final String NAME = "wording";
    private static final List<String> LABELS = List.of("on-topic", "spam");

    /** Gives every block a score of 0. */
    private static final TextScores NEUTRAL = TextScores.of(List.of(NAME), new double[1], new long[0], new double[0]);

    private final Settings settings;
    private final Random random;
    private final List<Row> rows = new ArrayList<>();

    private record Row(Example example, float weight, int half) {}

    /** The score that is trained on all sites, and for each half of the sites, the one that is trained without it. */
    record Scores(TextScores all, List<TextScores> heldOut) {}

    PageWording(Settings settings) {
        this.settings = settings;
        this.random = new Random(settings.seed());
    }

    /** Adds a sample of the blocks of a real page, given their first-stage scores and the half of its site. */
    void add(TrainingPage<LabelledPage> page, double[] firstScores, int half) {
        double min = settings.number("markup.wording.sampling-weight");
        Article blocks = page.source().page().article();
        for (int i = 0; i < firstScores.length; i++) {
            double weight = page.weights()[i];
            if (PooledColumns.mayBeStory(firstScores[i]) && random.nextDouble() * min < weight) {
                Example example = new Example(blocks, i, LABELS.get(page.story()[i] ? 0 : 1), "", Sure.YES, "", 0);
                rows.add(new Row(example, (float) Math.max(weight, min), half));
            }
        }
    }

    /** Fits the scores. They are neutral if either half lacks a label, as on a few pages with very clear markup. */
    Scores fit() {
        if (!hasBothLabels(0) || !hasBothLabels(1)) {
            return new Scores(NEUTRAL, List.of(NEUTRAL, NEUTRAL));
        }
        float[] weights = new float[rows.size()];
        for (int r = 0; r < weights.length; r++) {
            weights[r] = rows.get(r).weight;
        }
        TrainerSpec trainer = new TrainerSpec.Logistic(
                settings.integer("markup.wording.epochs"), settings.number("markup.wording.learning-rate"), EPSILON);
        List<Example> examples = rows.stream().map(Row::example).toList();
        LongPredicate mayStore = CommonFeatures.in(
                examples, r -> Arrays.stream(WordingScore.keys(examples.get(r).text())));
        TextScoreFitter fitter = TextScoreFitter.ofKeys(
                        NAME,
                        LABELS,
                        examples,
                        weights,
                        WordingScore::keys,
                        settings.integer("markup.wording.candidate-count"),
                        trainer)
                .only(mayStore);
        List<TextScores> heldOut = IntStream.range(0, 2)
                .mapToObj(half -> fit(fitter, r -> rows.get(r).half != half))
                .toList();
        return new Scores(fit(fitter, r -> true), heldOut);
    }

    private boolean hasBothLabels(int half) {
        return LABELS.stream()
                .allMatch(label -> rows.stream()
                        .anyMatch(row -> row.half == half && row.example.label().equals(label)));
    }

    private TextScores fit(TextScoreFitter fitter, IntPredicate selected) {
        int[] chosen = IntStream.range(0, rows.size()).filter(selected).toArray();
        return TextScoreFitter.together(List.of(fitter.fit(chosen, settings.seed())))
                .compact(settings.integer("markup.wording.feature-count"));
    }
}
