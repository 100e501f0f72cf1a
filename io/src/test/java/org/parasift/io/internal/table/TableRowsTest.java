package org.parasift.io.internal.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.apache.commons.csv.QuoteMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.DelimitedRow;
import org.parasift.io.internal.stream.BulkInput;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;

/** Specifies how tables are split into rows and values. ␊ is a line feed, and ␉ a tab. */
class TableRowsTest {
    private static final int LARGEST = 1 << 20;
    private static final String[] PIECES = {
        "a", "talks", "é", "Київ", " ", "\t", ",", ",", ";", "|", "\"", "\"", "\"\"", "\n", "\r\n", "\r", "\\", "#"
    };

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '^', textBlock = """
        t.csv => id,text␊1, "b,c" ␊2,"e""f"␊3, 5" wide       => 2 b,c | 3 e"f | 4  5" wide
        t.csv => id,text␊1,"C:\\"␊2,"\\"Go\\" C:\\new \\\\"␊3,\\n => 2 C:\\ | 3 "Go" C:\\new \\ | 4 \\n
        t.csv => text,id␊"5\\"␊wide",1␊"C:\\\\",2               => 2 5"␊wide | 4 C:\\
        t.csv => "Trade" in May␊id,text␊1,one                 => 3 one
        t.csv => "Trade in May␊id,text␊1,one                  => 3 one
        t.csv => id,text␊1,one␊2,"Go," he said␊3,three        => 2 one | 3 ends: text after a closing quote
        t.csv => id,text␊1,"one␊2,"two"␊3,three               => 2 ends: text after a closing quote
        t.csv => id,text␊1,"o␊ne"␊2,"two␊3,three              => 2 o␊ne | 4 ends: a quoted value that never ends
        t.tsv => id␉text␊1␉"Stop␊2␉now"                       => 2 "Stop | 3 now"
        t.tsv => id␉text␊1␉"Yes"␊2␉"A ""b"" c"␊3␉"one␊two"    => 2 "Yes" | 3 A "b" c | 4 one␊two
        t.tsv => id␉text␉n␊1␉"A \\"b\\"␊c"␉2                    => 2 A "b"␊c
        t.tsv => id␉text␊1␉"a, b␊c, d"␊2␉"e, f"               => 2 a, b␊c, d | 4 e, f
        t.tsv => id␉text␊1␉"e, f"␊2␉"a␉b, c"                  => 2 e, f | 3 a\tb, c
        t.tsv => id␉text␊1␉"Stop␊2␉a, b"␊3␉"e, f"             => 2 "Stop | 3 a, b" | 4 "e, f"
        t.tsv => id␉text␊1␉"Go," he said␊2␉"e, f"             => 2 "Go," he said | 3 "e, f"
        t.tsv => text␊"Go," he said␊"one␊two"                 => 2 "Go," he said | 3 one␊two
        t.tsv => id␉text␊1␉"5\\""␊2␉plain␊3␉"6\\""             => 2 5" | 3 plain | 4 6"
        t.tsv => text␉id␊"a \\"b\\" in C:\\\\"␉1                => 2 a "b" in C:\\
        t.tsv => id␉text␊1␉"A \\"b\\"␊c"␊2␉d                    => 2 A "b"␊c | 4 d
        t.tsv => id␉text␊1␉"C:\\"␊2␉5"␊3␉"a\\\\b"               => 2 "C:\\" | 3 5" | 4 "a\\\\b"
        t.tsv => id␉text␊1␉"a \\"b\\" in C:\\x"␊2␉"a \\"b\\"" c => 2 "a \\"b\\" in C:\\x" | 3 "a \\"b\\"" c
        t.tsv => text␊"5\\""␊plain␊"\\"b\\""␊"6\\""              => 2 5" | 3 plain | 4 "b" | 5 6"
        t.tsv => "id"␉"text"␊"1"␉"5\\""␊"2"␉"b"                => 2 5" | 3 b
        t.tsv => text␊"a \\""b"" c"␊"C:\\"                      => 2 a \\"b" c | 3 C:\\
        t.tsv => "id"␉"text"␊"1"␉"5\\""␊"2"␉"C:\\"␊"3"␉"6\\"" => 2 5" | 3 C:\\ | 4 6"
        t.tsv => "id"␉"text"␊"1"␉"a \\"b\\" c"␊"2"␉"\\\\host\\"␊"3"␉"d" => 2 a "b" c | 3 \\\\host\\ | 4 d
        t.tsv => "id"␉"text"␊"1"␉"\\"a\\" in C:\\"␊"2"␉"b" => 2 "a" in C:\\ | 3 b
        t.tsv => "text"␉"id"␊"\\\\host\\"␉"5\\""␊"6\\""␉"C:\\" => 2 \\\\host\\ | 3 6"
        t.csv => text␊"5\\""␊plain                             => 2 5" | 3 plain
        t.csv => text␊"Go," he said␊"a ""b""␊c"␊"C:\\"         => 2 "Go," he said | 3 a "b"␊c | 5 C:\\
        t.csv => text␊"We go on␊"Now," he said, "go."␊last    => 2 "We go on | 3 "Now," he said, "go." | 4 last
        t.csv => text␊one␊"cut␊off                            => 2 one | 3 ends: a quoted value that never ends
        t.csv => "text"␊"Go," he said␊"two"                   => 2 ends: text after a closing quote
        t.csv => id|text␊1|"Go," he said␊2|"a|b"␊3|"We go␊4|"Now," he said => 2 "Go," he said | 3 a|b | 4 "We go | 5 "Now," he said
        t.csv => "id"|"text"␊1|"Go," he said␊2|two            => 2 ends: text after a closing quote
        t.csv => text,id␊one,1␊\uFEFF"text",id␊\uFEFF"a,b",2␊\uFEFFc,3␊\uFEFF => 2 one | 4 a,b | 5 c
        t.tsv => text␉id␊one␉1␊\uFEFFtext␉id␊\uFEFF"a␊b"␉2␊\uFEFF => 2 one | 4 a␊b
        """)
    void quotes(String name, String table, String expected) throws IOException {
        byte[] bytes = table.replace('␊', '\n').replace('␉', '\t').getBytes(UTF_8);
        List<String> rows = read(new ByteArrayInputStream(bytes), name, LARGEST);
        assertThat(String.join(" | ", rows).replace('\n', '␊')).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void wellFormedRowsGiveTheirValuesAndBytes(String lineEnd) throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            char separator = ",;|".charAt(seed % 3);
            List<List<String>> rows = IntStream.range(0, 8)
                    .mapToObj(row -> List.of(text(random, 6), text(random, 6), text(random, row == 3 ? 4000 : 6)))
                    .toList();
            StringBuilder table = new StringBuilder();
            CSVFormat format = CSVFormat.RFC4180
                    .builder()
                    .setDelimiter(separator)
                    .setRecordSeparator(lineEnd)
                    .setQuoteMode(random.nextBoolean() ? QuoteMode.ALL : QuoteMode.MINIMAL)
                    .get();
            try (CSVPrinter printer = format.print(table)) {
                printer.printRecords(rows);
            }
            byte[] bytes = table.toString().getBytes(UTF_8);
            RowParser parser = new CsvParser(
                    new ByteWindow(pieces(bytes, random), Optional.empty()), separator, 3, false, LARGEST);
            StringBuilder source = new StringBuilder();
            for (List<String> values : rows) {
                DelimitedRow row = Objects.requireNonNull(parser.next(1));
                assertThat(row.texts()).as("seed %d", seed).isEqualTo(values);
                source.append(row.source());
            }
            assertThat(parser.next(1)).isNull();
            assertThat(source.toString().getBytes(ISO_8859_1)).isEqualTo(bytes);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id,text", "id;text", "id\ttext", "\"id\"\t\"text\"", "text"})
    void arbitraryTextIsReadAlikeInAnyPieces(String header) throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] bytes = (header + "\n" + text(random, 40)).getBytes(UTF_8);
            int largest = seed % 2 == 0 ? LARGEST : 12;
            assertThat(read(pieces(bytes, random), "t.csv", largest))
                    .as("seed %d", seed)
                    .isEqualTo(read(new ByteArrayInputStream(bytes), "t.csv", largest));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id,text\n1,\"one\"\n", "id,text\r\n1,one\r\n", "id\ttext\n1\tone\n"})
    void aRowIsReturnedBeforeTheNextOneArrives(String start) throws IOException {
        InputStream silent = new BulkInput() {
            @Override
            public int read(byte[] into, int from, int length) {
                throw new AssertionError("waited for another row");
            }
        };
        InputStream pipe = new SequenceInputStream(new ByteArrayInputStream(start.getBytes(UTF_8)), silent);
        TableReader reader = new TableReader(pipe, options("t", LARGEST), () -> true);
        assertThat(Objects.requireNonNull(reader.next()).text(Field.TEXT)).isEqualTo("one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"t.csv", "t.tsv"})
    void aLineOfAListThatKeepsItsQuotesCausesAWarning(String name) throws IOException {
        byte[] bytes = "text\n\"One, two\"\n\"Go,\" he said.\nHe said \"go\".\n".getBytes(UTF_8);
        TableReader reader = new TableReader(new ByteArrayInputStream(bytes), options(name, LARGEST));
        assertThat(read(reader)).containsExactly("2 One, two", "3 \"Go,\" he said.", "4 He said \"go\".");
        assertThat(reader.notices().lines()).containsExactly(name + ":3: unescaped quotation marks were kept as text");
    }

    @ParameterizedTest
    @ValueSource(strings = {",", "\t"})
    void aRowWithTooManyValuesFailsAlone(String separator) throws IOException {
        String table = "id,text\n1,one" + ",".repeat(500_000) + "last\r\n2,two\n";
        assertThat(read(new ByteArrayInputStream(table.replace(",", separator).getBytes(UTF_8)), "t.csv", LARGEST))
                .containsExactly("2 fails: more than 100000 columns (expected 2, as in the header)", "3 two");
    }

    @Test
    void quotedSeparatorsAreNotColumns() throws IOException {
        String text = "a,".repeat(300_000);
        byte[] bytes = ("id,text\n1,\"" + text + "\"\"\"\n2,two").getBytes(UTF_8);
        assertThat(read(new ByteArrayInputStream(bytes), "t.csv", LARGEST)).containsExactly("2 " + text + '"', "3 two");
    }

    @Test
    void aWideHeaderIsReadUpToTheLimit() throws IOException {
        String names = IntStream.range(1, RowParser.MAX_COLUMNS)
                .mapToObj(i -> ",c" + i)
                .collect(Collectors.joining());
        byte[] widest = ("text" + names + "\none" + names).getBytes(UTF_8);
        assertThat(read(new ByteArrayInputStream(widest), "t.csv", LARGEST)).containsExactly("2 one");
        assertThatThrownBy(() -> read(new ByteArrayInputStream(("id,text" + names).getBytes(UTF_8)), "t.csv", LARGEST))
                .hasMessageStartingWith("more than 100000 columns");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void runsOfBlankLinesKeepTheLineNumbers(String lineEnd) throws IOException {
        String gap = lineEnd.repeat(1000);
        for (String table : List.of(gap + "id,text" + gap + "1,one" + gap, gap + "id\ttext" + gap + "1\tone" + gap)) {
            assertThat(read(pieces(table.getBytes(UTF_8), new SplittableRandom(1)), "t.csv", LARGEST))
                    .containsExactly("2001 one");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"text\" \"label\"\n\"1\" \"a b\" \"c\"\n",
                "\"text\" \"n\"\r\n\"a b\" 2\r\n",
                "\"text\"\n\"1\" \"a\"\n"
            })
    void spacesAreNamedAsTheSeparator(String table) {
        assertThatThrownBy(() -> read(new ByteArrayInputStream(table.getBytes(UTF_8)), "t.txt", LARGEST))
                .hasMessageContaining("separated by spaces");
    }

    @Test
    void anUnclosedQuoteIsNotHeldInMemory() throws IOException {
        byte[] bytes = ("id,text\n1,\"open\n" + "2,two\n".repeat(1 << 19)).getBytes(UTF_8);
        ByteWindow window = new ByteWindow(new ByteArrayInputStream(bytes), Optional.empty());
        assertThat(read(new TableReader(window, options("t.csv", 1000), () -> false)))
                .containsExactly("2 ends: a quoted value that never ends");
        assertThat(window.bytes().length).isLessThan(bytes.length / 4);
    }

    @Test
    void aMalformedByteAfterEscapedQuotesIsReportedAtItsFileOffset() throws IOException {
        byte[] bytes = "id,text\na,\"\"\"b\"\" \0\"\n".getBytes(UTF_8);
        assertThat(read(new ByteArrayInputStream(bytes), "t.csv", LARGEST))
                .containsExactly("2 fails: NUL at byte 17 (expected text)");
    }

    private static List<String> read(InputStream in, String name, int largest) throws IOException {
        return read(new TableReader(in, options(name, largest)));
    }

    /** Returns the line of each row with its text or error. */
    private static List<String> read(TableReader reader) throws IOException {
        List<String> rows = new ArrayList<>();
        try {
            for (DataRecord row = reader.next(); row != null; row = reader.next()) {
                rows.add(row.line() + " "
                        + (row.problem().isEmpty()
                                ? row.text(Field.TEXT)
                                : "fails: " + row.problem().get()));
            }
        } catch (MalformedDataException e) {
            rows.add(e.line() + " ends: " + String.valueOf(e.getMessage()).replaceFirst(" \\(expected.*", ""));
        }
        return rows;
    }

    private static RecordOptions options(String name, int largest) {
        return new RecordOptions(name, new FieldNames(Map.of(Field.TEXT, "text")), Optional.empty(), false, largest);
    }

    private static String text(SplittableRandom random, int most) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(most), 0, PIECES.length).forEach(piece -> text.append(PIECES[piece]));
        return text.toString();
    }

    /** Returns the bytes as a slow pipe gives them. */
    private static InputStream pieces(byte[] bytes, SplittableRandom random) {
        return new FilterInputStream(new ByteArrayInputStream(bytes)) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return super.read(into, offset, Math.min(length, random.nextInt(1, 30)));
            }

            @Override
            public int available() {
                return 0;
            }
        };
    }
}
