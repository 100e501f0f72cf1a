package org.parasift.train.internal.data;

import java.util.List;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Recognizes data whose labels only say which articles are relevant. It can correct a topic filter even with one label. */
public final class ArticleLabels {
    /** The label of a whole article on another topic, and the kind of spam of its paragraphs. */
    public static final String OFF_TOPIC = "off-topic";

    /** Says how a table of whole articles is used. Without a starting model, it trains a classifier as any other does. */
    public static final Phrase ADVICE = Phrase.of("use ")
            .plus(Phrase.of(Setting.STARTING_MODEL, "built-in"))
            .plus(" to correct the topic filter");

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
                                        == rows.getFirst()
                                                .article()
                                                .paragraphs()
                                                .size()));
    }
}
