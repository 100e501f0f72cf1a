package org.parasift.classify;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.PreparedArticle;
import org.parasift.text.Article;

/** Converts an article to the form that a model was trained on. Immutable and thread-safe. */
interface Preprocessor {
    /** Leaves articles unchanged. */
    Preprocessor NONE = article -> null;

    /** Removes Markdown syntax and joins wrapped lines, broken sentences and table rows. */
    Preprocessor LAYOUT = Layout::new;

    /** Returns the prepared article, or null if the article is scored as it is. */
    @Nullable
    PreparedArticle prepare(Article article);
}
