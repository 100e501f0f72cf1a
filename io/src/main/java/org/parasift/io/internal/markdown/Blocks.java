package org.parasift.io.internal.markdown;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.BulletList;
import org.commonmark.node.Document;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.ListBlock;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.parasift.io.internal.markdown.KeptLine.Group;

/** Arranges the kept lines of one page as Markdown blocks, in their order. A container without kept text leaves no trace. */
final class Blocks {
    /** The most quotations and list items around a line. Deeper ones are flattened, since parsers limit nesting. */
    private static final int MAX_NESTING = 8;

    /** A longer heading is body text, as after a missing end tag. */
    private static final int MAX_HEADING = 400;

    private final Inlines inlines;
    private final Map<OrderedList, Integer> nextNumbers = new HashMap<>();

    Blocks(Inlines inlines) {
        this.inlines = inlines;
    }

    Document document(List<KeptLine> lines) {
        Document document = new Document();
        add(document, lines, 0);
        return document;
    }

    /** Appends lines that share their first {@code depth} containers. */
    private void add(Node parent, List<KeptLine> lines, int depth) {
        KeptLine.byContainer(lines, depth).forEach(group -> add(parent, group, depth + 1));
    }

    private void add(Node parent, Group group, int depth) {
        Container container = group.container();
        List<KeptLine> lines = group.lines();
        switch (container) {
            case null -> KeptLine.byParagraph(lines).forEach(paragraph -> parent.appendChild(paragraph(paragraph)));
            case Container.Heading heading -> addHeading(parent, heading.level(), lines, depth);
            case Container.Code code -> parent.appendChild(code(code.language(), lines));
            case Container.Table _ -> addTable(parent, lines, depth);
            case Container.Cell _ -> add(parent, lines, depth);
            case Container _ when nesting(parent) >= MAX_NESTING -> add(parent, lines, depth);
            case Container.Item item -> addItem(parent, item.number(), lines, depth);
            case Container.ItemList _ -> addList(parent, lines, depth);
            case Container.Quote _ -> {
                Node quote = new BlockQuote();
                parent.appendChild(quote);
                add(quote, lines, depth);
            }
        }
    }

    private static int nesting(Node node) {
        int nesting = 0;
        for (Node outer = node; outer != null; outer = outer.getParent()) {
            nesting += outer instanceof BlockQuote || outer instanceof ListItem ? 1 : 0;
        }
        return nesting;
    }

    private Node paragraph(List<KeptLine> lines) {
        Node paragraph = new Paragraph();
        for (KeptLine line : lines) {
            if (paragraph.getFirstChild() != null) {
                paragraph.appendChild(new HardLineBreak());
            }
            inlines.addLine(paragraph, line);
        }
        return paragraph;
    }

    private void addHeading(Node parent, int level, List<KeptLine> lines, int depth) {
        if (KeptLine.length(lines) > MAX_HEADING) {
            add(parent, lines, depth);
            return;
        }
        Heading heading = new Heading();
        heading.setLevel(level);
        inlines.addJoined(heading, lines, true);
        parent.appendChild(heading);
    }

    private static Node code(String language, List<KeptLine> lines) {
        StringBuilder literal = new StringBuilder();
        for (KeptLine kept : lines) {
            Line line = kept.line;
            // Only the source has the spaces that align columns.
            String source = line.source().strip();
            boolean aligned = kept.whole && source.chars().allMatch(c -> c == '\t' || !Character.isISOControl(c));
            literal.append(line.afterBlank() && !literal.isEmpty() ? "\n" : "")
                    .append(line.indent())
                    .append(aligned ? source : kept.text)
                    .append('\n');
        }
        FencedCodeBlock code = new FencedCodeBlock();
        code.setInfo(language);
        code.setLiteral(literal.toString());
        return code;
    }

    /** Appends the cells as a table if they hold data, and anything else, such as a caption, as blocks. */
    private void addTable(Node parent, List<KeptLine> lines, int depth) {
        List<Group> groups = KeptLine.byContainer(lines, depth);
        int start = 0;
        while (start < groups.size()) {
            int end = start;
            while (end < groups.size() && groups.get(end).container() instanceof Container.Cell) {
                end++;
            }
            List<Group> part = groups.subList(start, Math.max(end, start + 1));
            if (end > start && Tables.isData(part, depth + 1)) {
                parent.appendChild(Tables.of(part, inlines));
            } else {
                part.forEach(group -> add(parent, group, depth + 1));
            }
            start += part.size();
        }
    }

    private void addList(Node parent, List<KeptLine> lines, int depth) {
        boolean afterItem = false;
        for (Group group : KeptLine.byContainer(lines, depth)) {
            // Pages often put a sublist after its item instead of inside it.
            if (afterItem
                    && group.container() instanceof Container.ItemList
                    && parent.getLastChild() instanceof ListBlock list) {
                add(list.getLastChild(), group, depth + 1);
                loosenFor(list);
            } else {
                add(parent, group, depth + 1);
                afterItem = group.container() instanceof Container.Item;
            }
        }
    }

    private void addItem(Node parent, int number, List<KeptLine> lines, int depth) {
        ListBlock list = number == Container.Item.BULLET ? bulletList(parent) : orderedList(parent, number);
        Node item = new ListItem();
        list.appendChild(item);
        add(item, lines, depth);
        loosenFor(list);
    }

    private static ListBlock bulletList(Node parent) {
        return parent.getLastChild() instanceof BulletList list ? list : append(parent, new BulletList());
    }

    /** Markdown counts on from a list's first number, so another list starts wherever the page's numbers jump. */
    private ListBlock orderedList(Node parent, int number) {
        OrderedList previous = parent.getLastChild() instanceof OrderedList last ? last : null;
        if (previous != null && nextNumbers.replace(previous, number, number + 1)) {
            return previous;
        }
        OrderedList list = new OrderedList();
        nextNumbers.put(list, number + 1);
        list.setMarkerStartNumber(number);
        list.setMarkerDelimiter(
                previous != null && previous.getMarkerDelimiter().equals(".") ? ")" : ".");
        return append(parent, list);
    }

    private static ListBlock append(Node parent, ListBlock list) {
        list.setTight(true);
        parent.appendChild(list);
        return list;
    }

    /** Gives a list blank lines if its last item needs one: only a list that starts with a bullet or 1 can follow without. */
    private static void loosenFor(ListBlock list) {
        Node item = list.getLastChild();
        for (Node block = item.getFirstChild().getNext(); block != null && list.isTight(); block = block.getNext()) {
            list.setTight(block instanceof BulletList
                    || (block instanceof OrderedList ordered && ordered.getMarkerStartNumber() == 1));
        }
        list.setTight(list.isTight()
                && (item.getFirstChild() instanceof Paragraph
                        || item.getFirstChild() instanceof Heading
                        || item.getFirstChild() instanceof ListBlock));
    }
}
