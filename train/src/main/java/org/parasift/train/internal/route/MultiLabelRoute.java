package org.parasift.train.internal.route;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.parts.multilabel.LabelWeights;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.calibration.MultiLabelCalibration;
import org.parasift.train.internal.data.ColumnFeatures;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.eval.Interrupts;
import org.parasift.train.internal.fit.BinaryRelevance;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.fit.WordRanking;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.Outcome.MultiLabel.Tried;
import org.parasift.train.internal.result.ScoredModel;
import org.parasift.train.internal.result.TrainingManifest;
import org.parasift.train.internal.scratch.Candidates;
import org.parasift.train.internal.scratch.MultiLabelValidation;
import org.parasift.train.internal.tuning.GuessingCheck;

/**
 * Trains a model that assigns several labels to a text. It fits one linear model per label, selects the thresholds by
 * cross-validation, and fits on all texts. The same data and options give the same bytes at any thread count.
 */
record MultiLabelRoute(MultiLabelCorpus corpus, TrainingOptions options) implements Route<Outcome> {
    private static final String REASON = "one linear model per label, because a text may have several labels";

    private static final int FOLDS = 5;

    /** Progress counts this many steps for a cross-validation, and one for the rest. */
    private static final int PER_CANDIDATE = 9;

    /** A label with fewer texts is unlikely to be learned. */
    private static final int FEW_TEXTS = 3;

    MultiLabelRoute {
        if (options.fineTuningOption().isPresent()
                || !options.labels().dropLabels().isEmpty()) {
            throw new IllegalStateException("a multi-label model has no starting model and no labels to drop");
        }
        for (TrainerSpec trainer : options.trainers()) {
            if (!BinaryRelevance.supports(trainer)) {
                throw new IllegalArgumentException(trainer + " (expected a linear trainer)");
            }
        }
    }

    /**
     * Trains the candidate with the highest mean of micro and macro F1 in cross-validation; the first one in a tie.
     *
     *
     * @throws InputException if the data has no label, too many, or too few texts to hold any out
     */
    @Override
    public Outcome.MultiLabel train(Progress progress) {
        List<Candidate> candidates = new Candidates(Candidates.of(corpus, options), List.of())
                .with(ColumnFeatures.learn(corpus.texts()))
                .all();
        Split split = split();
        int steps = PER_CANDIDATE * candidates.size() + 1;
        List<Tried> tried = new ArrayList<>();
        MultiLabelValidation best = null;
        for (Candidate candidate : candidates) {
            int before = PER_CANDIDATE * tried.size();
            progress.step("cross-validating", before, steps);
            Progress part = progress.part(before, before + PER_CANDIDATE, steps);
            MultiLabelValidation own = MultiLabelValidation.of(
                    corpus, split, candidate, options.labels().thresholds(), options.seed(), percent -> {
                        Interrupts.check();
                        part.advance("fitting", percent, 100);
                    });
            tried.add(new Tried(candidate, own.scores()));
            if (best == null || own.objective() > best.objective()) {
                best = own;
            }
        }
        Objects.requireNonNull(best);
        progress.step("completing the model", steps - 1, steps);
        Tried chosen = tried.get(candidates.indexOf(best.candidate()));
        return new Outcome.MultiLabel(
                Phrase.of(REASON),
                corpus,
                split,
                classifier(WordRanking.addTo(fit(split, best), corpus)),
                tried,
                chosen,
                best.predictions(),
                warnings(chosen.scores()));
    }

    /** Reads the model back from its bytes, so that the classifier is the one that a file would give. */
    private static MultiLabelClassifier classifier(MultiLabelModelImpl model) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            model.write(bytes);
            return MultiLabelClassifier.read(new ByteArrayInputStream(bytes.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // streams in memory do not fail
        }
    }

