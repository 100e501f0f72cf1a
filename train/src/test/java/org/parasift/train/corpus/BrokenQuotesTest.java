package org.parasift.train.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lenient reading skips a row with a broken quote, and no other. */
class BrokenQuotesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a,one␊b,"two␊c,three␊d,four␊                 | 3 | 2 one; 4 three; 5 four
        a,one␊b,"two, or so␊c,"three, too"␊d,four␊   | 3 | 2 one; 4 three, too; 5 four
        a,one␊b,"two"x,y␊c,three␊                    | 3 | 2 one; 4 three
        a,one␊"b,two␊c,three                         | 3 | 2 one; 4 three
        a,one␊b,"two                                 | 3 | 2 one
        a,"one␊b,two␊                                | 2 | 3 two
        a,one␊"b␊c,d","two␊e,three␊                  | 3 | 2 one; 5 three
        """)
    void theRowIsReportedAndTheNextLinesAreRead(String rows, int line, String kept) throws IOException {
        for (String lineEnd : List.of("\n", "\r\n", "\r")) {
            String table = ("label,text␊" + rows).replace("␊", lineEnd);
            Corpus corpus = read(table, true);
            assertThat(corpus.examples())
                    .map(row -> row.line() + " " + row.text())
                    .containsExactly(kept.split("; ", -1));
            assertThat(corpus.notices().lines()).singleElement().asString().contains("t.csv:" + line, "quote");
            assertThatThrownBy(() -> read(table, false)).hasMessageStartingWith("t.csv:" + line + ": ");
        }
    }

    @Test
    void everyRowOfALongFileIsReadOrCounted() throws IOException {
        Corpus corpus = read("label,text\n" + "a,one\nb,\"two, or so\nc,\"three, too\"\n".repeat(10_000), true);
        assertThat(corpus.examples()).hasSize(20_000);
        assertThat(corpus.notices().skipped().values()).containsExactly(10_000L);
    }

    @Test
    void aParagraphTakesOnlyItsArticleWithIt() throws IOException {
        Corpus corpus = read("""
                article,paragraph,label,text
                x,0,a,one
                x,1,b,two
                y,0,a,"three
                y,1,b,four
                z,0,a,five
                z,1,b,six
                """, true);
        assertThat(corpus.examples()).map(Example::text).containsExactly("one", "two", "five", "six");
    }

    private static Corpus read(String table, boolean lenient) throws IOException {
        return CorpusReader.read(table.getBytes(UTF_8), "t.csv", CsvColumns.USUAL, lenient);
    }
}
