package org.parasift.train.internal.result;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.tuning.GuessingCheck;

/**
 * A model that gives each row one label, with its cross-validation.
 *
 * @param model the model, fitted on all rows
 */
public record ScoredModel(Split split, Evaluation evaluation, Model model, List<Problem> warnings) {
    /** With fewer rows, a warning says that the scores are unreliable. */
    private static final int ENOUGH_ROWS = 1000;

    /** A warning counts any further labels. */
    private static final int NAMED_LABELS = 5;

    public ScoredModel {
        warnings = List.copyOf(warnings);
    }

    /** Completes the manifest of a fine-tuned model with its data and scores. */
    public static ScoredModel fineTuned(
            Model tuned, String baseName, Corpus corpus, long seed, Split split, Evaluation evaluation) {
        Set<String> known = Set.copyOf(evaluation.leaked());
        boolean isHeldOut = corpus.counted().stream()
                .anyMatch(row -> !known.contains(row.article().id()));
        SortedMap<String, String> manifest = new TreeMap<>(tuned.manifest());
        TrainingManifest.of(
                        corpus, split, evaluation, ModelImpl.of(tuned).engine().recipe(), TrainerSpec.USUAL, seed)
                .forEach((key, value) -> {
                    if (key.startsWith("data.") || key.equals("seed") || (key.startsWith("scores.") && isHeldOut)) {
                        manifest.putIfAbsent(key, value);
                    }
                });
        manifest.putIfAbsent("scores.heldOut", "none: all articles trained the base model");
        manifest.remove(ReadSettings.SEVERAL_LINES); // it would make clean read each article as one text
        manifest.put("base", baseName);
        manifest.put("calibration", "that of the base model");
        // A model from scratch has this key, and a program must find it whichever model is saved.
        manifest.put("provenance.trainer.solver", manifest.getOrDefault("provenance.trainer.trainerType.type", "none"));
        List<Problem> warnings = new ArrayList<>(dataWarnings(corpus));
        if (split.folds() < 2) {
            warnings.add(Problem.of(
                    "all articles form one group, so the scores are those of the model before fine-tuning."));
        }
        if (corpus.counted().size() > FineTuner.MOST_PARAGRAPHS) {
            warnings.add(
                    Problem.of("fine-tuning used a random sample of " + FineTuner.MOST_PARAGRAPHS + " paragraphs."));
        }
        return new ScoredModel(split, evaluation, tuned.withManifest(manifest), warnings);
    }

    /** Returns the held-out predictions behind the evaluation. */
    public List<Prediction> predictions() {
        return evaluation.predictions();
    }

    /** Returns a copy with other warnings before its own. */
    public ScoredModel warned(List<Problem> first) {
        List<Problem> all = Stream.concat(first.stream(), warnings.stream()).toList();
        return new ScoredModel(split, evaluation, model, all);
    }

    /** Returns a copy whose manifest lists the settings that were compared for a model from scratch. */
    public ScoredModel withChoice(List<String> tried) {
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        manifest.putAll(TrainingManifest.ofChoice(tried));
        return new ScoredModel(split, evaluation, model.withManifest(manifest), warnings);
    }

    /** Returns a copy whose model removes its label {@code spam} only if the user names it. */
    public ScoredModel requiringDropLabel() {
        if (model.dropLabels().isEmpty()) {
            return this;
        }
        Model marked = model.withManifest(DropLabelRequirement.addedTo(model.manifest()));
        return new ScoredModel(split, evaluation, marked, warnings);
    }

    /** Returns a copy whose evaluation also scores what cleaning removes. */
    public ScoredModel withRemovals() {
        return new ScoredModel(split, evaluation.withDecisions(model.policy()), model, warnings);
    }

    /** Returns the copy that a run ends with: it remembers the columns of its data, and warns about poor scores. */
    public ScoredModel finished(CsvColumns columns) {
        Model complete = model.withManifest(TrainingColumns.addTo(model.manifest(), columns));
        return new ScoredModel(split, evaluation, complete, warnings).checked();
    }

    /** Returns the scores and folds, as the metrics file has them. */
    public ObjectNode metrics() {
        return TrainingOutput.metrics(evaluation, split);
    }

    /** Returns a copy that warns first if its held-out predictions are no better than guesses, or mostly miss a label. */
    private ScoredModel checked() {
        if (evaluation.onTrainingData()) {
            return this;
        }
        Scores scores = evaluation.scores();
        return warned(Stream.concat(
                        GuessingCheck.warning(scores).stream(),
                        missedLabels(scores).stream().map(Problem::of))
                .toList());
    }

    private static Optional<String> missedLabels(Scores scores) {
        List<String> missed = new ArrayList<>();
        scores.perLabel().forEach((label, of) -> {
            if (of.support() > 0 && of.recall() < 0.5) {
                long found = Math.round(of.recall() * of.support());
                missed.add(Quoting.quote(label) + " (finds " + found + " of " + of.support() + ")");
            }
        });
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        int named = Math.min(NAMED_LABELS, missed.size());
        return Optional.of("the model misses most held-out rows labelled " + String.join(", ", missed.subList(0, named))
                + (named < missed.size() ? " and " + (missed.size() - named) + " more" : "")
                + ". For a higher recall, label more such rows, or lower that label's threshold.");
    }

    /** Returns the warnings that depend only on the data. */
    public static List<Problem> dataWarnings(Corpus corpus) {
        List<Problem> warnings = new ArrayList<>();
        int counted = corpus.counted().size();
        if (counted < ENOUGH_ROWS) {
            warnings.add(Problem.of(counted + " " + (corpus.standalone() ? "texts" : "paragraphs")
                    + " are too few to estimate performance on other data."));
        }
        if (corpus.replaced() > 0) {
            warnings.add(Problem.of(corpus.replaced() + " malformed UTF-8 sequences were replaced by U+FFFD."));
        }
        return warnings;
    }
}
