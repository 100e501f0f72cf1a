package org.parasift.classify;

import java.util.Optional;
import org.parasift.classify.internal.legacy.ContextScorer;
import org.parasift.classify.internal.legacy.Generation;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.text.Article;

/** Shows the rows that the second stage of a tree model reads. */
final class ContextRows {
    /** The column with the greater of the first-stage scores for boilerplate and for text from unrelated articles. */
    static final String FIRST_SCORE = "context:first";

    private final Extractor extractor;
    private final boolean hasLayout;
    private final ContextScorer scorer;
    private final AnalyzedPage page = new AnalyzedPage();

    ContextRows(Model model) {
        TreeScorer own = TreeParts.scorer(model);
        this.extractor = ModelImpl.of(model).engine().extractor();
        this.hasLayout = Generation.of(own).hasLayout();
        // Without a second stage, the scorer computes every column.
        this.scorer = new TreeScorer(own.trees(), own.smoothing(), Optional.empty()).worker(extractor, page);
    }

    void open(Article article) {
        Layout layout = hasLayout ? new Layout(article) : null;
        scorer.reset(layout);
        page.open(layout == null ? article : layout.article(), extractor.tokenizer());
        scorer.read();
    }

    /** Returns the values in the order of {@link TreeParts#secondColumns}, which are valid until the next call. */
    float[] row(int paragraph) {
        return scorer.row(paragraph);
    }
}
