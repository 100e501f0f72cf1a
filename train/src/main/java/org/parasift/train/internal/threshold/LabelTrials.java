package org.parasift.train.internal.threshold;

import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelModel;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.labels.LabelSpelling;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.threshold.ThresholdTrial.Output;

/** Creates the trials for a label of a classifier. An unknown label causes an {@link IllegalArgumentException}. */
public final class LabelTrials {
    private static final double EVEN = 0.5;

    private LabelTrials() {}

    /** Creates the trial for a model that gives each row one label. */
    public static ThresholdTrial of(ParagraphClassifier classifier, Corpus data, String name) {
        Model model = classifier.model();
        String label = LabelSpelling.find("label", name, model.labels(), "");
        Corpus corpus = data.spelledLike(model.labels());
        CorpusChecks.requireLabels(corpus, model.labels(), "the model");
        TestRows test = TestRows.of(corpus, List.of(model));
        return new ThresholdTrial(
                label,
                test,
                test.rows().stream().map(row -> row.label().equals(label)).toList(),
                ownThreshold(classifier, label),
                false,
                outputs(classifier, test.rows(), label),
                threshold -> outputs(classifier.withThreshold(label, threshold), test.rows(), label));
    }

    /** Unless the user has set a threshold, one of more than two labels is predicted if it beats the others. */
    private static OptionalDouble ownThreshold(ParagraphClassifier classifier, String label) {
        Model model = classifier.model();
        Double set = classifier.thresholds().get(label);
        if (set != null) {
            return OptionalDouble.of(set);
        }
        if (model.labels().size() > 2) {
            return OptionalDouble.empty();
        }
        if (!classifier.thresholds().isEmpty()) {
            return OptionalDouble.of(1 - classifier.thresholds().firstEntry().getValue());
        }
        List<Double> relative = model.labelThresholds();
        return OptionalDouble.of(
                relative.isEmpty()
                        ? EVEN
                        : relative.get(model.labels().indexOf(label)) / (relative.get(0) + relative.get(1)));
    }

    private static List<Output> outputs(ParagraphClassifier classifier, List<Example> rows, String label) {
        return Prediction.of(classifier, List.of(label), rows).stream()
                .map(row -> new Output(
                        row.label().equals(label), row.probabilities().getFirst()))
                .toList();
    }

    /** Creates the trial for a multi-label model. */
    public static ThresholdTrial of(MultiLabelClassifier classifier, MultiLabelCorpus data, String name) {
        MultiLabelModel model = classifier.model();
        String label = LabelSpelling.find("label", name, model.labels(), "");
        MultiLabelCorpus all = data.spelledLike(model.labels());
        TestRows test = TestRows.of(all.texts(), model);
        MultiLabelCorpus corpus = all.without(Set.copyOf(test.excluded()));
        return new ThresholdTrial(
                label,
                test,
                IntStream.range(0, corpus.size())
                        .mapToObj(text -> corpus.labels(text).contains(label))
                        .toList(),
                OptionalDouble.of(classifier.thresholds().getOrDefault(label, model.threshold())),
                false,
                outputs(classifier, corpus, label),
                threshold -> outputs(classifier.withThreshold(label, threshold), corpus, label));
    }

    private static List<Output> outputs(MultiLabelClassifier classifier, MultiLabelCorpus corpus, String label) {
        return IntStream.range(0, corpus.size())
                .parallel()
                .mapToObj(text -> classifier.predict(corpus.input(text)))
                .map(text -> new Output(text.labels().contains(label), text.probability(label)))
                .toList();
    }
}
