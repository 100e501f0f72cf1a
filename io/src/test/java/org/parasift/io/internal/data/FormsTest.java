package org.parasift.io.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.objects.JsonReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.table.TableReader;

/** Random records, written in a random ordinary form, are the same records when they are read. */
class FormsTest {
    private static final int CASE_FACTOR = Integer.getInteger("parasift.caseFactor", 1);

    private static final List<String> WORDS = List.of(
            "talks",
            "Iran",
            "\"we go\"",
            "\"Yes,\"",
            "50 %;",
            "caf\u00E9",
            "na\u00EFve",
            "it\u2019s",
            "a,b",
            "x|y",
            "{1}",
            "\\",
            "100\u20AC",
            "\u201Cquoted\u201D",
            "- ",
            "[2]",
            "sep=;",
            "text",
            "#1",
            "'s");

    private record Row(String id, String text) {}

    static List<Integer> seeds() {
        List<Integer> seeds = new ArrayList<>();
        for (int seed = 0; seed < 30 * CASE_FACTOR; seed++) {
            seeds.add(seed);
        }
        return seeds;
    }

    private static List<Row> rows(Random random, boolean lines) {
        List<Row> rows = new ArrayList<>();
        for (int i = random.nextInt(1, 12); i > 0; i--) {
            List<String> words = new ArrayList<>();
            for (int w = random.nextInt(1, 15); w > 0; w--) {
                words.add(WORDS.get(random.nextInt(WORDS.size())) + (lines && random.nextInt(9) == 0 ? "\n" : ""));
            }
            rows.add(new Row("r" + i, "T " + String.join(" ", words).strip()));
        }
        return rows;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void tablesAreReadAsTheyWereWritten(int seed) throws IOException {
        Random random = new Random(seed);
        char separator = ",;\t|".charAt(random.nextInt(4));
        List<Row> rows = rows(random, true);
        QuoteMode quotes = random.nextBoolean() ? QuoteMode.MINIMAL : QuoteMode.ALL;
        String lineEnd = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
        List<String> names = new ArrayList<>(List.of("id", "text", "note"));
        Collections.shuffle(names, random);
        boolean index = random.nextBoolean();
        StringBuilder table = new StringBuilder();
        table.append(random.nextInt(5) == 0 ? "sep=" + separator + lineEnd : "");
        table.append(random.nextInt(5) == 0 ? "Export of Monday" + lineEnd + lineEnd : "");
        CSVFormat format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setQuoteMode(quotes)
                .setRecordSeparator(lineEnd)
                .get();
        List<String> header = new ArrayList<>(names);
        if (random.nextBoolean()) {
            header.replaceAll(name -> name.toUpperCase(java.util.Locale.ROOT) + " ");
        }
        header.addAll(0, index ? List.of("") : List.of());
        format.printRecord(table, header.toArray());
        for (Row row : rows) {
            List<String> values = new ArrayList<>(index ? List.of("7") : List.of());
            names.forEach(name -> values.add(name.equals("id") ? row.id() : name.equals("text") ? row.text() : ""));
            format.printRecord(table, values.toArray());
            if (random.nextInt(6) == 0) {
                table.append(lineEnd);
            }
        }
        byte[] bytes = encoded(table.toString(), random);
        assertThat(read(new TableReader(pieces(bytes, random), options())))
                .as(table.toString())
                .isEqualTo(rows);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void tabsWithoutQuotingAreReadAsTheyStand(int seed) throws IOException {
        Random random = new Random(seed);
        List<Row> rows = rows(random, false);
        StringBuilder table = new StringBuilder("id\ttext\n");
        for (int i = 0; i < rows.size(); i++) {
            // A quotation mark at the beginning, closed there, later, or never.
            String opened = random.nextBoolean()
                    ? rows.get(i).text()
                    : "\"" + rows.get(i).text().substring(2);
            rows.set(i, new Row(rows.get(i).id(), opened));
            table.append(rows.get(i).id()).append('\t').append(opened).append('\n');
        }
        byte[] bytes = encoded(table.toString(), random);
        assertThat(read(new TableReader(pieces(bytes, random), options())))
                .as(table.toString())
                .isEqualTo(rows);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void jsonIsReadAsItWasWritten(int seed) throws IOException {
        Random random = new Random(seed);
        List<Row> rows = rows(random, true);
        boolean array = random.nextBoolean();
        boolean indented = random.nextBoolean();
        String name = List.of("text", "body", "maintext", "Text").get(random.nextInt(4));
        String newLine = indented ? "\n  " : "";
        List<String> objects = new ArrayList<>();
        for (Row row : rows) {
            String text = "\"" + name + "\": " + JsonObject.quote(row.text());
            String id = "\"id\": \"" + row.id() + "\"";
            String odd = "\"n\": [1, {\"text\": NaN}, \"}\"]";
            List<String> members = new ArrayList<>(List.of(text, id, odd));
            Collections.shuffle(members, random);
            objects.add("{" + newLine + String.join(", " + newLine, members) + newLine.replace("  ", "") + "}");
        }
        String between = array ? (indented || random.nextBoolean() ? ",\n" : ", ") : "\n";
        String json = (array ? "[" : "") + String.join(between, objects) + (array ? "]" : "") + "\n";
        byte[] bytes = encoded(json, random);
        JsonReader reader = new JsonReader(pieces(bytes, random), options(), "");
        StringBuilder again = new StringBuilder();
        List<Row> read = new ArrayList<>();
        for (DataRecord record = reader.next(); record != null; record = reader.next()) {
            assertThat(record.problem()).as(json).isEmpty();
            read.add(new Row(record.text(Field.ID), record.text(Field.TEXT)));
            again.append(record.json().orElseThrow().excerpt().text());
        }
        assertThat(read).as(json).isEqualTo(rows);
        assertThat(again.append(reader.rest()).toString().replace("\uFEFF", "")).isEqualTo(json);
    }

    private static List<Row> read(TableReader reader) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (DataRecord record = reader.next(); record != null; record = reader.next()) {
            assertThat(record.problem())
                    .as("line " + record.line() + " " + rows)
                    .isEmpty();
            rows.add(new Row(
                    record.text(Field.ID),
                    record.text(Field.TEXT).replace("\r\n", "\n").replace('\r', '\n')));
        }
        return rows;
    }

    private static RecordOptions options() {
        Map<Field, String> names = new EnumMap<>(Field.class);
        names.put(Field.TEXT, "text");
        names.put(Field.ID, "id");
        return new RecordOptions("x", new FieldNames(names), Optional.empty(), false, 1 << 20);
    }

    private static byte[] encoded(String text, Random random) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Charset set = List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)
                .get(random.nextInt(3));
        boolean mark = !set.equals(StandardCharsets.UTF_8) || random.nextBoolean();
        bytes.writeBytes(((mark ? "\uFEFF" : "") + text).getBytes(set));
        return bytes.toByteArray();
    }

    /** The bytes as a slow pipe gives them. */
    private static InputStream pieces(byte[] bytes, Random random) {
        return new FilterInputStream(new ByteArrayInputStream(bytes)) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return super.read(into, offset, Math.min(length, random.nextInt(1, 60)));
            }

            @Override
            public int available() {
                return 0;
            }
        };
    }
}
