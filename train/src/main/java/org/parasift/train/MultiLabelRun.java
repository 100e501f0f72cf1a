package org.parasift.train;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.parts.multilabel.LabelWeights;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModel;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.eval.Interrupts;
import org.parasift.train.internal.fit.BinaryRelevance;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.run.Outcome;
import org.parasift.train.internal.tuning.GuessingCheck;

/**
 * Trains a model that assigns several labels to a text, as {@code parasift train --multi-label} does. It fits one linear
 * model per label, selects the thresholds by cross-validation, and fits on all texts. The
 * same data and settings give the same bytes at any thread count.
 */
public final class MultiLabelRun {
    /** The default trainer: a linear SVM. */
    public static final TrainerSpec TRAINER = TrainerSpec.parse("liblinear(loss=svm,cost=2,eps=0.2)");

    /** With more texts, three folds are enough; smaller data has five. */
    private static final int ENOUGH_FOR_THREE_FOLDS = 2_000;

    /** A label with fewer texts is unlikely to be learned. */
    private static final int FEW_TEXTS = 3;

    private MultiLabelRun() {}

    /** A candidate and its metrics in cross-validation. */
    public record Tried(Choice.Candidate candidate, MultiLabelScores scores) {}

    /**
     * The outcome of a run.
     *
     * @param classifier the model, fitted on all texts
     * @param split the cross-validation folds
     * @param tried all candidates, in the order given
     * @param chosen the best of them
     * @param warnings caveats about the data and the scores
     * @param files the model file, the manifest and the metrics
     */
    public record Result(
            MultiLabelClassifier classifier,
            Split split,
            List<Tried> tried,
            Tried chosen,
            List<String> warnings,
            List<Path> files) {
        public Result {
            tried = List.copyOf(tried);
            warnings = List.copyOf(warnings);
            files = List.copyOf(files);
        }
    }

    /** Returns the settings that are compared by default: tf-idf of words and, on small data, words with vectors. */
    public static List<Choice.Candidate> defaultCandidates(MultiLabelCorpus corpus) {
        List<String> recipes = DefaultSettings.isSmall(corpus.texts())
                ? List.of("words" + Recipes.WITH_VECTORS, "words")
                : List.of("words");
        return recipes.stream()
                .map(name -> new Choice.Candidate(TRAINER, Recipes.named(name), name))
                .toList();
    }

    record Trained(Outcome.MultiLabel outcome, List<Tried> tried, Tried chosen) {}

    /**
     * Trains the candidate with the highest mean of micro and macro F1 in cross-validation; the first one in a tie.
     *
     * @param candidates at least one linear trainer, each with a recipe
     * @throws InputException if the data has no label, too many, or too few texts to hold any out
     */
    static Trained train(
            MultiLabelCorpus corpus, List<Choice.Candidate> candidates, long seed, TrainRun.Progress progress) {
        requireLinear(candidates);
        Split split = split(corpus, seed);
        int steps = candidates.size() * split.folds() + 1;
        List<Tried> tried = new ArrayList<>();
        MultiLabelValidation best = null;
        for (Choice.Candidate candidate : candidates) {
            int before = tried.size() * split.folds();
            MultiLabelValidation validation = MultiLabelValidation.of(corpus, split, candidate, seed, fold -> {
                Interrupts.check();
                progress.step("fold " + (fold + 1) + " of " + split.folds(), before + fold, steps);
            });
            tried.add(new Tried(candidate, validation.scores()));
            if (best == null || validation.objective() > best.objective()) {
                best = validation;
            }
        }
        Objects.requireNonNull(best);
        progress.step("fitting on all rows", steps - 1, steps);
        Outcome.MultiLabel outcome = new Outcome.MultiLabel(
                classifier(fit(corpus, split, best, seed)), split, best.scores(), warnings(corpus, best.scores()));
        return new Trained(outcome, tried, new Tried(best.candidate(), best.scores()));
    }

    /** Reads the model back from its bytes, so that the classifier is the one that a file would give. */
    private static MultiLabelClassifier classifier(MultiLabelModel model) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            model.write(bytes);
            return MultiLabelClassifier.read(new ByteArrayInputStream(bytes.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // streams in memory do not fail
        }
    }

