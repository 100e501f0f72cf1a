package org.parasift.classify;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.text.Article;

/**
 * Classifies without allocating, for one thread: open a text or an article, then ask for its paragraphs. What it returns is
 * valid until the next call. Only opening an article with a news model makes objects.
 */
public final class Session {
    private final ParagraphPredictor predictor;
    private final @Nullable Guards guards;
    private Basis basis = Basis.PARAGRAPH;
    /** What judged the last paragraph: another predictor if that was done by its sentences. */
    private ParagraphPredictor judge;

    private @Nullable Article article;
    private long site;
    private String title = "";

    /** With guards, if the model needs them. */
    Session(ParagraphPredictor predictor, @Nullable Guards guards) {
        this.predictor = predictor;
        this.guards = guards;
        this.judge = predictor;
    }

    /** Says of which site the articles are that are opened next. */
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

    /** Opens an article. */
    public void open(Article article) {
        if (guards == null) {
            predictor.open(article);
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

    /** Opens a text as an article of one paragraph; blank text too. */
    public void open(String text) {
        predictor.open(text);
        guardText(text.length());
    }

    /** Opens chars as an article of one paragraph. */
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

    /** The number of paragraphs of what is open. */
    public int paragraphs() {
        int judged = predictor.page().paragraphs();
        return guards == null ? judged : guards.paragraphs(judged);
    }

    /**
     * Scores a paragraph of what is open and returns the number of its most probable label.
     *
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
        return basis == Basis.SENTENCES ? judgeSentences(guards, paragraph) : best;
    }

    /** Takes over the verdict by sentences if it keeps the paragraph. */
    private int judgeSentences(Guards by, int paragraph) {
        ParagraphPredictor sentences = by.bySentences(paragraph);
        if (sentences.probabilities()[1] > 0.5) {
            basis = Basis.PARAGRAPH;
            return 1;
        }
        judge = sentences;
        return 0;
    }

    /** The probability of a label, by its number, for the paragraph classified last. */
    public double probability(int label) {
        return judge.probabilities()[label];
    }

    /** What the verdict rests on, but for {@link Basis#SUBJECT}. */
    Basis basis() {
        return basis;
    }

    /** What has judged the paragraph classified last, with its scores. */
    ParagraphPredictor judge() {
        return judge;
    }
}
