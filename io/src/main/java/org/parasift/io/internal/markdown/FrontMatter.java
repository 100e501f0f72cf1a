package org.parasift.io.internal.markdown;

import java.util.HexFormat;
import org.parasift.classify.PageMetadata;

/** Writes the metadata that a page declares as YAML front matter. Every value is a quoted string on one line. */
public final class FrontMatter {
    private FrontMatter() {}

    /** Returns Markdown after the front matter, of which there is none if the page declares nothing. */
    public static String before(String markdown, PageMetadata metadata) {
        if (metadata.fields().isEmpty()) {
            return markdown;
        }
        StringBuilder out = new StringBuilder("---\n");
        metadata.fields()
                .forEach((key, value) ->
                        out.append(key).append(": \"").append(escaped(value)).append("\"\n"));
        return out.append(markdown.isEmpty() ? "---\n" : "---\n\n")
                .append(markdown)
                .toString();
    }

    private static String escaped(String value) {
        StringBuilder out = new StringBuilder();
        value.codePoints().forEach(c -> {
            // A viewer that does not know front matter reads it as Markdown, so it must have no tag or link either.
            boolean markup = c == '<' || (c == '(' && !out.isEmpty() && out.charAt(out.length() - 1) == ']');
            if (markup || !isPrintable(c)) {
                out.append("\\u").append(HexFormat.of().withUpperCase().toHexDigits((char) c));
            } else {
                out.append(c == '"' || c == '\\' ? "\\" : "").appendCodePoint(c);
            }
        });
        return out.toString();
    }

    private static boolean isPrintable(int c) {
        return !Character.isISOControl(c)
                && Character.getType(c) != Character.SURROGATE
                && "\u2028\u2029\uFEFF\uFFFE\uFFFF".indexOf(c) < 0;
    }
}