    private static void requireLinear(List<Choice.Candidate> candidates) {
        if (candidates.isEmpty()) {
            throw new IllegalArgumentException("no candidate to train");
        }
        for (Choice.Candidate candidate : candidates) {
            if (candidate.recipe().isEmpty() || !BinaryRelevance.supports(candidate.trainer())) {
                throw new IllegalArgumentException(
                        candidate.trainer() + " (expected a linear trainer, together with a recipe)");
            }
        }
    }

    private static Split split(MultiLabelCorpus corpus, long seed) {
        Corpus texts = corpus.texts();
        int labels = corpus.labels().size();
        if (labels == 0) {
            throw texts.invalid("no text has a label", "at least one; see --label-column");
        }
        if (labels > SparseWeights.MAX_LABELS) {
            throw texts.invalid(labels + " labels", "at most " + SparseWeights.MAX_LABELS + "; see --label-column");
        }
        Split split = Split.byText(withUniformCells(corpus), corpus.size() > ENOUGH_FOR_THREE_FOLDS ? 3 : 5, seed);
        if (split.folds() < 2) {
            throw texts.invalid("only one text and its near-duplicates", "two or more different texts");
        }
        return split;
    }

    /** The folds are stratified by label cell, and must not depend on how a set of labels is written. */
    private static Corpus withUniformCells(MultiLabelCorpus corpus) {
        Corpus texts = corpus.texts();
        List<Example> rows = new ArrayList<>();
        for (Example row : texts.counted()) {
            List<String> labels = corpus.labels(rows.size());
            String cell = labels.isEmpty() ? "[]" : String.join(MultiLabelCorpus.SEPARATOR, labels);
            rows.add(row.labelled(cell, row.kind(), row.sure()));
        }
        return new Corpus(texts.name(), texts.file(), true, texts.articles(), rows, texts.hashes(), texts.replaced());
    }

    private static MultiLabelModel fit(MultiLabelCorpus corpus, Split split, MultiLabelValidation best, long seed) {
        Choice.Candidate candidate = best.candidate();
        FeatureRecipe recipe = candidate.recipe().orElseThrow();
        BinaryRelevance.Fit fit = best.training().fit(text -> true, candidate.trainer(), seed);
        MultiLabelCalibration calibration = best.calibration();
        List<LabelWeights> calibrated = IntStream.range(0, corpus.labels().size())
                .mapToObj(label -> fit.perLabel()
                        .get(label)
                        .rescaled(calibration.slope(), calibration.offsets()[label]))
                .toList();
        SparseWeights weights = SparseWeights.of(fit.keys(), calibrated);
        SortedMap<String, String> manifest = TrainingColumns.addTo(
                TrainingManifest.ofMultiLabel(corpus, split, best.scores(), recipe, candidate.trainer(), seed),
                corpus.columns());
        manifest.put("weights", Integer.toString(weights.size()));
        manifest.putAll(fit.provenance());
        return new MultiLabelModel(
                recipe,
                fit.idf(),
                corpus.labels(),
                weights,
                calibration.rule(),
                calibration.curve(),
                manifest,
                Fitter.GOLDEN);
    }

    private static List<String> warnings(MultiLabelCorpus corpus, MultiLabelScores scores) {
        List<String> warnings = new ArrayList<>();
        GuessingCheck.warning(scores).ifPresent(warnings::add);
        warnings.add("the thresholds were chosen on these folds, so the scores are optimistically biased.");
        if (IntStream.range(0, corpus.size())
                .allMatch(text -> corpus.labels(text).size() < 2)) {
            warnings.add("no text has several labels. Put all labels of a text in one row, and see --label-separator.");
        }
        int[] support = MultiLabelValidation.support(corpus);
        List<String> rare = IntStream.range(0, support.length)
                .filter(label -> support[label] < FEW_TEXTS)
                .mapToObj(corpus.labels()::get)
                .toList();
        if (!rare.isEmpty()) {
            warnings.add(rare.size() + " of " + support.length + " labels, such as " + InputException.quote(rare.get(0))
                    + ", have fewer than " + FEW_TEXTS + " texts.");
        }
        corpus.labels().stream()
                .filter(label -> label.contains(MultiLabelCorpus.SEPARATOR))
                .findFirst()
                .ifPresent(label -> warnings.add("the label " + InputException.quote(label)
                        + " contains ';', so use --label-separator or JSON output with predict."));
        warnings.addAll(TrainedModel.dataWarnings(corpus.texts()));
        return warnings;
    }
}
