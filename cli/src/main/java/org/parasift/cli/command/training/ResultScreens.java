package org.parasift.cli.command.training;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;
import org.parasift.cli.output.MultiLabelText;
import org.parasift.cli.output.ScoreTable;
import org.parasift.cli.output.TrainingText;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.features.internal.family.CharGrams;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Wording;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.result.FollowedLabels;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.summary.BaseComparison;
import org.parasift.train.internal.summary.RowPlace;
import org.parasift.train.internal.summary.TrainerName;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.TopicCounts;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Describes the outcome of {@code train}, up to its warnings. {@link NextSteps} adds the rest.
 *
 * @param examples the held-out paragraphs to show, if any
 */
record ResultScreens(EncoderTraining encoder, HeldOutExamples examples, Wording wording) {
    /** The report lists further rows that were left out. */
    private static final int QUOTED_ROWS = 2;

    Screen of(Outcome outcome) {
        Screen screen = DataLines.start(outcome, wording);
        switch (outcome) {
            case Outcome.FromScratch run -> fromScratch(screen, run);
            case Outcome.FineTuning run -> fineTuning(screen, run);
            case Outcome.CorrectedFilter run -> correctedFilter(screen, run);
            case Outcome.MultiLabel run -> multiLabel(screen, run);
            case Outcome.Tribuo run -> tribuo(screen, run);
        }
        return screen.warnings(
                outcome.warnings().stream().map(warning -> warning.in(wording)).toList());
    }

    /** Describes a fine-tuning run whose model is not saved. No file has its scores, so it lists those of all candidates. */
    static Screen unsaved(Outcome.FineTuning run, Wording wording) {
        CandidateTable table = new CandidateTable(
                run.selection(),
                run.removals(),
                run.corpus().standalone(),
                CleaningLabels.of(run.base().model()));
        return DataLines.start(run, wording)
                .add("held out", DataLines.heldOut(run.split()))
                .verbatim("\n" + table.text() + "\n")
                .add("wrote", "nothing");
    }

    private void fromScratch(Screen screen, Outcome.FromScratch run) {
        Model model = run.model();
        scores(screen, run, false);
        screen.add("gain", GainText.fromScratch(run.corpus(), run.evaluation()));
        run.unseenSites()
                .ifPresent(scores -> screen.detail(
                        "by site",
                        List.of("on unseen sites: accuracy " + NumberFormats.score(scores.accuracy()) + ", macro F1 "
                                + NumberFormats.score(scores.macroF1()))));
        threshold(screen, model);
        settings(screen, run.choice().best(), run.choice().tried().size(), TrainerName.of(model.manifest()));
        screen.add("encoder", encoder.summary(ModelImpl.of(model).engine().recipe()));
    }

    private void fineTuning(Screen screen, Outcome.FineTuning run) {
        Model model = run.model();
        ModelSelection selection = run.selection();
        CleaningLabels labels = CleaningLabels.of(run.base().model());
        scores(screen, run, !run.corpus().standalone() && selection.fineTuned());
        BaseComparison.of(selection)
                .ifPresent(gain -> screen.add(
                        "gain",
                        run.corpus().standalone()
                                ? GainText.overBase(gain, BaseComparison.of(run.removals()), labels)
                                : GainText.overBase(gain, labels)));
        screen.add("chosen", selection.chosen() + ": " + selection.reason());
        List<String> topic = TopicSetting.describe(model);
        if (model.judgesSubject() && topic.size() == 1) { // the filter stays, and made no error
            screen.setting("topic", topic.getFirst());
        } else {
            screen.add("topic", topic);
        }
        screen.detail("compared", compared(selection, run.corpus().standalone() ? "label" : labels.spam()));
        threshold(screen, model);
        screen.detail("left out", leftOut(run));
        FollowedLabels.of(run).ifPresent(followed -> {
            screen.detail("labels", List.of(followed.counts()));
            followed.missed()
                    .forEach(group -> screen.detail(
                            "missed", List.of(group.problem(), group.advice().text(wording))));
        });
        screen.setting("trainer", TrainerName.of(model.manifest()));
    }

    /** @param ofRemovals whether a row counts as predicted spam only if cleaning removes it */
    private void scores(Screen screen, Outcome.SingleLabel run, boolean ofRemovals) {
        Evaluation evaluation = run.evaluation();
        Model model = run.model();
        screen.detail("columns", DataLines.columns(ModelImpl.of(model).engine().recipe()))
                .add("held out", DataLines.heldOut(run.split()));
        if (evaluation.onTrainingData()) {
            return;
        }
        Optional<String> cleaning = evaluation
                .decided()
                .filter(any -> !ofRemovals && ModelLabels.of(model).isCleaner())
                .map(decided -> cleaning(decided, Predictions.removedLabel(evaluation, decided), model));
        String f1 = cleaning.isPresent() ? "label F1" : "F1";
        Function<String, List<String>> words =
                label -> words(FeatureWeights.of(model).strongestTerms(label));
        screen.table(LabelRows.of(evaluation.scores(), f1, words)::lines);
        examples.addTo(screen, evaluation);
        screen.add("cleaning", cleaning.stream().toList());
    }

