package org.parasift.io.internal.markup;

import java.util.ArrayList;
import java.util.List;

/**
 * Unwraps mail with {@code format=flowed} (RFC 3676), in which a line that ends with a space continues on the next. A quoted
 * paragraph keeps the {@code >} marks of its first line.
 */
final class FlowedText {
    private static final String SIGNATURE_SEPARATOR = "-- ";

    private FlowedText() {}

    /** A line without its quote marks and the space that may be stuffed before its content. */
    private record Line(int depth, String content) {
        static Line of(String text) {
            int depth = 0;
            while (text.startsWith(">", depth)) {
                depth++;
            }
            return new Line(depth, text.substring(text.startsWith(" ", depth) ? depth + 1 : depth));
        }

        boolean continues(Line previous) {
            return previous.content.endsWith(" ")
                    && previous.depth == depth
                    && !previous.isSeparator()
                    && !isSeparator();
        }

        private boolean isSeparator() {
            return content.equals(SIGNATURE_SEPARATOR);
        }
    }

    /**
     * Joins the lines of each paragraph.
     *
     * @param deleteSpace whether the space before a soft line break was added by the sender ({@code delsp=yes})
     */
    static String unwrap(String text, boolean deleteSpace) {
        List<StringBuilder> paragraphs = new ArrayList<>();
        Line previous = Line.of("");
        for (String source : text.split("\\r?\\n", -1)) {
            Line line = Line.of(source);
            // An empty line always separates paragraphs, because people leave spaces at their ends.
            if (line.continues(previous) && !line.content.isEmpty()) {
                StringBuilder paragraph = paragraphs.getLast();
                paragraph.setLength(paragraph.length() - (deleteSpace ? 1 : 0));
                paragraph.append(line.content);
            } else {
                paragraphs.add(new StringBuilder(line.depth > 0 ? source : line.content));
            }
            previous = line;
        }
        return String.join(text.contains("\r\n") ? "\r\n" : "\n", paragraphs);
    }
}
