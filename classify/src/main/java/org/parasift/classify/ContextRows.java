package org.parasift.classify;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.legacy.ContextScorer;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.score.LinearScorer;
import org.parasift.classify.internal.text.Layout;
import org.parasift.features.Page;
import org.parasift.text.Article;

/**
 * Extracts training rows for the {@linkplain Model#withSecondTrees second-stage model}. Not thread-safe.
 *
 * @deprecated Only tree models have a second stage. Use {@link FineTuningInputs} to train a correction of any news model.
 */
@Deprecated(since = "0.6.0")
public final class ContextRows {
    /** The column with the greater of the first-stage scores for boilerplate and for text from unrelated articles. */
    public static final String FIRST_SCORE = "context:first";

    /** The column with the first-stage score for text from unrelated articles. */
    public static final String FIRST_FOREIGN_SCORE = "context:foreign-prose";

    private final Pipeline pipeline;
    private final ContextScorer scorer;
    private final Page page = new Page();
    private @Nullable Layout layout;

    /**
     * Creates an extractor.
     *
     * @param model the first-stage model, which should not have been trained on the articles to open. A network
     *     has no first stage, so its scores in the rows are 0.
     * @throws IllegalArgumentException if it is not a news model
     */
    public ContextRows(Model model) {
        if (model.link() != Link.EITHER || model.scorer() instanceof LinearScorer) {
            throw new IllegalArgumentException("a second stage requires a tree-based news model");
        }
        this.pipeline = model.pipeline();
        Trees first = model.trees()
                .orElseGet(() -> Trees.builder(pipeline.extractor().columns(), new double[2])
                        .build());
        // Without a second stage, the scorer computes every column.
        this.scorer = new TreeScorer(first.ensemble(), model.smoothing(), Optional.empty())
                .worker(pipeline.extractor(), page);
    }

    /**
     * Opens an article.
     *
     * @param article the article, including any Markdown syntax if the model has layout features
     */
    public void open(Article article) {
        layout = pipeline.generation().hasLayout() ? new Layout(article) : null;
        scorer.reset(layout);
        page.open(
                layout == null ? article : layout.article(),
                pipeline.extractor().tokenizer());
        scorer.read();
    }

    /**
     * Extracts a paragraph's features.
     *
     * @param paragraph the paragraph's index in the open article
     * @return the values in the order of {@link Model#secondColumns}, valid until the next call
     */
    public float[] row(int paragraph) {
        return scorer.row(group(paragraph));
    }

    /**
     * Identifies the lines that the model joins into one paragraph. They have the same row.
     *
     * @param paragraph the index of a line in the open article
     * @return a number that is the same for all lines of the joined paragraph
     */
    public int group(int paragraph) {
        return layout == null ? paragraph : layout.paragraphOf(paragraph);
    }
}
