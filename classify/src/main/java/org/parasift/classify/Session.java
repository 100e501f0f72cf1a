package org.parasift.classify;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.Layout;
import org.parasift.text.Article;

/**
 * Classifies paragraphs with reusable buffers, for one thread. Open a text or an article, then classify its paragraphs.
 * Results are valid until the next call. Only opening an article with a news model allocates.
 */
public final class Session {
    private final ParagraphPredictor predictor;
    private final @Nullable Guards guards;
    private Basis basis = Basis.PARAGRAPH;
    /** The predictor that scored the last paragraph, which differs if it was scored sentence by sentence. */
    private ParagraphPredictor judge;

    private @Nullable Article article;
    private long site;
    private String title = "";

    /** Creates a session; {@code guards} is null unless the model is a news model. */
    Session(ParagraphPredictor predictor, @Nullable Guards guards) {
        this.predictor = predictor;
        this.guards = guards;
        this.judge = predictor;
    }

    /** Sets the site of the articles that are opened next. */
    void at(long site) {
        this.site = site;
        article = null;
        predictor.at(site);
        if (guards != null) {
            guards.at(site);
        }
    }

    /** Sets the title of the articles that are opened next. */
    void title(String next) {
        title = next;
        predictor.title(next);
    }

    /** Returns the topic of the open article; empty without a topic model. */
    Optional<Topic> topic() {
        boolean checked = guards == null || !guards.isUnknownLanguage();
        return Optional.ofNullable(predictor.topic()).map(topic -> checked ? topic.topic() : Topic.NOT_CHECKED);
    }

    /**
     * Opens an article.
     *
     * @param article the article
     */
    public void open(Article article) {
        if (guards == null) {
            predictor.open(article);
        } else if (predictor.trees().readsLayout()) {
            Layout layout = guards.layout(article);
            predictor.open(layout.article());
            predictor.trees().set(layout);
            guards.open(predictor.page().chars(), layout.article().text().length());
        } else {
            Article judged = guards.joined(article);
            predictor.open(judged, guards.forms());
            guards.open(predictor.page().chars(), judged.text().length());
        }
        this.article = article;
    }

    /** Returns whether this very article has been opened since the last call to {@link #at}, for the same site. */
    @SuppressWarnings("ReferenceEquality") // a cache check: comparing the texts would cost more
    boolean holds(Article other, long otherSite, String otherTitle) {
        return article == other && site == otherSite && title.equals(otherTitle);
    }

    /**
     * Opens a text as an article of one paragraph.
     *
     * @param text the text, which may be blank
     */
    public void open(String text) {
        predictor.open(text);
        guardText(text.length());
    }

    /**
     * Opens a range of characters as an article of one paragraph.
     *
     * @param text the characters
     * @param from the start, inclusive
     * @param to the end, exclusive
     */
    public void open(char[] text, int from, int to) {
        predictor.open(text, from, to);
        guardText(to - from);
    }

    private void guardText(int length) {
        if (guards != null) {
            guards.forget();
            guards.open(predictor.page().chars(), length);
        }
    }

    /** {@return the number of paragraphs in the open text} */
    public int paragraphs() {
        int judged = predictor.page().paragraphs();
        return guards == null ? judged : guards.paragraphs(judged);
    }

    /**
     * Scores a paragraph of the open text.
     *
     * @param paragraph the paragraph's index
     * @return the index of the most probable label
     * @throws IndexOutOfBoundsException if there is no such paragraph
     */
    public int classify(int paragraph) {
        Objects.checkIndex(paragraph, paragraphs());
        judge = predictor;
        basis = Basis.PARAGRAPH;
        if (guards == null) {
            return predictor.predict(paragraph);
        }
        int best = predictor.predict(guards.judged(paragraph));
        basis = guards.basis(paragraph, best == 1);
        if (basis == Basis.UNKNOWN_LANGUAGE) {
            Arrays.fill(predictor.probabilities(), 0.5);
            return 0;
        }
        if (best == 1 && predictor.trees().isErrorPage()) {
            basis = Basis.ERROR_PAGE;
        } else if (best == 1 && predictor.scores()[0] > 0) {
            ParagraphPredictor sentence = guards.byStorySentence(predictor, paragraph);
            if (sentence != null && sentence.probabilities()[1] < predictor.probabilities()[1]) {
                judge = sentence;
                if (sentence.probabilities()[1] <= 0.5) {
                    basis = Basis.SENTENCES;
                    return 0;
                }
            }
        }
        return basis == Basis.SENTENCES ? judgeSentences(guards, paragraph) : best;
    }

    /** Uses the sentence-level prediction if it keeps the paragraph. */
    private int judgeSentences(Guards by, int paragraph) {
        ParagraphPredictor sentences = by.bySentences(paragraph);
        if (sentences.probabilities()[1] > 0.5) {
            basis = Basis.PARAGRAPH;
            return 1;
        }
        judge = sentences;
        return 0;
    }

    /**
     * Returns a label's probability for the paragraph classified last.
     *
     * @param label the label's index
     * @return the probability
     */
    public double probability(int label) {
        return judge.probabilities()[label];
    }

    /** Returns the basis of the last prediction; the caller decides on {@link Basis#SUBJECT}. */
    Basis basis() {
        return basis;
    }

    /** Returns the predictor that holds the scores of the last paragraph. */
    ParagraphPredictor judge() {
        return judge;
    }
}
