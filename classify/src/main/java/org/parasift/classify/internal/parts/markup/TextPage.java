package org.parasift.classify.internal.parts.markup;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.text.Article;

/** Represents plain text or Markdown as a flat page, so that {@link BlockFeatures} can describe its lines. */
public final class TextPage {
    /** The starts of two Unicode blocks. Lao and Tibetan are between them. */
    private static final char THAI = 0x0E00;

    private static final char BURMESE = 0x1000;

    private static final int MAX_HEADING = 60;

    private TextPage() {}

    /** Returns a page with one block per paragraph of a layout, whose {@code source} still has its Markdown syntax. */
    public static PageTree of(Article source, Layout layout) {
        List<PageTree.Element> elements = new ArrayList<>(List.of(new PageTree.Element(0, "body", "", true)));
        List<PageTree.Block> blocks = new ArrayList<>();
        for (int line = 0; line < layout.lines(); line++) {
            int paragraph = layout.paragraphOf(line);
            if (paragraph == blocks.size()) {
                LineForm form = LineForm.at(paragraph, layout.forms());
                String other = layout.isSubheading(paragraph) ? "h2" : tag(source.text(line));
                String tag = form == LineForm.HEADLINE ? "h1" : layout.isTable(paragraph) ? "td" : other;
                elements.add(new PageTree.Element(0, tag, "", true));
                String text = layout.article().text(paragraph);
                int link = form == LineForm.LINKS ? 1 : 0;
                blocks.add(
                        new PageTree.Block(text.isEmpty() ? "-" : text, paragraph + 1, link, 0, 0, 0, link, 0, 0, 0));
            }
        }
        return new PageTree(elements, blocks, List.of(), "", "");
    }

    /**
     * Returns a copy in which sentences in Thai, Lao, Tibetan, Burmese and Khmer end with a full stop. These scripts have
     * other marks or none, so their prose would look like a list of links.
     */
    static PageTree withFullStops(PageTree page) {
        List<PageTree.Block> blocks = page.blocks().stream()
                .map(block -> lacksFullStop(block.text()) ? block.with(block.text() + ".") : block)
                .toList();
        return new PageTree(page.elements(), blocks, page.titles(), page.description(), page.body());
    }

    private static boolean lacksFullStop(String line) {
        char last = line.charAt(line.length() - 1);
        boolean mayEndWithLetter = last >= THAI && last < BURMESE;
        return "།༎။។៕".indexOf(last) >= 0 || (mayEndWithLetter && line.length() > MAX_HEADING);
    }

    private static String tag(String line) {
        return line.startsWith("##") ? "h2" : line.startsWith("* ") || line.startsWith("- ") ? "li" : "p";
    }
}
