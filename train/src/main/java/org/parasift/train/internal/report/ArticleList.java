package org.parasift.train.internal.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.io.internal.numerals.NumberFormats;

/**
 * A list of articles that the user can search and mark. The first ones have their text, many more have only their title, site
 * and id, and the rest are only counted.
 */
final class ArticleList {
    /** The number of characters of one article that are shown and searched. */
    static final int MAX_TEXT = 100_000;

    private static final int MAX_BRIEF_ARTICLES = 10_000;
    private static final int MAX_BRIEF_CHARS = 3_000_000;

    /** The values of one item in {@code articles.mustache}. */
    interface Entry {
        /** Returns the values that identify the article. */
        View brief();

        /** Returns those values and the text. */
        View full();

        long textLength();
    }

    // Both have the same order, so the articles with text are the first of the brief ones.
    private final Ranking full;
    private final Ranking brief = new Ranking(MAX_BRIEF_ARTICLES, MAX_BRIEF_CHARS);

    private final int maxArticles;
    private final int maxChars;

    /** Creates a list with the text of at most {@code maxArticles} articles and {@code maxChars} characters. */
    ArticleList(int maxArticles, int maxChars) {
        this.full = new Ranking(maxArticles, maxChars);
        this.maxArticles = maxArticles;
        this.maxChars = maxChars;
    }

    /** Adds an article. Those with a higher priority come first, and equal ones stay in input order. */
    void add(Entry entry, double priority) {
        full.add(priority, (int) Math.min(entry.textLength(), MAX_TEXT), entry::full);
        if (brief.admits(priority)) {
            View view = entry.brief();
            brief.add(priority, view.textLength(), () -> view);
        }
    }

    long count() {
        return full.count;
    }

    /** Returns the values of the list, or empty if it has no article. */
    Optional<View> view(String name, String heading) {
        if (count() == 0) {
            return Optional.empty();
        }
        List<View> withText = full.items();
        List<View> withoutText = brief.items().stream().skip(withText.size()).toList();
        long cut = withText.stream()
                .filter(item -> Boolean.TRUE.equals(item.get("isCut")))
                .count();
        return Optional.of(full.view(heading)
                .and("name", name)
                .and(
                        "articles",
                        Stream.concat(withText.stream(), withoutText.stream()).toList())
                .and("incomplete", cut > 0 || withText.size() < count())
                .unlessZero("cut", cut, "longer article")
                .unlessZero("withoutText", withoutText.size())
                .unlessZero("unlisted", count() - withText.size() - withoutText.size())
                .and("maxArticles", NumberFormats.grouped(maxArticles))
                .and("maxChars", NumberFormats.grouped(maxChars))
                .and("maxText", NumberFormats.grouped(MAX_TEXT)));
    }
}
