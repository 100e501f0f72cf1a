package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroupFactory;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.hadoop.util.HadoopInputFile;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parquet files whose columns differ, or that are damaged. */
@Tag("slow")
class ParquetCorpusTest {
    @TempDir
    Path folder;

    private void write(String name, String rows) throws Exception {
        Path written = folder.resolve("written");
        Local.SPARK.sql("select * from values " + rows).coalesce(1).write().parquet(written.toString());
        try (Stream<Path> files = Files.list(written)) {
            Path file = files.filter(one -> one.toString().endsWith(".parquet"))
                    .findFirst()
                    .orElseThrow();
            Files.createDirectories(folder.resolve(name).getParent());
            Files.move(file, folder.resolve(name));
        }
        FileUtils.deleteDirectory(written.toFile());
    }

    /** The rows as text, sorted. */
    private List<String> judged(Path in, String... columns) throws Exception {
        Path out = folder.resolve("out " + in.getFileName());
        Local.Run run = Local.spark(in, out, "--lenient");
        assertThat(run.code()).as(run.err()).isZero();
        return Local.SPARK.read().parquet(out.toString()).selectExpr(columns).toJSON().collectAsList().stream()
                .sorted()
                .toList();
    }

    @Test
    void theTextOfEachRowIsChosenAsOnTheCommandLine() throws Exception {
        write(
                "in/1.parquet",
                "('a', null, 'One.', null, 200), ('b', 'Two.', 'No.', null, 200), ('c', null, null, 'Timed out', 422)"
                        + " as t(id, html, markdown, message, code)");
        assertThat(judged(folder.resolve("in"), "id", "text", "status"))
                .containsExactly(
                        "{\"id\":\"a\",\"text\":\"One.\",\"status\":\"ok\"}",
                        "{\"id\":\"b\",\"text\":\"Two.\",\"status\":\"ok\"}",
                        "{\"id\":\"c\",\"status\":\"ok\"}");
        write(
                "errors/1.parquet",
                "('a', 200, null, 'One.'), ('b', 422, 'Timed out', null) as t(id, code, message, `data.content`)");
        assertThat(judged(folder.resolve("errors"), "id", "status"))
                .containsExactly("{\"id\":\"a\",\"status\":\"ok\"}", "{\"id\":\"b\",\"status\":\"error\"}");
    }

    @Test
    void aNullTextPassesOnlyIfItsFileHasTheColumn() throws Exception {
        write("flat/1.parquet", "('a', 'One.'), ('b', null) as t(id, text)");
        write("flat/2.parquet", "('c', '<p>Two.</p>') as t(id, story_html)");
        write("flat/3.parquet", "('d', string(null), 1) as t(id, text, n)");
        write("nested/1.parquet", "('a', named_struct('content', 'One.')), ('b', null) as t(id, data)");
        write("nested/2.parquet", "('c', named_struct('other', 'Two.')) as t(id, data)");
        write("nested/3.parquet", "('d', named_struct('content', 'Three.'), 1), ('f', null, 1) as t(id, data, n)");
        write("nested/4.parquet", "('e', 2) as t(id, n)");
        assertThat(judged(folder.resolve("flat"), "concat_ws(' ', id, status, reason) as r"))
                .containsExactly(
                        "{\"r\":\"a ok\"}",
                        "{\"r\":\"b ok\"}",
                        "{\"r\":\"c error 2.parquet:1: no column 'text' in this file (expected the text, as in other files)\"}",
                        "{\"r\":\"d ok\"}");
        assertThat(judged(folder.resolve("nested"), "concat_ws(' ', id, status) as r"))
                .containsExactly(
                        "{\"r\":\"a ok\"}",
                        "{\"r\":\"b ok\"}",
                        "{\"r\":\"c error\"}",
                        "{\"r\":\"d ok\"}",
                        "{\"r\":\"e error\"}",
                        "{\"r\":\"f ok\"}");
    }

    @Test
    void jsonAndTablesWithoutTheTextFieldFailToo() throws Exception {
        Path json = Files.createDirectory(folder.resolve("json"));
        Files.writeString(json.resolve("1.jsonl"), "{\"id\":\"a\",\"text\":\"One.\"}\n{\"id\":\"b\",\"n\":1}\n");
        Files.writeString(json.resolve("2.jsonl"), "{\"id\":\"c\",\"n\":2}\n");
        Local.Run run = Local.spark(json, folder.resolve("out json"));
        assertThat(run.code()).as(run.err()).isOne();
        assertThat(run.err()).contains("2 failed");
        Path tables = Files.createDirectory(folder.resolve("tables"));
        Files.writeString(tables.resolve("1.csv"), "id,text\na,One.\n");
        Files.writeString(tables.resolve("2.csv"), "id,n\nb,2\n");
        run = Local.spark(tables, folder.resolve("out tables"));
        assertThat(run.code()).as(run.err()).isOne();
        assertThat(run.err()).contains("2.csv");
    }

