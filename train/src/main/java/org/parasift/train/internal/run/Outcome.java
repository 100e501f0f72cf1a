package org.parasift.train.internal.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.train.Choice;
import org.parasift.train.ModelSelection;
import org.parasift.train.MultiLabelRun;
import org.parasift.train.TrainRun;
import org.parasift.train.TribuoRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sketches;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.tribuo.internal.TribuoFit;

/** A trained model with its scores. Nothing is written until {@code save}, which returns the released description of a run. */
public sealed interface Outcome {
    /** Returns caveats about the data, the model and the scores. */
    List<String> warnings();

    /** Writes the model, and next to it its manifest and metrics. */
    Object save(Path file) throws IOException;

    /**
     * A model that gives each text or paragraph one label.
     *
     * @param predictions the held-out predictions behind the evaluation
     * @param learner repeats the fit on other rows
     */
    record SingleLabel(
            Corpus corpus,
            Split split,
            Evaluation evaluation,
            List<Prediction> predictions,
            Model model,
            List<String> warnings,
            ObjectNode metrics,
            Comparison comparison,
            Function<List<Example>, Model> learner)
            implements Outcome {
        public SingleLabel {
            predictions = List.copyOf(predictions);
            warnings = List.copyOf(warnings);
        }

        /** Returns a copy with a further warning, if one is present. */
        public SingleLabel warned(Optional<String> warning) {
            List<String> all =
                    Stream.concat(warnings.stream(), warning.stream()).toList();
            return new SingleLabel(corpus, split, evaluation, predictions, model, all, metrics, comparison, learner);
        }

        @Override
        public TrainRun.Result save(Path file) throws IOException {
            SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
            if (manifest.containsKey("base")) {
                // The sketches of the base model's thousands of articles stay in the model file.
                manifest.put(Evaluation.SKETCHES, Sketches.of(corpus.articles()).toString());
            }
            TrainingOutput files = TrainingOutput.of(file);
            files.write(out -> ModelFile.write(model, out), manifest, metrics);
            return new TrainRun.Result(
                    corpus, split, evaluation, predictions, model, warnings, file, files.manifest(), files.metrics());
        }
    }

    /** What a {@link SingleLabel} model was compared with. */
    sealed interface Comparison {}

    /**
     * The comparison of a run from scratch.
     *
     * @param choice the compared settings, if there were several
     * @param unseenSites the scores on additional folds by site
     */
    record AmongSettings(Optional<Choice> choice, Optional<Scores> unseenSites) implements Comparison {}

    /**
     * The comparison of a fine-tuned model with its base and with a model from scratch.
     *
     * @param selection the candidates, scored by their labels for single texts, and by what they remove for articles
     * @param removals the same candidates, always scored by what they remove
     * @param leftOut the spam rows that the saved model has not learned for articles
     */
    record WithBase(
            Model base, String baseName, ModelSelection selection, ModelSelection removals, List<Example> leftOut)
            implements Comparison {
        public WithBase {
            leftOut = List.copyOf(leftOut);
        }
    }

    /** A model that gives each text any number of labels. */
    record MultiLabel(
            MultiLabelClassifier classifier,
            Split split,
            List<MultiLabelRun.Tried> tried,
            MultiLabelRun.Tried chosen,
            List<String> warnings)
            implements Outcome {
        public MultiLabel {
            tried = List.copyOf(tried);
            warnings = List.copyOf(warnings);
        }

        @Override
        public MultiLabelRun.Result save(Path file) throws IOException {
            TrainingOutput files = TrainingOutput.of(file);
            files.write(
                    classifier::write,
                    new TreeMap<>(classifier.manifest()),
                    TrainingOutput.withSplit(chosen.scores().toJson(), split));
            return new MultiLabelRun.Result(classifier, split, tried, chosen, warnings, files.all());
        }
    }

    /** A model in Tribuo's format. */
    record Tribuo(
            TribuoFit model,
            Split split,
            Evaluation evaluation,
            List<String> warnings,
            SortedMap<String, String> manifest)
            implements Outcome {
        public Tribuo {
            warnings = List.copyOf(warnings);
        }

        @Override
        public TribuoRun.Result save(Path file) throws IOException {
            TrainingOutput files = TrainingOutput.ofTribuo(file);
            files.write(model::write, manifest, TrainingOutput.metrics(evaluation, split));
            return new TribuoRun.Result(split, evaluation, warnings, files.all());
        }
    }
}
