package org.parasift.classify.internal.parts.template;

import java.io.IOException;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.classify.Template;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * Holds what a fine-tuned model needs for web pages: the labels of its training lines, by a hash of their words, and the drop
 * threshold that fine-tuning selected for text. Immutable and thread-safe.
 */
public final class PageTuning {

    /** A shorter line of a story, such as a sub-heading, may also be an item of a menu. */
    private static final int MIN_STORY_LENGTH = 40;

    private final SortedMap<Long, Boolean> isSpamByKey;

    private final OptionalDouble textThreshold;

    private PageTuning(SortedMap<Long, Boolean> isSpamByKey, OptionalDouble textThreshold) {
        this.textThreshold = textThreshold;
        this.isSpamByKey = isSpamByKey;
    }

    /** Hashes labelled lines. One with both labels, such as a repeated headline, is left out. */
    public static PageTuning of(List<String> spam, List<String> story, OptionalDouble textThreshold) {
        TemplateKeys keys = new TemplateKeys();
        Set<Long> spamKeys = spam.stream().map(line -> key(line, keys)).collect(Collectors.toSet());
        SortedMap<Long, Boolean> labels = new TreeMap<>();
        spamKeys.forEach(key -> labels.put(key, true));
        for (String line : story) {
            long key = key(line, keys);
            if (spamKeys.contains(key)) {
                labels.remove(key);
            } else if (line.length() >= MIN_STORY_LENGTH) {
                labels.put(key, false);
            }
        }
        labels.remove(TemplateKeys.NONE);
        return new PageTuning(labels, textThreshold);
    }

    private static long key(String line, TemplateKeys keys) {
        keys.open(line);
        return keys.key(Template.Match.WORDS);
    }

    /** Returns whether a line was labelled spam, or else story. {@code keys} is scratch space. */
    public boolean isLabelled(String line, boolean asSpam, TemplateKeys keys) {
        return isSpamByKey.getOrDefault(key(line, keys), !asSpam) == asSpam;
    }

    /** Returns whether a drop threshold was selected for the fine-tuned scores, so that it does not suit the markup model. */
    public boolean isForTextOnly(double dropThreshold) {
        return textThreshold.isPresent() && textThreshold.getAsDouble() == dropThreshold;
    }

    /** Adds later labels, which replace those of the same lines. */
    public PageTuning plus(PageTuning later) {
        SortedMap<Long, Boolean> labels = new TreeMap<>(isSpamByKey);
        labels.putAll(later.isSpamByKey);
        return new PageTuning(labels, later.textThreshold);
    }

    public void write(ModelWriter to) throws IOException {
        to.writeMap(isSpamByKey, to::writeLong, to::writeBoolean);
        to.writeBoolean(textThreshold.isPresent());
        if (textThreshold.isPresent()) {
            to.writeDouble(textThreshold.getAsDouble());
        }
    }

    public static PageTuning read(ModelReader from) {
        SortedMap<Long, Boolean> labels = from.readMap(
                Long.BYTES + 1,
                "labelled lines",
                () -> from.readLongs(1, "line key")[0],
                () -> from.readChoice(2, "line label") == 1);
        boolean hasThreshold = from.readChoice(2, "threshold for text") == 1;
        return new PageTuning(
                labels,
                hasThreshold ? OptionalDouble.of(from.readDouble("threshold for text")) : OptionalDouble.empty());
    }
}
