package org.parasift.classify.internal.parts.safeguard;

import java.util.BitSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.classify.internal.parts.markup.PageTree;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Finds the headings, tables, list items, quotations and captions that markup sets apart from the running text. */
public final class SetApart {
    private static final Set<String> ELEMENTS = Set.of(
            "h1", "h2", "h3", "h4", "h5", "h6", "blockquote", "figure", "li", "dd", "pre", "td", "th", "caption");

    /** How many elements around a block can set it apart. More distant ones are the layout of the page. */
    private static final int NEAREST_ELEMENTS = 3;

    private static final Pattern BLOCK_MARKER = Pattern.compile("\\s*+(?:```|~~~|>|[*+-] |\\d+[.)] )");

    private SetApart() {}

    /** Returns such units of a text or of Markdown. */
    public static BitSet inText(UnitLayout units, Article source) {
        BitSet found = new BitSet();
        Layout layout = units.layout();
        // A spam comment that starts in lower case may have been joined to the headline.
        found.set(0, layout.linesIn(0) > 1);
        for (SourceRange range : units.ranges()) {
            int unit = range.unit();
            Paragraph line = source.paragraphs().get(range.line());
            if (range.role() == SourceRange.Role.CONTENT
                    && (layout.isTable(unit)
                            || layout.isSubheading(unit)
                            || layout.markdownForm(unit) == LineForm.HEADLINE
                            || BLOCK_MARKER
                                    .matcher(source.text())
                                    .region(line.start(), line.end())
                                    .lookingAt())) {
                found.set(unit);
            }
        }
        Caption.findAll(units, source.text()).forEach(caption -> found.set(caption.first(), caption.end()));
        return found;
    }

    /** Returns whether a block of a web page is set apart. */
    public static boolean inPage(PageTree page, int block) {
        PageTree.Element element = page.elements().get(page.blocks().get(block).element());
        boolean isFound = false;
        for (int i = 0; i < NEAREST_ELEMENTS; i++) {
            isFound |= ELEMENTS.contains(element.tag()) || element.names().contains("caption");
            element = page.elements().get(element.parent());
        }
        return isFound;
    }
}
