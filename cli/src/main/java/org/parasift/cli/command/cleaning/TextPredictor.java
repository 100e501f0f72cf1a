package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.output.Console;
import org.parasift.io.document.Document;
import org.parasift.io.internal.write.PredictedRows;

/** Predicts the labels of whole texts, with either kind of model. Thread-safe. */
sealed interface TextPredictor {
    /** Reads the selected model. */
    static TextPredictor load(Console console, ModelOption option) throws IOException {
        Optional<MultiLabelClassifier> multiLabel = option.readMultiLabel(console);
        if (multiLabel.isPresent()) {
            return new MultiLabel(multiLabel.get());
        }
        Model model = option.read(console);
        if (model.link() == Link.EITHER) {
            console.complain("predict scores each text as one paragraph; to find the boilerplate in articles, use clean"
                    + " or classify" + (option.isBuiltIn() ? ", and to use your own model, add -m" : ""));
        }
        return new SingleLabel(ParagraphClassifier.of(model));
    }

    /** Returns all labels of the model. */
    List<String> labels();

    boolean isMultiLabel();

    /** Returns a short string that identifies the model. */
    String fingerprint();

    /** Predicts the labels of a record that was read as one paragraph, or that is blank. */
    PredictedRows.Result predict(Document.Text text);

    record SingleLabel(ParagraphClassifier classifier) implements TextPredictor {
        @Override
        public List<String> labels() {
            return classifier.model().labels();
        }

        @Override
        public boolean isMultiLabel() {
            return false;
        }

        @Override
        public String fingerprint() {
            return ModelOption.fingerprint(classifier.model());
        }

        @Override
        public PredictedRows.Result predict(Document.Text text) {
            Verdict verdict =
                    text.configure(classifier).classifyText(text.article().text());
            return new PredictedRows.Result(List.of(verdict.label()), verdict::probability);
        }
    }

    record MultiLabel(MultiLabelClassifier classifier) implements TextPredictor {
        @Override
        public List<String> labels() {
            return classifier.labels();
        }

        @Override
        public boolean isMultiLabel() {
            return true;
        }

        @Override
        public String fingerprint() {
            return ModelOption.fingerprint(classifier);
        }

        @Override
        public PredictedRows.Result predict(Document.Text text) {
            MultiLabelPrediction prediction = classifier.predict(text.article().text());
            return new PredictedRows.Result(prediction.labels(), prediction::probability);
        }
    }
}
