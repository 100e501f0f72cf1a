package org.parasift.train.internal.scoring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.MultiLabelComparison;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.threshold.RemovalPredictions;
import org.parasift.train.internal.threshold.TestRows;
import org.parasift.train.internal.threshold.TopicTrial;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.StoryLoss;

/**
 * Compares two models, A and B, on the labelled rows that neither was trained on.
 *
 * @param story how much story each keeps, if they are scored by what they remove
 * @param names the names of story and spam in the data
 * @param leftOut the ids of the articles or texts that were not scored, because they trained a model
 * @param conclusion says which model is better
 */
public record ModelComparison(
        Corpus corpus,
        PairedComparison scores,
        Optional<StoryLoss> story,
        CleaningLabels names,
        List<String> leftOut,
        String conclusion,
        ObjectNode json) {
    /**
     * How the significance of a difference is tested.
     *
     * @param bySite whether sites are resampled, if the data names several
     */
    public record Sampling(boolean bySite, long seed) {
        SamplingUnits units(Corpus corpus) {
            return SamplingUnits.of(corpus, bySite);
        }
    }

    /**
     * The training data among the test data.
     *
     * @param ids the articles or texts that trained either model
     * @param isScored whether they are scored, because no others remain
     */
    private record Overlap(
            Corpus corpus,
            Map<String, String> manifestA,
            Map<String, String> manifestB,
            Collection<String> ids,
            boolean isScored) {
        List<String> leftOut() {
            return isScored ? List.of() : List.copyOf(ids);
        }

        /** Adds itself to the figures, and returns the conclusion, which is undecided if the comparison is unfair. */
        String conclude(PairedComparison scores, ObjectNode figures) {
            String files = seenFiles(manifestA, "A", figures) + seenFiles(manifestB, "B", figures);
            ScoresJson.addLeaked(figures, ids);
            String unfair = isScored && files.isEmpty() ? "every article was used to train one of the models; " : files;
            if (unfair.isEmpty() || scores.units().differing() == 0) {
                return scores.sentence("A", "B");
            }
            String sentence = "Undecided: " + unfair + "use data that neither was trained on.";
            figures.put("sentence", sentence);
            return sentence;
        }

        private String seenFiles(Map<String, String> manifest, String name, ObjectNode figures) {
            List<String> files = TrainedOn.files(manifest, corpus);
            files.forEach(figures.putArray("trainedOn" + name)::add);
            return files.isEmpty() ? "" : name + " was trained on " + String.join(", ", files) + "; ";
        }
    }

    /**
     * Compares models with one label per row, which both know the labels of the data.
     *
     * @param pair the {@link #cleaningLabels} that both models have been given, if any
     */
    public static ModelComparison of(
            Model first, Model second, Optional<CleaningLabels> pair, Corpus corpus, Sampling sampling) {
        ParagraphClassifier one = ParagraphClassifier.of(first);
        ParagraphClassifier two = ParagraphClassifier.of(second);
        Set<String> leaked = new TreeSet<>(TrainedOn.leaked(one, corpus));
        leaked.addAll(TrainedOn.leaked(two, corpus));
        List<Example> fair = TrainedOn.unseen(corpus, leaked);
        boolean known =
                fair.stream().anyMatch(row -> leaked.contains(row.article().id()));

        List<String> labels = labelsOf(first, second);
        CleaningLabels names = pair.orElse(CleaningLabels.STANDARD);
        List<Prediction> ofA = predict(one, labels, fair, pair.isPresent()).stream()
                .map(names::standard)
                .toList();
        List<Prediction> ofB = predict(two, labels, fair, pair.isPresent()).stream()
                .map(names::standard)
                .toList();
        List<String> scored = pair.isPresent() ? RemovalPredictions.LABELS : labels;
        PairedComparison scores = PairedComparison.of(scored, ofA, ofB, sampling.units(corpus), sampling.seed())
                .withSpamNamed(names.spam());
        Optional<StoryLoss> story =
                scored.equals(RemovalPredictions.LABELS) ? Optional.of(StoryLoss.of(ofA, ofB)) : Optional.empty();

        ObjectNode figures = scores.toJson();
        story.ifPresent(loss ->
                figures.putObject("onTopicRecall").put("a", loss.keptBefore()).put("b", loss.keptAfter()));
        Overlap overlap = new Overlap(corpus, first.manifest(), second.manifest(), leaked, known);
        return new ModelComparison(
                corpus, scores, story, names, overlap.leftOut(), overlap.conclude(scores, figures), figures);
    }

    /**
     * Compares multi-label models.
     *
     * @param beforeScoring receives the texts that will be scored
     */
    public static ModelComparison of(
            MultiLabelClassifier first,
            MultiLabelClassifier second,
            MultiLabelCorpus all,
            Sampling sampling,
            Consumer<Corpus> beforeScoring) {
        Set<String> leaked = new TreeSet<>(TrainedOn.texts(first.model().manifest(), all.texts()));
        leaked.addAll(TrainedOn.texts(second.model().manifest(), all.texts()));
        boolean known = all.without(leaked).size() == 0;
        MultiLabelCorpus corpus = known ? all : all.without(leaked);
        Corpus texts = corpus.texts();
        if (corpus.labels().isEmpty()) {
            throw withoutLabels(texts);
        }
        beforeScoring.accept(texts);
        PairedComparison scores =
                MultiLabelComparison.of(first, second, corpus, sampling.units(texts), sampling.seed());
        return withoutStory(
                scores,
                scores.toJson(),
                new Overlap(texts, first.model().manifest(), second.model().manifest(), leaked, known));
    }

    /** What a model's topic filter does with some articles, at its own threshold and at several others. */
    public record Filter(Model model, TopicTrial trial, SortedMap<Double, ConfusionCounts> byThreshold) {
        /** Cleans the articles. */
        public static Filter of(Model model, TestRows articles) {
            TopicTrial trial = new TopicTrial(model, ArticleCleaner.of(ParagraphClassifier.of(model)), articles);
            return new Filter(model, trial, trial.byThreshold(List.of()));
        }
    }

    /** Compares two topic filters on the same articles of some data. */
    public static ModelComparison ofTopics(Filter one, Filter two, Corpus given, Sampling sampling) {
        TestRows articles = one.trial.relevant().test();
        PairedComparison scores = PairedComparison.of(
                TopicTrial.LABELS,
                one.trial.predictions(),
                two.trial.predictions(),
                sampling.units(articles.corpus()),
                sampling.seed());
        ObjectNode figures = scores.toJson();
        figures.putObject("topic")
                .<ObjectNode>set("a", TopicJson.of(one.trial.relevant(), one.byThreshold))
                .set("b", TopicJson.of(two.trial.relevant(), two.byThreshold));
        return withoutStory(
                scores,
                figures,
                new Overlap(
                        given, one.model.manifest(), two.model.manifest(), articles.excluded(), articles.isKnown()));
    }

    private static ModelComparison withoutStory(PairedComparison scores, ObjectNode figures, Overlap overlap) {
        return new ModelComparison(
                overlap.corpus(),
                scores,
                Optional.empty(),
                CleaningLabels.STANDARD,
                overlap.leftOut(),
                overlap.conclude(scores, figures),
                figures);
    }

    /** Spells the labels of some data as two models do, and throws {@link InputException} if it has none. */
    public static Corpus spelledLike(Model first, Model second, Corpus given) {
        Corpus corpus = given.spelledLike(labelsOf(first, second));
        if (corpus.counted().isEmpty()) {
            throw withoutLabels(corpus);
        }
        return corpus;
    }

    private static InputException withoutLabels(Corpus corpus) {
        return CorpusChecks.invalid(
                corpus, Problem.of("no labelled row", "at least one").see(Setting.LABEL_COLUMN));
    }

    private static List<String> labelsOf(Model first, Model second) {
        return Stream.concat(first.labels().stream(), second.labels().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** If a news model is compared, finds which of the data's two labels is spam: by their names, or as either model says. */
    public static Optional<CleaningLabels> cleaningLabels(Corpus data, Model first, Model second) {
        if (!CleaningLabels.applyTo(first) && !CleaningLabels.applyTo(second)) {
            return Optional.empty();
        }
        Optional<CleaningLabels> ofModel = Stream.of(first, second)
                .filter(model -> model.labels()
                        .containsAll(data.spelledLike(model.labels()).labels()))
                .flatMap(model -> CleaningLabels.of(model.labels(), model.dropLabels()).stream())
                .findFirst();
        return ofModel.or(() -> CleaningLabels.of(data.labels(), List.of()))
                .filter(pair -> Stream.of(first, second)
                        .allMatch(model -> withLabels(model, pair).labels().equals(pair.sorted())));
    }

    /** Gives a news model these names for its labels. Any other model stays as it is. */
    public static Model withLabels(Model model, CleaningLabels pair) {
        return CleaningLabels.applyTo(model) && !model.labels().equals(pair.sorted()) ? pair.named(model) : model;
    }

    /** A cleaner, and a model that is compared with a news model, is scored by what it removes. */
    private static List<Prediction> predict(
            ParagraphClassifier classifier, List<String> labels, List<Example> rows, boolean comparesRemovals) {
        return comparesRemovals || ModelLabels.of(classifier.model()).isCleaner()
                ? Predictions.decisions(classifier, labels, rows)
                : Prediction.of(classifier, labels, rows);
    }
}
