package org.parasift.train.internal.result;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.HeldOutPredictions;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.fit.TribuoFit;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.text.Sketches;
import org.parasift.train.internal.tuning.TopicCounts;

/** The result of a training run: a model, its held-out scores, and what it was compared with. Nothing is written until {@link #save}. */
public sealed interface Outcome {
    /** Names the route, and says why it applies. */
    Phrase reason();

    Corpus corpus();

    /** Returns the cross-validation folds. */
    Split split();

    /** Returns caveats about the data, the model and the scores. */
    List<Problem> warnings();

    /** Says why the model should not be saved, if so. */
    default Optional<String> objection() {
        return Optional.empty();
    }

    /** Lists the rows with their cross-validated predictions. It is empty if no row has one. */
    Optional<HeldOutPredictions> heldOutPredictions();

    /** Writes the model, and next to it its manifest and metrics, for those who can read the data. */
    TrainingOutput save(Path file, InputPermissions readers) throws IOException;

    private static TrainingOutput saveWithManifest(
            Model model, Corpus corpus, ObjectNode scores, Path file, InputPermissions readers) throws IOException {
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        if (manifest.containsKey("base")) {
            // The sketches of the base model's thousands of articles stay in the model file.
            manifest.put(TrainedOn.SKETCHES, Sketches.of(corpus.articles()).toString());
        }
        ObjectNode metrics = scores.deepCopy();
        TopicCounts.of(manifest).ifPresent(counts -> counts.byName().forEach(metrics.putObject("topic")::put));
        TrainingOutput files = TrainingOutput.of(file);
        files.write(readers, out -> ModelFile.write(model, out), manifest, metrics);
        return files;
    }

    /** An outcome whose model gives each text or paragraph one label. */
    sealed interface SingleLabel extends Outcome {
        ScoredModel scored();

        /** Returns the contents of the metrics file. */
        ObjectNode metrics();

        /** Returns a function that repeats the fit on other rows. */
        Function<List<Example>, Model> learner();

        default Model model() {
            return scored().model();
        }

        default Evaluation evaluation() {
            return scored().evaluation();
        }

        default List<Prediction> predictions() {
            return scored().predictions();
        }

        @Override
        default Optional<HeldOutPredictions> heldOutPredictions() {
            return evaluation().onTrainingData()
                    ? Optional.empty()
                    : Optional.of(HeldOutPredictions.of(evaluation(), corpus()));
        }

        @Override
        default Split split() {
            return scored().split();
        }

        @Override
        default List<Problem> warnings() {
            return scored().warnings();
        }

        @Override
        default TrainingOutput save(Path file, InputPermissions readers) throws IOException {
            return saveWithManifest(model(), corpus(), metrics(), file, readers);
        }
    }

    /**
     * The outcome of training from scratch.
     *
     * @param choice the settings that were cross-validated
     * @param unseenSites the scores on additional folds by site
     */
    record FromScratch(
            Phrase reason,
            Corpus corpus,
            ScoredModel scored,
            Function<List<Example>, Model> learner,
            Choice choice,
            Optional<Scores> unseenSites,
            Optional<String> objection)
            implements SingleLabel {
        @Override
        public ObjectNode metrics() {
            ObjectNode metrics = scored.metrics();
            choice.addTo(metrics);
            unseenSites.ifPresent(scores -> {
                ObjectNode json = metrics.putObject("unseenSites");
                json.put("accuracy", scores.accuracy()).put("macroF1", scores.macroF1());
                ObjectNode f1 = json.putObject("f1");
                scores.perLabel().forEach((label, of) -> f1.put(label, of.f1()));
            });
            return metrics;
        }
    }

