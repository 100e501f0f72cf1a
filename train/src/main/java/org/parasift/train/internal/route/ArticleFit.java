package org.parasift.train.internal.route;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.result.ScoredModel;
import org.parasift.train.internal.text.Sketches;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.TopicSetting;

/** A model that is fine-tuned on articles with the standard labels. Articles that trained the base model are learned from, but not scored. */
final class ArticleFit {
    private static final List<String> LABELS = CleaningLabels.STANDARD.sorted();

    private final StartingModel base;
    private final Corpus corpus;
    private final long seed;
    private final FineTuner tuner;
    private final BasePredictions ofBase;

    /** The ids of the articles that trained the base model, in order. */
    private final Set<String> known;

    private final boolean knowsAllArticles;
    private final List<Example> leftOut = new ArrayList<>();
    private final Model model;

    /** Fine-tunes on all rows. */
    ArticleFit(StartingModel base, Corpus corpus, long seed) {
        this.base = base;
        this.corpus = corpus;
        this.seed = seed;
        this.tuner = new FineTuner(base.model(), seed);
        this.ofBase = new BasePredictions(base.model());
        this.known = new LinkedHashSet<>(TrainedOn.leaked(ParagraphClassifier.of(base.model()), corpus));
        this.knowsAllArticles = corpus.counted().stream().allMatch(this::isKnown);
        tuner.prepareFolds(corpus.counted());
        this.model = tuner.fit(corpus, leftOut::add);
    }

    StartingModel base() {
        return base;
    }

    BasePredictions ofBase() {
        return ofBase;
    }

    Corpus corpus() {
        return corpus;
    }

    Model model() {
        return model;
    }

    /** Returns the spam rows that the model has not learned. */
    List<Example> leftOut() {
        return leftOut;
    }

    /** Returns whether every article trained the base model, so that none can be held out. */
    boolean knowsAllArticles() {
        return knowsAllArticles;
    }

    boolean supportsLanguage() {
        return tuner.supportsLanguage(corpus.counted());
    }

    /** Returns a function that fine-tunes on other rows. */
    Function<List<Example>, Model> learner() {
        return tuner::fit;
    }

    List<Fold> crossValidate(Split split) {
        return CrossValidator.DEFAULT.map(
                split.folds(), fold -> Fold.decided(foldModel(split.train(fold)), LABELS, split.test(fold)));
    }

    private Model foldModel(List<Example> rows) {
        double drop = model.policy().drop();
        return TopicSetting.ofFold(tuner.fitFold(rows, drop).withDropThreshold(drop), model);
    }

    /** Evaluates the model by its folds. */
    ScoredModel scored(Split split, List<Fold> folds) {
        List<Prediction> predictions = predictions(folds);
        Evaluation evaluation = Evaluation.of(LABELS, corpus, predictions, List.copyOf(known), model.policy());
        return ScoredModel.fineTuned(model, base.name(), corpus, seed, split, evaluation);
    }

    /** Returns the {@link #scorable} predictions of all folds. */
    List<Prediction> predictions(List<Fold> folds) {
        return scorable(
                folds.stream().flatMap(fold -> fold.predictions().stream()).toList());
    }

    /** Returns the predictions that an evaluation covers: those of new articles, or all if there are none. */
    List<Prediction> scorable(List<Prediction> rows) {
        return rows.stream()
                .filter(row -> knowsAllArticles || !isKnown(row.example()))
                .toList();
    }

    private boolean isKnown(Example row) {
        return known.contains(row.article().id());
    }

    /** Returns caveats about articles that the base model has seen. */
    List<Problem> warnings() {
        List<Problem> warnings = new ArrayList<>();
        int articles = corpus.articles().size();
        if (knowsAllArticles) {
            String own = base.model().manifest().get("scores.f1.spam");
            warnings.add(Problem.of("all articles trained the " + base.name()
                    + " model, so neither it nor the fine-tuned model"
                    + " has a held-out score. Evaluate them on other articles."
                    + (own == null
                            ? ""
                            : " The " + base.name() + " model's own cross-validation gave an F1 of " + own + ".")));
        } else if (!known.isEmpty()) {
            warnings.add(Problem.of(known.size() + " of " + articles + " articles trained the " + base.name()
                    + " model; they are used for training but excluded from the comparison."));
        }
        int seen = Sketches.of(base.development()).copies(corpus.articles()).size();
        if (seen > 0) {
            warnings.add(
                    Problem.of(
                            "the built-in model was developed with " + (seen == articles ? "these" : seen + " of these")
                                    + " articles (the seeds) in view, so its score and the fine-tuned score are optimistically biased."));
        }
        return warnings;
    }
}
