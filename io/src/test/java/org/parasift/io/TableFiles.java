package org.parasift.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.parasift.io.internal.record.JsonObject;

/** Writes a table of strings, header first, in each format. A column {@code a.b} is nested where the format allows. */
final class TableFiles {
    private TableFiles() {}

    static byte[] csv(List<List<String>> table) {
        return table.stream()
                .map(row -> row.stream()
                        .map(cell -> '"' + cell.replace("\"", "\"\"") + '"')
                        .collect(Collectors.joining(",", "", "\n")))
                .collect(Collectors.joining())
                .getBytes(UTF_8);
    }

    static byte[] jsonLines(List<List<String>> table) {
        StringBuilder lines = new StringBuilder();
        for (List<String> row : table.subList(1, table.size())) {
            List<String> members = new ArrayList<>();
            for (int i = 0; i < row.size(); i++) {
                String[] path = table.get(0).get(i).split("\\.", -1);
                String member = JsonObject.quote(path[path.length - 1]) + ":" + JsonObject.quote(row.get(i));
                members.add(path.length == 1 ? member : JsonObject.quote(path[0]) + ":{" + member + "}");
            }
            lines.append('{').append(String.join(",", members)).append("}\n");
        }
        return lines.toString().getBytes(UTF_8);
    }

    /** Writes one sheet per table, with shared strings. */
    static byte[] xlsx(List<List<List<String>>> tables) throws IOException {
        Map<String, Integer> indices = new LinkedHashMap<>();
        List<String> sheets = new ArrayList<>();
        for (List<List<String>> table : tables) {
            StringBuilder xml = new StringBuilder();
            for (List<String> row : table) {
                xml.append("<row>");
                for (String cell : row) {
                    indices.putIfAbsent(cell, indices.size());
                    xml.append("<c t='s'><v>").append(indices.get(cell)).append("</v></c>");
                }
                xml.append("</row>");
            }
            sheets.add(xml.toString());
        }
        String strings = indices.keySet().stream()
                .map(cell -> "<si><t>" + cell.replace("&", "&amp;").replace("<", "&lt;") + "</t></si>")
                .collect(Collectors.joining("", "<sst>", "</sst>"));
        return workbook(sheets, "", Map.of("xl/sharedStrings.xml", strings));
    }

    /** Writes a workbook from the XML of each sheet's rows, of its settings and of further parts. */
    static byte[] workbook(List<String> sheets, String settings, Map<String, String> others) throws IOException {
        Map<String, String> parts = new TreeMap<>(others);
        StringBuilder list = new StringBuilder();
        StringBuilder relations = new StringBuilder();
        for (int i = 1; i <= sheets.size(); i++) {
            list.append("<sheet name='S#' r:id='r#'/>".replace("#", Integer.toString(i)));
            relations.append("<Relationship Id='r#' Target='worksheets/#.xml'/>".replace("#", Integer.toString(i)));
            parts.put(
                    "xl/worksheets/" + i + ".xml",
                    "<worksheet><sheetData>" + sheets.get(i - 1) + "</sheetData></worksheet>");
        }
        parts.put("xl/_rels/workbook.xml.rels", "<Relationships>" + relations + "</Relationships>");
        parts.put(
                "xl/workbook.xml",
                "<workbook xmlns='http://purl.oclc.org/ooxml/spreadsheetml/main'"
                        + " xmlns:r='http://purl.oclc.org/ooxml/officeDocument/relationships'>" + settings + "<sheets>"
                        + list + "</sheets></workbook>");
        return zip(parts);
    }

    static byte[] zip(Map<String, String> parts) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(UTF_8));
            }
        }
        return file.toByteArray();
    }

    /** Writes required columns with one plain page each. */
    static byte[] parquet(List<List<String>> table) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes("PAR1".getBytes(UTF_8));
        int rows = table.size() - 1;
        List<SchemaElement> schema = new ArrayList<>();
        schema.add(new SchemaElement("row").setNum_children(table.get(0).size()));
        List<ColumnChunk> chunks = new ArrayList<>();
        for (String name : table.get(0)) {
            List<String> path = List.of(name.split("\\.", -1));
            if (path.size() > 1) {
                schema.add(required(path.get(0)).setNum_children(1));
            }
            schema.add(required(path.getLast()).setType(Type.BYTE_ARRAY));
            ByteArrayOutputStream page = new ByteArrayOutputStream();
            for (List<String> row : table.subList(1, table.size())) {
                byte[] value = row.get(chunks.size()).getBytes(UTF_8);
                page.writeBytes(int32(value.length));
                page.writeBytes(value);
            }
            int start = file.size();
            Util.writePageHeader(
                    new PageHeader(PageType.DATA_PAGE, page.size(), page.size())
                            .setData_page_header(new DataPageHeader(rows, Encoding.PLAIN, Encoding.RLE, Encoding.RLE)),
                    file);
            page.writeTo(file);
            int size = file.size() - start;
            chunks.add(new ColumnChunk(start)
                    .setMeta_data(new ColumnMetaData(
                            Type.BYTE_ARRAY,
                            List.of(Encoding.PLAIN),
                            path,
                            CompressionCodec.UNCOMPRESSED,
                            rows,
                            size,
                            size,
                            start)));
        }
        int footer = file.size();
        Util.writeFileMetaData(new FileMetaData(1, schema, rows, List.of(new RowGroup(chunks, footer, rows))), file);
        file.writeBytes(int32(file.size() - footer));
        file.writeBytes("PAR1".getBytes(UTF_8));
        return file.toByteArray();
    }

    private static SchemaElement required(String name) {
        return new SchemaElement(name).setRepetition_type(FieldRepetitionType.REQUIRED);
    }

    private static byte[] int32(int value) {
        return ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(value)
                .array();
    }
}