    /**
     * The outcome of comparing a fine-tuned model with its base and with a model from scratch.
     *
     * @param scored the chosen model
     * @param selection the candidates, scored by their labels for single texts, and by what they remove for articles
     * @param removals the same candidates, always scored by what they remove
     * @param leftOut the spam rows that the chosen model has not learned for articles
     * @param objection why the model should not be saved; it is also among the warnings
     */
    record FineTuning(
            Phrase reason,
            Corpus corpus,
            ScoredModel scored,
            Function<List<Example>, Model> learner,
            ObjectNode metrics,
            StartingModel base,
            ModelSelection selection,
            ModelSelection removals,
            List<Example> leftOut,
            Optional<String> objection)
            implements SingleLabel {
        public FineTuning {
            leftOut = List.copyOf(leftOut);
        }
    }

    /** The outcome of correcting only the topic filter. The model's manifest has its {@link TopicCounts}. */
    record CorrectedFilter(Corpus corpus, Split split, Model model) implements Outcome {
        @Override
        public Phrase reason() {
            return Phrase.of("correcting the topic filter, because the labels are on whole articles");
        }

        @Override
        public List<Problem> warnings() {
            return List.of();
        }

        @Override
        public Optional<HeldOutPredictions> heldOutPredictions() {
            return Optional.empty();
        }

        @Override
        public TrainingOutput save(Path file, InputPermissions readers) throws IOException {
            return saveWithManifest(
                    model,
                    corpus,
                    TrainingOutput.withSplit(JsonNodeFactory.instance.objectNode(), split),
                    file,
                    readers);
        }
    }

    /**
     * An outcome whose model gives each text any number of labels.
     *
     * @param tried all compared settings, in the order given
     * @param predictions lists the held-out predictions, which takes time
     */
    record MultiLabel(
            Phrase reason,
            MultiLabelCorpus data,
            Split split,
            MultiLabelClassifier classifier,
            List<Tried> tried,
            Tried chosen,
            Supplier<HeldOutPredictions> predictions,
            List<Problem> warnings)
            implements Outcome {
        public MultiLabel {
            tried = List.copyOf(tried);
            warnings = List.copyOf(warnings);
        }

        /** A candidate and its held-out scores. */
        public record Tried(Candidate candidate, MultiLabelScores scores) {}

        public MultiLabelScores scores() {
            return chosen.scores();
        }

        @Override
        public Corpus corpus() {
            return data.texts();
        }

        @Override
        public Optional<HeldOutPredictions> heldOutPredictions() {
            return Optional.of(predictions.get());
        }

        private ObjectNode metrics() {
            ObjectNode metrics = TrainingOutput.withSplit(ScoresJson.of(scores()), split);
            ConstantLabels baseline = ConstantLabels.of(scores());
            metrics.putObject("baselines").putObject(baseline.name()).put("microF1", baseline.microF1());
            ArrayNode choice = metrics.putArray("choice");
            for (Tried one : tried) {
                choice.addObject()
                        .put("trainer", one.candidate.trainer().toString())
                        .put("recipe", one.candidate.name())
                        .put("microF1", one.scores.microF1())
                        .put("macroF1", one.scores.macroF1())
                        .put("chosen", one.equals(chosen));
            }
            return metrics;
        }

        @Override
        public TrainingOutput save(Path file, InputPermissions readers) throws IOException {
            TrainingOutput files = TrainingOutput.of(file);
            files.write(
                    readers,
                    classifier.model()::write,
                    new TreeMap<>(classifier.model().manifest()),
                    metrics());
            return files;
        }
    }

    /** An outcome whose model stays in Tribuo's format. */
    record Tribuo(
            Phrase reason,
            Corpus corpus,
            Split split,
            TrainerSpec trainer,
            TribuoFit model,
            Evaluation evaluation,
            SortedMap<String, String> manifest,
            List<Problem> warnings)
            implements Outcome {
        public Tribuo {
            warnings = List.copyOf(warnings);
        }

        @Override
        public Optional<HeldOutPredictions> heldOutPredictions() {
            return Optional.of(HeldOutPredictions.of(evaluation, corpus));
        }

        @Override
        public TrainingOutput save(Path file, InputPermissions readers) throws IOException {
            TrainingOutput files = TrainingOutput.ofTribuo(file);
            files.write(readers, model::write, manifest, TrainingOutput.metrics(evaluation, split));
            return files;
        }
    }
}
