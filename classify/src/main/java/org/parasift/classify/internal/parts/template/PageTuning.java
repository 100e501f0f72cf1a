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
import org.parasift.classify.internal.text.OneWayHash;

/**
 * Holds what a fine-tuned model needs for web pages: the labels of its training lines, by a one-way hash of their words, and the drop
 * threshold that fine-tuning selected for text. Immutable and thread-safe.
 */
public final class PageTuning {

    /** A shorter line of a story, such as a sub-heading, may also be an item of a menu. */
    private static final int MIN_STORY_LENGTH = 40;

    // The bits of the flags in the section PAGE.
    private static final int HAS_THRESHOLD = 1;
    private static final int ONE_WAY = 2;

    private final SortedMap<Long, Boolean> isSpamByKey;

    /** Up to format version 11, the keys are those of {@link TemplateKeys}. */
    private final boolean isOneWay;

    private final OptionalDouble textThreshold;

    private PageTuning(SortedMap<Long, Boolean> isSpamByKey, boolean isOneWay, OptionalDouble textThreshold) {
        this.isSpamByKey = isSpamByKey;
        this.isOneWay = isOneWay && !isSpamByKey.isEmpty();
        this.textThreshold = textThreshold;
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
        return new PageTuning(hashed(labels), true, textThreshold);
    }

    private static SortedMap<Long, Boolean> hashed(SortedMap<Long, Boolean> labels) {
        OneWayHash hash = new OneWayHash();
        SortedMap<Long, Boolean> byHash = new TreeMap<>();
        labels.forEach((key, isSpam) -> byHash.put(hash.of(key, 0), isSpam));
        return byHash;
    }

    private static long key(String line, TemplateKeys keys) {
        keys.open(line);
        return keys.key(Template.Match.WORDS);
    }

    /** Returns whether a line was labelled spam, or else story. {@code keys} and {@code hash} are scratch space. */
    public boolean isLabelled(String line, boolean asSpam, TemplateKeys keys, OneWayHash hash) {
        long key = key(line, keys);
        return isSpamByKey.getOrDefault(isOneWay ? hash.of(key, 0) : key, !asSpam) == asSpam;
    }

    /** Returns whether a drop threshold was selected for the fine-tuned scores, so that it does not suit the markup model. */
    public boolean isForTextOnly(double dropThreshold) {
        return textThreshold.isPresent() && textThreshold.getAsDouble() == dropThreshold;
    }

    /** Adds later labels, which replace those of the same lines. */
    public PageTuning plus(PageTuning later) {
        SortedMap<Long, Boolean> labels = byHash();
        labels.putAll(later.byHash());
        return new PageTuning(labels, true, later.textThreshold);
    }

    private SortedMap<Long, Boolean> byHash() {
        return isOneWay ? new TreeMap<>(isSpamByKey) : hashed(isSpamByKey);
    }

    /** Returns whether the lines are stored as one-way hashes, which require format version 12. */
    public boolean isOneWay() {
        return isOneWay;
    }

    public void write(ModelWriter to) throws IOException {
        to.writeMap(isSpamByKey, to::writeLong, to::writeBoolean);
        to.writeByte((textThreshold.isPresent() ? HAS_THRESHOLD : 0) | (isOneWay ? ONE_WAY : 0));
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
        int flags = from.readChoice(4, "flags of the labelled lines");
        return new PageTuning(
                labels,
                (flags & ONE_WAY) != 0,
                (flags & HAS_THRESHOLD) != 0
                        ? OptionalDouble.of(from.readDouble("threshold for text"))
                        : OptionalDouble.empty());
    }
}
