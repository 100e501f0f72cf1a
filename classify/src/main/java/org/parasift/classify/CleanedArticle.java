package org.parasift.classify;

import java.util.List;
import java.util.Optional;
import org.parasift.text.Article;

/**
 * The result of {@link ArticleCleaner#clean(String)}. Cleaning removes whole paragraphs, and {@linkplain #segments()
 * segments} of the paragraphs that remain. Immutable and thread-safe.
 *
 * <p>{@link #text()} is what remains, and {@link #removed()} lists the rest with reasons. Offsets count the {@code char}s of the
 * {@link #original()} text. The whole article may have been removed, so check {@link #outcome()} before you use the text.
 */
public abstract class CleanedArticle {
    /** Creates a result. Only Parasift extends this class. */
    protected CleanedArticle() {}

    /** {@return the original text without the removed spans} */
    public abstract String text();

    /**
     * Returns what remains of a paragraph.
     *
     * @param paragraph the zero-based paragraph index
     * @return its text without removed segments; empty if it was removed as a whole
     */
    public abstract String text(int paragraph);

    /**
     * Lists the removed paragraphs and segments. Several segments may belong to the same paragraph. Their reasons are
     * computed on the first call.
     *
     * @return the removed spans in text order, without overlaps
     */
    public abstract List<RemovedSpan> removed();

    /**
     * Returns whether a paragraph was removed as a whole.
     *
     * @param paragraph the zero-based paragraph index
     * @return true if none of it is part of {@link #text()}
     */
    public abstract boolean isRemoved(int paragraph);

    /** {@return the number of paragraphs that were removed as a whole, without computing reasons} */
    public abstract int removedCount();

    /** {@return the number of segments that were removed from the other paragraphs, without computing reasons} */
    public abstract int removedSegmentCount();

    /** {@return what happened to the article as a whole} */
    public abstract Outcome outcome();

    /** {@return whether the article is off-topic, and nothing of it remains} */
    public abstract boolean isDroppedAsOffTopic();

    /** {@return the article's topic status and probability, or empty if the model has no topic model} */
    public abstract Optional<Topic> topic();

    /** {@return the code of the article's language, such as {@code en}, or {@code und} if it is unknown} */
    public abstract String language();

    /** {@return the article before cleaning} */
    public abstract Article original();

    /** {@return one prediction per paragraph, with phrase rules applied} */
    public abstract List<Verdict> verdicts();

    /**
     * Returns the predictions for the segments, with phrase rules applied. A segment is a paragraph, or a part of one if the
     * paragraph lacks line breaks or has boilerplate attached. Only paragraphs that are not dropped are divided, and at least
     * one of their segments is kept. The blocks of a web page are not divided.
     *
     * @return at least one prediction per paragraph, in text order; each {@link Verdict#paragraph()} has the offsets of the
     *     segment, and the index of the paragraph that contains it
     */
    public abstract List<Verdict> segments();

    /** Returns a summary such as {@code removed 2 of 7 paragraphs; outcome usual, topic on-topic, language en}. */
    @Override
    public String toString() {
        int paragraphs = original().paragraphs().size();
        int segments = removedSegmentCount();
        return "removed " + removedCount() + " of " + paragraphs + (paragraphs == 1 ? " paragraph" : " paragraphs")
                + (segments == 0 ? "" : " and " + segments + (segments == 1 ? " segment" : " segments"))
                + "; outcome " + outcome().field()
                + topic().map(topic -> ", topic " + topic.status().field()).orElse("")
                + ", language " + language();
    }
}