    @Test
    void rowsOfAnotherTypeAreErrorsWhateverTheOrderOfTheFiles() throws Exception {
        String texts = "('a', 'The talks go on.', 1), ('b', 'Troops crossed the border.', 2) as t(id, text, n)";
        String numbers = "('c', 5L, 3) as t(id, text, n)";
        String words = "('d', 'The talks go on.', 'four'), ('e', 'The talks go on.', null) as t(id, text, n)";
        write("one/1.parquet", texts);
        write("one/2.parquet", numbers);
        write("one/3.parquet", words);
        write("two/3.parquet", texts);
        write("two/2.parquet", numbers);
        write("two/1.parquet", words);
        String[] columns = {"id", "text", "n", "status", "replace(reason, '1.parquet', '3.parquet') as reason"};
        List<String> rows = judged(folder.resolve("one"), columns);
        assertThat(rows)
                .containsExactly(
                        "{\"id\":\"a\",\"text\":\"The talks go on.\",\"n\":1,\"status\":\"ok\"}",
                        "{\"id\":\"b\",\"text\":\"Troops crossed the border.\",\"n\":2,\"status\":\"ok\"}",
                        "{\"id\":\"c\",\"n\":3,\"status\":\"error\",\"reason\":\"2.parquet:1: column 'text' holds a value"
                                + " of type bigint (expected the text)\"}",
                        "{\"id\":\"d\",\"status\":\"error\",\"reason\":\"3.parquet:1: column 'n' holds a value of type"
                                + " string (expected int, as in other files)\"}",
                        "{\"id\":\"e\",\"text\":\"The talks go on.\",\"status\":\"ok\"}");
        assertThat(judged(folder.resolve("two"), columns)).isEqualTo(rows);
    }

