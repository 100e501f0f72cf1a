package org.parasift.train.internal.finetune;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.topic.TopicEvidence;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * Derives the topic of an article from the labels of its paragraphs. It is relevant if any is story, and off-topic if all
 * are spam, unless it is a page of boilerplate. Thread-safe.
 *
 * <p>If the base model has no filter, only the kind {@code off-topic} marks an article as off-topic.
 */
final class TopicLabels {
    /** The kinds of spam that the labelling page has for boilerplate. */
    private static final Set<String> BOILERPLATE = Set.of("teaser", "blurb", "repeat", "byline", "promo", "furniture");

    /** A kept paragraph of this length is prose, as a headline or a menu item is not. */
    private static final int PROSE = 100;

    /** A page that is mostly removed has a story if this much prose remains. The offers of a paywall leave less. */
    private static final int STORY = 500;

    /** This many paragraphs without any prose are a list, and not a short report. */
    private static final int LIST = 5;

    private final ArticleClassifier classifier;
    private final Map<Source, Reading> cache = new ConcurrentHashMap<>();

    /**
     * An article with a label on its topic.
     *
     * @param evidence empty if the filter does not check the article
     */
    record Labelled(Article article, boolean isRelevant, Optional<TopicEvidence> evidence) {}

    private record Source(Article article, String site, Example.Metadata metadata) {}

    /** What the base model finds in an article. {@code spared} has the paragraphs that stay although the filter drops it. */
    private record Reading(Optional<TopicEvidence> evidence, Set<Integer> spared, boolean hasStory) {}

    TopicLabels(ArticleClassifier base) {
        this.classifier = base;
    }

    /** Gives a row with a label on its whole article one of the labels of paragraphs. */
    static Example standard(Example row) {
        CleaningLabels labels = CleaningLabels.STANDARD;
        if (row.label().equals(ArticleLabels.OFF_TOPIC)) {
            return row.withLabel(labels.spam(), ArticleLabels.OFF_TOPIC, row.sure());
        }
        return TrainingRow.isSpam(row) ? row : row.withLabel(labels.story(), row.kind(), row.sure());
    }

    /** Returns the label of each article whose rows have one, in order. The result is empty if there is no filter. */
    List<Labelled> of(List<List<Example>> articles) {
        return classifier.model().judgesSubject()
                ? articles.parallelStream()
                        .flatMap(rows -> label(rows).stream())
                        .toList()
                : List.of();
    }

    private Optional<Labelled> label(List<Example> rows) {
        boolean isRelevant = isRelevant(rows);
        return isRelevant || isOffTopic(rows)
                ? Optional.of(new Labelled(rows.getFirst().article(), isRelevant, read(rows).evidence))
                : Optional.empty();
    }

    /** Returns whether the rows can teach the paragraph model. An off-topic story must not teach that prose is boilerplate. */
    boolean teachParagraphs(List<Example> rows) {
        if (!classifier.model().judgesSubject()) {
            return !isAllSpam(rows) || !isCalledOffTopic(rows);
        }
        // If the labels cover less than half of the article, the rest can be its story.
        return isRelevant(rows)
                || 2 * length(rows, row -> true)
                        < rows.getFirst().article().text().length();
    }

    /** Keeping a paragraph that the filter spares, such as one in another language, does not contradict it. */
    private boolean isRelevant(List<Example> rows) {
        Set<Integer> spared = read(rows).spared;
        return rows.stream().anyMatch(row -> !TrainingRow.isSpam(row) && !spared.contains(row.paragraph()));
    }

    boolean isOffTopic(List<Example> rows) {
        return isAllSpam(rows)
                && (isCalledOffTopic(rows)
                        || (read(rows).hasStory && !isMostly(rows, row -> BOILERPLATE.contains(row.kind()))));
    }

    private static boolean isCalledOffTopic(List<Example> rows) {
        return isMostly(rows, row -> row.kind().equals(ArticleLabels.OFF_TOPIC));
    }

    /** If only some paragraphs are labelled, the others may be a story. */
    private static boolean isAllSpam(List<Example> rows) {
        return rows.size() == rows.getFirst().article().paragraphs().size()
                && rows.stream().allMatch(TrainingRow::isSpam);
    }

    private static boolean isMostly(List<Example> rows, Predicate<Example> test) {
        return length(rows, test) > length(rows, test.negate());
    }

    private static long length(List<Example> rows, Predicate<Example> test) {
        return rows.stream().filter(test).mapToLong(row -> row.text().length()).sum();
    }

    private Reading read(List<Example> rows) {
        Example first = rows.getFirst();
        return cache.computeIfAbsent(new Source(first.article(), first.site(), first.metadata()), absent -> {
            ArticleScoring scoring = classifier.score(first.input());
            List<Verdict> verdicts = scoring.verdicts();
            boolean isDropped = verdicts.stream().anyMatch(one -> !isKept(one) && one.basis() == Basis.SUBJECT);
            Set<Integer> spared = verdicts.stream()
                    .filter(verdict -> isDropped && isKept(verdict))
                    .map(verdict -> verdict.paragraph().index())
                    .collect(Collectors.toSet());
            return new Reading(scoring.topicEvidence(), spared, hasStory(scoring.anyTopic()));
        });
    }

    private static boolean hasStory(ArticleScoring scoring) {
        char[] text = scoring.article().text().toCharArray();
        List<Verdict> segments = scoring.segments();
        long all = 0;
        long kept = 0;
        long prose = 0;
        for (Verdict segment : segments) {
            int length = Letters.weightedLength(
                    text, segment.paragraph().start(), segment.paragraph().end());
            all += length;
            kept += isKept(segment) ? length : 0;
            prose += isKept(segment) && length >= PROSE ? length : 0;
        }
        return 2 * kept < all ? prose >= STORY : prose > 0 || segments.size() < LIST;
    }

    private static boolean isKept(Verdict verdict) {
        return verdict.decision() != Decision.DROP;
    }
}
