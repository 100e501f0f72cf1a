package org.parasift.train.internal.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.RemovalNames;
import org.parasift.train.internal.html.Html;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.summary.BaseComparison;
import org.parasift.train.internal.summary.TrainerName;

/**
 * An HTML report on a model and its scores. The page is self-contained, has no scripts and is deterministic.
 *
 * @param corpus the labelled data
 * @param split the cross-validation folds; empty if an existing model was evaluated
 * @param evaluation the scores, which are recomputed if the model's thresholds change any predicted label
 * @param predictions one for each scored row
 * @param model the final model; cross-validated predictions come from models trained the same way
 * @param findings the errors and articles to show, collected from the same predictions
 * @param learning the learning curve, if requested
 * @param warnings caveats shown with the summary
 * @param command the command line that reproduces the page
 * @param selection the candidates that training chose between, if any
 */
public record Report(
        Corpus corpus,
        Optional<Split> split,
        Evaluation evaluation,
        List<Prediction> predictions,
        Model model,
        Findings findings,
        Optional<LearningCurve> learning,
        List<String> warnings,
        String command,
        Optional<ModelSelection> selection)
        implements ReportData {
    private static final int VALUE_CHARS = 300;

    public Report {
        List<String> labels = evaluation.scores().labels();
        DecisionPolicy policy = model.policy();
        UnaryOperator<Prediction> scored =
                ReportData.scoresLabels(model, split) ? row -> row : row -> row.withDecidedLabel(labels, policy);
        List<Prediction> decided = predictions.stream().map(scored).toList();
        if (!decided.equals(predictions)) {
            evaluation = new Evaluation(
                    Scores.of(evaluation.scores().labels(), decided, 1),
                    evaluation.articles(),
                    evaluation.paragraphs(),
                    decided,
                    evaluation.leaked(),
                    evaluation.baselines(),
                    evaluation.decided());
        }
        predictions = decided;
        findings = findings.relabelled(labels, scored);
        warnings = List.copyOf(warnings);
    }

    /** Creates a report without candidates. */
    public Report(
            Corpus corpus,
            Optional<Split> split,
            Evaluation evaluation,
            List<Prediction> predictions,
            Model model,
            Findings findings,
            Optional<LearningCurve> learning,
            List<String> warnings,
            String command) {
        this(corpus, split, evaluation, predictions, model, findings, learning, warnings, command, Optional.empty());
    }

    /** Renders the page of an evaluation. */
    public String html() {
        return html(Optional.empty());
    }

    /** Renders the page of the training run that this report is about. */
    public String html(Outcome.SingleLabel run) {
        return html(Optional.of(run));
    }

    private String html(Optional<Outcome.SingleLabel> run) {
        Optional<ModelSelection> removals = run.flatMap(
                own -> own instanceof Outcome.FineTuning tuning ? Optional.of(tuning.removals()) : Optional.empty());
        DataSections data = new DataSections(this);
        ChartSections charts = new ChartSections(this);
        DecisionPolicy policy = model.policy();
        String articles = corpus.standalone() ? "" : " of " + NumberFormats.count(articles(), "article");
        View view = View.of("noun", noun())
                .and("plain", corpus.standalone())
                .and("spam", ofSpam())
                .and("heldOut", split.isPresent())
                .and("scored", rows(predictions.size()) + articles)
                .and("dropLabel", policy.dropLabel())
                .and("scoresRemovals", !scoresLabels() && removals().isPresent())
                .and("drop", policy.drop())
                .and("review", policy.review() < policy.drop() ? policy.review() : "")
                .and("summary", new SummarySection(this, existingModel()).view().and("warnings", warnings))
                .and("fineTuned", selection.filter(ModelSelection::fineTuned).isPresent())
                .and("trainer", split.isPresent() || selection.isPresent() ? TrainerName.of(model.manifest()) : "")
                .and("suggestions", CorpusChecks.suggestionWarning(corpus).map(Problem::toString))
                .and(
                        "selection",
                        selection.map(of -> new SelectionSection(of, model, corpus.standalone()).view(removals)))
                .and("run", run.map(own -> new RunSection(own).view()))
                .and("data", data.data())
                .and("confusion", data.confusion())
                .and("curves", charts.curves())
                .and("kinds", charts.kinds())
                .and("sites", charts.sites())
                .and(
                        "learning",
                        learning.map(curve -> ChartSections.learning(
                                curve, RemovalNames.of(model()).kept(), findings.storyKeptBySize())))
                .and("features", new FeatureSection(this).view())
                .and("duplicates", new DuplicateSection(this).view())
                .and("errors", new ArticleSection(this).errors())
                .and("articles", new ArticleSection(this).articles())
                .and("command", command)
                .and("provenance", provenance());
        String name = corpus.name().replaceFirst("^/.*/(?=.)", ""); // reports get shared, so hide local folders
        return Html.page("Parasift: " + (split.isPresent() ? "training on " : "evaluation on ") + name, "report", view);
    }

    private Optional<BaseComparison> existingModel() {
        if (selection.isPresent()) {
            return BaseComparison.of(selection.get());
        }
        return split.isPresent() ? BaseComparison.withBuiltIn(corpus, evaluation.scores()) : Optional.empty();
    }

    private List<View> provenance() {
        Map<String, String> rows = new LinkedHashMap<>();
        corpus.sha256ByFile().forEach((file, hash) -> rows.put("SHA-256 of " + file, hash));
        model.manifest().forEach((key, value) -> {
            // The hashes of training articles and texts are not human-readable.
            boolean isHashes = key.equals(TrainedOn.SKETCHES) || key.endsWith(TrainedOn.TEXTS);
            if (!isHashes && !(value.length() == 64 && rows.containsValue(value))) {
                rows.put(split.isPresent() ? key : "model: " + key, value);
            }
        });
        return rows.entrySet().stream()
                .map(row -> View.of("name", row.getKey()).and("value", Html.cut(row.getValue(), VALUE_CHARS)))
                .toList();
    }
}
