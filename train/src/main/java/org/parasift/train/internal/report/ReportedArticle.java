package org.parasift.train.internal.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Template;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.text.Paragraph;

/**
 * An article for the {@link CleaningReport}.
 *
 * @param site the site, or an empty string
 * @param title the title, or an empty string
 * @param anyTopic the result of cleaning without the topic filter, in which only boilerplate is removed
 */
public record ReportedArticle(String id, String site, String title, CleanedArticle cleaned, CleanedArticle anyTopic) {
    /**
     * Collects what the report needs. Call it on the thread that has just cleaned the document, which
     * reuses its scores.
     */
    public static ReportedArticle of(InputDocument.Text document, CleanedArticle cleaned) {
        boolean filtered = cleaned.isDroppedAsOffTopic() || topic(cleaned).status() == Topic.Status.OFF_TOPIC;
        CleanedArticle anyTopic = filtered ? CleaningResult.of(cleaned).withAnyTopic() : cleaned;
        anyTopic.removed();
        String title = Optional.of(document.title())
                .filter(field -> !field.isEmpty())
                .or(() -> document.origin().page().map(page -> page.metadata().title()))
                .orElse("");
        return new ReportedArticle(document.id(), document.site(), title, cleaned, anyTopic);
    }

    /** Returns a copy with another site. */
    public ReportedArticle at(String otherSite) {
        return new ReportedArticle(id, otherSite, title, cleaned, anyTopic);
    }

    /** Returns the template behind each line or segment that one removed. Like {@link #of}, it is fastest on the cleaning thread. */
    public List<Template> removingTemplates() {
        Set<Paragraph> removed = anyTopic.removed().stream()
                .map(span -> span.verdict().paragraph())
                .collect(Collectors.toSet());
        return IntStream.range(0, anyTopic.segments().size())
                .filter(segment ->
                        removed.contains(anyTopic.segments().get(segment).paragraph()))
                .mapToObj(CleaningResult.of(anyTopic)::segmentTemplate)
                .flatMap(Optional::stream)
                .toList();
    }

    Topic topic() {
        return topic(cleaned);
    }

    /** Returns whether the topic filter removed text. A phrase rule may have kept some paragraphs. */
    boolean isDropped() {
        return !CleaningSummary.isBlank(cleaned)
                && (CleaningResult.of(cleaned).isDroppedByTopicFilter()
                        || cleaned.removedCount() > anyTopic.removedCount());
    }

    private static Topic topic(CleanedArticle cleaned) {
        return cleaned.topic().orElse(Topic.NOT_CHECKED);
    }
}
