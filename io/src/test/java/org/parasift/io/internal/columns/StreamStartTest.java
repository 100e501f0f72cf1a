package org.parasift.io.internal.columns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.stream.LookAhead;

class StreamStartTest {
    /** A ¦ is where the writer pauses. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | id,text␊¦1,Talks resume␊¦2,Troops leave␊ | id,text␊1,Talks resume␊
            true  | id,text␊1,Talks␊2,Troops␊¦3,Rain␊        | id,text␊1,Talks␊2,Troops␊
            false | 1,Talks resume␊¦2,Troops leave␊          | 1,Talks resume␊
            true  | {"text": ¦"Talks"}␊¦{"text": "Troops"}␊  | {"text": "Talks"}␊
            true  | {"text": "Talks"}¦{"text": "Troops"}     | {"text": "Talks"}
            """)
    void onlyTheFirstRecordIsAwaited(boolean mayHaveHeader, String written, String held) throws IOException {
        InputStream pipe = new SequenceInputStream(Collections.enumeration(Stream.of(written.split("¦", -1))
                .map(part -> new ByteArrayInputStream(bytes(part)))
                .toList()));
        try (LookAhead in = StreamStart.of(pipe, mayHaveHeader)) {
            assertThat(in.head()).isEqualTo(bytes(held));
            assertThat(in.readAllBytes()).isEqualTo(bytes(written.replace("¦", "")));
        }
    }

    private static byte[] bytes(String text) {
        return text.replace('␊', '\n').getBytes(StandardCharsets.UTF_8);
    }
}
