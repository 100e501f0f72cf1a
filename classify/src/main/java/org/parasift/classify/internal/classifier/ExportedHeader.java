package org.parasift.classify.internal.classifier;

import java.util.List;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.PageTree;
import org.parasift.classify.internal.parts.markup.ParsedPage;
import org.parasift.classify.internal.text.export.ExportFields;

/**
 * What an export has about an article besides its text. Only phrase rules read it.
 *
 * @param title the headline in one line
 * @param headline the lines of the headline
 * @param fields the other lines, such as the source and the index fields
 * @param ruled the lines and labels to which keep and drop phrases apply
 */
public record ExportedHeader(String title, List<String> headline, String fields, ExportFields ruled) {
    static final ExportedHeader NONE = new ExportedHeader("", List.of(), "", ExportFields.NONE);

    public ExportedHeader {
        headline = List.copyOf(headline);
    }

    static ExportedHeader of(WebPage page) {
        PageTree tree = ParsedPage.of(page).tree();
        return new ExportedHeader(
                page.metadata().title(), tree.titles(), tree.description(), ExportFields.decode(tree.body()));
    }
}
