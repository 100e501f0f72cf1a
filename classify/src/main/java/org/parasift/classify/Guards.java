package org.parasift.classify;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.classify.internal.text.LineForms;
import org.parasift.classify.internal.text.WrappedLines;
import org.parasift.text.Article;
import org.parasift.text.MarkdownText;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokens;

/** Prepares text for a news model and detects text unlike its training data; see {@link Basis}. Owned by one thread. */
final class Guards {
    /** The shortest paragraph whose language is checked separately; shorter ones may be names or menus. */
    private static final int LONG = 60;

    /** The shortest paragraph that is scored sentence by sentence, if it is also {@link #MOST} of its article. */
    private static final int VERY_LONG = 600;

    private static final double MOST = 0.67;

    private final LanguageCheck language;
    private final Sentences sentences;
    private final MixedParagraphs mixed;
    private final Tokens tokens = new Tokens();
    private char[] text = {};
    private int length;
    private boolean unknownLanguage;
    /** The article that is scored; null for a standalone text. */
    private @Nullable Article judged;

    private @Nullable WrappedLines wrapped;

    private @Nullable Layout layout;

    private Map<Integer, LineForm> forms = Map.of();

    private final boolean readsForms;

    /** Creates guards; {@code readsForms} enables Markdown handling and {@link LineForm}s in {@link #joined}. */
    Guards(LanguageCheck language, Sentences sentences, boolean readsForms) {
        this.language = language;
        this.sentences = sentences;
        this.mixed = new MixedParagraphs(sentences.predictor().forParts());
        this.readsForms = readsForms;
    }

    /** Sets the site of the articles that are opened next. */
    void at(long site) {
        sentences.predictor().at(site);
        mixed.at(site);
    }

    /** Prepares an article for a model without layout features. Stored models depend on this exact behaviour. */
    Article joined(Article article) {
        Article plain = readsForms ? MarkdownText.plain(article) : article;
        wrapped = WrappedLines.of(plain).orElse(null);
        forms = readsForms && wrapped == null ? LineForms.of(article, plain) : Map.of();
        judged = wrapped == null ? plain : wrapped.joined();
        return judged;
    }

    /** Prepares an article for a model with layout features; replaces {@link #joined}. */
    Layout layout(Article article) {
        layout = new Layout(article);
        forms = layout.forms();
        judged = layout.article();
        return layout;
    }

    /** Returns the line forms of the last article. */
    Map<Integer, LineForm> forms() {
        return forms;
    }

    /** Prepares for a standalone text. */
    void forget() {
        judged = null;
        wrapped = null;
        layout = null;
        forms = Map.of();
    }

    /** Opens the characters to score, which must not change until the next call. */
    void open(char[] chars, int count) {
        text = chars;
        length = count;
        unknownLanguage = language.isUnknown(text, 0, length, tokens);
    }

    /** Returns whether the open text is in a language that the model was not trained on. */
    boolean isUnknownLanguage() {
        return unknownLanguage;
    }

    /** Returns the number of original lines, given the number of paragraphs after joining. */
    int paragraphs(int judged) {
        return layout != null
                ? layout.lines()
                : wrapped == null ? judged : wrapped.paragraphs().size();
    }

    /** Maps an original line to the paragraph that is scored. */
    int judged(int paragraph) {
        if (layout != null) {
            return layout.paragraphOf(paragraph);
        }
        return wrapped == null ? paragraph : wrapped.paragraphs().get(paragraph);
    }

    /** Selects the basis for a paragraph's prediction. */
    Basis basis(int paragraph, boolean spam) {
        if (unknownLanguage) {
            return Basis.UNKNOWN_LANGUAGE;
        }
        if (spam) {
            int from = judged == null ? 0 : place(judged, paragraph).start();
            int to = judged == null ? length : place(judged, paragraph).end();
            boolean isLinks =
                    LineForm.at(judged(paragraph), forms) == LineForm.LINKS; // its letters may be those of addresses
            if (to - from >= LONG && !isLinks && language.isUnknown(text, from, to, tokens)) {
                return Basis.UNKNOWN_LANGUAGE;
            }
            if (to - from >= VERY_LONG && to - from >= MOST * length) {
                return Basis.SENTENCES;
            }
        }
        boolean isPart =
                layout != null ? layout.linesIn(judged(paragraph)) > 1 : wrapped != null && wrapped.isPart(paragraph);
        return isPart ? Basis.JOINED_LINES : Basis.PARAGRAPH;
    }

    /** Scores a paragraph sentence by sentence; see {@link Sentences#judge}. */
    ParagraphPredictor bySentences(int paragraph) {
        return sentences.judge(judged == null ? new String(text, 0, length) : judged.text(place(judged, paragraph)));
    }

    /** Scores the story sentence of a paragraph that {@code whole} just classified as spam; null if it has none. */
    @Nullable
    ParagraphPredictor byStorySentence(ParagraphPredictor whole, int paragraph) {
        return layout == null || whole.storySentence(judged(paragraph)).isEmpty()
                ? null
                : mixed.score(whole, layout, judged(paragraph));
    }

    private Paragraph place(Article article, int paragraph) {
        return article.paragraphs().get(judged(paragraph));
    }
}
