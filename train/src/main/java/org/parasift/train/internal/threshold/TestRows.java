package org.parasift.train.internal.threshold;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelModel;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainedOn;

/**
 * The labelled rows that are scored.
 *
 * @param excluded the IDs of the articles or texts that are left out, because the model was trained on them
 * @param isKnown whether the model was trained on the rows, which makes their scores optimistically biased
 */
public record TestRows(Corpus corpus, List<Example> rows, List<String> excluded, boolean isKnown) {
    public TestRows {
        rows = List.copyOf(rows);
        excluded = List.copyOf(excluded);
    }

    /** Leaves out what any of the models was trained on, unless nothing else remains. */
    static TestRows of(Corpus corpus, List<Model> models) {
        Set<String> leaked = new TreeSet<>();
        models.forEach(model -> leaked.addAll(TrainedOn.leaked(ParagraphClassifier.of(model), corpus)));
        return of(
                corpus,
                List.copyOf(leaked),
                models.stream()
                        .anyMatch(model -> !TrainedOn.files(model, corpus).isEmpty()));
    }

    /** Does the same for a multi-label model. */
    static TestRows of(Corpus texts, MultiLabelModel model) {
        return of(
                texts,
                TrainedOn.texts(model.manifest(), texts),
                !TrainedOn.files(model.manifest(), texts).isEmpty());
    }

    private static TestRows of(Corpus corpus, List<String> leaked, boolean hasTrainingFile) {
        if (corpus.counted().isEmpty()) {
            throw CorpusChecks.invalid(
                    corpus, Problem.of("no labelled row", "at least one").see(Setting.LABEL_COLUMN));
        }
        List<Example> rows = TrainedOn.unseen(corpus, leaked);
        boolean isKnown = leaked.isEmpty()
                ? hasTrainingFile
                : leaked.contains(rows.getFirst().article().id());
        return new TestRows(corpus, rows, isKnown ? List.of() : leaked, isKnown);
    }
}
