package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.internal.LabelAgreementText;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.TrainingText;
import org.parasift.features.VectorTable;
import org.parasift.train.Choice;
import org.parasift.train.FineTuneRun;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Prediction;
import org.parasift.train.finetune.FineTuner;
import org.parasift.train.fit.Fitter;
import org.parasift.train.internal.tuning.LabelAgreement;
import org.parasift.train.internal.tuning.LabelOptions;
import org.parasift.train.report.LearningCurve;

/** Implements the modes of {@code train} that select among several candidates by cross-validation. */
record CrossValidatedTraining(
        Corpus corpus, TrainRun.Settings settings, LabelOptions labels, TrainRun.Progress progress, boolean toFile) {
    /** Fine-tunes the {@code -m} model, which is the default for the labels on-topic and spam. */
    FinishedRun fineTune(Console console, ModelOption base) throws IOException {
        Model model = base.readNews(console);
        String name = String.valueOf(Path.of(base.shown()).getFileName());
        FineTuneRun.Result run = FineTuneRun.run(
                corpus, settings, new FineTuneRun.Base(model, name, Seeds.articles(console)), labels, progress);
        if (base.hasDropThreshold() && !run.selection().fineTuned()) {
            console.complain("--drop-threshold was not stored, because a linear model was selected over the fine-tuned"
                    + " one; pass it to clean instead");
        }
        LearningCurve.Learner learner =
                run.selection().fineTuned() ? fineTuner(model) : learner(run.training(), settings);
        String ending = corpus.plain() ? "" : ownLabels(run.training().model(), model, name);
        String summary = TrainingText.details(run, settings.data(), toFile) + ending;
        String brief = TrainingText.brief(run, settings.data(), toFile) + ending;
        return new FinishedRun(run.training(), summary, Optional.of(brief), learner, Optional.of(run.selection()));
    }

    private LearningCurve.Learner fineTuner(Model start) {
        FineTuner tuner = new FineTuner(start, settings.seed());
        return corpus.plain() ? tuner::fitTexts : tuner::fit;
    }

    /** Says which labels the saved model follows, and how to improve it further. */
    private String ownLabels(Model saved, Model start, String startName) {
        LabelAgreement before = new LabelAgreement(start, corpus.counted());
        LabelAgreement after = new LabelAgreement(saved, corpus.counted());
        if (before.isComplete() && after.isComplete()) {
            return "next      " + startName
                    + " follows every label already; label articles that it gets wrong, with parasift label\n";
        }
        return LabelAgreementText.of(after, before, startName)
                + "next      to do better on new articles, label more of them with parasift label\n";
    }

    /** Trains a linear model from scratch. */
    FinishedRun fromScratch(CandidateOptions options, Optional<VectorTable> vectors, EncoderTraining encoder)
            throws IOException {
        List<Choice.Candidate> candidates = options.all(corpus, vectors);
        Optional<Choice> choice = candidates.size() > 1 ? Optional.of(choose(options, candidates)) : Optional.empty();
        TrainRun.Settings best = settings.with(choice.map(Choice::best).orElse(candidates.get(0)));
        TrainRun.Result result = TrainRun.run(
                corpus, best, choice, labels, new AfterChoice(progress, choice.isPresent() ? candidates.size() : 0));
        String summary = TrainingText.details(
                        result, choice, TrainRun.onUnseenSites(corpus, best, labels), settings.data(), toFile)
                + encoder.summary(result.model().recipe());
        return new FinishedRun(result, summary, Optional.empty(), learner(result, best), Optional.empty());
    }

    private Choice choose(CandidateOptions options, List<Choice.Candidate> candidates) {
        // Only the steps are passed on: the folds of rejected candidates must not reach the report.
        // The final run counts as one more candidate.
        TrainRun.Progress steps = (what, done, of) -> progress.step(what, done, of + 1);
        return options.isDefault()
                ? Choice.preferringFirst(corpus, settings, candidates, steps)
                : Choice.of(corpus, settings, candidates, steps);
    }

    private static LearningCurve.Learner learner(TrainRun.Result result, TrainRun.Settings settings) {
        return rows -> Fitter.fit(rows, result.model().recipe(), settings.trainer(), settings.seed());
    }

    /** Reports the final run as the last part of the work, after one part for each candidate that was tried. */
    private record AfterChoice(TrainRun.Progress whole, int tried) implements TrainRun.Progress {
        @Override
        public void step(String what, int done, int of) {
            whole.step(what, tried * of + done, (tried + 1) * of);
        }

        @Override
        public void fold(Optional<Model> model, List<Prediction> predictions) {
            whole.fold(model, predictions);
        }
    }
}
