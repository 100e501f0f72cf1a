package org.parasift.train.internal.labelling;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.text.Paragraph;
import org.parasift.train.internal.report.CleaningSummary;

/**
 * What changes when {@code clean} uses another model. Each record is cleaned as that command does it, with its title,
 * site and markup. Not thread-safe.
 */
final class CleaningChanges {
    /** Limits each list of paragraphs. The lists of articles are complete. */
    private static final int MAX_LISTED = 100;

    private static final int MAX_QUOTE = 300;
    private static final int BATCH = 64;

    /** The totals that {@code clean} prints for one model. */
    record Totals(int keptArticles, long removedParagraphs, long removedSegments) {
        private Totals plus(CleanedArticle article) {
            return new Totals(
                    keptArticles + (CleaningSummary.hasTextLeft(article) ? 1 : 0),
                    removedParagraphs + article.removedCount(),
                    removedSegments + article.removedSegmentCount());
        }
    }

    /**
     * An article, as the page names it.
     *
     * @param number its index on the page, or -1 if it is not there
     * @param id the id that selects it in {@code --keep-ids} and {@code --drop-ids}
     * @param heading its title, or else its first kept paragraph
     */
    record Name(int number, String id, String heading) {}

    /** An article that only one model empties, as off-topic or else as boilerplate. */
    record ArticleChange(Name article, boolean offTopic) {}

    /**
     * Text that only one model removes: a whole paragraph, or else parts of one.
     *
     * @param fraction the fraction of the article's characters that only this model removes
     */
    record TextChange(Name article, double fraction, int paragraph, boolean whole, String text) {}

    /** The articles and the text that only one of the models removes. */
    static final class Removals {
        final List<ArticleChange> articles = new ArrayList<>();

        /** Changes in the articles that both models keep. Those that change most come first, since they may be as good as lost. */
        final List<TextChange> listed = new ArrayList<>();

        /** The length that {@link #listed} would have without its limit. */
        long listable;

        /** The number of whole paragraphs, including those of {@link #articles}. */
        long paragraphs;

        private void add(Name name, CleanedArticle own, CleanedArticle other) {
            boolean isKept = CleaningSummary.hasTextLeft(own);
            boolean isKeptByOther = CleaningSummary.hasTextLeft(other);
            if (!isKept && isKeptByOther) {
                articles.add(new ArticleChange(name, CleaningResult.of(own).isDroppedByTopicFilter()));
            }
            paragraphs += own.original().paragraphs().stream()
                    .filter(paragraph -> own.isRemoved(paragraph.index()) && !other.isRemoved(paragraph.index()))
                    .count();
            if (isKept && isKeptByOther) {
                list(textChanges(name, own, other));
            }
        }

        private void list(List<TextChange> changes) {
            listable += changes.size();
            listed.addAll(changes);
            listed.sort(Comparator.comparingDouble(TextChange::fraction).reversed());
            listed.subList(Math.min(MAX_LISTED, listed.size()), listed.size()).clear();
        }

        private static List<TextChange> textChanges(Name name, CleanedArticle own, CleanedArticle other) {
            BitSet removed = CleaningResult.of(own).removedOffsets();
            removed.andNot(CleaningResult.of(other).removedOffsets());
            double fraction =
                    (double) removed.cardinality() / own.original().text().length();
            List<TextChange> changes = new ArrayList<>();
            for (Paragraph paragraph : own.original().paragraphs()) {
                int index = paragraph.index();
                String text = parts(own.original().text(index), removed.get(paragraph.start(), paragraph.end()));
                if (!text.isEmpty()) {
                    changes.add(new TextChange(name, fraction, index, own.isRemoved(index), quote(text)));
                }
            }
            return changes;
        }

        /** Joins the selected ranges of a text. */
        private static String parts(String text, BitSet selected) {
            List<String> parts = new ArrayList<>();
            int start = selected.nextSetBit(0);
            while (start >= 0) {
                int end = selected.nextClearBit(start);
                parts.add(text.substring(start, end).strip());
                start = selected.nextSetBit(end);
            }
            return parts.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining(" … "));
        }
    }

    private record Cleaned(InputDocument.Text document, CleanedArticle before, CleanedArticle after) {}

    /** What the new model removes and the original one keeps. */
    final Removals lost = new Removals();

    /** What the original model removes and the new one keeps. */
    final Removals gained = new Removals();

    Totals before = new Totals(0, 0, 0);
    Totals after = before;
    int articles;
    long paragraphs;

    private final ArticleCleaner original;
    private final ArticleCleaner adapted;
    private final Labelling page;
    private final List<InputDocument.Text> batch = new ArrayList<>();

    private CleaningChanges(ArticleCleaner original, ArticleCleaner adapted, Labelling page) {
        this.original = original;
        this.adapted = adapted;
        this.page = page;
    }

    /** Cleans the articles with both cleaners, in parallel. The result does not depend on the number of threads. */
    static CleaningChanges between(
            ArticleCleaner original, ArticleCleaner adapted, ComparedInput.Articles input, Labelling page)
            throws IOException {
        CleaningChanges changes = new CleaningChanges(original, adapted, page);
        input.forEach(changes::add);
        changes.cleanBatch();
        return changes;
    }

    private void add(InputDocument.Text document) {
        batch.add(document);
        if (batch.size() == BATCH) {
            cleanBatch();
        }
    }

    private void cleanBatch() {
        batch.parallelStream()
                .map(document -> new Cleaned(document, document.clean(original), document.clean(adapted)))
                .toList()
                .forEach(this::count);
        batch.clear();
    }

    private void count(Cleaned cleaned) {
        InputDocument.Text document = cleaned.document;
        articles++;
        paragraphs += document.article().paragraphs().size();
        before = before.plus(cleaned.before);
        after = after.plus(cleaned.after);
        int number = page.numberOf(ArticleSample.name(document), document.article());
        Name name = new Name(number, document.id(), quote(heading(cleaned)));
        lost.add(name, cleaned.after, cleaned.before);
        gained.add(name, cleaned.before, cleaned.after);
    }

    /** An article without a title often starts with a menu, so its first kept paragraph identifies it better. */
    private static String heading(Cleaned cleaned) {
        InputDocument.Text document = cleaned.document;
        Stream<Supplier<String>> candidates = Stream.of(
                document::title,
                () -> document.origin()
                        .page()
                        .map(own -> own.metadata().title())
                        .orElse(""),
                cleaned.before::text,
                cleaned.after::text);
        return candidates
                .flatMap(candidate -> candidate.get().lines())
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("");
    }

    private static String quote(String text) {
        return text.codePointCount(0, text.length()) <= MAX_QUOTE
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_QUOTE)) + "…";
    }
}
