package org.parasift.spark;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.io.internal.numerals.NumberFormats;

/** Counts the articles that lose most of their text, so that none is lost silently. Not thread-safe. */
final class OutcomeCounts implements Serializable {
    private static final long serialVersionUID = 1;

    private enum Loss {
        OFF_TOPIC,
        ERROR_PAGE,
        EMPTIED,
        MOSTLY_DROPPED
    }

    private final long[] counts = new long[Loss.values().length];

    void count(CleanedArticle article) {
        if (article.isDroppedAsOffTopic()) {
            increment(Loss.OFF_TOPIC);
            return;
        }
        switch (article.outcome()) {
            case ERROR_PAGE -> increment(Loss.ERROR_PAGE);
            case EMPTIED -> increment(Loss.EMPTIED);
            case MOSTLY_DROPPED -> increment(Loss.MOSTLY_DROPPED);
            default -> {}
        }
    }

    @SuppressWarnings("EnumOrdinal") // an index into the counts
    private void increment(Loss loss) {
        counts[loss.ordinal()]++;
    }

    @SuppressWarnings("EnumOrdinal")
    private long of(Loss loss) {
        return counts[loss.ordinal()];
    }

    void addAll(OutcomeCounts other) {
        Arrays.setAll(counts, i -> counts[i] + other.counts[i]);
    }

    /** Returns the counts as one word. */
    String format() {
        return Arrays.stream(counts).mapToObj(Long::toString).collect(Collectors.joining(","));
    }

    /** Parses the output of {@link #format}. */
    static OutcomeCounts parse(String word) {
        OutcomeCounts parsed = new OutcomeCounts();
        String[] numbers = word.split(",", -1);
        Arrays.setAll(parsed.counts, i -> Long.parseLong(numbers[i]));
        return parsed;
    }

    /** Describes the losses in the words of {@code clean}. Off-topic articles that were {@code skipped} are in the summary. */
    List<String> messages(Model model, boolean skipped) {
        List<String> messages = new ArrayList<>();
        if (of(Loss.ERROR_PAGE) > 0) {
            messages.add(
                    "removed " + NumberFormats.count(of(Loss.ERROR_PAGE), "error, bot-check or region-block page"));
        }
        long losses = of(Loss.EMPTIED) + of(Loss.MOSTLY_DROPPED);
        if (losses > 0) {
            messages.add(NumberFormats.count(losses, "article") + " lost more than half of the text ("
                    + NumberFormats.grouped(of(Loss.EMPTIED)) + " emptied)");
        }
        if (of(Loss.OFF_TOPIC) > 0 && !skipped) {
            String about = NewsModel.topicOf(model)
                    .map(topic -> " (not about " + topic.name() + ")")
                    .orElse("");
            messages.add(NumberFormats.count(of(Loss.OFF_TOPIC), "article") + " off-topic" + about + ": "
                    + NumberFormats.grouped(of(Loss.OFF_TOPIC))
                    + " emptied; to keep them, use --keep-ids, --keep-articles-with or --any-topic");
        }
        return messages;
    }
}
