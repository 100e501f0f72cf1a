package org.parasift.classify.internal.parts.segmenter;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.TreeSection;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.tree.Ensemble;

/**
 * The trained parts that find and classify segments. Immutable and thread-safe.
 *
 * @param gaps scores the gaps between words
 * @param joins gives the log-odds that a line break lies inside a paragraph, from {@link JoinFeatures}
 * @param segmentTrees gives the log-odds that a segment is boilerplate; a network ignores these and the thresholds
 */
public record Segmenter(GapModel gaps, Margins margins, Ensemble joins, Ensemble segmentTrees, Thresholds thresholds) {
    /**
     * The scores of a gap from which lines are divided, as log-odds.
     *
     * @param sentence the score for a line break at which a line is cut at the end of a sentence
     * @param unpunctuated the same for any other gap
     * @param removal the score that such a gap needs to separate removed text from kept text
     * @param attached the score for boilerplate at which a line of ordinary length is divided at all
     */
    public record Margins(double sentence, double unpunctuated, double removal, double attached) {
        public Margins {
            if (!Double.isFinite(sentence + unpunctuated + removal + attached)) {
                throw new IllegalArgumentException("segmenter margins "
                        + List.of(sentence, unpunctuated, removal, attached) + " (expected finite numbers)");
            }
        }
    }

    /**
     * The spam probabilities from which a segment is dropped.
     *
     * @param flattened for a segment of a flattened line
     * @param attached for a segment of an ordinary line
     * @param otherLanguage for a sentence in a language other than English
     * @param line the threshold for whole lines that these were chosen with
     */
    public record Thresholds(double flattened, double attached, double otherLanguage, double line) {
        public Thresholds {
            for (double threshold : new double[] {flattened, attached, otherLanguage, line}) {
                if (!(threshold >= 0 && threshold <= 1)) {
                    throw new IllegalArgumentException("segment threshold " + threshold + " (expected 0 to 1)");
                }
            }
        }
    }

    public Segmenter {
        requireColumns(joins, JoinFeatures.NAMES);
    }

    /** Throws {@link IllegalArgumentException} unless some trees have one output and the expected columns. */
    public static void requireColumns(Ensemble trees, List<String> expected) {
        if (!trees.columns().equals(expected) || trees.outputs() != 1) {
            throw new IllegalArgumentException("segmenter trees with " + trees.outputs() + " outputs and the columns "
                    + trees.columns() + " (expected 1 output and " + expected + ")");
        }
    }

    /** Writes the contents of the section. Compressed gap weights would save 0.1 MB, but take 15 ms longer to read. */
    public void write(ModelWriter to) throws IOException {
        WeightSections.writeWeights(gaps.weights(), Optional.empty(), false, to);
        to.writeDouble(margins.sentence);
        to.writeDouble(margins.unpunctuated);
        to.writeDouble(margins.removal);
        to.writeDouble(margins.attached);
        TreeSection.write(joins.nodes(), to);
        TreeSection.write(segmentTrees.nodes(), to);
        to.writeDouble(thresholds.flattened);
        to.writeDouble(thresholds.attached);
        to.writeDouble(thresholds.otherLanguage);
        to.writeDouble(thresholds.line);
    }

    /** Reads the contents of the section. */
    public static Segmenter read(ModelReader from) {
        return new Segmenter(
                new GapModel(from),
                new Margins(
                        from.readDouble("margin"),
                        from.readDouble("margin"),
                        from.readDouble("margin"),
                        from.readDouble("margin")),
                TreeSection.readEnsemble(from),
                TreeSection.readEnsemble(from),
                new Thresholds(
                        from.readDouble("threshold"),
                        from.readDouble("threshold"),
                        from.readDouble("threshold"),
                        from.readDouble("threshold")));
    }
}
