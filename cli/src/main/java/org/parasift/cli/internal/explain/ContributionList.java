package org.parasift.cli.internal.explain;

import java.util.List;
import org.parasift.classify.Reason;
import org.parasift.cli.output.Figures;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.report.FeatureDescriptions;

/**
 * Formats the contributions to a score.
 *
 * @param limit the number of contributions to list one by one
 * @param hasNames whether the name of each feature follows its description
 */
public record ContributionList(int limit, boolean hasNames) {
    /** Lists the first of the sorted contributions, the sum of the others, and the score. */
    void append(StringBuilder text, List<Reason> sorted, double score, String label) {
        int shown = (int) sorted.stream()
                .limit(limit)
                .takeWhile(ContributionList::isNotable)
                .count();
        for (Reason reason : sorted.subList(0, shown)) {
            String words = FeatureDescriptions.of(reason);
            String name = !hasNames || words.equals(reason.feature()) ? "" : "  [" + reason.feature() + "]";
            text.append(Figures.line(Figures.signed(reason.contribution()), words + name));
        }
        if (shown < sorted.size()) {
            double rest = sum(sorted.subList(shown, sorted.size()));
            text.append(Figures.line(
                    Figures.signed(rest), NumberFormats.count(sorted.size() - shown, "weaker contribution")));
        }
        text.append(Figures.line(Figures.signed(score), "score for " + label) + "\n");
    }

    /** Lists as many of the sorted contributions as fit in a width, after the label that they count for. */
    static String inLine(List<Reason> sorted, String label, int width) {
        String line = "";
        for (Reason reason : sorted) {
            String longer = (line.isEmpty() ? label + " score: " : line + ", ") + Figures.signed(reason.contribution())
                    + " " + FeatureDescriptions.of(reason);
            if (longer.length() > width || !isNotable(reason)) {
                break;
            }
            line = longer;
        }
        return line;
    }

    /** Tests whether a contribution is printed as anything but zero. */
    private static boolean isNotable(Reason reason) {
        return Math.abs(reason.contribution()) >= 0.0005;
    }

    static double sum(List<Reason> contributions) {
        return contributions.stream().mapToDouble(Reason::contribution).sum();
    }
}
