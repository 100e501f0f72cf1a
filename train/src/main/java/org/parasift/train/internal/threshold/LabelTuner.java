package org.parasift.train.internal.threshold;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.ThresholdCounts;
import org.parasift.train.internal.eval.ThresholdSearch;
import org.parasift.train.internal.eval.Tuning;
import org.parasift.train.internal.threshold.LabelTarget.AtLeast;
import org.parasift.train.internal.threshold.LabelTarget.LeastCost;
import org.parasift.train.internal.threshold.LabelTarget.Metric;
import org.parasift.train.internal.threshold.ThresholdTrial.Output;

/** Selects the threshold of one label, with the tests and the guarantee that {@link Tuning} describes for drop thresholds. */
public final class LabelTuner {
    /** The candidates lie within these log-odds: from 0.000006 to 0.999994. */
    private static final int MAX_LOG_ODDS = 12;

    /** From this many sampling units per row, the few rows that share one are near-duplicates, and little is lost without them. */
    private static final double MOSTLY_ALONE = 0.9;

    private static final int PER_MILLE = 1000;

    private final ThresholdTrial trial;
    private final ThresholdSearch search;
    private final String unit;
    private final int units;

    /**
     * A selected threshold.
     *
     * @param counts its effect on the data, which meets the target
     * @param isSupported whether the target holds for new data with 95% confidence, or a cost is significantly lower
     * @param bound the one-sided 95% bound on the target's metric
     */
    public record Result(
            LabelTarget target,
            double threshold,
            ConfusionCounts counts,
            boolean isSupported,
            double bound,
            Tuning.Units units) {}

    /**
     * Prepares the search.
     *
     * @throws org.parasift.train.corpus.InputException unless some rows have the label, and some do not
     */
    public LabelTuner(ThresholdTrial trial, SamplingUnits sampling) {
        ConfusionCounts current = trial.current();
        if (current.positives() == 0 || current.negatives() == 0) {
            throw CorpusChecks.invalid(
                    trial.test().corpus(),
                    (current.positives() == 0 ? "no row has" : "every row has") + " the label "
                            + Quoting.quote(trial.label()),
                    "rows with and without it that the model was not trained on");
        }
        this.trial = trial;
        this.search = new ThresholdSearch(counts(trial, sampling), 1);
        this.unit = sampling.name();
        this.units = sampling.count(trial.test().rows());
    }

    /** Some rows get the label at any threshold or at none, such as texts without a known word. Both extremes reveal them. */
    private static ThresholdCounts counts(ThresholdTrial trial, SamplingUnits sampling) {
        List<Double> ascending =
                ThresholdSearch.grid(-MAX_LOG_ODDS, MAX_LOG_ODDS).boxed().toList();
        List<Double> grid = trial.isReversed() ? ascending.reversed() : ascending;
        double[] thresholds = grid.stream().mapToDouble(Double::doubleValue).toArray();
        List<Output> loosest = trial.withThreshold().apply(grid.getFirst());
        List<Output> strictest = trial.withThreshold().apply(grid.getLast());
        List<ThresholdCounts.Row> rows = new ArrayList<>();
        for (int row = 0; row < loosest.size(); row++) {
            int reached = strictest.get(row).isPredicted()
                    ? thresholds.length
                    : loosest.get(row).isPredicted() ? reached(trial, row, thresholds) : 0;
            rows.add(new ThresholdCounts.Row(
                    trial.actual().get(row),
                    reached,
                    sampling.of(trial.test().rows().get(row))));
        }
        boolean mostAreAlone = sampling.count(trial.test().rows()) >= MOSTLY_ALONE * rows.size();
        return new ThresholdCounts(rows, thresholds, mostAreAlone);
    }

    private static int reached(ThresholdTrial trial, int row, double[] thresholds) {
        double probability = trial.own().get(row).probability();
        int reached = 1;
        while (reached < thresholds.length - 1 && (probability >= thresholds[reached]) != trial.isReversed()) {
            reached++;
        }
        return reached;
    }

    /** Selects a threshold. The result is empty if none meets the target even on this data. */
    public Optional<Result> select(LabelTarget target) {
        ThresholdSearch.Choice choice = search(target);
        ConfusionCounts counts = trial.at(choice.threshold());
        if (target instanceof AtLeast(Metric metric, double share) && metric.of(counts) < share) {
            return Optional.empty();
        }
        return Optional.of(new Result(
                target,
                choice.threshold(),
                counts,
                choice.supported() && !trial.test().isKnown(),
                choice.bound(),
                new Tuning.Units(unit, units, choice.needed())));
    }

    private ThresholdSearch.Choice search(LabelTarget target) {
        return switch (target) {
            case AtLeast(Metric metric, double share) ->
                metric == Metric.PRECISION ? search.precision(share) : search.recall(share);
            case LeastCost(double fp, double fn) -> search.cost(fp, fn);
        };
    }

    /** Finds the highest supported target below another, in steps of 0.001. It is empty if there is none from 0.5 up. */
    public Optional<Result> bestSupported(AtLeast target) {
        Optional<AtLeast> best = Optional.empty();
        int low = PER_MILLE / 2;
        int high = (int) Math.ceil(target.share() * PER_MILLE) - 1;
        while (low <= high) {
            int middle = (low + high) / 2;
            AtLeast lower = new AtLeast(target.metric(), (double) middle / PER_MILLE);
            if (search(lower).supported()) {
                best = Optional.of(lower);
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return best.flatMap(this::select).filter(Result::isSupported);
    }
}
