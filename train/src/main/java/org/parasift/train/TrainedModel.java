package org.parasift.train;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.run.Outcome;
import org.parasift.train.internal.tuning.GuessingCheck;

/** A model and its cross-validation, before anything is written. */
record TrainedModel(
        Split split, Evaluation evaluation, List<Prediction> predictions, Model model, List<String> warnings) {
    /** With fewer rows, a warning says that the scores are unreliable. */
    private static final int ENOUGH_ROWS = 1000;

    /** A warning counts any further labels. */
    private static final int NAMED_LABELS = 5;

    /** A smaller difference in F1 may print as a tie. */
    static final double VISIBLE = 0.001;

    /** Completes the manifest of a fine-tuned model with its data and scores. */
    static TrainedModel fineTuned(
            Model tuned,
            String baseName,
            Corpus corpus,
            long seed,
            Split split,
            Evaluation evaluation,
            List<Prediction> predictions) {
        Set<String> known = Set.copyOf(evaluation.leaked());
        boolean isHeldOut = corpus.counted().stream()
                .anyMatch(row -> !known.contains(row.article().id()));
        SortedMap<String, String> manifest = new TreeMap<>(tuned.manifest());
        TrainingManifest.of(corpus, split, evaluation, tuned.recipe(), TrainerSpec.USUAL, seed)
                .forEach((key, value) -> {
                    if (key.startsWith("data.") || key.equals("seed") || (key.startsWith("scores.") && isHeldOut)) {
                        manifest.putIfAbsent(key, value);
                    }
                });
        manifest.putIfAbsent("scores.heldOut", "none: all articles trained the base model");
        manifest.remove(TrainingManifest.SEVERAL_LINES); // it would make clean read each article as one text
        manifest.put("base", baseName);
        manifest.put("calibration", "that of the base model");
        // A model from scratch has this key, and a program must find it whichever model is saved.
        manifest.put("provenance.trainer.solver", manifest.getOrDefault("provenance.trainer.trainerType.type", "none"));
        List<String> warnings = new ArrayList<>(dataWarnings(corpus));
        if (split.folds() < 2) {
            warnings.add("all articles form one group, so the scores are those of the model before fine-tuning.");
        }
        if (corpus.counted().size() > FineTuner.MOST_PARAGRAPHS) {
            warnings.add("fine-tuning used a random sample of " + FineTuner.MOST_PARAGRAPHS + " paragraphs.");
        }
        return new TrainedModel(split, evaluation, predictions, tuned.withManifest(manifest), warnings);
    }

    /** Returns a copy with other warnings before its own. */
    TrainedModel warned(List<String> first) {
        List<String> all = Stream.concat(first.stream(), warnings.stream()).toList();
        return new TrainedModel(split, evaluation, predictions, model, all);
    }

    /** Returns a copy whose manifest lists the settings that were compared for a model from scratch. */
    TrainedModel withChoice(List<String> tried) {
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        manifest.putAll(TrainingManifest.ofChoice(tried));
        return new TrainedModel(split, evaluation, predictions, model.withManifest(manifest), warnings);
    }

    /** Returns a copy whose model removes its label {@code spam} only if the user names it. */
    TrainedModel requiringDropLabel() {
        if (model.dropLabels().isEmpty()) {
            return this;
        }
        Model marked = model.withManifest(DropLabelRequirement.addedTo(model.manifest()));
        return new TrainedModel(split, evaluation, predictions, marked, warnings);
    }

    /** Returns a copy whose evaluation also scores what cleaning removes. */
    TrainedModel withRemovals() {
        return new TrainedModel(
                split, evaluation.withDecisions(predictions, model.policy()), predictions, model, warnings);
    }

    /** Completes the run with the columns of its data, and with the warnings about its scores. */
    Outcome.SingleLabel outcome(
            Corpus corpus, CsvColumns columns, ObjectNode metrics, Function<List<Example>, Model> learner) {
        Model complete = model.withManifest(TrainingColumns.addTo(model.manifest(), columns));
        return new Outcome.SingleLabel(
                corpus, split, evaluation, predictions, complete, checked().warnings(), metrics, learner);
    }

    /** Returns the scores and folds, as the metrics file has them. */
    ObjectNode metrics() {
        return TrainingOutput.metrics(evaluation, split);
    }

    /** Returns a copy that warns first if its held-out predictions are no better than guesses, or mostly miss a label. */
    private TrainedModel checked() {
        if (evaluation.onTrainingData()) {
            return this;
        }
        Scores scores = evaluation.scores();
        return warned(Stream.concat(GuessingCheck.warning(scores).stream(), missedLabels(scores).stream())
                .toList());
    }

    private static Optional<String> missedLabels(Scores scores) {
        List<String> missed = new ArrayList<>();
        scores.perLabel().forEach((label, of) -> {
            if (of.support() > 0 && of.recall() < 0.5) {
                long found = Math.round(of.recall() * of.support());
                missed.add(InputException.quote(label) + " (finds " + found + " of " + of.support() + ")");
            }
        });
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        int named = Math.min(NAMED_LABELS, missed.size());
        return Optional.of(
                "the model misses most held-out rows labelled " + String.join(", ", missed.subList(0, named))
                        + (named < missed.size() ? " and " + (missed.size() - named) + " more" : "")
                        + ". For a higher recall, label more such rows, or review rows in the order of that label's probability.");
    }

    /** Returns the warnings that depend only on the data. */
    static List<String> dataWarnings(Corpus corpus) {
        List<String> warnings = new ArrayList<>();
        int counted = corpus.counted().size();
        if (counted < ENOUGH_ROWS) {
            warnings.add(counted + " " + (corpus.plain() ? "texts" : "paragraphs")
                    + " are too few to estimate performance on other data.");
        }
        if (corpus.replaced() > 0) {
            warnings.add(corpus.replaced() + " malformed UTF-8 sequences were replaced by U+FFFD.");
        }
        return warnings;
    }
}
