package org.parasift.classify.internal.parts.safeguard;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;

/** The story around a {@link Suspect}, with the signs that it changes its topic on purpose. Owned by one thread. */
public final class StoryForm {
    /** A longer first line is no title. */
    static final int MAX_TITLE = 120;

    static final int MAX_SUBHEADING = 60;

    /** A short line among the first ones is a title or a caption, and no subheading. */
    private static final int TOP_LINES = 3;

    /** A text with this many times is a live blog. An article may have two: for its publication and its update. */
    private static final int ENTRIES = 3;

    private final IntFunction<String> paragraphs;
    private final int[] story;
    private final IntPredicate isSetApart;
    private final Outline outline;

    /** Null until it is needed, because the patterns read every paragraph. */
    private @Nullable Entries entries;

    /**
     * What is known about the content of a story.
     *
     * @param isGeopolitics whether the story is about geopolitics, or the model treats all stories alike
     * @param opensSoftly whether its first paragraph is soft news
     * @param isPitch tests the wording of a text
     */
    public record Outline(String title, boolean isGeopolitics, boolean opensSoftly, Predicate<String> isPitch) {
        private static final Outline UNKNOWN = new Outline("", true, false, text -> false);
    }

    /**
     * The signs that a text consists of entries on different topics.
     *
     * @param firstSoftSection the position at which the story turns to soft news, or else its length
     */
    record Entries(
            boolean hasRoundUpTitle,
            boolean hasWeekInTitle,
            boolean isLiveBlog,
            boolean hasSections,
            boolean hasSubheadings,
            int firstSoftSection) {}

    /**
     * Describes the story of an article.
     *
     * @param paragraphs gives the text of each paragraph of the article
     * @param story the paragraphs that are kept; a <em>position</em> is an index into them
     * @param isSetApart tests whether markup sets a paragraph of the article apart
     */
    public StoryForm(IntFunction<String> paragraphs, int[] story, IntPredicate isSetApart, Outline outline) {
        this.paragraphs = paragraphs;
        this.story = story;
        this.isSetApart = isSetApart;
        this.outline = outline;
    }

    /** Describes all paragraphs of a text as a story of unknown content. */
    public static StoryForm ofAll(IntFunction<String> paragraphs, int count, IntPredicate isSetApart) {
        return new StoryForm(paragraphs, IntStream.range(0, count).toArray(), isSetApart, Outline.UNKNOWN);
    }

    /** Returns whether a line is short and does not end a sentence, like a heading. */
    static boolean isFragment(String line, int maxLength) {
        return Letters.weightedLength(line.toCharArray(), 0, line.length()) <= maxLength
                && !SentenceBoundaries.isTerminated(line, line.length());
    }

    String text(int position) {
        return paragraphs.apply(story[position]);
    }

    /** Returns the paragraph directly before a position, or an empty string if that one is not kept. */
    String textBefore(int position) {
        return followsStory(position) ? text(position - 1) : "";
    }

    boolean followsStory(int position) {
        return position > 0 && story[position - 1] == story[position] - 1;
    }

    boolean isSetApart(int position) {
        return isSetApart.test(story[position]);
    }

    Outline outline() {
        return outline;
    }

    Entries entries() {
        if (entries == null) {
            entries = findEntries();
        }
        return entries;
    }

    private Entries findEntries() {
        boolean hasSections = false;
        int firstSoftSection = story.length;
        for (int position = 1; position < firstSoftSection; position++) {
            // Reads a dropped line before the paragraph too, since the network takes some section names for a menu.
            for (String line : List.of(paragraphs.apply(story[position] - 1), text(position))) {
                Matcher section = Wordlist.SECTION_START.matcher(line);
                if (section.lookingAt()) {
                    hasSections = true;
                    firstSoftSection = Wordlist.HARD_SECTION.isIn(section.group()) ? firstSoftSection : position;
                }
            }
        }
        return new Entries(
                hasTitle(Wordlist.ROUND_UP_TITLE),
                hasTitle(Wordlist.THIS_WEEK),
                isLiveBlog(),
                hasSections,
                IntStream.range(TOP_LINES, story.length - 1)
                        .anyMatch(position -> isFragment(text(position), MAX_SUBHEADING)),
                firstSoftSection);
    }

    private boolean hasTitle(Wordlist wording) {
        for (String line : List.of(outline.title, paragraphs.apply(0), text(0))) {
            if (line.length() < MAX_TITLE && wording.isIn(line)) {
                return true;
            }
        }
        return false;
    }

    /** Counts dropped times too, since the network takes some for dates of publication. */
    private boolean isLiveBlog() {
        int times = 0;
        for (int paragraph = Math.max(0, story[0] - 1); paragraph <= story[story.length - 1]; paragraph++) {
            times += Wordlist.TIME.starts(paragraphs.apply(paragraph)) ? 1 : 0;
        }
        return times >= ENTRIES;
    }
}
