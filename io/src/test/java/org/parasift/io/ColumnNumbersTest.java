package org.parasift.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.table.TableReader;

/** Columns are selected by number. Below, a slash is a line feed and an arrow is a tab. */
class ColumnNumbersTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        # label => text => table => labels and texts
        1 => 2 => a,One/b,Two                           => a:One b:Two
        2 => 1 => One;a/Two, three;b                    => a:One b:Two, three
        1 => 2 => a→One, two/b→Three, four              => a:One, two b:Three, four
        1 => 2 => Export//a;One                         => ! a:One
        1 => 2 => sep=;/a;One,two/b;Three,four          => a:One,two b:Three,four
        1 => 2 => a,"One/two"/b,"Three, ""four""\"      => a:One/two b:Three, "four"
        1 => 2 => a,One/b,Two,x/c,Three                 => a:One ! c:Three
        1 => 2 => a,One,x/b,Two/c,Three                 => ! b:Two c:Three
        2 => 1 => <user> One→a/[user] Two→b             => a:<user> One b:[user] Two
        2 => 1 => [user] One→a                          => a:[user] One
        # Quotes in TSV are text, unless all texts have them.
        1 => 2 => a→"One/b→Two"/c→"Three" four          => a:"One b:Two" c:"Three" four
        1 => 2 => a→"One"/b→Two                         => a:"One" b:Two
        1 => 2 => a→"One"/b→"Two"                       => a:One b:Two
        1 => 2 => a→"One/two"/b→Three                   => a:One/two b:Three
        # A row that merely holds the number is data.
        1 => 2 => 2,One/1,Two                           => 2:One 1:Two
        1 => 2 => 2,One                                 => 2:One
        1 => 3 => 3,Title,One/4,Title,Two               => 3:One 4:Two
        2 => 3 => 3,2,One/4,1,Two                       => 2:One 1:Two
        2 => 1 => One,1,2/Two,0,1                       => 1:One 0:Two
        2 => 1 => ,1/Two,0                              => 1: 0:Two
        1 => 2 => 2,One two three/2b,Four               => 2:One two three 2b:Four
        1 => 2 => a,2/b,Two                             => a:2 b:Two
        1 => 2 => a,One/1,2/b,Two                       => a:One 1:2 b:Two
        # A number that names a column keeps that meaning.
        0 => 1 => 0,1/a,One/b,Two                       => a:One b:Two
        1 => 2 => 0,1,2/x,a,One                         => a:One
        0 => 1 => ,0,1/0,a,One/1,b,Two                  => a:One b:Two
        1 => 2 => 1,2,parasift_label/a,One,b            => a:One
        2 => 1 => Export//id,1,2/7,One,a                => a:One
        label => 2020 => label,2020/a,One               => a:One
        1 => text => text,1,2/One,a,b                   => a:One
        # Beside a named text, a number is a position.
        1 => text => mood,text/a,One                    => a:One
        """)
    void rowsAreRead(String label, String text, String table, String expected) throws IOException {
        assertThat(String.join(" ", read(stream(table), label, text)).replace('\n', '/'))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        label => text => a→One, two/b→Three    => give column numbers: --text-column 2 --label-column 1
        label => text => 7,a,One two/8,b,Three => give column numbers: --text-column 3 --label-column N
        label => 2 => a,One/b,Two              => a number for --label-column too
        1 => 3 => a,One/b,Two                  => no column 3 (expected a number from 1 to 2 for --text-column)
        0 => 1 => 0,One/1,Two                  => no column 0 (expected a number from 1 to 2 for --label-column)
        2 => 2 => a,One/b,Two                  => --label-column 2 (expected another column than the text's)
        b => b => a,b/x,One                    => --label-column 'b' (expected another column than the text's)
        1 => 2 => 0,1/a,One                    => no column '2' (expected it among the columns 0, 1;
        """)
    void refusalsNameTheRemedy(String label, String text, String table, String message) {
        assertThatThrownBy(() -> read(stream(table), label, text)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        Category,Headline/a,One/b,Two                               => true
        Ressort,Titel der Meldung/a,One/b,Two/a,Three/b,Four        => true
        v1,v2/a,Talks resume/b,Troops leave                         => true
        类别,标题/a,两国恢复边境谈判/b,军队撤出北部地区             => true
        Stars,Review/5,Good/1,Bad                                   => true
        a,Ok/b,Talks resume/a,Troops leave                          => false
        c,Talks resume in Geneva today/a,One/b,Two/a,Three/b,Four   => false
        3,Ok/1,Talks resume/2,Troops leave                          => false
        a,One/b,Two/c,Three                                         => false
        """)
    void aHeaderIsRecognizedByTheRowsBelowIt(String table, boolean reported) throws IOException {
        List<List<String>> rows = Stream.of(table.split("/", -1))
                .map(row -> List.of(row.split(",", -1)))
                .toList();
        for (InputStream in : List.of(stream(table), new ByteArrayInputStream(TableFiles.xlsx(List.of(rows))))) {
            try (DataReader reader = DataReaders.open(in, options("1", "2"), Optional.empty())) {
                assertThat(reader.notices().lines())
                        .filteredOn(line -> line.contains("looks like a header"))
                        .hasSize(reported ? 1 : 0);
            }
        }
    }

    @Test
    void aHeaderThatIsReadAsDataIsReported() throws IOException {
        try (DataReader reader = DataReaders.open(stream("label,tweet/a,One"), options("1", "2"), Optional.empty())) {
            assertThat(reader.notices().lines()).singleElement().asString().contains("looks like a header");
        }
    }

    @Test
    void sheetsAndParquetAreReadByNumber() throws IOException {
        List<List<String>> rows = List.of(List.of("2", "One"), List.of("1", "Two"));
        List<List<String>> named = List.of(List.of("mood", "tweet"), rows.get(0), rows.get(1));
        for (byte[] file : List.of(TableFiles.xlsx(List.of(rows)), TableFiles.parquet(named))) {
            assertThat(read(new ByteArrayInputStream(file), "1", "2")).containsExactly("2:One", "1:Two");
        }
    }

    @Test
    void aWaitingClientGetsItsFirstRow() throws IOException {
        InputStream open = new FilterInputStream(stream("a→One, two and three/")) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                assertThat(available()).as("the reader would block").isPositive();
                return super.read(into, from, length);
            }
        };
        DataRecord first = new TableReader(open, options("1", "2"), () -> true).next();
        assertThat(Optional.ofNullable(first).map(record -> record.text(Field.TEXT)))
                .hasValue("One, two and three");
    }

    @Test
    void randomTablesAreReadAsTheyWereWritten() throws IOException {
        List<String> words = List.of("talks", "\"we go\"", "so,", "a,b", "50;", "x|y", "1", "2", "text", "end\n");
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            CSVFormat format = CSVFormat.DEFAULT
                    .builder()
                    .setDelimiter(",;\t|".charAt(random.nextInt(4)))
                    .setQuoteMode(random.nextBoolean() ? QuoteMode.MINIMAL : QuoteMode.ALL)
                    .get();
            int width = random.nextInt(2, 15);
            int text = random.nextInt(width);
            int label = (text + 1) % width;
            StringBuilder table = new StringBuilder();
            List<String> expected = new ArrayList<>();
            for (int rows = random.nextInt(5, 50); rows > 0; rows--) {
                List<String> cells = new ArrayList<>(
                        random.ints(width, 0, 5).mapToObj(Integer::toString).toList());
                StringBuilder prose = new StringBuilder("The");
                random.ints(random.nextInt(12), 0, words.size())
                        .forEach(i -> prose.append(' ').append(words.get(i)));
                cells.set(text, prose + ".");
                format.printRecord(table, cells.toArray());
                expected.add(cells.get(label) + ":" + cells.get(text));
            }
            InputStream in = new ByteArrayInputStream(table.toString().getBytes(UTF_8));
            assertThat(read(in, "" + (label + 1), "" + (text + 1)))
                    .as("seed " + seed)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        They met, he said./They left, she said. => They met, he said./They left, she said.
        Talks go on | Post/Troops leave | Post  => Talks go on | Post/Troops leave | Post
        About 1,000 left/Talks resume           => About 1,000 left/Talks resume
        They met,news/They left,sport           => They met/They left
        They met, he said.→a/They left→b        => They met, he said./They left
        """)
    void theFirstColumnIsNotCutAtPunctuation(String table, String texts) throws IOException {
        RecordOptions options =
                new RecordOptions("a", new FieldNames(Map.of(Field.TEXT, "1")), Optional.empty(), false, 1 << 20);
        List<String> found = new ArrayList<>();
        try (DataReader reader = DataReaders.open(stream(table), options, Optional.empty())) {
            for (DataRecord record = reader.next(); record != null; record = reader.next()) {
                found.add(record.text(Field.TEXT));
            }
        }
        assertThat(String.join("/", found)).isEqualTo(texts);
    }

    private static InputStream stream(String table) {
        return new ByteArrayInputStream(
                table.replace('/', '\n').replace('→', '\t').getBytes(UTF_8));
    }

    private static RecordOptions options(String label, String text) {
        FieldNames fields = new FieldNames(Map.of(Field.LABEL, label, Field.TEXT, text));
        return new RecordOptions("a", fields, Optional.empty(), false, 1 << 20);
    }

    /** Returns the label and text of each row, or an exclamation mark if it fails. */
    private static List<String> read(InputStream in, String label, String text) throws IOException {
        List<String> rows = new ArrayList<>();
        try (DataReader reader = DataReaders.open(in, options(label, text), Optional.empty())) {
            for (DataRecord record = reader.next(); record != null; record = reader.next()) {
                rows.add(record.problem().isEmpty() ? record.text(Field.LABEL) + ":" + record.text(Field.TEXT) : "!");
            }
        }
        return rows;
    }
}
