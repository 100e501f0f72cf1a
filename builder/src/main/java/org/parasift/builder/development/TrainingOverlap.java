package org.parasift.builder.development;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.data.TrainedOn;

/**
 * The part of a set that the models were trained on, according to their manifests. If it is the whole set, all
 * articles are scored and the result is a training score. Otherwise that part is excluded for both models.
 *
 * @param trainedOn the models, {@code A} or {@code B}, that make the result a training score
 * @param excluded the sorted IDs of the articles that are not scored
 */
public record TrainingOverlap(List<String> trainedOn, List<String> excluded) {
    public TrainingOverlap {
        trainedOn = List.copyOf(trainedOn);
        excluded = List.copyOf(excluded);
    }

    /** Checks whether the manifests list a file, given its hash by name. */
    static TrainingOverlap ofFile(Map<String, String> hashes, ModelPair models) {
        return new TrainingOverlap(models.namesOf(model -> model.listsAnyOf(hashes)), List.of());
    }

    /** Checks a file of web pages, on which the markup model may have been trained too. */
    static TrainingOverlap ofPages(Map<String, String> hashes, ModelPair models) {
        return new TrainingOverlap(models.namesOf(model -> model.listsAnyPagesOf(hashes)), List.of());
    }

    /** Checks a corpus that holds a whole file: first the file, then each article. */
    static TrainingOverlap ofWholeFile(Corpus corpus, ModelPair models) {
        TrainingOverlap file = ofFile(corpus.sha256ByFile(), models);
        return file.isTrainingScore() ? file : ofArticles(corpus, models);
    }

    /**
     * Checks a corpus that holds the rows of a training file that training skips. The manifests list the file, so only
     * the sketches of the training articles can show that the rows are unseen.
     */
    static TrainingOverlap ofSkippedRows(Corpus corpus, ModelPair models) {
        List<String> unverifiable =
                models.namesOf(model -> model.listsAnyOf(corpus.sha256ByFile()) && !hasSketches(model));
        return unverifiable.isEmpty() ? ofArticles(corpus, models) : new TrainingOverlap(unverifiable, List.of());
    }

    /** Returns whether a model was trained on the scored rows. */
    public boolean isTrainingScore() {
        return !trainedOn.isEmpty();
    }

    private static TrainingOverlap ofArticles(Corpus corpus, ModelPair models) {
        SortedSet<String> seen = new TreeSet<>(copies(corpus, models.a()));
        seen.addAll(copies(corpus, models.b()));
        if (corpus.without(seen).counted().isEmpty()) {
            return new TrainingOverlap(
                    models.namesOf(model -> !copies(corpus, model).isEmpty()), List.of());
        }
        return new TrainingOverlap(List.of(), List.copyOf(seen));
    }

    private static List<String> copies(Corpus corpus, ComparedModel model) {
        return TrainedOn.leaked(model.classifier(), corpus);
    }

    private static boolean hasSketches(ComparedModel model) {
        return model.classifier().model().manifest().containsKey(TrainedOn.SKETCHES);
    }
}
