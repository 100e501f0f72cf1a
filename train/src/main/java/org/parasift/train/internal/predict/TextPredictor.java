package org.parasift.train.internal.predict;

import java.util.List;
import java.util.Map;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.job.ModelFingerprint;
import org.parasift.io.internal.read.RowInContext;
import org.parasift.io.internal.write.PredictedRows;
import org.parasift.text.Article;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.doubt.Margin;

/** Predicts the labels of whole texts, with either kind of model. Thread-safe. */
public sealed interface TextPredictor {

    /** Returns all labels of the model. */
    List<String> labels();

    boolean isMultiLabel();

    Map<String, String> manifest();

    /** Returns the features that the model reads. */
    default Recipe recipe() {
        return switch (this) {
            case SingleLabel(ParagraphClassifier classifier) ->
                ModelImpl.of(classifier.model()).engine().recipe();
            case MultiLabel(MultiLabelClassifier classifier) ->
                MultiLabelModelImpl.of(classifier.model()).recipe();
        };
    }

    /** Returns whether the model finds boilerplate, as the built-in one does. */
    default boolean findsBoilerplate() {
        return false;
    }

    /** Returns whether the other paragraphs of its article can change the label of a row. */
    default boolean usesContext() {
        return false;
    }

    /** Returns whether the site of a record can change its label. */
    default boolean usesSite() {
        return false;
    }

    /** Returns the columns that the model reads besides the text. */
    List<String> featureColumns();

    /** Returns the measure of how sure a prediction is. */
    Margin margin();

    /** Returns a short string that identifies the model. */
    String fingerprint();

    /** Predicts the labels of a plain text that is not blank, the most probable first. */
    List<String> labelsOf(String text);

    /** Predicts the labels of a record that was read as one paragraph, or that is blank. */
    PredictedRows.Result predict(InputDocument.Text text);

    /**
     * Returns the result for a blank text if all probabilities are wanted.
     *
     * <p>Its probabilities are 0, except that a multi-label model gives its prior.
     */
    default PredictedRows.Result ofBlank(InputDocument.Text text) {
        return predict(text);
    }

    /** Does the same as {@link #predict(InputDocument.Text)}, but classifies a row that was read in its context together with its article. */
    default PredictedRows.Result predict(InputDocument.Text text, ArticlePredictions articles) {
        return predict(text);
    }

    /** Predicts one label per text. */
    record SingleLabel(ParagraphClassifier classifier) implements TextPredictor {
        @Override
        public Map<String, String> manifest() {
            return classifier.model().manifest();
        }

        @Override
        public boolean findsBoilerplate() {
            return NewsModel.find(classifier.model()).isPresent();
        }

        @Override
        public boolean usesContext() {
            return findsBoilerplate()
                    || manifest().containsKey(TrainedOn.SKETCHES)
                    || ModelImpl.of(classifier.model()).engine().recipe().families().stream()
                            .anyMatch(FeatureFamily::usesContext);
        }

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
            return ModelFingerprint.of(classifier.model());
        }

        @Override
        public List<String> featureColumns() {
            return classifier.featureColumns();
        }

        @Override
        public Margin margin() {
            return Margin.of(classifier);
        }

        @Override
        public boolean usesSite() {
            return ModelImpl.of(classifier.model()).pipeline().usesSite();
        }

        @Override
        public List<String> labelsOf(String text) {
            return List.of(
                    classifier.classifyText(Article.of("", List.of(text))).label());
        }

        @Override
        public PredictedRows.Result predict(InputDocument.Text text) {
            return result(classifier.classifyText(text.input()));
        }

        @Override
        public PredictedRows.Result predict(InputDocument.Text text, ArticlePredictions articles) {
            return RowInContext.of(text)
                    .map(row -> result(articles.of(row, classifier)))
                    .orElseGet(() -> predict(text));
        }

        /** A saved model keeps its predictions, and before 2.0.0 they included the prior for a blank text. */
        @Override
        public PredictedRows.Result ofBlank(InputDocument.Text text) {
            if (findsBoilerplate()
                    || !manifest().getOrDefault("version.parasift", "").matches("[01]\\..*")) {
                return PredictedRows.Result.NONE;
            }
            Session session = new Session(classifier.model());
            session.open("");
            String label = labels().get(session.classify(0));
            return new PredictedRows.Result(List.of(label), name -> session.probability(labels().indexOf(name)));
        }

        private static PredictedRows.Result result(Verdict verdict) {
            return verdict.label().isEmpty()
                    ? PredictedRows.Result.NONE
                    : new PredictedRows.Result(List.of(verdict.label()), verdict::probability);
        }
    }

    /** Predicts any number of labels per text. */
    record MultiLabel(MultiLabelClassifier classifier) implements TextPredictor {
        @Override
        public Map<String, String> manifest() {
            return classifier.model().manifest();
        }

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
            return ModelFingerprint.of(classifier.model());
        }

        @Override
        public List<String> featureColumns() {
            return classifier.featureColumns();
        }

        @Override
        public Margin margin() {
            return Margin.of(classifier);
        }

        @Override
        public List<String> labelsOf(String text) {
            return classifier.predict(Article.of("", List.of(text))).labels();
        }

        @Override
        public PredictedRows.Result predict(InputDocument.Text text) {
            MultiLabelPrediction prediction = classifier.predict(text.input());
            return new PredictedRows.Result(prediction.labels(), prediction::probability);
        }
    }
}
