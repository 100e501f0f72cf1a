package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.testing.ZstdAssumption.assumeZstd;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.document.FieldValues;
import org.parasift.io.internal.stream.Charsets;

class ArticleIOTest {
    private static final Path TABLES = Path.of("src/test/resources/tables");
    private final ArticleCleaner cleaner =
            ArticleCleaner.builtIn().keep("talks").drop("advert");
    private final List<String> failures = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"v1.parquet", "v2.parquet"})
    void parquetKeepsItsValues(String name) throws IOException {
        assertThat(clean(Files.readAllBytes(TABLES.resolve(name)), OutputFormat.JSONL))
                .contains(
                        "{\"id\": 1234567890123456789, \"text\": \"Talks in Malmö.\\n\"",
                        "\"time\": \"2031-03-01T12:00:00.123456Z\", \"day\": \"2031-03-01\", \"tags\": [\"a\",\"b\"]",
                        "{\"score\":0.1,\"paid\":true}, \"price\": 1.50",
                        "{\"id\": 2, \"text\": \"\", \"time\": null");
    }

    @Test
    void parquetNumbersAreShortPlainDecimals() throws IOException {
        byte[] file = Files.readAllBytes(TABLES.resolve("numbers.parquet"));
        assertThat(clean(file, OutputFormat.CSV)).isEqualTo("""
                id,text,score,rates,fee
                20240117,Talks,0.0001,[0.0000001],0.00000000
                2.0E23,Talks,2.3,"[0,12500000.5]",1.00000000
                """);
        assertThat(clean(file, OutputFormat.JSONL)).contains("{\"id\": 20240117, ", "{\"id\": \"20240117\", ");
    }

    @Test
    void numbersInAPandasTableKeepTheirDigits() throws IOException {
        String table = "{'id':{'0':20240117.0,'1':0.00001},'text':{'0':'Talks','1':'Talks'},'n':{'0':NaN,'1':1.50}}";
        assertThat(clean(table.replace('\'', '"').getBytes(StandardCharsets.UTF_8), OutputFormat.CSV))
                .isEqualTo("id,text,n\n20240117.0,Talks,NaN\n0.00001,Talks,1.50\n");
    }

    @Test
    void parquetBlocksHalfFloatsAndIntervalsAreDecoded() throws IOException {
        assertThat(clean(Files.readAllBytes(TABLES.resolve("blocks.parquet")), OutputFormat.CSV))
                .isEqualTo("body,half\n\"Talks\n\",0.625\n,-0.00000005960464477539063\n,Infinity\n");
        assertThat(clean(Files.readAllBytes(TABLES.resolve("interval.parquet")), OutputFormat.CSV))
                .isEqualTo("text,age\nTalks,P14M2DT3.5S\n");
    }

    @Test
    void arrowDurationsKeepTheirUnit() throws IOException {
        assertThat(clean(Files.readAllBytes(TABLES.resolve("durations.parquet")), OutputFormat.CSV)
                        .lines())
                .satisfiesExactly(
                        header -> assertThat(header).endsWith(",age,seconds,laps,n"),
                        row -> assertThat(row).endsWith(",PT26H3M0.5S,PT26H3M,\"[\"\"PT1.5S\"\"]\",1"),
                        row -> assertThat(row).endsWith(",'-PT1H30M,'-PT1H30M,[],2"),
                        row -> assertThat(row).endsWith(",,,,3"));
    }

    @Test
    void aParquetPageMayDeclareALargeZstdWindow() throws IOException {
        assertThat(clean(Files.readAllBytes(TABLES.resolve("zstd-window.parquet")), OutputFormat.CSV))
                .contains("Talks. ".repeat(99_999));
    }

    @ParameterizedTest
    @ValueSource(strings = {"§", "¦", "þ", "†", "…"})
    void aDeclaredSeparatorBeyondAsciiIsKept(String separator) throws IOException {
        String table = "id;text\n1;Talks resumed.\n".replace(";", separator);
        byte[] file = ("sep=" + separator + "\n" + table).getBytes(Charsets.WINDOWS_1252);
        StringBuilder out = new StringBuilder();
        try (Documents documents = ArticleIO.open(new ByteArrayInputStream(file), "in.csv", ReadOptions.DEFAULT)) {
            ArticleIO.writeCleaned(
                    documents, cleaner, OutputFormat.CSV, out, failure -> failures.add(failure.reason()));
        }
        assertThat(out).hasToString(table);
        assertThat(failures).isEmpty();
    }

    @Test
    void everySheetWithTextIsRead() throws IOException {
        assertThat(clean(Files.readAllBytes(TABLES.resolve("sheets.xlsx")), OutputFormat.CSV))
                .isEqualTo("id,text,day\n007,\"Talks in Malmö.\n\",2031-03-01\n8,,\n9.5,More talks.,\n");
    }

    @Test
    void binaryTablesObeyTheExpansionLimit() throws IOException {
        ByteArrayOutputStream workbook = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(workbook)) {
            zip.putNextEntry(new ZipEntry("xl/sharedStrings.xml"));
            zip.write(new byte[20_000_000]);
        }
        clean(workbook.toByteArray(), OutputFormat.TEXT);
        clean(Files.readAllBytes(TABLES.resolve("large.parquet")), OutputFormat.TEXT);
        assertThat(failures).hasSize(2).allMatch(reason -> reason.contains("ReadOptions.withLargestRatio"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1.parquet", "sheets.xlsx"})
    void aTruncatedTableIsAFailedRecord(String name) throws IOException {
        clean(Arrays.copyOf(Files.readAllBytes(TABLES.resolve(name)), 2000), OutputFormat.TEXT);
        assertThat(failures).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"100, title, no field 'text'", "102, text, the text within 100 levels", "999, text, deeply nested"})
    void theDepthLimitOfJsonIsNamed(int depth, String field, String reason) throws IOException {
        String json = "{\"a\":".repeat(depth - 1) + "{\"" + field + "\":\"Talks\"" + "}".repeat(depth);
        clean(json.getBytes(StandardCharsets.UTF_8), OutputFormat.TEXT);
        assertThat(failures).singleElement().asString().contains(reason);
    }

    @Test
    void skippableZstdFramesAreSkipped() throws IOException {
        assumeZstd();
        byte[] skippable = {0x5E, 0x2A, 0x4D, 0x18, 2, 0, 0, 0, 7, 7};
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (String line : List.of("Talks began.\n", "Talks ended.\n")) {
            file.write(skippable);
            try (OutputStream frame = new ZstdOutputStream(file)) {
                frame.write(line.getBytes(StandardCharsets.UTF_8));
            }
        }
        file.write(skippable);
        assertThat(clean(file.toByteArray(), OutputFormat.TEXT)).isEqualTo("Talks began.\nTalks ended.\n");
    }

    @Test
    void anEmbeddedPostDoesNotFuseLines() {
        assertThat(FieldValues.article("One.\n\nTwo.\n<blockquote><p>A\npost</p></blockquote>")
                        .text())
                .isEqualTo("One.\n\nTwo.\n\nA post\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hidden id='S:0'", "hidden='until-found'", "style='backface-visibility:hidden'"})
    void visibleTextIsExtracted(String attributes) {
        assertThat(ArticleIO.fromHtml("<p hidden>No</p><div " + attributes + ">Story</div>")
                        .article()
                        .text())
                .isEqualTo("Story\n");
    }

    @Test
    void predictionsAreWritten() throws IOException {
        StringBuilder out = new StringBuilder();
        try (Documents documents = ArticleIO.open(TABLES.resolve("v2.parquet"))) {
            ArticleIO.writePredictions(documents, cleaner, PredictionFormat.LABELS, out);
        }
        assertThat(out).hasToString("on-topic\nspam\nERROR\n");
    }

    private String clean(byte[] file, OutputFormat format) throws IOException {
        StringBuilder out = new StringBuilder();
        try (Documents documents =
                ArticleIO.open(new ByteArrayInputStream(file), "in", ReadOptions.DEFAULT.withEmptyRows(true))) {
            ArticleIO.writeCleaned(documents, cleaner, format, out, failure -> failures.add(failure.reason()));
        }
        return out.toString();
    }
}
