package org.parasift.train.internal.eval;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.metrics.Bootstrap;
import org.parasift.train.internal.metrics.ExactBounds;
import org.parasift.train.internal.metrics.LabelCounts;
import org.parasift.train.internal.metrics.Metrics;
import org.parasift.train.internal.metrics.PredictionTable;
import org.parasift.train.internal.metrics.Range;

/**
 * The agreement between two sets of labels for the same paragraphs.
 *
 * @param articles the number of articles labelled in both
 * @param sure the agreement on paragraphs that neither marks as unsure
 * @param all the agreement on all paragraphs labelled in both
 * @param differing the paragraphs whose labels or kinds differ, in the order of the first set
 */
public record Agreement(int articles, Kappa sure, Kappa all, List<Pair> differing) {
    private static final int ROUNDS = 2000;

    /** The minimum number of articles for an interval. */
    private static final int MIN_ARTICLES = 5;

    public Agreement {
        differing = List.copyOf(differing);
    }

    /** The two labelled versions of a paragraph. */
    public record Pair(Example first, Example second) {
        /** Returns whether neither is marked as unsure. */
        public boolean isSure() {
            return first.isCounted() && second.isCounted();
        }

        /** Returns whether the labels match. */
        public boolean isEqual() {
            return first.label().equals(second.label());
        }

        /** Returns whether both have a kind and the kinds differ. */
        public boolean hasTwoKinds() {
            return !first.kind().isEmpty()
                    && !second.kind().isEmpty()
                    && !first.kind().equals(second.kind());
        }
    }

    /**
     * Cohen's kappa: 1 for full agreement and 0 for chance agreement.
     *
     * @param paragraphs the number of paragraphs compared
     * @param equal the number with matching labels
     * @param value kappa, or empty if only one label occurs
     * @param interval the 95% confidence interval by article; unknown for fewer than five articles
     */
    public record Kappa(int paragraphs, int equal, Optional<Double> value, Scores.Interval interval) {}

    /**
     * Compares two sets of labels, using {@code seed} for the bootstrap.
     *
     * @throws InputException if the sets share no labelled paragraph, or a paragraph's text differs
     */
    public static Agreement of(Corpus first, Corpus second, long seed) {
        Corpus other = second.spelledLike(first.labels());
        Map<String, List<Example>> others = Example.byArticle(other.examples());
        List<Pair> pairs = new ArrayList<>();
        Example.byArticle(first.examples()).forEach((id, rows) -> {
            List<Example> same = others.getOrDefault(id, rows);
            for (int p = 0; p < Math.max(rows.size(), same.size()); p++) {
                Example row = rows.get(Math.min(p, rows.size() - 1));
                Example pair = same.get(Math.min(p, same.size() - 1));
                if (row.paragraph() != pair.paragraph() || !row.text().equals(pair.text())) {
                    throw new InputException(
                            other.file(),
                            pair.line(),
                            "paragraph " + pair.paragraph() + " of article " + id + " differs",
                            "the text of " + first.file() + ":" + row.line() + ", " + Quoting.quote(row.text()));
                }
                if (others.containsKey(id)
                        && !row.label().isEmpty()
                        && !pair.label().isEmpty()) {
                    pairs.add(new Pair(row, pair));
                }
            }
        });
        if (pairs.isEmpty()) {
            throw CorpusChecks.invalid(
                    other, "no labelled paragraph in common with " + first.file(), "the same articles in both");
        }
        return new Agreement(
                Example.byArticle(pairs.stream().map(Pair::first).toList()).size(),
                kappa(pairs.stream().filter(Pair::isSure).toList(), seed),
                kappa(pairs, seed),
                pairs.stream()
                        .filter(pair -> !pair.isEqual() || pair.hasTwoKinds())
                        .toList());
    }

    private static Kappa kappa(List<Pair> pairs, long seed) {
        List<String> labels = pairs.stream()
                .flatMap(pair -> Stream.of(pair.first.label(), pair.second.label()))
                .distinct()
                .sorted()
                .toList();
        List<Double> unknown = Collections.nCopies(labels.size(), 0.0);
        PredictionTable table = Predictions.table(
                labels,
                pairs.stream()
                        .map(pair -> new Prediction(pair.first, pair.second.label(), unknown))
                        .toList());
        Metrics answers = new Metrics(table);
        boolean several = labels.size() > 1;
        Scores.Interval interval = Scores.Interval.UNKNOWN;
        if (several && table.articles >= MIN_ARTICLES) {
            Function<double[], LabelCounts> counts = LabelCounts.weighted(table);
            Bootstrap drawn = new Bootstrap(table.articles, ROUNDS, seed, weight ->
                    new double[] {counts.apply(weight).kappa()});
            Range range = new ExactBounds(answers).kappa().union(drawn.range(0));
            interval = new Scores.Interval(range.low(), range.high());
        }
        return new Kappa(
                pairs.size(),
                (int) pairs.stream().filter(Pair::isEqual).count(),
                several ? Optional.of(answers.counts.kappa()) : Optional.empty(),
                interval);
    }
}