    private Split split() {
        Corpus texts = corpus.texts();
        int labels = corpus.labels().size();
        if (labels == 0) {
            throw CorpusChecks.invalid(
                    texts, Problem.of("no text has a label", "at least one").see(Setting.LABEL_COLUMN));
        }
        if (labels > SparseWeights.MAX_LABELS) {
            throw CorpusChecks.invalid(
                    texts,
                    Problem.of(labels + " labels", "at most " + SparseWeights.MAX_LABELS)
                            .see(Setting.LABEL_COLUMN));
        }
        Split split = Split.byText(withUniformCells(), FOLDS, options.seed());
        if (split.folds() < 2) {
            throw CorpusChecks.invalid(texts, "only one text and its near-duplicates", "two or more different texts");
        }
        return split;
    }

    /** The folds are stratified by label cell, and must not depend on how a set of labels is written. */
    private Corpus withUniformCells() {
        Corpus texts = corpus.texts();
        List<Example> rows = new ArrayList<>();
        for (Example row : texts.counted()) {
            List<String> labels = corpus.labels(rows.size());
            String cell = labels.isEmpty() ? "[]" : String.join(MultiLabelCorpus.SEPARATOR, labels);
            rows.add(row.withLabel(cell, row.kind(), row.sure()));
        }
        return new Corpus(
                texts.name(), texts.file(), true, texts.articles(), rows, texts.sha256ByFile(), texts.replaced());
    }

    private MultiLabelModelImpl fit(Split split, MultiLabelValidation best) {
        Candidate candidate = best.candidate();
        Recipe recipe = candidate.recipe();
        BinaryRelevance.Fit fit = best.onAll().get();
        MultiLabelCalibration calibration = best.calibration();
        List<LabelWeights> calibrated = IntStream.range(0, corpus.labels().size())
                .mapToObj(label -> fit.perLabel()
                        .get(label)
                        .rescaled(calibration.slope(), calibration.offsets()[label]))
                .toList();
        SparseWeights weights = SparseWeights.of(fit.keys(), calibrated);
        SortedMap<String, String> manifest = TrainingColumns.addTo(
                TrainingManifest.ofMultiLabel(
                        corpus, split, best.scores(), recipe, candidate.trainer(), options.seed()),
                corpus.columns());
        manifest.put("weights", Integer.toString(weights.size()));
        manifest.putAll(fit.provenance());
        return new MultiLabelModelImpl(
                recipe,
                fit.idf(),
                corpus.labels(),
                weights,
                calibration.rule(),
                calibration.curve(),
                manifest,
                Fitter.GOLDEN);
    }

    private List<Problem> warnings(MultiLabelScores scores) {
        List<Problem> warnings = new ArrayList<>();
        GuessingCheck.warning(scores).ifPresent(warnings::add);
        warnings.add(Problem.of("the thresholds were chosen on these folds, so the scores are optimistically biased."));
        if (IntStream.range(0, corpus.size())
                .allMatch(text -> corpus.labels(text).size() < 2)) {
            Phrase steps = Phrase.clauses(
                    ", and ", Phrase.of("Put all labels of a text in one row"), Phrase.see(Setting.LABEL_SEPARATOR));
            warnings.add(Problem.of("no text has several labels.").withRemedy(steps.plus(".")));
        }
        int[] support = MultiLabelValidation.support(corpus);
        List<String> rare = IntStream.range(0, support.length)
                .filter(label -> support[label] < FEW_TEXTS)
                .mapToObj(corpus.labels()::get)
                .toList();
        if (!rare.isEmpty()) {
            warnings.add(Problem.of(rare.size() + " of " + support.length + " labels, such as "
                    + Quoting.quote(rare.getFirst()) + ", have fewer than " + FEW_TEXTS + " texts."));
        }
        corpus.labels().stream()
                .filter(label -> label.contains(MultiLabelCorpus.SEPARATOR))
                .findFirst()
                .ifPresent(label -> warnings.add(Problem.of("the label " + Quoting.quote(label)
                                + " contains ';', which parasift predict writes between labels.")
                        .withRemedy(Phrase.of("Use JSON output, or ")
                                .plus(Setting.LABEL_SEPARATOR)
                                .plus("."))));
        warnings.addAll(ScoredModel.dataWarnings(corpus.texts()));
        return warnings;
    }
}
