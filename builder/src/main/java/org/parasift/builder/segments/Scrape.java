package org.parasift.builder.segments;

import java.util.BitSet;
import org.parasift.builder.segments.LabelledLines.Label;
import org.parasift.classify.internal.text.lines.LineEnds;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** An article as a scraper saved it, with the label of each character and the true starts of its paragraphs. */
public final class Scrape {
    private final StringBuilder text = new StringBuilder();
    private final BitSet story = new BitSet();
    private final BitSet spam = new BitSet();
    private final BitSet paragraphStarts = new BitSet();

    /** Appends a paragraph. */
    public void addParagraph(String paragraph, Label label) {
        int start = text.length();
        text.append(paragraph);
        paragraphStarts.set(start);
        story.set(start, text.length(), label == Label.STORY);
        spam.set(start, text.length(), label == Label.SPAM);
    }

    /** Appends the text between two paragraphs, which has no label. */
    void addSeparator(String separator) {
        text.append(separator);
    }

    /** Returns the text, split at its line breaks. */
    public Article article() {
        return ParagraphSplitter.split("", text.toString());
    }

    /** Returns whether a true paragraph starts at an offset. */
    public boolean startsParagraph(int offset) {
        return paragraphStarts.get(offset);
    }

    /** Returns whether an offset lies between two words of one sentence of the story. */
    public boolean isInsideSentence(int offset) {
        int before = offset - 1;
        while (before >= 0 && Character.isWhitespace(text.charAt(before))) {
            before--;
        }
        int after = offset;
        while (after < text.length() && Character.isWhitespace(text.charAt(after))) {
            after++;
        }
        if (before < 0 || !story.get(before) || !story.get(after) || paragraphStarts.get(after)) {
            return false;
        }
        String end = text.substring(Math.max(0, before - 10), before + 1);
        return !LineEnds.endsSentence(end, "") || LineEnds.endsWithAbbreviation(end);
    }

    /** Returns the label of a character. */
    public Label labelAt(int offset) {
        if (story.get(offset)) {
            return Label.STORY;
        }
        return spam.get(offset) ? Label.SPAM : Label.UNKNOWN;
    }

    /** Counts the characters of story text in a range. */
    public int storyChars(int from, int to) {
        return story.get(from, to).cardinality();
    }

    /** Counts the characters of boilerplate in a range. */
    public int spamChars(int from, int to) {
        return spam.get(from, to).cardinality();
    }

    /** Returns the number of characters. */
    public int length() {
        return text.length();
    }
}
