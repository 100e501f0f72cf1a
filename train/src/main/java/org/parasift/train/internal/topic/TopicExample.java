package org.parasift.train.internal.topic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** A whole article that a user labelled, with its boilerplate, its title (or an empty string) and any markup. */
public record TopicExample(Article article, String title, Optional<WebPage> page, boolean onTopic) {
    /** Labels that mark on-topic articles without naming the topic, as {@link FieldNames#plain} returns them. */
    private static final Set<String> POSITIVE =
            Set.of("ontopic", "yes", "true", "1", "relevant", "positive", "pos", "keep", "on");

    private static final Set<String> NEGATIVE = Set.of(
            "offtopic",
            "no",
            "false",
            "0",
            "irrelevant",
            "notrelevant",
            "negative",
            "neg",
            "drop",
            "off",
            "other",
            "others",
            "spam");

    /** Converts a record that was read as for cleaning. */
    public static TopicExample of(InputDocument.Text document, boolean onTopic) {
        Optional<WebPage> page = document.origin().markup();
        String title = document.title().isEmpty()
                ? page.map(own -> own.metadata().title()).orElse("")
                : document.title();
        return new TopicExample(document.article(), title, page, onTopic);
    }

    /**
     * Converts labelled data in which {@code label} is on-topic. If its rows are paragraphs, one with the label makes
     * the article on-topic, and an article that has none is skipped unless all its paragraphs are labelled.
     */
    public static List<TopicExample> of(Corpus corpus, String label) {
        List<TopicExample> examples = new ArrayList<>();
        Example.byArticle(corpus.counted()).forEach((id, rows) -> {
            Example first = rows.getFirst();
            boolean onTopic = rows.stream().anyMatch(row -> row.label().equals(label));
            if (onTopic || rows.size() == first.article().paragraphs().size()) {
                Article article = corpus.standalone() ? ParagraphSplitter.split(id, first.text()) : first.article();
                examples.add(new TopicExample(article, first.metadata().title(), Optional.empty(), onTopic));
            }
        });
        return examples;
    }

    /**
     * Finds the label of on-topic articles: the topic's name, a label such as {@code yes}, or the only one that is not
     * like {@code other}. Returns empty if that is ambiguous.
     */
    public static Optional<String> onTopicLabel(List<String> labels, String name) {
        if (labels.contains(name)) {
            return Optional.of(name);
        }
        Stream<Predicate<String>> rules =
                Stream.of(FieldNames.plain(name)::equals, POSITIVE::contains, label -> !NEGATIVE.contains(label));
        return rules.map(rule -> labels.stream()
                        .filter(label -> rule.test(FieldNames.plain(label)))
                        .toList())
                .filter(matches -> matches.size() == 1)
                .map(List::getFirst)
                .findFirst();
    }

    /** Returns whether a label can serve as the name of a topic, unlike {@code yes}. */
    public static boolean namesTopic(String label) {
        return !POSITIVE.contains(FieldNames.plain(label));
    }

    /** Returns the article with its title and markup, as cleaning passes them to a classifier. */
    ArticleInput input() {
        ArticleContext titled = ArticleContext.of(article).withTitle(() -> title);
        return page.map(titled::withPage).orElse(titled);
    }
}
