package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.html.Html;

/** Accounts for every record of a cleaning run: each is in exactly one list, and in one of the counts above them. */
final class ArticleLists {
    private final ArticleList failed = new ArticleList(500, 1_000_000);
    private final ArticleList dropped = new ArticleList(1000, 6_000_000);
    private final ArticleList emptied = new ArticleList(500, 1_000_000);
    private final ArticleList excluded = new ArticleList(500, 1_000_000);
    private final ArticleList blank = new ArticleList(500, 1_000_000);
    private final ArticleList review = new ArticleList(500, 2_000_000);
    private final ArticleList kept = new ArticleList(1000, 4_000_000);

    /** The kept articles that lost text to the topic filter. They are listed as dropped, so that they can be kept whole. */
    private long partlyDropped;

    /** A record without an article, which cannot be marked. */
    private record Unreadable(String id, String reason) implements ArticleList.Entry {
        private static final int MAX_CHARS = 600;

        @Override
        public View brief() {
            return View.of("title", Html.cut(id, MAX_CHARS)).and("problem", Html.cut(reason, MAX_CHARS));
        }

        @Override
        public View full() {
            return brief();
        }

        @Override
        public long textLength() {
            return brief().textLength();
        }
    }

    void add(ArticleEntry entry, Fate fate) {
        switch (fate) {
            case KEPT -> addKept(entry);
            case OFF_TOPIC -> addDropped(entry);
            case DROPPED_BY_ID -> excluded.add(entry, 0);
            case EMPTIED -> emptied.add(entry, 0);
            case BLANK -> blank.add(entry, 0);
            case UNWRITTEN -> failed.add(entry, 0);
        }
    }

    void addUnreadable(String id, String reason) {
        failed.add(new Unreadable(id, reason), 0);
    }

    /** The articles that the filter did not check come first, and then those that are least likely on-topic. */
    private void addKept(ArticleEntry entry) {
        ReportedArticle article = entry.reported();
        if (article.isDropped()) {
            partlyDropped++;
            addDropped(entry);
            return;
        }
        boolean isDoubtful = entry.probability().isPresent()
                && article.topic().status() == Topic.Status.REVIEW
                && !CleaningResult.of(article.cleaned()).isRescued();
        ArticleList list = isDoubtful ? review : kept;
        list.add(entry, -entry.probability().orElse(0));
    }

    private void addDropped(ArticleEntry entry) {
        dropped.add(entry, entry.probability().orElse(0));
    }

    long partlyDropped() {
        return partlyDropped;
    }

    boolean isEmpty() {
        return Stream.of(failed, dropped, emptied, excluded, blank, review, kept)
                .allMatch(list -> list.count() == 0);
    }

    /** Returns the counts and the lists. The lost articles come before the kept ones. */
    View view(RemovalTerms terms) {
        List<View> lists = new ArrayList<>();
        failed.view("failed", "Failed records").ifPresent(list -> lists.add(list.and("isFailed", true)));
        dropped.view("dropped", "Dropped articles")
                .ifPresent(list -> lists.add(list.and("isDropped", true).and("restores", true)));
        emptied.view("emptied", "Emptied articles").ifPresent(list -> lists.add(list.and("isEmptied", true)));
        excluded.view("excluded", "Articles dropped by id")
                .ifPresent(list -> lists.add(list.and("isExcluded", true).and("restores", true)));
        blank.view("blank", "Articles without text").ifPresent(list -> lists.add(list.and("isBlank", true)));
        review.view("review", "Doubtful articles")
                .ifPresent(list -> lists.add(list.and("isReview", true).and("isInOutput", true)));
        kept.view("kept", review.count() + partlyDropped == 0 ? "Kept articles" : "Other kept articles")
                .ifPresent(list -> lists.add(list.and("isKept", true).and("isInOutput", true)));
        return View.of("lists", lists).and("hasDropped", dropped.count() > 0).and("counts", counts(terms));
    }

    private List<View> counts(RemovalTerms terms) {
        return Stream.of(
                        count(kept.count() + review.count() + partlyDropped, "kept", firstListOfKept()),
                        count(dropped.count() - partlyDropped, terms.unwanted(), "dropped"),
                        count(emptied.count(), "emptied as " + terms.removed(), "emptied"),
                        count(excluded.count(), "dropped by id", "excluded"),
                        count(blank.count(), "had no text", "blank"),
                        count(failed.count(), "failed", "failed"))
                .flatMap(Optional::stream)
                .toList();
    }

    private String firstListOfKept() {
        if (review.count() > 0) {
            return "review";
        }
        return kept.count() > 0 ? "kept" : "dropped";
    }

    private static Optional<View> count(long count, String fate, String list) {
        return count == 0
                ? Optional.empty()
                : Optional.of(View.of("count", NumberFormats.grouped(count))
                        .and("fate", fate)
                        .and("name", list));
    }
}