    /** Selects the words and the values of feature columns. It skips those with a comma, which separates them on the screen. */
    private static List<String> words(List<Term> terms) {
        return terms.stream()
                .flatMap(term -> term.name().startsWith(FeatureColumn.PREFIX)
                        ? Stream.of(term.name().substring(FeatureColumn.PREFIX.length()))
                        : term.words().stream())
                .filter(word -> !word.contains(","))
                .toList();
    }

    private static String cleaning(Evaluation.Decided decided, String removed, Model model) {
        Decisions counts = decided.counts();
        List<String> kept = new ArrayList<>(model.labels());
        kept.removeAll(model.dropLabels());
        return String.join(" or ", model.dropLabels()) + " F1 "
                + ScoreTable.withInterval(
                        counts.f1(), decided.scores().intervals().get("f1 " + removed)) + ", "
                + (kept.size() == 1 ? kept.getFirst() + " recall " : "recall of the rest ")
                + ScoreTable.withInterval(
                        counts.kept(), decided.scores().intervals().get("kept"));
    }

    private static List<String> compared(ModelSelection selection, String f1Of) {
        String scores = selection.candidates().stream()
                .flatMap(one ->
                        one.heldOut().map(counts -> one.name() + " " + NumberFormats.score(counts.f1())).stream())
                .collect(Collectors.joining(", "));
        return scores.isEmpty() ? List.of() : List.of(f1Of + " F1: " + scores);
    }

    private List<String> leftOut(Outcome.FineTuning run) {
        List<String> lines =
                new ArrayList<>(TrainingText.leftOut(run.model()).stream().toList());
        run.leftOut().stream()
                .limit(QUOTED_ROWS)
                .forEach(row -> lines.add(RowPlace.quote(run.corpus(), row).text(wording)));
        return lines;
    }

    private static void threshold(Screen screen, Model model) {
        if (!ModelLabels.of(model).thresholds().isEmpty()) {
            screen.add("threshold", TrainingText.labelRule(model));
        } else if (model.labelThresholds().size() == 2) {
            screen.add("threshold", "chosen for macro F1: " + TrainingText.labelRule(model));
        } else if (!model.labelThresholds().isEmpty()) {
            screen.add("threshold", "chosen for macro F1: one per label, which --most-probable turns off");
        }
    }

    private static void settings(Screen screen, Candidate chosen, int tried, String trainer) {
        if (tried > 1) {
            screen.add("chosen", "among " + tried + ": " + chosen.description());
        }
        screen.setting("recipe", recipe(chosen)).setting("trainer", trainer);
    }

    /** Names the recipe, with what the default learner has derived from the data. */
    private static String recipe(Candidate settings) {
        List<String> parts = new ArrayList<>();
        for (FeatureFamily family : settings.recipe().families()) {
            if (family instanceof CharGrams) {
                parts.add("character n-grams");
            } else if (family instanceof VectorColumns vectors) {
                parts.add("vectors of length " + vectors.scale());
            }
        }
        return settings.name() + (parts.isEmpty() ? "" : ", with " + String.join(" and ", parts));
    }

    private static void correctedFilter(Screen screen, Outcome.CorrectedFilter run) {
        Model model = run.model();
        TopicCounts.of(model.manifest()).ifPresent(counts -> {
            TopicWords words = new TopicWords(model, run.corpus());
            LabelRows table = new LabelRows(
                    List.of("label", "articles", "errors before", "errors after"),
                    List.of(
                            topicRow("on-topic", counts.relevant(), counts.lostBefore(), counts.lostAfter()),
                            topicRow("off-topic", counts.others(), counts.keptBefore(), counts.keptAfter())),
                    "",
                    label -> words.strongest(label.equals("on-topic")));
            screen.table(table::lines)
                    .add("gain", GainText.ofCorrection(counts, model.manifest().getOrDefault("base", "")));
        });
        screen.add("topic", TopicSetting.describe(model)).setting("trainer", TrainerName.of(model.manifest()));
    }

    private static LabelRows.Row topicRow(String label, int articles, int before, int after) {
        return new LabelRows.Row(label, articles, List.of("" + articles, "" + before, "" + after));
    }

    private void multiLabel(Screen screen, Outcome.MultiLabel run) {
        MultiLabelModelImpl model = MultiLabelModelImpl.of(run.classifier().model());
        Recipe recipe = model.recipe();
        screen.detail("columns", DataLines.columns(recipe))
                .add("held out", DataLines.heldOut(run.split()))
                .table(LabelRows.of(run.scores(), label -> words(model.strongestTerms(label)))::lines)
                .add("gain", GainText.ofMultiLabel(run.scores()))
                .add("threshold", MultiLabelText.rule(model));
        settings(screen, run.chosen().candidate(), run.tried().size(), TrainerName.of(model.manifest()));
        screen.add("encoder", encoder.summary(recipe));
    }

    private static void tribuo(Screen screen, Outcome.Tribuo run) {
        Map<String, List<String>> byLabel = run.model().strongestWords();
        Function<String, List<String>> words = label -> byLabel.getOrDefault(label, List.of());
        screen.add("held out", DataLines.heldOut(run.split()))
                .table(LabelRows.of(run.evaluation().scores(), "F1", words)::lines)
                .add("gain", GainText.fromScratch(run.corpus(), run.evaluation()))
                .setting("trainer", run.trainer() + ", run by Tribuo");
    }
}
