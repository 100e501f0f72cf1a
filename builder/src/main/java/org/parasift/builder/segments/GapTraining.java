package org.parasift.builder.segments;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.builder.segments.LabelledLines.Label;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.classify.internal.model.TextScores;
import org.parasift.classify.internal.parts.segmenter.GapFeatures;
import org.parasift.classify.internal.parts.segmenter.GapModel;
import org.parasift.classify.internal.parts.segmenter.Words;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.TextScoreFitter;
import org.parasift.train.internal.settings.Settings;

/** Trains the {@link GapModel} on flattened articles. */
final class GapTraining {
    /** The constant in the denominator of AdaGrad. */
    private static final double EPSILON = 1e-3;

    /** Gaps that cannot start a paragraph are sampled at this interval. Only the joiner ever scores them. */
    private static final int IMPOSSIBLE_INTERVAL = 40;

    private final Settings settings;
    private final Words words = new Words();
    private final List<long[]> rows = new ArrayList<>();
    private final List<Float> weights = new ArrayList<>();
    private final List<Integer> folds = new ArrayList<>();
    private final BitSet breaks = new BitSet();
    private final BitSet opens = new BitSet();
    private final BitSet closes = new BitSet();

    /** The rows that have a label on both sides. */
    private final BitSet labelled = new BitSet();

    /** The same weights for a model file and for computing features. */
    record Gaps(TextScores scores, GapModel model) {}

    GapTraining(Settings settings) {
        this.settings = settings;
    }

    /** Adds the gaps of a flattened article. Those without a break or punctuation are sampled. */
    void add(Scrape scrape, boolean isEnglish, int fold, double weight, SplittableRandom random) {
        Article article = scrape.article();
        for (Paragraph line : article.paragraphs()) {
            words.open(article.text(), line.start(), line.end());
            addWords(scrape, isEnglish, fold, weight, random);
        }
    }

    private void addWords(Scrape scrape, boolean isEnglish, int fold, double weight, SplittableRandom random) {
        int interval = settings.integer("segments.gaps.plain-interval");
        for (int word = 1; word < words.size(); word++) {
            boolean isBreak = scrape.startsParagraph(words.start(word));
            boolean isPlain = !isBreak && !words.endsSentence(word - 1);
            boolean isPossible = words.mayStartParagraph(word);
            if (isPlain && random.nextInt(isPossible ? interval : IMPOSSIBLE_INTERVAL) > 0) {
                continue;
            }
            Label before = scrape.labelAt(words.end(word - 1) - 1);
            Label after = scrape.labelAt(words.start(word));
            int row = rows.size();
            breaks.set(row, isBreak);
            opens.set(row, isBreak && after == Label.SPAM);
            closes.set(row, isBreak && before == Label.SPAM);
            labelled.set(row, before != Label.UNKNOWN && after != Label.UNKNOWN);
            long[] keys = new long[GapFeatures.COUNT];
            GapFeatures.keys(words, word, !isEnglish, keys);
            rows.add(keys);
            weights.add((float) (isPlain ? weight * interval : weight));
            folds.add(fold);
        }
    }

    /** Returns one model without each fold, and then one trained on all. */
    List<Gaps> fit(int foldCount) {
        float[] rowWeights = new float[weights.size()];
        for (int row = 0; row < rowWeights.length; row++) {
            rowWeights[row] = weights.get(row);
        }
        TrainerSpec trainer = new TrainerSpec.Logistic(
                settings.integer("segments.gaps.epochs"), settings.number("segments.gaps.learning-rate"), EPSILON);
        TextScoreFitter fitter =
                TextScoreFitter.ofKeyRows(rows, rowWeights, settings.integer("segments.gaps.candidate-count"), trainer);
        rows.clear();
        return IntStream.rangeClosed(0, foldCount)
                .parallel()
                .mapToObj(fold -> without(fold, fitter))
                .toList();
    }

    private Gaps without(int fold, TextScoreFitter fitter) {
        int[] all = select(row -> folds.get(row) != fold);
        int[] withLabels = select(row -> folds.get(row) != fold && labelled.get(row));
        List<TextScoreFitter.Score> scores = List.of(
                fitter.labelled("break", breaks::get).fit(all, settings.seed()),
                fitter.labelled("opens", opens::get).fit(withLabels, settings.seed()),
                fitter.labelled("closes", closes::get).fit(withLabels, settings.seed()));
        int count = settings.integer("segments.gaps.feature-count");
        return new Gaps(
                TextScoreFitter.together(scores).compact(count),
                new GapModel(WeightChanges.compact(TextScoreFitter.weights(scores), count)));
    }

    private int[] select(IntPredicate wanted) {
        return IntStream.range(0, folds.size()).filter(wanted).toArray();
    }
}
