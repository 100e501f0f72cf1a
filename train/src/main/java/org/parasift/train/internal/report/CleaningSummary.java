package org.parasift.train.internal.report;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Wording;
import org.parasift.text.Paragraph;

/**
 * Counts and words what a cleaning run did, for both the end of the command and the top of its report. Not thread-safe.
 *
 * <p>Numbers are formatted without {@link java.util.Formatter}, which a short run would otherwise have to load.
 */
public final class CleaningSummary {
    private final Counts all = new Counts();
    private final Counts kept = new Counts();
    private final KeptTopics topics = new KeptTopics();
    private final RemovalTerms terms;
    private final Map<Fate, Long> fates = new EnumMap<>(Fate.class);
    private long doubtfulParagraphs;
    private long doubtfulSegments;

    private static final class Counts {
        long articles;
        long paragraphs;
        long chars;
        long removedParagraphs;
        long removedSegments;
        long removedChars;

        void add(CleanedArticle article) {
            articles++;
            paragraphs += article.verdicts().size();
            chars += article.original().text().length();
            removedParagraphs += article.removedCount();
            removedSegments += article.removedSegmentCount();
            removedChars += CleaningResult.of(article).removedCharCount();
        }

        String removed() {
            return NumberFormats.grouped(removedParagraphs) + " of " + NumberFormats.count(paragraphs, "paragraph")
                    + (removedSegments == 0 ? "" : " and " + NumberFormats.count(removedSegments, "segment"))
                    + " (" + NumberFormats.percentOf(removedChars, chars) + " of the text)";
        }
    }

    /** Creates a summary in the words that suit a model's labels. */
    public CleaningSummary(Model model) {
        this(RemovalTerms.of(model));
    }

    CleaningSummary(RemovalTerms terms) {
        this.terms = terms;
    }

    /** Counts an article. It is kept only if some of its text remains. */
    public void add(CleanedArticle article) {
        all.add(article);
        Fate fate = Fate.of(article);
        fates.merge(fate, 1L, Long::sum);
        if (fate == Fate.KEPT) {
            kept.add(article);
            topics.add(CleaningResult.of(article));
            countDoubts(article);
        }
    }

    /** Counts an article whose result could not be written. Its paragraphs count as neither kept nor removed. */
    public void addUnwritten() {
        fates.merge(Fate.UNWRITTEN, 1L, Long::sum);
    }

    /** Returns whether any text of an article is written. */
    public static boolean hasTextLeft(CleanedArticle article) {
        return Fate.of(article) == Fate.KEPT;
    }

    /** Returns whether an article had no text before cleaning, like an empty row of a table. */
    public static boolean isBlank(CleanedArticle article) {
        return article.original().text().isBlank();
    }

    private void countDoubts(CleanedArticle article) {
        for (Verdict segment : article.segments()) {
            if (!isDoubtful(segment)) {
                continue;
            }
            Paragraph range = segment.paragraph();
            Paragraph line = article.verdicts().get(range.index()).paragraph();
            if (range.length() == line.length()) {
                doubtfulParagraphs++;
            } else {
                doubtfulSegments++;
            }
        }
    }

    /** Returns whether text is kept for review because of its own score, not its article's topic, language or charset. */
    public static boolean isDoubtful(Verdict verdict) {
        return verdict.decision() == Decision.REVIEW
                && verdict.basis() != Basis.SUBJECT
                && !verdict.basis().isUnreadable();
    }

    public boolean isEmpty() {
        return all.articles == 0;
    }

    private long count(Fate fate) {
        return fates.getOrDefault(fate, 0L);
    }

    /** Describes the articles: {@code 3 articles: kept 2, dropped 1 as off-topic}, and any others that left no text. */
    public String read() {
        StringJoiner counts = new StringJoiner(", ");
        for (Fate fate : Fate.values()) {
            if (count(fate) > 0 || fate == Fate.KEPT || (fate == Fate.OFF_TOPIC && terms.isNews())) {
                counts.add(describe(fate, NumberFormats.grouped(count(fate))));
            }
        }
        return NumberFormats.count(all.articles + count(Fate.UNWRITTEN), "article") + ": " + counts;
    }

    private String describe(Fate fate, String count) {
        return switch (fate) {
            case KEPT -> "kept " + count;
            case OFF_TOPIC -> "dropped " + count + " as " + terms.unwanted();
            case DROPPED_BY_ID -> "dropped " + count + " by id";
            case EMPTIED -> "emptied " + count + " as " + terms.removed();
            case BLANK -> count + " had no text";
            case UNWRITTEN -> count + " could not be written";
        };
    }

    /** Describes the topics of the kept articles: {@code 72 sure, 33 doubtful}; empty without any, or without the filter. */
    public Optional<String> keptTopics() {
        return topics.counts();
    }

    /** Says how to drop the articles whose topic is doubtful, if there are any: {@code use --topic-threshold 0.7}. */
    public Optional<String> topicAdvice(Wording wording) {
        return topics.advice().flatMap(advice -> advice.in(wording));
    }

    /** Describes all removed text, including that of dropped articles: {@code 6 of 12 paragraphs (39.5% of the text)}. */
    public String removed() {
        return all.removed();
    }

    /** Describes the text removed from the kept articles; empty if none was kept, or no other had text. */
    public Optional<String> removedFromKept() {
        long lost = all.articles - kept.articles - count(Fate.BLANK);
        return kept.articles == 0 || lost == 0 ? Optional.empty() : Optional.of(kept.removed());
    }

    /** Describes the doubtful text, if there is any: {@code kept 3 paragraphs that may be spam}. */
    public Optional<String> doubtful() {
        if (doubtfulParagraphs + doubtfulSegments == 0) {
            return Optional.empty();
        }
        String paragraphs = doubtfulParagraphs == 0 ? "" : NumberFormats.count(doubtfulParagraphs, "paragraph");
        String segments = doubtfulSegments == 0 ? "" : NumberFormats.count(doubtfulSegments, "segment");
        String and = paragraphs.isEmpty() || segments.isEmpty() ? "" : " and ";
        return Optional.of(
                "kept " + paragraphs + and + segments + " that may be " + String.join(" or ", terms.dropLabels()));
    }
}
