package org.parasift.classify.internal.score;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/**
 * The text that a model reads: an article, the {@link Layout} of an article, or a single text. Opening one replaces the
 * previous one and reuses its buffers. Owned by one thread.
 */
public final class PreparedText {
    private final Tokenizer tokenizer;
    private final AnalyzedPage page = new AnalyzedPage();
    private @Nullable Article source;
    private @Nullable Layout layout;
    private @Nullable UnitLayout units;
    private boolean otherLanguage;
    private int length;

    public PreparedText(Tokenizer tokenizer) {
        this.tokenizer = tokenizer;
    }

    /** Opens an article with its paragraphs as they are. */
    public void open(Article article) {
        reset(article, null, article.text().length());
        page.open(article, tokenizer);
    }

    /** Sets the source without copying it, for a caller that will open its layout before the page is read. */
    public void select(Article article) {
        reset(article, null, article.text().length());
    }

    /** Opens an article in the form that its layout describes. */
    public void open(Article article, Layout prepared) {
        reset(article, prepared, prepared.article().text().length());
        page.open(prepared.article(), tokenizer);
    }

    /** Opens a text as one paragraph. */
    public void open(String text) {
        reset(null, null, text.length());
        page.open(text, tokenizer);
    }

    /** Opens a range of characters as one paragraph. */
    public void open(char[] text, int from, int to) {
        reset(null, null, to - from);
        page.open(text, from, to, tokenizer);
    }

    private void reset(@Nullable Article newSource, @Nullable Layout newLayout, int newLength) {
        source = newSource;
        layout = newLayout;
        length = newLength;
        describe(null, false);
    }

    /** Records what a network needs to know about the open text. A single text has no units. */
    public void describe(@Nullable UnitLayout newUnits, boolean isOtherLanguage) {
        units = newUnits;
        otherLanguage = isOtherLanguage;
    }

    /** Returns the units that were {@linkplain #describe recorded}, or null. */
    public @Nullable UnitLayout units() {
        return units;
    }

    /** Returns whether the text was {@linkplain #describe recorded} as not English. */
    public boolean isOtherLanguage() {
        return otherLanguage;
    }

    /** Returns the paragraphs and their analyses. */
    public AnalyzedPage page() {
        return page;
    }

    /** Returns the article as it was given, or null for a single text. */
    public @Nullable Article source() {
        return source;
    }

    /** Returns the layout, or null if the text is read as it is. */
    public @Nullable Layout layout() {
        return layout;
    }

    /** Returns the number of characters in the page. */
    public int length() {
        return length;
    }

    /** Returns a paragraph's line form, or null if it has none. */
    public @Nullable LineForm form(int paragraph) {
        return layout == null ? null : LineForm.at(paragraph, layout.forms());
    }
}
