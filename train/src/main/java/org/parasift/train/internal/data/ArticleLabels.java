package org.parasift.train.internal.data;

import java.util.List;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;

/** Recognizes data whose labels only say which articles are relevant. It can correct a topic filter even with one label. */
public final class ArticleLabels {
    /** The label of a whole article on another topic, and the kind of spam of its paragraphs. */
    public static final String OFF_TOPIC = "off-topic";

    /** Says how a table of whole articles is used. Without a starting model, it trains a classifier as any other does. */
    public static final String ADVICE = "pass -m built-in to correct the topic filter";

    private static final List<String> TOPICS = List.of("on-topic", OFF_TOPIC);
    private static final String SPAM = "spam";

    private ArticleLabels() {}

    /** Returns whether the labels are {@code on-topic}, {@code off-topic} or both, in any spelling. */
    public static boolean nameTopics(Corpus corpus) {
        int labels = corpus.labels().size();
        return labels > 0
                && labels <= TOPICS.size()
                && TOPICS.containsAll(spelled(corpus).labels());
    }

    /** Reads {@code Off topic} as {@code off-topic}. The readers leave it, because a model from scratch keeps its labels. */
    public static Corpus spelled(Corpus corpus) {
        return corpus.spelledLike(TOPICS);
    }

    /** Returns whether the rows are paragraphs that are all story, or all spam and cover a whole article. */
    public static boolean areOneClass(Corpus corpus) {
        List<String> labels = corpus.labels();
        if (corpus.standalone() || labels.size() != 1) {
            return false;
        }
        return nameTopics(corpus)
                || (labels.contains(SPAM)
                        && Example.byArticle(corpus.counted()).values().stream()
                                .anyMatch(rows -> rows.size()
                                        == rows.get(0).article().paragraphs().size()));
    }

    /** Returns the error for such labels and a named model that has no topic filter. */
    public static InputException withoutFilter(Corpus corpus, String model) {
        return CorpusChecks.invalid(
                corpus,
                "labels on whole articles, but the " + model + " model has no topic filter to correct",
                "a model whose filter is on, or labels on the paragraphs of story and spam");
    }

    /** Returns the corpus, or throws {@link InputException} unless it has such labels or is {@linkplain CorpusChecks#trainable trainable}. */
    public static Corpus orTrainable(Corpus corpus) {
        return nameTopics(corpus) || areOneClass(corpus) ? corpus : CorpusChecks.trainable(corpus);
    }
}
