package org.parasift.io;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.parasift.io.internal.binary.RowSource;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.write.JsonRecords;

/** Runs the reader that {@code docs/internals/extending.md} shows. */
class NewFormatTest {
    private static final class ColonRows implements RowSource {
        private final BufferedReader lines;
        private long number;

        ColonRows(BufferedReader lines) {
            this.lines = lines;
        }

        @Override
        public @Nullable Row next() throws IOException {
            String line = lines.readLine();
            return line == null
                    ? null
                    : new Row(
                            "",
                            ++number,
                            Stream.of(line.split(" :: ", -1))
                                    .<JsonNode>map(TextNode::valueOf)
                                    .toList());
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }

    @Test
    void theFieldsAreChosenAndAllPassThrough() throws IOException {
        try (DataReader reader = open("Export of March\nUUID :: outlet :: body\n7 :: Andes Wire :: The envoys met.")) {
            DataRecord record = requireNonNull(reader.next());
            assertThat(record.text(Field.ID)).isEqualTo("7");
            assertThat(record.text(Field.TEXT)).isEqualTo("The envoys met.");
            assertThat(JsonRecords.of(record.row().orElseThrow()))
                    .isEqualTo("{\"UUID\": \"7\", \"outlet\": \"Andes Wire\", \"body\": \"The envoys met.\"}");
            assertThat(reader.next()).isNull();
        }
    }

    @Test
    void paragraphRowsAreRecognized() throws IOException {
        try (DataReader reader = open("article :: paragraph :: text\na :: 0 :: Talks\na :: 1 :: They met.")) {
            assertThat(requireNonNull(reader.next()).text(Field.ARTICLE)).isEqualTo("a");
            assertThat(reader.inArticles()).isTrue();
        }
    }

    private static DataReader open(String table) throws IOException {
        return DataReaders.open(
                new ColonRows(new BufferedReader(Reader.of(table))), ReadSettings.DEFAULT.ofRecords("a.rows", false));
    }
}
