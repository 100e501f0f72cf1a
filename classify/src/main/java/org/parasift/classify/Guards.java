package org.parasift.classify;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.classify.internal.text.LineForms;
import org.parasift.classify.internal.text.WrappedLines;
import org.parasift.text.Article;
import org.parasift.text.MarkdownText;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokens;

/**
 * Keeps a news model from judging text that is not laid out or written as what it learned from: see {@link Basis}. Ordinary
 * articles are not affected. Owned by one thread.
 */
final class Guards {
    /** Chars of a paragraph that can be in another language than its article; shorter ones may be names or menus. */
    private static final int LONG = 60;

    /** Chars of a paragraph that is judged by its sentences, if it is also {@link #MOST} of its article. */
    private static final int VERY_LONG = 600;

    private static final double MOST = 0.67;

    private final LanguageCheck language;
    private final Sentences sentences;
    private final Tokens tokens = new Tokens();
    private char[] text = {};
    private int length;
    private boolean unknownLanguage;
    /** The article as it is judged; null for a text that stands alone. */
    private @Nullable Article judged;

    private @Nullable WrappedLines wrapped;

    private Map<Integer, LineForm> forms = Map.of();

    private final boolean readsForms;

    /** Guards of a thread; {@code readsForms} says whether marks of Markdown are taken out, and {@link LineForm} counts. */
    Guards(LanguageCheck language, Sentences sentences, boolean readsForms) {
        this.language = language;
        this.sentences = sentences;
        this.readsForms = readsForms;
    }

    /** Says of which site the articles are that are opened next. */
    void at(long site) {
        sentences.predictor().at(site);
    }

    /** The article as it is to be judged. */
    Article joined(Article article) {
        Article plain = readsForms ? MarkdownText.plain(article) : article;
        wrapped = WrappedLines.of(plain).orElse(null);
        forms = readsForms && wrapped == null ? LineForms.of(article, plain) : Map.of();
        judged = wrapped == null ? plain : wrapped.joined();
        return judged;
    }

    /** Lines of the article {@link #joined} last whose form says what they are. */
    Map<Integer, LineForm> forms() {
        return forms;
    }

    /** What is opened next is a text that stands alone. */
    void forget() {
        judged = null;
        wrapped = null;
        forms = Map.of();
    }

    /** Opens what is to be judged: chars that stay as they are until the next call. */
    void open(char[] chars, int count) {
        text = chars;
        length = count;
        unknownLanguage = language.isUnknown(text, 0, length, tokens);
    }

    /** Returns whether the open text is in a language that the model was not trained on. */
    boolean isUnknownLanguage() {
        return unknownLanguage;
    }

    /** The number of paragraphs, of which {@code judged} remain when lines are joined. */
    int paragraphs(int judged) {
        return wrapped == null ? judged : wrapped.paragraphs().size();
    }

    /** The number under which a paragraph is judged. */
    int judged(int paragraph) {
        return wrapped == null ? paragraph : wrapped.paragraphs().get(paragraph);
    }

    /** What the verdict on a paragraph is to rest on. */
    Basis basis(int paragraph, boolean spam) {
        if (unknownLanguage) {
            return Basis.UNKNOWN_LANGUAGE;
        }
        if (spam) {
            int from = judged == null ? 0 : place(judged, paragraph).start();
            int to = judged == null ? length : place(judged, paragraph).end();
            boolean isLinks = LineForm.at(paragraph, forms) == LineForm.LINKS; // its letters may be those of addresses
            if (to - from >= LONG && !isLinks && language.isUnknown(text, from, to, tokens)) {
                return Basis.UNKNOWN_LANGUAGE;
            }
            if (to - from >= VERY_LONG && to - from >= MOST * length) {
                return Basis.SENTENCES;
            }
        }
        return wrapped != null && wrapped.isPart(paragraph) ? Basis.JOINED_LINES : Basis.PARAGRAPH;
    }

    /** Judges a paragraph by its sentences; see {@link Sentences#judge}. */
    ParagraphPredictor bySentences(int paragraph) {
        return sentences.judge(judged == null ? new String(text, 0, length) : judged.text(place(judged, paragraph)));
    }

    private Paragraph place(Article article, int paragraph) {
        return article.paragraphs().get(judged(paragraph));
    }
}
