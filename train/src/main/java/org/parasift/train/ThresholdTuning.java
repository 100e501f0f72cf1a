package org.parasift.train;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.threshold.LabelTarget.AtLeast;
import org.parasift.train.internal.threshold.LabelTarget.Metric;
import org.parasift.train.internal.threshold.LabelTrials;
import org.parasift.train.internal.threshold.LabelTuner;
import org.parasift.train.internal.threshold.ThresholdTrial;
import org.parasift.train.internal.threshold.TopicTrial;

/**
 * Measures and selects the threshold of one label, or of the topic filter, on labelled test data. It gives the same thresholds as
 * {@code parasift tune}. Rows that the model was trained on are left out, unless there are no others. Immutable and thread-safe.
 *
 * <pre>{@code
 * Corpus test = CorpusReader.readCsv(Path.of("test.csv"), CsvColumns.USUAL);
 * ThresholdTuning tuning = ThresholdTuning.of(classifier, test, "sport");
 * double threshold = tuning.forPrecision(0.9).orElseThrow().threshold();
 * ModelFile.write(classifier.withThreshold("sport", threshold).model(), Path.of("precise.psm"));
 * }</pre>
 */
public final class ThresholdTuning {
    private final ThresholdTrial trial;

    /**
     * A threshold that meets a target on the test data.
     *
     * @param threshold the threshold
     * @param counts its effect on the test data
     * @param isSupported whether the target also holds for new data of the same kind, with 95% confidence; false if the test
     *     data is too small for that, or the model was trained on it
     */
    public record Selection(double threshold, ConfusionCounts counts, boolean isSupported) {}

    private ThresholdTuning(ThresholdTrial trial) {
        this.trial = trial;
    }

    /**
     * Prepares to tune a label. Apply the result with {@link ParagraphClassifier#withThreshold}.
     *
     * @param classifier the classifier
     * @param data the test data
     * @param label one of the model's labels
     * @return the tuning
     * @throws IllegalArgumentException if the model has no such label
     * @throws InputException if there is no row to score, or a row has a label that the model does not know
     */
    public static ThresholdTuning of(ParagraphClassifier classifier, Corpus data, String label) {
        return new ThresholdTuning(LabelTrials.of(classifier, data, label));
    }

    /**
     * Prepares to tune a label of a multi-label model. Apply the result with {@link MultiLabelClassifier#withThreshold}.
     *
     * @param classifier the classifier
     * @param data the test data
     * @param label one of the model's labels
     * @return the tuning
     * @throws IllegalArgumentException if the model has no such label
     * @throws InputException if there is no row to score
     */
    public static ThresholdTuning of(MultiLabelClassifier classifier, MultiLabelCorpus data, String label) {
        return new ThresholdTuning(LabelTrials.of(classifier, data, label));
    }

    /**
     * Prepares to tune the topic filter. An article counts as a prediction of {@code on-topic} if cleaning leaves any of its
     * text, so the recall is the fraction of the relevant articles that are kept. Apply the result with {@link
     * ParagraphClassifier#topicThreshold}.
     *
     * @param model a model with a topic filter, such as the built-in one
     * @param articles whole articles with the labels {@code on-topic} and {@code off-topic}
     * @return the tuning
     * @throws IllegalArgumentException if the model has no topic filter, or it is turned off
     * @throws InputException if there is no article to score, or one has another label
     */
    public static ThresholdTuning ofTopic(Model model, Corpus articles) {
        if (!model.judgesSubject() || NewsModel.topicOf(model).isEmpty()) {
            throw new IllegalArgumentException("the model has no topic filter with a threshold");
        }
        ArticleCleaner cleaner = ArticleCleaner.of(ParagraphClassifier.of(model));
        return new ThresholdTuning(
                new TopicTrial(model, cleaner, TopicTrial.articles(articles, List.of(model))).relevant());
    }

    /** {@return the counts of the model as it is} */
    public ConfusionCounts current() {
        return trial.current();
    }

    /**
     * Applies the model with another threshold to the test data.
     *
     * @param threshold a probability from 0 to 1
     * @return the counts
     * @throws IllegalArgumentException if the threshold is not between 0 and 1
     */
    public ConfusionCounts at(double threshold) {
        return trial.at(threshold);
    }

    /**
     * Selects the lowest threshold that supports a precision or, failing that, one that meets it on the test data.
     *
     * @param precision the target, strictly between 0 and 1
     * @return the threshold, or empty if none reaches this precision
     * @throws IllegalArgumentException if the target is out of range
     * @throws InputException unless some rows have the label, and some do not
     */
    public Optional<Selection> forPrecision(double precision) {
        return select(new AtLeast(Metric.PRECISION, precision));
    }

    /**
     * Selects the highest threshold that supports a recall or, failing that, the highest that meets it on the test data.
     *
     * @param recall the target, strictly between 0 and 1
     * @return the threshold, or empty if none reaches this recall
     * @throws IllegalArgumentException if the target is out of range
     * @throws InputException unless some rows have the label, and some do not
     */
    public Optional<Selection> forRecall(double recall) {
        return select(new AtLeast(Metric.RECALL, recall));
    }

    private Optional<Selection> select(AtLeast target) {
        return new LabelTuner(trial, SamplingUnits.of(trial.test().corpus()))
                .select(target)
                .map(found -> new Selection(found.threshold(), found.counts(), found.isSupported()));
    }
}
