package org.parasift.train.internal.doubt;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleInput;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.text.Article;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.text.Hashes;
import org.parasift.train.internal.text.Sketches;

/**
 * Keeps the rows with the smallest {@linkplain Margin margins}; the earlier ones in a tie. Of texts that differ only in
 * case and whitespace it keeps one, and it skips those that the model was trained on. Its memory depends only on the
 * number of rows to keep. Not thread-safe.
 */
public final class DoubtfulRows<T> {
    private record Entry<T>(double margin, long position, Content content, T row) {}

    /** What makes a row a repetition: its text, and its cells in the model's feature columns. */
    private record Content(long textHash, List<String> cells) {}

    private final int count;
    private final List<String> featureColumns;
    private final Predicate<String> isTrainingText;
    private final Sketches trainingArticles;

    private final NavigableSet<Entry<T>> kept =
            new TreeSet<>(Comparator.<Entry<T>>comparingDouble(Entry::margin).thenComparingLong(Entry::position));

    /** The same entries. A text that has been displaced needs none, because its repetitions cannot do better. */
    private final Map<Content, Entry<T>> byContent = new HashMap<>();

    private long offered;

    /** The article that was last compared with the training articles, because its other paragraphs follow. */
    private @Nullable Article lastArticle;

    private boolean isLastArticleKnown;

    /**
     * Creates an empty selection for the model that has the given manifest and feature columns.
     *
     * @throws IllegalArgumentException if the count is not positive
     */
    public DoubtfulRows(Map<String, String> manifest, List<String> featureColumns, int count) {
        if (count < 1) {
            throw new IllegalArgumentException(count + " rows (expected 1 or more)");
        }
        this.count = count;
        this.featureColumns = featureColumns;
        this.isTrainingText = TrainedOn.trainingTexts(manifest);
        this.trainingArticles = Sketches.parse(manifest.getOrDefault(TrainedOn.SKETCHES, ""));
    }

    /** Offers the row of a standalone text that is not blank. */
    public void offer(T row, ArticleInput text, double margin) {
        if (hasRoomFor(margin)) {
            add(row, text.article().text(), text, margin);
        }
    }

    /** Offers the row of a paragraph. */
    public void offer(T row, ArticleInput article, int paragraph, double margin) {
        if (hasRoomFor(margin) && !isTrainingArticle(article.article())) {
            add(row, article.article().text(paragraph), article, margin);
        }
    }

    /** Returns the selected rows, the most doubtful first. */
    public List<T> rows() {
        return kept.stream().map(Entry::row).toList();
    }

    /** Returns whether as many rows are selected as were wanted. */
    public boolean isFull() {
        return kept.size() == count;
    }

    private boolean hasRoomFor(double margin) {
        return !isFull() || margin < kept.last().margin();
    }

    private boolean isTrainingArticle(Article article) {
        if (!article.equals(lastArticle)) {
            lastArticle = article;
            isLastArticleKnown = !trainingArticles.copies(List.of(article)).isEmpty();
        }
        return isLastArticleKnown;
    }

    private void add(T row, String text, ArticleInput input, double margin) {
        if (isTrainingText.test(text)) {
            return;
        }
        List<String> cells = featureColumns.stream()
                .map(name -> FeatureColumn.find(name, input.columns()).orElse(""))
                .toList();
        Entry<T> entry = new Entry<>(margin, offered++, new Content(Hashes.ofText(text), cells), row);
        Entry<T> same = byContent.get(entry.content());
        if (same != null) {
            if (same.margin() <= entry.margin()) {
                return;
            }
            kept.remove(same);
        }
        kept.add(entry);
        byContent.put(entry.content(), entry);
        if (kept.size() > count) {
            byContent.remove(kept.removeLast().content());
        }
    }
}
