package org.parasift.train.internal.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.fit.TribuoFit;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.text.Sketches;

/** A trained model with its scores. Nothing is written until {@link #save}. */
public sealed interface Outcome {
    /** Returns caveats about the data, the model and the scores. */
    List<String> warnings();

    /** Writes the model, and next to it its manifest and metrics, for those who can read the data. */
    TrainingOutput save(Path file, InputPermissions readers) throws IOException;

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
            Function<List<Example>, Model> learner)
            implements Outcome {
        public SingleLabel {
            predictions = List.copyOf(predictions);
            warnings = List.copyOf(warnings);
        }

        @Override
        public TrainingOutput save(Path file, InputPermissions readers) throws IOException {
            SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
            if (manifest.containsKey("base")) {
                // The sketches of the base model's thousands of articles stay in the model file.
                manifest.put(Evaluation.SKETCHES, Sketches.of(corpus.articles()).toString());
            }
            TrainingOutput files = TrainingOutput.of(file);
            files.write(readers, out -> ModelFile.write(model, out), manifest, metrics);
            return files;
        }
    }

    /** A model that gives each text any number of labels. */
    record MultiLabel(MultiLabelClassifier classifier, Split split, MultiLabelScores scores, List<String> warnings)
            implements Outcome {
        public MultiLabel {
            warnings = List.copyOf(warnings);
        }

        @Override
        public TrainingOutput save(Path file, InputPermissions readers) throws IOException {
            TrainingOutput files = TrainingOutput.of(file);
            files.write(
                    readers,
                    classifier::write,
                    new TreeMap<>(classifier.manifest()),
                    TrainingOutput.withSplit(scores.toJson(), split));
            return files;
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
        public TrainingOutput save(Path file, InputPermissions readers) throws IOException {
            TrainingOutput files = TrainingOutput.ofTribuo(file);
            files.write(readers, model::write, manifest, TrainingOutput.metrics(evaluation, split));
            return files;
        }
    }
}
