package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.text.TextTable;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.StoryLoss;

/** Formats the comparison of two models. */
public final class ComparisonText {
    private ComparisonText() {}

    /** Formats the metrics, including the on-topic recall, and the conclusion. */
    public static String of(
            PairedComparison comparison, StoryLoss story, CleaningLabels names, String one, String other) {
        return figures(comparison, Optional.of(story), names, one, other) + comparison.sentence(one, other) + "\n";
    }

    /** Formats the differences, their intervals and McNemar's test, with the on-topic recall if the models remove spam. */
    public static String figures(
            PairedComparison comparison, Optional<StoryLoss> story, CleaningLabels names, String one, String other) {
        StringBuilder text = new StringBuilder();
        List<List<String>> table = new ArrayList<>();
        table.add(List.of("", one, other, other + " - " + one, "95% CI"));
        boolean isMacro = comparison.f1Name().startsWith("macro");
        table.add(row(comparison.metric(), comparison.f1(), comparison.units()));
        story.ifPresent(loss -> table.add(List.of(
                names.story() + " recall",
                NumberFormats.score(loss.keptBefore()),
                NumberFormats.score(loss.keptAfter()),
                Figures.signed(loss.keptAfter() - loss.keptBefore()),
                "-")));
        String ranking = isMacro ? "macro average precision" : "average precision";
        table.add(row(ranking, comparison.averagePrecision(), comparison.units()));
        TextTable.append(text, table);
        return text + "\nonly " + one + " is correct on " + NumberFormats.count(comparison.onlyA(), "row") + ", only "
                + other
                + " on " + NumberFormats.count(comparison.onlyB(), "row") + "; McNemar's exact test: p "
                + chance(comparison.mcNemar()) + " (assumes independent rows)\n\n";
    }

    /** Omits the interval if there are too few units for the bootstrap, or if all its rounds agree. */
    private static List<String> row(String name, PairedComparison.Difference difference, PairedComparison.Units units) {
        String interval = difference.interval().low() < difference.interval().high()
                ? Figures.signed(difference.interval().low()) + " to "
                        + Figures.signed(difference.interval().high())
                : "no variation";
        return List.of(
                name,
                NumberFormats.score(difference.a()),
                NumberFormats.score(difference.b()),
                Figures.signed(difference.value()),
                units.enough() ? interval : "too few " + units.name() + "s");
    }

    private static String chance(double p) {
        return p < 0.0001 ? "< 0.0001" : String.format(Locale.ROOT, "= %.4f", p);
    }
}