    /**
     * As pandas writes a table in pieces: a whole number, or a text, that one piece lacks has another type there. Whole numbers so
     * large that a fraction's type would alter them stay as they are.
     */
    @Test
    void numbersAndNullsFitWhateverTheirType() throws Exception {
        write(
                "in/1.parquet",
                "('a', 'One.', 7L, 'x', 9007199254740993L), ('b', 'Two.', 8L, 'y', 1L) as t(id, text, n, author, key)");
        write(
                "in/2.parquet",
                "('c', 'One.', 1.5D, int(null), 2D), ('d', 'One.', null, null, 2.5D) as t(id, text, n, author, key)");
        assertThat(judged(folder.resolve("in"), "id", "n", "author", "key", "reason"))
                .containsExactly(
                        "{\"id\":\"a\",\"n\":7.0,\"author\":\"x\",\"key\":9007199254740993}",
                        "{\"id\":\"b\",\"n\":8.0,\"author\":\"y\",\"key\":1}",
                        "{\"id\":\"c\",\"n\":1.5,\"key\":2}",
                        "{\"id\":\"d\",\"reason\":\"2.parquet:2: column 'key' holds a value of type double (expected"
                                + " bigint, as in other files)\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '"',
            value = {
                "('a', array(ONE, null, TWO)) as t(id, text) => text",
                "('a', named_struct('value', BOTH, 'language', 'en')) as t(id, text) => text",
                "('a', array(struct('text' type, ONE content), struct('text' type, TWO content))) as t(id, body) => text",
                "(1, named_struct('id', 'a', 'body', BOTH, 'teaser', 'More')) as t(n, article) => article.body",
                "('a', map('en', BOTH, 'de', 'Nein')) as t(id, versions) => versions.en",
                "(binary('a'), binary(BOTH)) as t(id, text) => text",
                "(20240117D, BOTH) as t(id, text) => text"
            })
    void textsAndIdsAreThoseOfTheCommandLine(String rows, String field) throws Exception {
        String one = "The talks between Russia and Ukraine will go on in Istanbul.";
        String two = "Troops crossed the border on Friday, the minister said.";
        write(
                "in/1.parquet",
                rows.replace("BOTH", "'ONE\\nTWO'".replace("ONE", one).replace("TWO", two))
                        .replace("ONE", "'" + one + "'")
                        .replace("TWO", "'" + two + "'"));
        Path out = folder.resolve("out");

        Local.Run spark = Local.spark(folder.resolve("in"), out, "--text-field", field);
        Local.Run local = Local.parasift("classify", folder.resolve("in/1.parquet"), "--text-field", field);

        assertThat(spark.code()).as(spark.err()).isEqualTo(local.code());
        Row row = Local.SPARK.read().parquet(out.toString()).first();
        assertThat(row.<String>getAs("status")).as(spark.err()).isEqualTo("ok");
        assertThat(row.getString(1)).isEqualTo(one + "\n" + two);
        assertThat(local.out().lines().skip(1)).hasSize(2).allMatch(line -> line.startsWith(row.getString(0) + ","));
    }

    /** This is how pandas writes dates. */
    @Test
    void nanosecondTimestampsStayTimestamps() throws Exception {
        MessageType columns = MessageTypeParser.parseMessageType("message row { required binary text (STRING);"
                + " required int64 day (TIMESTAMP(NANOS,true)); optional int64 local (TIMESTAMP(NANOS,false)); }");
        Path file = Files.createDirectory(folder.resolve("in")).resolve("1.parquet");
        try (ParquetWriter<Group> writer = ExampleParquetWriter.builder(new org.apache.hadoop.fs.Path(file.toUri()))
                .withType(columns)
                .build()) {
            SimpleGroupFactory rows = new SimpleGroupFactory(columns);
            writer.write(rows.newGroup()
                    .append("text", "One.")
                    .append("day", 1_766_534_400_000_002_001L)
                    .append("local", -1_000L));
            writer.write(rows.newGroup().append("text", "Two.").append("day", 0L));
        }
        write("in/2.parquet", "('Three.', timestamp_micros(7)) as t(text, day)");
        assertThat(judged(
                        folder.resolve("in"),
                        "unix_micros(day) as day",
                        "typeof(local) as type",
                        "string(local)",
                        "status"))
                .containsExactly(
                        "{\"day\":0,\"type\":\"timestamp_ntz\",\"status\":\"ok\"}",
                        "{\"day\":1766534400000002,\"type\":\"timestamp_ntz\",\"local\":\"1969-12-31 23:59:59.999999\",\"status\":\"ok\"}",
                        "{\"day\":7,\"type\":\"timestamp_ntz\",\"status\":\"ok\"}");
        assertThat(Local.spark(folder.resolve("in"), folder.resolve("again")).err())
                .contains("column 'day': nanosecond timestamps are truncated");
    }

    @Test
    void aDamagedFileIsOneError() throws Exception {
        write("in/1.parquet", "('a', 'One.') as t(id, text)");
        Files.writeString(folder.resolve("in/2.parquet"), "PAR1 cut off");
        Local.Run run = Local.spark(folder.resolve("in"), folder.resolve("out"));
        assertThat(run.err()).contains("done      2 records read, 1 failed (an incomplete Parquet file)");
        assertThat(Local.SPARK
                        .read()
                        .parquet(folder.resolve("out").toString())
                        .select("id", "status")
                        .orderBy("id")
                        .collectAsList()
                        .toString())
                .isEqualTo("[[2,error], [a,ok]]");
    }

    /** The third of three groups of rows cannot be read, on either of both readings. */
    @Test
    void ofAFileThatIsDamagedInsideTheRowsBeforeAreRead() throws Exception {
        write("in/1.parquet", "('a', 'One.') as t(id, text)");
        Path file = folder.resolve("in/2.parquet");
        org.apache.hadoop.fs.Path path = new org.apache.hadoop.fs.Path(file.toUri());
        MessageType columns = MessageTypeParser.parseMessageType("message row { required binary text (STRING); }");
        try (ParquetWriter<Group> writer = ExampleParquetWriter.builder(path)
                .withType(columns)
                .withRowGroupSize(1L) // ends a group at every check
                .withMinRowCountForPageSizeCheck(100)
                .withMaxRowCountForPageSizeCheck(100)
                .build()) {
            for (int i = 0; i < 300; i++) {
                writer.write(
                        new SimpleGroupFactory(columns).newGroup().append("text", "The talks go on, day " + i + "."));
            }
        }
        Files.delete(file.resolveSibling(".2.parquet.crc")); // Hadoop's own check
        long third;
        try (ParquetFileReader reader = ParquetFileReader.open(HadoopInputFile.fromPath(path, new Configuration()))) {
            third = reader.getFooter().getBlocks().get(2).getStartingPos();
        }
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(third);
            bytes.write(new byte[100]);
        }
        for (Object[] options : new Object[][] {{}, {"--learn-templates"}}) {
            Path out = folder.resolve("out" + options.length);
            Local.Run run = Local.spark(Stream.concat(Stream.of(folder.resolve("in"), out), Stream.of(options))
                    .toArray());
            assertThat(run.code()).as(run.err()).isOne();
            assertThat(run.err())
                    .contains(file + ": a damaged Parquet file (200 of 300 rows can be read)")
                    .contains("done      202 records read, 1 failed (a damaged Parquet file)");
            Dataset<Row> rows = Local.SPARK.read().parquet(out.toString());
            assertThat(rows.where("status = 'ok'").select("id").distinct().count())
                    .isEqualTo(201);
            assertThat(rows.where("status = 'error'")
                            .select("id")
                            .collectAsList()
                            .toString())
                    .isEqualTo("[[2]]");
        }
    }
}
