package org.parasift.io.internal.press.article;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.parasift.io.internal.word.WordParagraph;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/**
 * A line of an export that is not blank, whatever the format of its file.
 *
 * @param text the line without the whitespace around it
 * @param label what {@link #from} has cut off before the text
 * @param range its place in a text file, or in its paragraph of a Word file
 * @param space the whitespace before it
 * @param afterGap whether a blank line or an empty paragraph precedes it
 */
public record ExportLine(
        String text, String label, Paragraph range, String space, boolean afterGap, Formatting formatting) {
    /** Nexis wraps its text at about 80 columns, so only a line of this length goes on in the next one. */
    private static final int MIN_WRAPPED_LENGTH = 55;

    private static final int MAX_WRAPPED_LENGTH = 100;

    /**
     * The signs that only Word and RTF files have. A layout must do without them.
     *
     * @param bookmarks the bookmarks in the line's paragraph, and in the empty ones above it
     * @param ruled whether a line is drawn in its paragraph
     * @param underlined whether a line is drawn in an empty paragraph below it
     * @param continued whether it follows a line break within its paragraph
     * @param notes the footnotes and endnotes of its paragraph, if it is the first line; no layout reads them
     */
    public record Formatting(
            List<String> bookmarks, boolean ruled, boolean underlined, boolean continued, List<String> notes) {
        static final Formatting NONE = new Formatting(List.of(), false, false, false, List.of());
        static final Formatting CONTINUED = new Formatting(List.of(), false, false, true, List.of());
    }

    public static List<ExportLine> inText(String text) {
        return split(text, Formatting.NONE);
    }

    public static List<ExportLine> inWord(List<WordParagraph> paragraphs) {
        List<ExportLine> lines = new ArrayList<>();
        List<String> bookmarks = new ArrayList<>();
        boolean afterGap = false;
        for (int i = 0; i < paragraphs.size(); i++) {
            WordParagraph paragraph = paragraphs.get(i);
            bookmarks.addAll(paragraph.bookmarks());
            List<ExportLine> own = split(paragraph.text(), Formatting.CONTINUED);
            if (!own.isEmpty()) {
                boolean underlined = i + 1 < paragraphs.size()
                        && paragraphs.get(i + 1).ruled()
                        && paragraphs.get(i + 1).text().isEmpty();
                Formatting formatting =
                        new Formatting(List.copyOf(bookmarks), paragraph.ruled(), underlined, false, paragraph.notes());
                ExportLine first = own.getFirst();
                lines.add(new ExportLine(first.text, "", first.range, afterGap ? "\n\n" : "\n", afterGap, formatting));
                lines.addAll(own.subList(1, own.size()));
                bookmarks.clear();
            }
            afterGap = own.isEmpty();
        }
        return lines;
    }

    private static List<ExportLine> split(String text, Formatting formatting) {
        List<ExportLine> lines = new ArrayList<>();
        int end = 0;
        int block = 0;
        for (Paragraph range : ParagraphSplitter.split("", text).paragraphs()) {
            String line = text.substring(range.start(), range.end());
            lines.add(new ExportLine(
                    line, "", range, text.substring(end, range.start()), range.block() > block, formatting));
            end = range.end();
            block = range.block();
        }
        return lines;
    }

    public static List<String> texts(List<ExportLine> lines) {
        return lines.stream().map(ExportLine::text).toList();
    }

    public boolean matches(Pattern pattern) {
        return pattern.matcher(text).matches();
    }

    public boolean startsWith(Pattern pattern) {
        return pattern.matcher(text).lookingAt();
    }

    public boolean hasBookmark(Pattern name) {
        return formatting.bookmarks.stream().anyMatch(name.asMatchPredicate());
    }

    public boolean isIndented() {
        return space.endsWith("    ");
    }

    /** Returns whether this is the rest of the line above it, which was wrapped or has a line break. */
    public boolean continues(ExportLine above) {
        int length = above.text.length();
        return formatting.continued || (!afterGap && length >= MIN_WRAPPED_LENGTH && length <= MAX_WRAPPED_LENGTH);
    }

    /** Returns the line as the file has it. */
    public String withLabel() {
        return label + text;
    }

    /** Returns the line without its label. It may be empty. */
    public ExportLine value() {
        return from(ExportLines.labelEnd(text));
    }

    /** Returns the rest of the line after an offset. It may be empty. */
    public ExportLine from(int offset) {
        String rest = ParagraphSplitter.trim(text.substring(offset));
        Paragraph place = new Paragraph(range.index(), range.block(), range.end() - rest.length(), range.end());
        String before = label + text.substring(0, text.length() - rest.length());
        return new ExportLine(rest, before, place, space, afterGap, formatting);
    }
}
