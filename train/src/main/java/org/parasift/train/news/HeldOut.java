package org.parasift.train.news;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;

/**
 * A classifier for each fold, trained without it, and its predictions for the fold's rows.
 *
 * @deprecated Use {@link CrossValidation}, which has the same methods.
 */
@Deprecated(since = "0.4.0")
public record HeldOut(NewsFolds folds, List<ParagraphClassifier> classifiers, List<Prediction> predictions) {
    public HeldOut {
        classifiers = List.copyOf(classifiers);
        predictions = List.copyOf(predictions);
    }

    public static HeldOut fit(
            NewsFolds folds, Function<NewsData, Model> trainer, int threads, Consumer<String> progress) {
        return from(CrossValidation.fit(folds, trainer, threads, progress));
    }

    public HeldOut anySubject() {
        return from(toCurrent().anySubject());
    }

    public HeldOut where(Predicate<Example> wanted) {
        return from(toCurrent().where(wanted));
    }

    public ParagraphClassifier classifierFor(Example row) {
        return toCurrent().classifierFor(row);
    }

    private static HeldOut from(CrossValidation current) {
        return new HeldOut(current.folds(), current.classifiers(), current.predictions());
    }

    CrossValidation toCurrent() {
        return new CrossValidation(folds, classifiers, predictions);
    }
}
