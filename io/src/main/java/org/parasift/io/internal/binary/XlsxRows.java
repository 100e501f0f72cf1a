package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/**
 * Streams the rows of the visible sheets in an Excel workbook (ECMA-376). Formulas give their stored results. Hidden
 * rows and columns are part of their table, as when Excel saves it as CSV.
 *
 * <p>The XML is streamed with Aalto. The library fastexcel is not used, because it holds all shared strings in memory.
 */
public final class XlsxRows implements RowSource {
    private static final int MAX_COLUMNS = 16_384;
    private static final int MAX_NUMBER_LENGTH = 400;

    private final OfficePackage zip;
    private final Limits limits;
    private final BiConsumer<String, String> warnings;
    private final Deque<Sheet> sheets = new ArrayDeque<>();
    private final SharedStrings strings;
    private List<NumberStyle> styles = List.of();
    private boolean from1904;

    /** Whether the writer left all formulas to be calculated on opening. XlsxWriter then stores 0 as their result. */
    private boolean uncalculated;

    private @Nullable OfficePart rows;
    private String sheet = "";
    private long number;

    private record Sheet(String name, String part, boolean hidden) {}

    /** Opens a workbook and takes over the channel. {@code warnings} receives each message and its sheet or cell. */
    public XlsxRows(FileChannel file, Limits limits, BiConsumer<String, String> warnings) throws IOException {
        this.limits = limits;
        this.warnings = warnings;
        this.zip = new OfficePackage(file, "workbook", limits);
        this.strings = new SharedStrings();
        try {
            readWorkbook();
        } catch (IOException | XMLStreamException | RuntimeException e) {
            close();
            throw damaged(e);
        }
    }

    private void readWorkbook() throws IOException, XMLStreamException {
        if (zip.has("xl/workbook.bin")) {
            throw new ProblemException(
                    Problem.of("a binary .xlsb workbook", ".xlsx").withRemedy("save it in that format or as CSV"));
        }
        String main = zip.mainPart("xl/workbook.xml");
        Map<String, String> parts = zip.relations(main);
        OfficePart book = zip.open(main);
        for (String name = book.next(""); !name.isEmpty(); name = book.next("")) {
            if (name.equals("sheet")) {
                String part = parts.getOrDefault("#" + book.attribute("id"), "");
                if (part.isEmpty() && !book.attribute("id").isEmpty()) {
                    throw new ProblemException(
                            Problem.of("a damaged workbook").because("no part for sheet " + book.attribute("name")));
                }
                sheets.add(new Sheet(
                        book.attribute("name"), part, book.attribute("state").endsWith("idden")));
            }
            from1904 |= name.equals("workbookPr") && isTrue(book.attribute("date1904"));
            uncalculated |= name.equals("calcPr") && isTrue(book.attribute("fullCalcOnLoad"));
        }
        book.finish();
        String stylePart = parts.getOrDefault("styles", "xl/styles.xml");
        if (zip.has(stylePart)) {
            try (OfficePart part = zip.open(stylePart)) {
                styles = NumberStyle.read(part);
            }
        }
        String stringPart = parts.getOrDefault("sharedStrings", "xl/sharedstrings.xml");
        if (zip.has(stringPart)) {
            strings.load(zip.open(stringPart), limits);
        }
    }

    private static boolean isTrue(String value) {
        return value.equals("1") || value.equals("true");
    }

    @Override
    public @Nullable Row next() throws IOException {
        try {
            while (rows == null || !rows.find("row", "sheetData")) {
                if (rows != null) {
                    rows.finish();
                    rows = null;
                }
                Sheet next = sheets.poll();
                if (next == null) {
                    return null;
                }
                sheet = next.name().isEmpty() ? next.part() : next.name();
                number = 0;
                // A hidden VBA module is listed as a sheet without a part.
                if (next.hidden() && !next.part().isEmpty()) {
                    warnings.accept("a hidden sheet, skipped (to read it, unhide it in Excel)", sheet);
                }
                rows = next.hidden() || next.part().isEmpty() ? null : zip.open(next.part());
            }
            return row(rows);
        } catch (XMLStreamException | RuntimeException e) {
            throw damaged(e);
        }
    }

    private Row row(OfficePart part) throws IOException, XMLStreamException {
        number = part.attribute("r").isEmpty() ? number + 1 : Long.parseLong(part.attribute("r"));
        List<JsonNode> values = new ArrayList<>();
        long size = 0;
        int column = -1;
        while (part.find("c", "row")) {
            String reference = part.attribute("r");
            column = reference.isEmpty() ? column + 1 : column(reference);
            JsonNode value = cell(part, reference.isEmpty() ? Long.toString(number) : reference);
            if (!value.isNull()) {
                size += value.asText().length();
                limits.checkRow(size);
                values.addAll(Collections.nCopies(Math.max(0, column + 1 - values.size()), NullNode.instance));
                values.set(column, value);
            }
        }
        part.release();
        return new Row(sheet, number, values);
    }

    /** Converts the letters of a reference such as {@code AB12} to an index. */
    private static int column(String reference) {
        int column = 0;
        for (int i = 0; i < reference.length() && Character.isLetter(reference.charAt(i)); i++) {
            column = 26 * column + Character.toUpperCase(reference.charAt(i)) - 'A' + 1;
            if (column > MAX_COLUMNS) {
                throw new IllegalArgumentException("a cell beyond column XFD");
            }
        }
        return column - 1;
    }

    private JsonNode cell(OfficePart part, String reference) throws IOException, XMLStreamException {
        String type = part.attribute("t");
        int style = part.attribute("s").isEmpty() ? 0 : Integer.parseInt(part.attribute("s"));
        String value = null;
        String formula = null;
        for (String child = part.next("c"); !child.isEmpty(); child = part.next("c")) {
            switch (child) {
                case "v" -> value = part.text();
                case "is" -> value = part.richText();
                case "f" -> formula = part.text();
                default -> {}
            }
        }
        boolean empty = value == null || (value.isEmpty() && !type.equals("str") && !type.equals("inlineStr"));
        if (formula != null && (empty || (uncalculated && "0".equals(value)))) {
            // pandas writes every text that begins with "=" as such a formula.
            warnings.accept(
                    "a formula without a stored result was read as text; to get results, save the workbook in Excel",
                    sheet + ":" + reference);
            return TextNode.valueOf("=" + formula);
        }
        if (value == null || empty) {
            return NullNode.instance;
        }
        return switch (type) {
            case "s" -> TextNode.valueOf(strings.get(Integer.parseInt(value.strip())));
            case "b" -> BooleanNode.valueOf(isTrue(value));
            case "d" -> TextNode.valueOf(NumberStyle.ofIso(value));
            case "", "n" -> number(value, style >= 0 && style < styles.size() ? styles.get(style) : NumberStyle.NUMBER);
            default -> TextNode.valueOf(value);
        };
    }

    private JsonNode number(String value, NumberStyle style) {
        try {
            return value.length() > MAX_NUMBER_LENGTH
                    ? TextNode.valueOf(value)
                    : style.value(new BigDecimal(value.strip()), from1904);
        } catch (NumberFormatException e) {
            return TextNode.valueOf(value); // such as INF
        }
    }

    private IOException damaged(Exception e) {
        String place = sheet.isEmpty() ? "" : "near row " + number + " of sheet " + sheet + ": ";
        return RowSource.damaged("workbook", place, e);
    }

    @Override
    public void close() throws IOException {
        try (zip;
                strings) {
            if (rows != null) {
                rows.close();
            }
        }
    }
}
