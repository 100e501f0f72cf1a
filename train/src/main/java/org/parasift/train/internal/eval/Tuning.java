package org.parasift.train.internal.eval;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.metrics.Baselines;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.metrics.PredictionTable;

/**
 * Drop and review thresholds selected to meet a target with 95% confidence.
 *
 * <p>Thresholds from a fixed grid are tested from the strictest down, stopping at the first failure, so testing many
 * does not inflate the error rate (Angelopoulos et al., Learn then test, 2021). Paragraphs of an article are
 * correlated, so the guarantee is about the mean over {@linkplain SamplingUnits sampling units}, each counting equally,
 * and assumes only that they are independent draws from the distribution of future units. The metric over all rows must
 * pass a similar test, but that is an approximation.
 *
 * <p>If no threshold is supported, the result has no guarantee. It is the lowest threshold that independent rows would
 * support or, failing that, the lowest that meets the target on this data.
 *
 * <p>A cost target selects the cheapest threshold on this data. It is supported if ten-fold cross-validation shows a
 * significant saving over dropping nothing, which is an estimate and no guarantee.
 *
 * @param goal the target
 * @param policy the thresholds; the review threshold never exceeds the drop threshold
 * @param supported whether the data supports the target
 * @param value the targeted metric over all rows of this data
 * @param bound a one-sided 95% bound on its mean per unit: lower for recall and precision, upper for cost. It treats the
 *     threshold as fixed; what survives the search is the guarantee that a supported target is met
 * @param decisions the effect of the thresholds on this data
 * @param articles the number of articles
 * @param units the sampling units
 */
