package org.parasift.train.internal.predict;

import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.read.RowInContext;
import org.parasift.text.Article;

/** Classifies an article once for all of its rows, and forgets it after the last. Thread-safe. */
public final class ArticlePredictions {
    private final IdentityHashMap<Article, Pending> pending = new IdentityHashMap<>();

    private static final class Pending {
        private int rowsSeen;
        private @Nullable List<Verdict> verdicts;

        synchronized List<Verdict> verdicts(InputDocument.Text article, ParagraphClassifier classifier) {
            if (verdicts == null) {
                verdicts = classifier.classify(article.input());
            }
            return verdicts;
        }
    }

    /** Returns the prediction for a row, which is the one that {@code evaluate} scores. */
    Verdict of(RowInContext row, ParagraphClassifier classifier) {
        return take(row.article().article()).verdicts(row.article(), classifier).get(row.paragraph());
    }

    private synchronized Pending take(Article article) {
        Pending own = pending.computeIfAbsent(article, first -> new Pending());
        own.rowsSeen++;
        if (own.rowsSeen == article.paragraphs().size()) {
            pending.remove(article);
        }
        return own;
    }
}
