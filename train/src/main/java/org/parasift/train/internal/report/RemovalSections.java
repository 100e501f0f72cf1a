package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Outcome;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.numerals.NumberFormats;

/** Shows removals in their articles: all those of a small run, or else the articles that lost the most. */
final class RemovalSections {
    /** A single web page can have hundreds of removals. */
    private static final Excerpt.Limits SMALL_RUN = new Excerpt.Limits(5000, 1000);

    private static final Excerpt.Limits LARGE_RUN = new Excerpt.Limits(150, 300);
    private static final int RANKED_ARTICLES = 15;

    /** Every article with a removal, in input order, while the run is small. */
    private final List<View> all = new ArrayList<>();

    // Emptied articles are ranked separately, or they would crowd out all others.
    private final Ranking shortened = new Ranking(RANKED_ARTICLES);
    private final Ranking emptied = new Ranking(RANKED_ARTICLES);
    private final RemovalTerms terms;
    private long removals;

    RemovalSections(RemovalTerms terms) {
        this.terms = terms;
    }

    /** Adds an article that the topic filter kept. */
    void add(ReportedArticle reported) {
        CleaningResult article = CleaningResult.of(reported.anyTopic());
        if (article.removed().isEmpty()) {
            return;
        }
        removals += article.removed().size();
        if (isSmall()) {
            all.add(describe(reported, SMALL_RUN));
        } else {
            all.clear();
        }
        boolean empty = article.outcome() == Outcome.EMPTIED || article.outcome() == Outcome.ERROR_PAGE;
        Ranking ranking = empty ? emptied : shortened;
        ranking.add(article.removedCharCount(), () -> describe(reported, LARGE_RUN));
    }

    /** Returns the sections that are not empty. */
    List<View> views() {
        if (removals == 0) {
            return List.of();
        }
        if (isSmall()) {
            return List.of(View.of("heading", "All removals")
                    .and("anchor", "removals")
                    .and("count", NumberFormats.grouped(removals))
                    .and("complete", true)
                    .and("articles", all));
        }
        List<View> sections = new ArrayList<>();
        if (shortened.count > 0) {
            sections.add(shortened.view("Shortened articles").and("anchor", "shortened"));
        }
        if (emptied.count > 0) {
            sections.add(emptied.view("Removals from articles with only " + terms.removed())
                    .and("anchor", "largest-emptied"));
        }
        return List.copyOf(sections);
    }

    private boolean isSmall() {
        return removals <= SMALL_RUN.removals();
    }

    private static View describe(ReportedArticle reported, Excerpt.Limits limits) {
        CleaningResult article = CleaningResult.of(reported.anyTopic());
        int lost = article.removedCharCount();
        return Excerpt.source(reported)
                .and("excerpt", Excerpt.of(article, limits))
                .and("lost", NumberFormats.count(lost, "character"))
                .and(
                        "fraction",
                        NumberFormats.percentOf(lost, article.original().text().length()));
    }
}
