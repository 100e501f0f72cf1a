package org.parasift.train.news;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;
import org.parasift.token.Tokenizer;
import org.parasift.train.adapt.StoryLines;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.CrossValidator;
import org.parasift.train.eval.Prediction;

/** A classifier for each fold, trained without it, and its predictions for the fold's counted rows, in fold order. */
public record CrossValidation(NewsFolds folds, List<ParagraphClassifier> classifiers, List<Prediction> predictions) {
    public CrossValidation {
        classifiers = List.copyOf(classifiers);
        predictions = List.copyOf(predictions);
    }

    /** Trains a model for each fold, calling {@code trainer} from up to {@code threads} threads. */
    public static CrossValidation fit(
            NewsFolds folds, Function<NewsData, Model> trainer, int threads, Consumer<String> progress) {
        return of(folds, fitModels(folds, trainer, threads, progress));
    }

    /** Trains like {@link #fit}, without scoring the models. */
    static List<Model> fitModels(
            NewsFolds folds, Function<NewsData, Model> trainer, int threads, Consumer<String> progress) {
        return new CrossValidator(threads).map(folds.folds(), fold -> {
            long start = System.nanoTime();
            Model model = trainer.apply(folds.train(fold));
            progress.accept("by " + folds.name() + ", fold " + (fold + 1) + " of " + folds.folds() + ": "
                    + (System.nanoTime() - start) / 1_000_000_000L + " s");
            return model;
        });
    }

    /** Scores models that are already trained, one per fold. */
    public static CrossValidation of(NewsFolds folds, List<Model> models) {
        return of(folds, models, row -> true);
    }

    /** Scores trained models on the selected rows only, which is faster than {@link #where}. */
    static CrossValidation of(NewsFolds folds, List<Model> models, Predicate<Example> wanted) {
        List<Prediction> predictions = new CrossValidator(1).predictions(folds.folds(), fold -> {
            List<Example> test = folds.labelled(fold).stream()
                    .filter(Example::counts)
                    .filter(wanted)
                    .toList();
            return CrossValidator.Fold.of(models.get(fold), NewsData.LABELS, test);
        });
        return new CrossValidation(
                folds, models.stream().map(ParagraphClassifier::of).toList(), predictions);
    }

    /** Scores trained models on the randomly selected articles, from which calibration is learned. */
    static CrossValidation ofUnselected(NewsFolds folds, List<Model> models) {
        return of(folds, models, row -> !folds.data().isChosen(row));
    }

    /** Returns the model of each fold. */
    public List<Model> models() {
        return classifiers.stream().map(ParagraphClassifier::model).toList();
    }

    /** Returns a copy without the topic filter. */
    public CrossValidation anySubject() {
        return models().stream().noneMatch(Model::judgesSubject)
                ? this
                : of(folds, models().stream().map(Model::anySubject).toList());
    }

    /** Returns a copy whose models know the lines that recur on each site in the unlabelled articles. */
    public CrossValidation remembering() {
        // All folds share one recipe, and so one tokenizer.
        Tokenizer tokenizer = Tokenizer.with(models().get(0).recipe().tailorings());
        Page page = new Page();
        LineMemory lines = StoryLines.recurring(folds.data().raw().stream()
                .collect(groupingBy(
                        RawArticle::site, mapping(raw -> StoryLines.of(raw.article(), page, tokenizer), toList()))));
        List<Model> remembering = models().stream()
                .map(model -> model.with(model.knowledge().adding(lines)))
                .toList();
        return of(folds, remembering);
    }

    /** Returns a copy with only the predictions for the selected rows. */
    public CrossValidation where(Predicate<Example> wanted) {
        List<Prediction> selected =
                predictions.stream().filter(row -> wanted.test(row.example())).toList();
        return new CrossValidation(folds, classifiers, selected);
    }

    /** Returns the classifier that was not trained on a labelled row. */
    public ParagraphClassifier classifierFor(Example row) {
        return classifiers.get(folds.foldOf(row));
    }
}
