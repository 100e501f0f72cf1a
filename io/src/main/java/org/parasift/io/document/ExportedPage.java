package org.parasift.io.document;

import java.util.List;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.WebPage;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.io.TableRow;

/** Builds the page of an article in an HTML press export, so that every article from an HTML file has one. */
final class ExportedPage {
    private ExportedPage() {}

    /** Returns a page with a {@code p} element for each line of the text, and with the title and date of the row. */
    static WebPage of(String id, String text, TableRow row) {
        WebPage.Builder page = new WebPage.Builder();
        for (Paragraph paragraph : ParagraphSplitter.split(id, text).paragraphs()) {
            page.open("p", "", true);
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
