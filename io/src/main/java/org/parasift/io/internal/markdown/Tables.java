package org.parasift.io.internal.markdown;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableHead;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Node;
import org.parasift.io.internal.markdown.KeptLine.Group;

/**
 * Converts the cells that have kept text to a GFM table. A spanning cell has its text once, in its first row and column.
 * Rows and columns without text are left out, so the size of a span never affects the size of the output.
 */
final class Tables {
    /** A cell with several paragraphs and more characters than this holds running text. */
    private static final int MAX_CELL = 500;

    /** The most cells that are written for each one with text. */
    private static final int MAX_SPARSENESS = 32;

    private Tables() {}

    /** Returns whether cells are data, rather than the layout of a page. Their lines share {@code depth} containers. */
    static boolean isData(List<Group> cells, int depth) {
        SortedSet<Integer> columns = columns(cells);
        long rows = cells.stream().map(group -> cell(group).row()).distinct().count();
        boolean hasHeader = cells.stream().anyMatch(group -> cell(group).header());
        return (columns.size() > 1 || (hasHeader && rows > 1))
                && columns.last() < TableGrid.OVERFLOW
                && rows * columns.size() <= (long) MAX_SPARSENESS * cells.size()
                && cells.stream().noneMatch(group -> isLayout(group.lines(), depth, hasHeader && rows > 1));
    }

    private static boolean isLayout(List<KeptLine> lines, int depth, boolean hasHeader) {
        for (KeptLine kept : lines) {
            List<Container> containers = kept.line.containers();
            for (Container inner : containers.subList(depth, containers.size())) {
                boolean section = inner instanceof Container.Heading && lines.size() > 1;
                if (!hasHeader && (section || inner instanceof Container.Table || inner instanceof Container.Code)) {
                    return true;
                }
            }
        }
        return lines.size() > 1 && KeptLine.length(lines) > (hasHeader ? 4 : 1) * MAX_CELL;
    }

    /** Builds the table. Its header is empty unless the first row is marked as one or is bold. */
    static Node of(List<Group> cells, Inlines inlines) {
        SortedSet<Integer> columns = columns(cells);
        Map<Integer, Map<Integer, Group>> rows = new TreeMap<>();
        cells.forEach(group -> rows.computeIfAbsent(cell(group).row(), row -> new TreeMap<>())
                .put(cell(group).column(), group));
        List<Map<Integer, Group>> ordered = List.copyOf(rows.values());
        boolean hasHeader = ordered.getFirst().values().stream().allMatch(Tables::isHeader);
        Node head = new TableHead();
        head.appendChild(row(hasHeader ? ordered.getFirst() : Map.of(), columns, inlines, true));
        Node body = new TableBody();
        ordered.stream().skip(hasHeader ? 1 : 0).forEach(row -> body.appendChild(row(row, columns, inlines, false)));
        Node table = new TableBlock();
        table.appendChild(head);
        table.appendChild(body);
        return table;
    }

    private static boolean isHeader(Group group) {
        return cell(group).header() || group.lines().stream().allMatch(KeptLine::isBold);
    }

    private static Node row(Map<Integer, Group> cells, SortedSet<Integer> columns, Inlines inlines, boolean header) {
        Node row = new TableRow();
        for (int column : columns) {
            Node cell = new TableCell();
            Group group = cells.get(column);
            if (group != null) {
                cell.appendChild(Escapes.verbatim(" "));
                inlines.addJoined(cell, group.lines(), header);
            }
            cell.appendChild(Escapes.verbatim(" "));
            row.appendChild(cell);
        }
        return row;
    }

    private static SortedSet<Integer> columns(List<Group> cells) {
        return cells.stream().map(group -> cell(group).column()).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Container.Cell cell(Group group) {
        return (Container.Cell) Objects.requireNonNull(group.container());
    }
}
