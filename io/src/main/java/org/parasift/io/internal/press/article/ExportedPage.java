package org.parasift.io.internal.press.article;

import java.util.List;
import java.util.Set;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.PageBuilder;
import org.parasift.io.internal.record.TableRow;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** Builds the page of an exported article. In a text export, only one with subheadings or several headline lines has it. */
public final class ExportedPage {
    private ExportedPage() {}

    /** Returns a page with the title and date of the row, in the form that {@code ArticleContext.withExportedPage} reads. */
    public static WebPage of(String id, String text, TableRow row, Set<String> subheadings, OmittedLines omitted) {
        PageBuilder page = new PageBuilder();
        for (Paragraph paragraph : ParagraphSplitter.split(id, text).paragraphs()) {
            String line = text.substring(paragraph.start(), paragraph.end());
            page.open(subheadings.contains(line) ? "h2" : "p", "", true);
            page.text(paragraph.end() - paragraph.start());
            page.endLine(paragraph.end());
            page.close();
        }
        String title = cell(row, "title");
        PageMetadata metadata = new PageMetadata(title, "", cell(row, "date"), "", "");
        // The text of an article without a body is its title in one line, and phrase rules must agree on both.
        boolean isOneLine = omitted.headline().isEmpty() || text.strip().equals(title);
        List<String> headline = isOneLine && !title.isEmpty() ? List.of(title) : omitted.headline();
        return page.build(
                id, text, metadata, headline, omitted.fields(), omitted.ruled().encode());
    }

    private static String cell(TableRow row, String column) {
        int index = row.header().names().indexOf(column);
        return index < 0 ? "" : row.cell(index);
    }
}
