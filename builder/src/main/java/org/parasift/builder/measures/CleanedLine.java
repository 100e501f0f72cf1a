package org.parasift.builder.measures;

import java.util.List;
import java.util.function.Function;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Verdict;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;

/**
 * A labelled line after cleaning.
 *
 * @param keptChars the number of its characters that remain, which is also lower if only a segment was removed
 */
public record CleanedLine(Example row, Verdict verdict, boolean removed, int keptChars) {

    /** Cleans each article with its site and title, and returns the rows that count, grouped by article. */
    public static List<CleanedLine> of(ArticleCleaner cleaner, List<Example> rows) {
        return clean(rows, first -> cleaner.clean(first.input()));
    }

    /**
     * Cleans each article without its site and title, and predicts spam for the removed lines. The probabilities are 0
     * and 1, so the model may have other labels.
     */
    public static List<Prediction> removals(ArticleCleaner cleaner, List<Example> rows) {
        return clean(rows, first -> cleaner.clean(first.article())).stream()
                .map(line -> line.predict(line.removed ? List.of(0.0, 1.0) : List.of(1.0, 0.0)))
                .toList();
    }

    private static List<CleanedLine> clean(List<Example> rows, Function<Example, CleanedArticle> cleanArticle) {
        return List.copyOf(Example.byArticle(rows).values()).parallelStream()
                .flatMap(article -> {
                    CleanedArticle cleaned = cleanArticle.apply(article.getFirst());
                    return article.stream().filter(Example::isCounted).map(row -> line(row, cleaned));
                })
                .toList();
    }

    private static CleanedLine line(Example row, CleanedArticle cleaned) {
        int index = row.paragraph();
        return new CleanedLine(
                row,
                cleaned.verdicts().get(index),
                cleaned.isRemoved(index),
                cleaned.text(index).length());
    }

    /** Predicts spam if the line was removed, with the model's probabilities. */
    public Prediction prediction() {
        return predict(NewsExamples.LABELS.stream().map(verdict::probability).toList());
    }

    private Prediction predict(List<Double> probabilities) {
        return new Prediction(row, removed ? NewsExamples.SPAM : NewsExamples.ON_TOPIC, probabilities);
    }
}
