package org.parasift.train.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broken quote is an error even in lenient reading, which would otherwise drop the rows after it. */
class BrokenQuotesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a,one␊b,"two␊c,three␊d,four␊                 | 3
        a,one␊b,"two, or so␊c,"three, too"␊d,four␊   | 3
        a,one␊b,"two"x,y␊c,three␊                    | 3
        a,one␊"b,two␊c,three                         | 3
        a,one␊b,"two                                 | 3
        a,"one␊b,two␊                                | 2
        a,one␊"b␊c,d","two␊e,three␊                  | 3
        """)
    void theRowIsReported(String rows, int line) {
        for (String lineEnd : List.of("\n", "\r\n", "\r")) {
            byte[] table = ("label,text␊" + rows).replace("␊", lineEnd).getBytes(UTF_8);
            for (boolean lenient : List.of(false, true)) {
                assertThatThrownBy(() -> CorpusReader.read(
                                new ByteArrayInputStream(table),
                                "t.csv",
                                CorpusOptions.of(CsvColumns.USUAL).withLenient(lenient)))
                        .hasMessageStartingWith("t.csv:" + line + ": ")
                        .hasMessageContaining("quote");
            }
        }
    }
}
