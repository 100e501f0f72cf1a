package org.parasift.io.internal.press;

import java.util.List;
import java.util.Set;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.WebPage;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.io.TableRow;

/** Builds the page of an exported article. Every article from an HTML file has one, and so does any with subheadings. */
public final class ExportedPage {
    private ExportedPage() {}

    /** Returns a page with the title and date of the row. Each subheading is an {@code h2}, and any other line a {@code p}. */
    public static WebPage of(String id, String text, TableRow row, Set<String> subheadings) {
        WebPage.Builder page = new WebPage.Builder();
        for (Paragraph paragraph : ParagraphSplitter.split(id, text).paragraphs()) {
            String line = text.substring(paragraph.start(), paragraph.end());
            page.open(subheadings.contains(line) ? "h2" : "p", "", true);
            page.text(paragraph.end() - paragraph.start());
            page.endLine(paragraph.end());
            page.close();
        }
        String title = cell(row, "title");
        PageMetadata metadata = new PageMetadata(title, "", cell(row, "date"), "", "");
        return page.build(id, text, metadata, title.isEmpty() ? List.of() : List.of(title), "", "");
    }

    private static String cell(TableRow row, String column) {
        int index = row.header().names().indexOf(column);
        return index < 0 ? "" : row.cell(index);
    }
}
