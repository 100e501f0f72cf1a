package org.parasift.classify;

import org.parasift.features.Page;
import org.parasift.text.Article;

/**
 * The numbers that {@linkplain Model#withSecondTrees second trees} see of the paragraphs of a text, to train them on. Owned
 * by one thread; open an article first.
 */
public final class ContextRows {
    /** The column of the greater one of the first scores for site spam and for foreign prose. */
    public static final String FIRST_SCORE = "context:first";

    /** The column of the first score for foreign prose. */
    public static final String FIRST_FOREIGN_SCORE = "context:foreign-prose";

    private final Pipeline pipeline;
    private final TreeScorer first;
    private final ContextScorer scorer;
    private final Page page = new Page();

    /**
     * Rows by the first scores of a model; what it says should be what it says of texts that it has not seen.
     *
     * @throws IllegalArgumentException if it is not a news model of trees
     */
    public ContextRows(Model model) {
        if (model.link() != Link.EITHER || !(model.scorer() instanceof TreeScorer tree)) {
            throw new IllegalArgumentException("a second stage requires a tree-based news model");
        }
        this.pipeline = model.pipeline();
        this.first = tree;
        this.scorer = new ContextScorer(tree.trees().columns().size(), tree.outputs());
    }

    /** Opens an article. */
    public void open(Article article) {
        scorer.forget();
        page.open(article, pipeline.extractor().tokenizer());
        scorer.read(pipeline.extractor(), page, first.trees(), first.smoothing());
    }

    /** The numbers of a paragraph, in the order of {@link Model#secondColumns}; valid until the next call. */
    public float[] row(int paragraph) {
        return scorer.row(pipeline.extractor(), page, paragraph);
    }
}
