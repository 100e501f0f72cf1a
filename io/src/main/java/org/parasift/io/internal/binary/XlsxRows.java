package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.jspecify.annotations.Nullable;

/** Streams the rows of all sheets in an Excel workbook. Formulas give their cached values. */
public final class XlsxRows implements RowSource {
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*+\"|\\[[^\\]]*+\\]|\\\\.");
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private final ReadableWorkbook workbook;
    private final Iterator<Sheet> sheets;
    private Iterator<org.dhatim.fastexcel.reader.Row> rows = Collections.emptyIterator();
    private String sheet = "";

    public XlsxRows(Path file, Limits limits) throws IOException {
        checkSizes(file, limits);
        workbook = new ReadableWorkbook(file.toFile(), new ReadingOptions(hasStyles(file), true));
        sheets = workbook.getSheets().iterator();
    }

    /** Minimal workbooks have no styles, and the parser fails if it is asked for cell formats then. */
    private static boolean hasStyles(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.stream().anyMatch(part -> part.getName().matches("(?i).*styles[^/]*\\.xml"));
        }
    }

    /** Measures what the parser would hold: a whole part, or for a streamed sheet its longest row. */
    private static void checkSizes(Path file, Limits limits) throws IOException {
        byte[] buffer = new byte[1 << 16];
        long total = 0;
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream()
                    .filter(part -> !part.getName().contains("/media/"))
                    .toList()) {
                boolean streamed = entry.getName().contains("worksheets/");
                long held = 0;
                try (InputStream in = zip.getInputStream(entry)) {
                    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                        boolean rowEnds =
                                streamed && new String(buffer, 0, read, StandardCharsets.ISO_8859_1).contains("row>");
                        held = rowEnds ? 0 : held + read;
                        total += read;
                        limits.check(held, total);
                    }
                }
            }
        }
    }

    @Override
    public @Nullable Row next() throws IOException {
        while (!rows.hasNext()) {
            if (!sheets.hasNext()) {
                return null;
            }
            Sheet next = sheets.next();
            sheet = next.getName();
            rows = next.openStream().iterator();
        }
        var row = rows.next();
        return new Row(sheet, row.getRowNum(), row.stream().map(XlsxRows::value).toList());
    }

    private static JsonNode value(@Nullable Cell cell) {
        if (cell == null) {
            return NullNode.instance;
        }
        if (cell.getValue() instanceof Boolean flag) {
            return BooleanNode.valueOf(flag);
        }
        if (cell.getValue() instanceof BigDecimal number) {
            if (isDate(cell)) {
                LocalDateTime time = cell.asDate();
                return TextNode.valueOf(
                        time.toLocalTime().toNanoOfDay() == 0
                                ? time.toLocalDate().toString()
                                : time.toString());
            }
            return DecimalNode.valueOf(number);
        }
        String text = Objects.toString(cell.getValue(), Objects.toString(cell.getRawValue(), ""));
        // Excel writes control characters, such as carriage returns, as _x000D_.
        return TextNode.valueOf(ESCAPE.matcher(text)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16)))));
    }

    private static boolean isDate(Cell cell) {
        return LITERALS.matcher(Objects.toString(cell.getDataFormatString(), ""))
                .replaceAll("")
                .matches("(?i).*[dy].*");
    }

    @Override
    public void close() throws IOException {
        workbook.close();
    }
}