public record Tuning(
        Goal goal,
        DecisionPolicy policy,
        boolean supported,
        double value,
        double bound,
        Decisions decisions,
        int articles,
        Units units) {
    /**
     * The sampling units of a bound.
     *
     * @param name {@code article}, {@code site} or {@code text}
     * @param all the number of units
     * @param needed how many similar units without an error would support the target; 0 for a cost target
     */
    public record Units(String name, int all, long needed) {}

    /** The confidence level of all bounds. */
    public static final double CONFIDENCE = ThresholdCounts.CONFIDENCE;

    private static final double EVEN = 0.5;
    private static final int PER_MILLE = 1000;

    /** A target for the thresholds. */
    public sealed interface Goal {
        /** Returns the description stored in JSON output and model manifests. */
        String text(RemovalNames names);
    }

    /** Requires an on-topic recall of at least {@code share}, between 0 and 1. */
    public record MinKept(double share) implements Goal {
        public MinKept {
            requireShare(share);
        }

        @Override
        public String text(RemovalNames names) {
            return "at least " + percent(share) + " of the rows that are not " + names.removed() + " stay";
        }
    }

    /** Requires a spam precision of at least {@code share}, between 0 and 1. */
    public record MinPrecision(double share) implements Goal {
        public MinPrecision {
            requireShare(share);
        }

        @Override
        public String text(RemovalNames names) {
            return "at least " + percent(share) + " of the dropped rows are " + names.removed();
        }
    }

    /** Minimizes the cost of errors: {@code fp} for dropping a row that is not spam, {@code fn} for keeping a spam row. */
    public record LeastCost(double fp, double fn) implements Goal {
        public LeastCost {
            if (!(fp >= 0 && fn >= 0 && fp + fn > 0 && fp + fn < Double.POSITIVE_INFINITY)) {
                throw new IllegalArgumentException("costs " + fp + " and " + fn);
            }
        }

        @Override
        public String text(RemovalNames names) {
            return String.format(
                    Locale.ROOT,
                    "least cost, %s for a lost row and %s for %s that stays",
                    plain(fp),
                    plain(fn),
                    names.removed());
        }

        private static String plain(double cost) {
            return cost == Math.rint(cost) ? Long.toString((long) cost) : Double.toString(cost);
        }
    }

    /**
     * Selects thresholds from predictions for rows that the model was not trained on.
     *
     * @param labels {@code spam} and one other label, in the order of the probabilities
     * @param review the review threshold, or empty for 0.5
     * @param seed the random seed of the cost test
     * @throws IllegalArgumentException if the labels are different, or one has no rows
     */
    public static Tuning of(
            List<String> labels,
            List<Prediction> predictions,
            SamplingUnits units,
            Goal goal,
            Optional<Double> review,
            long seed) {
        PredictionTable table = Predictions.table(labels, predictions, units::of);
        ThresholdCounts rows = counts(table);
        ThresholdSearch search = new ThresholdSearch(rows, seed);
        ThresholdSearch.Choice choice = switch (goal) {
            case MinKept(double share) -> search.kept(share);
            case MinPrecision(double share) -> search.dropPrecision(share);
            case LeastCost(double fp, double fn) -> search.cost(fp, fn);
        };
        double drop = choice.threshold();
        double from = Math.min(drop, review.orElse(EVEN));
        DecisionPolicy policy = new DecisionPolicy(Baselines.SPAM, from, drop);
        Decisions decisions = Decisions.of(labels, predictions, policy).orElseThrow();
        int articles = Example.byArticle(Predictions.examples(predictions)).size();
        Units sampled = new Units(units.name(), table.articles, choice.needed());
        return new Tuning(
                goal, policy, choice.supported(), choice.value(), choice.bound(), decisions, articles, sampled);
    }

    /**
     * Keeps a model's thresholds if its stored cross-validation by site lost at most a twentieth of what a target
     * allows. The stored score is an estimate, so the result is never {@link #supported}.
     *
     * @param review the review threshold, or empty for the model's
     * @return the thresholds, or empty if the stored scores are missing or too low, or the model's predictions miss the
     *     target
     */
    public static Optional<Tuning> ofModel(
            Model model, List<Prediction> predictions, SamplingUnits units, MinKept goal, Optional<Double> review) {
        boolean scored = model.manifest().getOrDefault("scores.heldOut", "").startsWith("site")
                && !model.manifest().containsKey("policy.goal");
        double kept = scored ? storedRecall(model) : 0;
        double cautious = 1 - (1 - kept) / (1 - CONFIDENCE);
        DecisionPolicy own = model.policy();
        DecisionPolicy policy =
                new DecisionPolicy(own.dropLabel(), Math.min(own.drop(), review.orElse(own.review())), own.drop());
        Decisions decisions = Decisions.of(model.labels(), predictions, policy).orElseThrow();
        PredictionTable table = Predictions.table(model.labels(), predictions, units::of);
        if (cautious < goal.share || decisions.kept() < goal.share) {
            return Optional.empty();
        }
        GroupedShare recall = counts(table, new double[] {own.drop()}).keptShare(0);
        int articles = Example.byArticle(Predictions.examples(predictions)).size();
        Units sampled = new Units(units.name(), table.articles, recall.needed(goal.share));
        return Optional.of(
                new Tuning(goal, policy, false, decisions.kept(), recall.lower(), decisions, articles, sampled));
    }

    private static ThresholdCounts counts(PredictionTable table) {
        if (table.spam < 0) {
            throw new IllegalArgumentException("labels " + table.labels + " (expected spam and one other)");
        }
        ThresholdCounts rows = counts(table, ThresholdSearch.dropGrid());
        if (rows.positives() == 0 || rows.negatives() == 0) {
            throw new IllegalArgumentException(
                    rows.positives() + " rows of spam and " + rows.negatives() + " others (expected some of both)");
        }
        return rows;
    }

    private static ThresholdCounts counts(PredictionTable table, double[] thresholds) {
        List<ThresholdCounts.Row> rows = new ArrayList<>();
        for (int row = 0; row < table.rows; row++) {
            double probability = table.probability(row, table.spam);
            int reached = 0;
            while (table.droppable[row] && reached < thresholds.length && probability >= thresholds[reached]) {
                reached++;
            }
            rows.add(new ThresholdCounts.Row(table.truth[row] == table.spam, reached, table.article[row]));
        }
        return new ThresholdCounts(rows, thresholds, false);
    }

    /**
     * Finds the highest target below {@code goal}, in steps of 0.001, for which {@code tuner} selects supported
     * thresholds that still drop some spam. The result is empty if there is none from 0.5 up, or for a cost goal.
     */
    public static Optional<Tuning> bestSupported(Goal goal, Function<Goal, Tuning> tuner) {
        Optional<Tuning> best = Optional.empty();
        int low = PER_MILLE / 2;
        int high = (int) Math.ceil(share(goal).orElse(0.0) * PER_MILLE) - 1;
        while (low <= high) {
            int middle = (low + high) / 2;
            double share = (double) middle / PER_MILLE;
            Tuning tuning = tuner.apply(goal instanceof MinKept ? new MinKept(share) : new MinPrecision(share));
            if (tuning.supported && tuning.decisions.droppedSpam() > 0) {
                best = Optional.of(tuning);
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return best;
    }

    /** Returns a copy with the counts of another run with the same thresholds. */
    public Tuning with(Decisions counts) {
        double metric = switch (goal) {
            case MinKept _ -> counts.kept();
            case MinPrecision _ -> counts.precision();
            case LeastCost(double fp, double fn) ->
                (fp * (counts.dropped() - counts.droppedSpam()) + fn * (counts.spam() - counts.droppedSpam()))
                        / (counts.spam() + counts.rest());
        };
        return new Tuning(goal, policy, supported, metric, bound, counts, articles, units);
    }

    /** Names the quantity that {@link #bound} covers, such as "mean on-topic recall per article". */
    public String boundedMetric(RemovalNames names) {
        return switch (goal) {
            case MinPrecision _ ->
                "mean " + names.removed() + " precision per " + units.name
                        + (names.isCleaner() ? " with dropped rows" : "");
            case MinKept _ -> "mean " + names.kept() + " recall per " + units.name;
            case LeastCost _ -> "mean cost of a row per " + units.name;
        };
    }

    /** Returns how many independent rows without an error would support the target; empty for a cost target. */
    public Optional<Long> rowsNeeded() {
        return share(goal).map(share -> Binomial.trialsWithoutMiss(share, CONFIDENCE));
    }

    private static Optional<Double> share(Goal goal) {
        return switch (goal) {
            case MinKept(double share) -> Optional.of(share);
            case MinPrecision(double share) -> Optional.of(share);
            case LeastCost _ -> Optional.empty();
        };
    }

    /** Returns the result as JSON with a stable key order. */
    public ObjectNode toJson(RemovalNames names) {
        ObjectNode json = new ObjectMapper().createObjectNode();
        json.put("goal", goal.text(names));
        json.put("review", policy.review()).put("drop", policy.drop());
        json.put("supported", supported).put("value", value).put("bound95", bound);
        json.put("boundedMetric", boundedMetric(names));
        rowsNeeded().ifPresent(needed -> json.put("rowsNeeded", needed));
        ScoresJson.add(json, decisions);
        json.put("articles", articles).put("unit", units.name).put("units", units.all);
        return json.put("unitsNeeded", units.needed);
    }

    private static void requireShare(double share) {
        if (!(share > 0 && share < 1)) {
            throw new IllegalArgumentException("share " + share + " (expected between 0 and 1)");
        }
    }

    /** Returns the worst held-out set's recall at the drop threshold, or the overall recall at 0.5 if that is higher. */
    private static double storedRecall(Model model) {
        double worstSet = model.manifest().subMap("scores.set.", "scores.set/").values().stream()
                .filter(scores -> scores.matches(".*recall \\d\\.\\d+"))
                .mapToDouble(scores -> Double.parseDouble(scores.substring(scores.lastIndexOf(' ') + 1)))
                .min()
                .orElse(0);
        return Math.max(worstSet, Double.parseDouble(model.manifest().getOrDefault("scores.kept", "0")));
    }

    /** Formats a fraction as in stored manifests: {@code 99.5 %}. */
    static String percent(double share) {
        String text = String.format(Locale.ROOT, "%.2f", 100 * share);
        return text.replaceAll("\\.?0+$", "") + " %";
    }
}
