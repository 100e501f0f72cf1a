package org.parasift.train.internal.result;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.text.Sketches;
import org.parasift.train.internal.wording.ReadLog;

/** Describes how a model was trained: data, settings, versions and scores. It contains no times, paths or machine details. */
public final class TrainingManifest {

    public static final String LABELS = "data.labels";

    /** Precedes a label, in the key of its F1. */
    public static final String F1 = "scores.f1.";

    private TrainingManifest() {}

    /** Returns the entries that do not depend on the format of the model. */
    public static SortedMap<String, String> of(
            Corpus corpus, Split split, Evaluation evaluation, Recipe recipe, TrainerSpec trainer, long seed) {
        SortedMap<String, String> manifest = ofRun(corpus, split, recipe, trainer, seed);
        manifest.put(LABELS, String.join(", ", corpus.labels()));
        if (!corpus.standalone()) {
            manifest.put(TrainedOn.SKETCHES, Sketches.of(corpus.articles()).toString());
        }
        manifest.putAll(ofScores(evaluation.scores()));
        return manifest;
    }

    /** Returns the entries for held-out scores. */
    public static SortedMap<String, String> ofScores(Scores scores) {
        SortedMap<String, String> manifest = new TreeMap<>();
        manifest.put("scores.accuracy", figure(scores.accuracy()));
        manifest.put("scores.averagePrecision", figure(scores.averagePrecision()));
        manifest.put("scores.macroF1", figure(scores.macroF1()));
        scores.perLabel().forEach((label, of) -> manifest.put(F1 + label, figure(of.f1())));
        return manifest;
    }

    /** Returns the entries of a multi-label model. It may have thousands of labels, so none is listed. */
    public static SortedMap<String, String> ofMultiLabel(
            MultiLabelCorpus corpus,
            Split split,
            MultiLabelScores scores,
            Recipe recipe,
            TrainerSpec trainer,
            long seed) {
        SortedMap<String, String> manifest = ofRun(corpus.texts(), split, recipe, trainer, seed);
        manifest.put("scores.macroF1", figure(scores.macroF1()));
        manifest.put("scores.microF1", figure(scores.microF1()));
        return manifest;
    }

    /** Returns the entries that list the compared settings of a model from scratch. */
    public static SortedMap<String, String> ofChoice(List<String> tried) {
        SortedMap<String, String> manifest = new TreeMap<>();
        for (int i = 0; i < tried.size(); i++) {
            manifest.put(String.format(Locale.ROOT, "choice.%03d", i + 1), tried.get(i));
        }
        return manifest;
    }

    private static SortedMap<String, String> ofRun(
            Corpus corpus, Split split, Recipe recipe, TrainerSpec trainer, long seed) {
        SortedMap<String, String> manifest = new TreeMap<>();
        manifest.put("data.articles", Integer.toString(corpus.articles().size()));
        manifest.put("data.counted", Integer.toString(corpus.counted().size()));
        manifest.put("data.rows", Integer.toString(corpus.examples().size()));
        corpus.sha256ByFile().forEach((file, hash) -> manifest.put("data.sha256." + file, hash));
        if (corpus.standalone()) {
            manifest.put(TrainedOn.TEXTS, TrainedOn.hashesOfTexts(corpus));
        }
        long severalLines = corpus.counted().stream()
                .filter(row -> corpus.standalone() && row.text().contains("\n"))
                .count();
        if (severalLines > corpus.counted().size() / 10) {
            manifest.put(ReadSettings.SEVERAL_LINES, Long.toString(severalLines));
        }
        ReadLog.of(corpus.warnings()).namedCharset().ifPresent(name -> manifest.put(TrainingColumns.ENCODING, name));
        if (corpus.replaced() > 0) {
            manifest.put("data.replacedSequences", Long.toString(corpus.replaced()));
        }
        manifest.put("recipe", recipe.toString());
        manifest.putAll(TrainingColumns.ofFeatures(recipe.columnNames()));
        recipe.encoder()
                .ifPresent(encoder -> manifest.putAll(encoder.reference().manifest()));
        manifest.put("scores.heldOut", split.name() + ", " + split.folds() + " folds of " + split.groups() + " groups");
        manifest.put("seed", Long.toString(seed));
        manifest.put("trainer", trainer.toString());
        manifest.putAll(Fitter.versions());
        return manifest;
    }

    private static String figure(double score) {
        return String.format(Locale.ROOT, "%.4f", score);
    }
}
