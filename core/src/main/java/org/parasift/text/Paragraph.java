package org.parasift.text;

/**
 * The position of a paragraph in an article. A paragraph is normally a non-blank line without its surrounding
 * whitespace. It may be empty only if it is the article's only paragraph.
 *
 * @param index the zero-based index in the article
 * @param block the zero-based index of its block, a run of paragraphs with no blank line between them
 * @param start the offset of its first character in the article's text
 * @param end the offset after its last character
 */
public record Paragraph(int index, int block, int start, int end) {
    /**
     * Validates the position.
     *
     * @param index the index in the article
     * @param block the index of its block, at most {@code index}
     * @param start the start offset, inclusive
     * @param end the end offset, exclusive
     * @throws IllegalArgumentException if a value is negative, {@code block > index} or {@code end < start}
     */
    public Paragraph {
        if (index < 0 || block < 0 || block > index || start < 0 || end < start) {
            throw new IllegalArgumentException(
                    "paragraph " + index + " of block " + block + " from " + start + " to " + end);
        }
    }

    /** {@return the length in UTF-16 code units} */
    public int length() {
        return end - start;
    }
}
