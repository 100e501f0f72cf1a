package org.parasift.io.internal.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.record.DataRecord;

/** In the tables, {@code <a>} is a record with the text a, and {@code !2} is a failure in line 2. */
class JsonSequenceTest {
    private static final int LARGEST = 200;

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            <a><b> <c>␊<d>␊<e><f>␊                                => a b c d e f
            <a>␊<b>␊{␊  'text': 'c'␊}␊[<d>]␊<e>                   => a b c d e
            [[<a>], [], [<b>,]]␊[]␊[<c>]                          => a b c
            [␊// first␊<a>,␊# second␊<b>␊]                        => a b
            [{'articles': [<a>, <b>]}, <c>]                       => a b c
            <a>␊{'text': 'cut␊<b>␊                                => a !2 b
            {'text':␊<a>␊<b>␊                                     => !1 a b
            {'text':␊{'text':␊<a>␊<b>␊                            => !1 !2 a b
            <a>␊[<b>,␊<c>␊<d>␊<e>␊                                => a b c !2 d e
            <a>␊[␊<b>␊<c>␊                                        => a b !2 c
            {'n': 1,␊␊<a>␊<b>␊                                    => !1 a b
            {'text': 'a␊line break'}␊<b>␊                         => !1 !2 b
            {'n': 1,␊  <a>␊  <b>␊                                 => !1 a b
            {'n': 1,␊# note␊<a>␊<b>␊                              => !1 a b
            {'replies': [␊  <a>,␊  oops␊]}␊                       => !1
            {'replies': [␊  {␊  oops␊},␊  <a>␊]}␊                 => !1
            <a>␊[␊ {␊ 'n': x,␊ 'replies': [␊  <b>␊ ]␊ }␊]␊        => a !3
            <a>␊{␊ 'n': x,␊ 'replies': [␊  <b>␊ ]␊}␊              => a !2
            <a>␊[<b>,<c>␊<d>␊                                     => a b c !2 d
            {␊<a>␊<b>␊                                            => !1 a b
            <a>␊{'n': 1,␊'text': 'cut␊<b>␊                        => a !2 !3 b
            <a>␊[INFO] Done␊[1, 2]␊<b>␊                           => a !2 !3 b
            [<a>, null, 7, 'seven', <b>]                          => a !1 !1 !1 b
            [<a>, {'text': '\\x'}, {'text': 'a␉tab'}, <b>]        => a !1 !1 b
            [<a>, {'text': cut}, <b>]␊[<c>]␊                      => a !1 c
            [␊<a>,␊{'text': 'cut,␊<b>␊]                           => a !3
            [␊<a>␊<b>␊]                                           => a !3
            {␊'id': x,␊'replies': [␊<a>␊]␊}␊                      => !1
            """)
    void everyByteBelongsToARecordOrAFailure(String json, String expected) throws IOException {
        for (String text : List.of(expand(json), expand(json).replace("\n", "\r\n"))) {
            for (int piece : List.of(1, Integer.MAX_VALUE)) {
                JsonReader reader = reader(text, piece);
                List<DataRecord> records = records(reader);
                assertThat(summary(records)).isEqualTo(expected);
                StringBuilder again = new StringBuilder();
                records.forEach(record -> again.append(original(record)));
                assertThat(again + reader.rest()).isEqualTo(text);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            <a>␊<LARGE>␊<b>␊                                      => a !2 b
            <a>␊{'text': 'LARGE␊<b>␊                              => a !2 b
            LARGE␊<a>␊                                            => !1 a
            {'text':␊<LARGE>␊<a>␊                                 => !1 !2 a
            <LARGE><a>                                            => !1 a
            {␊'text': 'LARGE',␊'n': 1␊}␊<a>                       => !1 a
            [␊<a>,␊<LARGE>,␊'LARGE',␊<b>␊]                        => a !3 !4 b
            [␊<a>,␊oops␊<LARGE>␊]                                 => a !3
            """)
    void anOversizedRecordFailsAlone(String json, String expected) throws IOException {
        String text = expand(json.replace("LARGE", "x".repeat(3 * LARGEST)));
        for (int piece : List.of(1, Integer.MAX_VALUE)) {
            assertThat(summary(records(reader(text, piece)))).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\t", "\036", "\uFEFF"})
    void aBrokenFirstLineFailsAloneWhateverPrecedesTheRecords(String prefix) throws IOException {
        for (String cut : List.of("{", "{'text':", "{'n': 1,", "{'tags': [", "{'text': 'cut")) {
            String text = expand(cut + "␊" + prefix + "<a>␊" + prefix + "<b>␊");
            for (int piece : List.of(1, Integer.MAX_VALUE)) {
                assertThat(summary(records(reader(text, piece)))).as(text).isEqualTo("!1 a b");
            }
        }
    }

    @Test
    void aLineThatIsCutOffDoesNotMakeTheNextOneOversized() throws IOException {
        String text = "x".repeat(LARGEST - expand("<>").length());
        assertThat(summary(records(reader(expand("{'text':␊<" + text + ">␊"), 1))))
                .isEqualTo("!1 " + text);
    }

    @Test
    void damageToAnArrayIsReportedWithItsPlaceAndCause() throws IOException {
        List<DataRecord> records = records(reader(expand("␊[␊<a>,␊{'n': 1␊  'text': 'b'},␊<c>]"), 1));
        assertThat(records.get(1).problem().orElseThrow().toString())
                .startsWith("broken JSON (at or after line 4, column ")
                .contains("expecting comma")
                .endsWith("; the rest of the file was not read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[<a>", "[␊<a>,␊"})
    void anUnclosedArrayFailsAfterItsRecords(String json) throws IOException {
        List<DataRecord> records = records(reader(expand(json), 1));
        assertThat(summary(records)).startsWith("a !");
        assertThat(records.getLast().problem().orElseThrow().toString()).contains("it may be cut off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<a>␊", "[<a>", "{␊'text': 'a'␊}␊"})
    void aRecordIsReturnedBeforeMoreIsRead(String json) throws IOException {
        InputStream waiting = new ByteArrayInputStream(expand(json).getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                assertThat(available()).as("bytes that have arrived").isPositive();
                return super.read(into, offset, length);
            }
        };
        DataRecord record = Objects.requireNonNull(reader(waiting).next());
        assertThat(record.text(Field.TEXT)).isEqualTo("a");
    }

    private static String expand(String json) {
        return json.replaceAll("<(\\w*)>", "{'text': '$1'}")
                .replace('\'', '"')
                .replace('␊', '\n')
                .replace('␉', '\t');
    }

    private static JsonReader reader(String json, int piece) throws IOException {
        return reader(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(piece, length));
            }

            @Override
            public synchronized int available() {
                return 0;
            }
        });
    }

    private static JsonReader reader(InputStream in) throws IOException {
        FieldNames fields = new FieldNames(Map.of(Field.TEXT, "text", Field.ID, "id"));
        return new JsonReader(in, new RecordOptions("x", fields, Optional.empty(), false, LARGEST), "");
    }

    private static List<DataRecord> records(JsonReader reader) throws IOException {
        List<DataRecord> records = new ArrayList<>();
        for (DataRecord record = reader.next(); record != null; record = reader.next()) {
            records.add(record);
        }
        return records;
    }

    private static String summary(List<DataRecord> records) {
        return String.join(
                " ",
                records.stream()
                        .map(record -> record.problem().isEmpty() ? record.text(Field.TEXT) : "!" + record.line())
                        .toList());
    }

    private static String original(DataRecord record) {
        return new String(record.source().orElseThrow().bytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
