package org.parasift.train.internal.report;

import java.util.Optional;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Setting;

/** Counts the kept articles by how sure the topic filter is of them. Each is in exactly one count. Not thread-safe. */
final class KeptTopics {
    private boolean isFiltered;
    private double reviewThreshold;
    private long sure;
    private long doubtful;
    private long offTopic;
    private long requested;
    private long notChecked;

    /** The doubtful articles that would keep some text at the review threshold. */
    private long protectedDoubtful;

    /** Counts an article that has text left, unless the topic filter is off. */
    void add(CleaningResult article) {
        Optional<TopicModel> filter = article.topicFilter();
        if (filter.isEmpty()) {
            return;
        }
        isFiltered = true;
        reviewThreshold = filter.get().review();
        Topic.Status status = article.topic().orElse(Topic.NOT_CHECKED).status();
        if (status == Topic.Status.NOT_CHECKED) {
            notChecked++;
        } else if (article.isRescued()) {
            requested++;
        } else if (status == Topic.Status.ON_TOPIC) {
            sure++;
        } else if (status == Topic.Status.REVIEW) {
            doubtful++;
            protectedDoubtful += article.keepsTextIfOffTopicAt(reviewThreshold) ? 1 : 0;
        } else {
            offTopic++;
        }
    }

    /** Describes the counts: {@code 72 sure, 33 doubtful, 4 not checked}. */
    Optional<String> counts() {
        if (!isFiltered) {
            return Optional.empty();
        }
        return Optional.of(NumberFormats.grouped(sure) + " sure, " + NumberFormats.grouped(doubtful) + " doubtful"
                + unlessZero(offTopic, "off-topic") + unlessZero(requested, "kept on request")
                + unlessZero(notChecked, "not checked"));
    }

    private static String unlessZero(long count, String kind) {
        return count == 0 ? "" : ", " + NumberFormats.grouped(count) + " " + kind;
    }

    /** Names the threshold that drops the doubtful articles and no others, if there are any. */
    Optional<Phrase> advice() {
        return doubtful == 0
                ? Optional.empty()
                : Optional.of(Phrase.of("use ")
                        .plus(Phrase.of(Setting.TOPIC_THRESHOLD, NumberFormats.plain(reviewThreshold)))
                        .plus(exceptions()));
    }

    private Phrase exceptions() {
        if (protectedDoubtful == 0) {
            return Phrase.none();
        }
        return Phrase.of(" (" + NumberFormats.grouped(protectedDoubtful) + " would keep text because of ")
                .plus(Phrase.clauses(", ", Phrase.of(Setting.KEEP_PHRASE), Phrase.of(Setting.KEEP_AT_LEAST)))
                .plus(" or a second language)");
    }
}
