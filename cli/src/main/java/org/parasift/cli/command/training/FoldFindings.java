package org.parasift.cli.command.training;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.cli.common.ProgressBar;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.report.Findings;

/** Collects what the report and the examples on the screen need from the models of the folds. */
final class FoldFindings {
    private final boolean forReport;
    private final boolean forExamples;
    private final Findings findings = new Findings();
    private final HeldOutExamples examples = new HeldOutExamples();

    FoldFindings(boolean forReport, boolean forExamples) {
        this.forReport = forReport;
        this.forExamples = forExamples;
    }

    Findings findings() {
        return findings;
    }

    HeldOutExamples examples() {
        return examples;
    }

    /** Returns the receiver of a run's folds, which also shows its steps. */
    Progress showingOn(ProgressBar bar) {
        return new Progress() {
            @Override
            public void step(String what, int done, int of) {
                if (done < of) {
                    bar.step((double) done / of, what);
                }
            }

            @Override
            public void advance(String what, int done, int of) {
                bar.show((double) done / of, () -> what);
            }

            @Override
            public boolean readsFoldModels() {
                return forReport || forExamples;
            }

            @Override
            public void fold(Optional<Model> model, List<Prediction> predictions) {
                if (forReport) {
                    findings.add(model, predictions);
                }
                if (forExamples) {
                    examples.add(model, predictions);
                }
            }
        };
    }
}
