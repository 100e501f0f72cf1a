package org.parasift.classify.internal.parts.layout;

import java.util.BitSet;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Recognizes the fields that Jina Reader puts above a page. */
final class ScraperHeader {
    private static final String ADDRESS = "URL Source: ";
    private static final String LAST_FIELD = "Markdown Content:";
    private static final List<String> FIELDS =
            List.of(ADDRESS, "Published Time: ", "Number of Pages: ", "Warning: ", LAST_FIELD);

    /** The header has at most this many lines. */
    private static final int LONGEST = 10;

    private ScraperHeader() {}

    /** Returns the lines of the header, except for the title. The header starts in the first or second line. */
    static BitSet fields(Article article) {
        BitSet fields = new BitSet();
        List<Paragraph> lines = article.paragraphs();
        int first = startsWith(article, 0, ADDRESS) ? 0 : 1;
        if (!startsWith(article, first, ADDRESS)) {
            return fields;
        }
        for (int line = first; line < Math.min(lines.size(), LONGEST); line++) {
            String text = article.text(line);
            if (FIELDS.stream().noneMatch(text::startsWith)) {
                break;
            }
            if (text.startsWith(LAST_FIELD)) {
                fields.set(line, text.equals(LAST_FIELD));
                break;
            }
            fields.set(line);
        }
        return fields;
    }

    private static boolean startsWith(Article article, int line, String field) {
        return line < article.paragraphs().size()
                && article.text()
                        .startsWith(field, article.paragraphs().get(line).start());
    }
}
