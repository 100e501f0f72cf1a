package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.document.Document;
import org.parasift.io.document.ReadOptions;

class XlsxTest {
    private static final String HEADER = "<row><c t='inlineStr'><is><t>text</t></is></c></row>";
    private static final String STYLES = """
            <styleSheet><numFmts><numFmt numFmtId='164' formatCode='[$-409]h:mm\\ AM/PM'/>
            <numFmt numFmtId='165' formatCode='0.0 "days"'/><numFmt numFmtId='166' formatCode='[h]:mm'/>
            <numFmt numFmtId='167' formatCode='General'/></numFmts>
            <cellStyleXfs><xf numFmtId='14'/></cellStyleXfs>
            <cellXfs><xf numFmtId='0'/><xf numFmtId='31'/><xf numFmtId='164'/><xf numFmtId='165'/><xf numFmtId='166'/>
            <xf numFmtId='167'/></cellXfs></styleSheet>""";

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        <c><v>47974</v></c>                                                | 47974            |
        <c><v>2.2999999999999998</v></c>                                   | 2.3              |
        <c><v>-7.0000000000000007E-2</v></c>                               | -0.07            |
        <c><v>9.9999999999999995E-8</v></c>                                | 0.0000001        |
        <c><v>2.0240117E7</v></c>                                          | 20240117         |
        <c><v>1.5E+18</v></c>                                              | 1500000000000000000 |
        <c><v>1234567890123456789</v></c>                                  | 1234567890123456789 |
        <c><v>1E+300</v></c>                                               | 1.0E300          |
        <c s='1'><v>47974</v></c>                                          | 2031-05-06       |
        <c s='1'><v>46512.5</v></c>                                        | 2031-05-06T12:00 | <workbookPr date1904='1'/>
        <c s='1'><v>59</v></c>                                             | 1900-02-28       |
        <c s='2'><v>0.60416666666666663</v></c>                            | 14:30            |
        <c s='3'><v>1.5</v></c>                                            | 1.5              |
        <c s='4'><v>1.5</v></c>                                            | PT36H            |
        <c s='5'><v>1.5</v></c>                                            | 1.5              |
        <c t='d'><v>2031-05-06T00:00:00</v></c>                            | 2031-05-06       |
        <c t='b'><v>1</v></c>                                              | true             |
        <c t='e'><f>1/0</f><v>#DIV/0!</v></c>                              | #DIV/0!          |
        <c t='str'><f>B1</f><v>a_x0009_b_x005F_x0009_</v></c>              | a\tb_x0009_      |
        <c><f>B1</f><v>0</v></c>                                           | 0                |
        <c t='inlineStr'><is><r><t>東</t></r><r><t>京</t></r><rPh><t>とう</t></rPh></is></c> | 東京 |
        """)
    void cellsKeepTheirValues(String cell, String value, String settings) throws IOException {
        assertThat(read(cell, settings == null ? "" : settings)).containsExactly("in:1 " + value);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"<v/>", "<v>0</v>"})
    void anUncalculatedFormulaIsReadAsTextAndReported(String result) throws IOException {
        assertThat(read("<c r='A2'><f>== Talks ===</f>" + result + "</c>", "<calcPr fullCalcOnLoad='1'/>"))
                .containsExactly("in:1 === Talks ===");
        assertThat(warnings).singleElement().asString().startsWith("in.xlsx:S1:A2: a formula without");
    }

    @ParameterizedTest
    @CsvSource({"hidden", "veryHidden"})
    void aHiddenSheetIsSkippedAndReported(String state) throws IOException {
        String sameRows = "<sheet name='Notes' state='" + state + "' r:id='r1'/>";
        assertThat(read("<c><v>7</v></c>", sameRows)).containsExactly("in:1 7");
        assertThat(warnings).singleElement().asString().startsWith("in.xlsx:Notes: a hidden sheet, skipped");
    }

    @Test
    void sheetsHaveTheirOwnLayoutAndKeepTheirOrder() throws IOException {
        assertThat(sheets(
                        "article,paragraph,text/a,0,One.",
                        "article,paragraph,text/a,1,Two.",
                        "id,text/b,Three./c,",
                        "text,article,paragraph/Four.,d,1"))
                .containsExactly(
                        "a One. + Two.",
                        "b Three.",
                        "in.xlsx:S3:3: no paragraph (expected a line that is not blank)",
                        "d Four.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Content/date,text/Monday,One.
        Scraped news content/date,post_content/Monday,One.
        Exported,Monday/Rows,1//date,text/Monday,One.
        Exported,Monday/date,note,text/Monday,,One.
        post_content/One.
        """)
    void theHeaderIsFoundBelowTitles(String sheet) throws IOException {
        assertThat(sheets(sheet)).containsExactly("in:1 One.");
    }

    @Test
    void aTitleDoesNotReplaceAMissingTextColumn() throws IOException {
        assertThat(sheets("Scraped news content/date,note/Monday,One."))
                .singleElement()
                .asString()
                .contains("no column 'text'", "date, note");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        <c t='s'><v>7</v></c>       | no shared string 7
        <c r='ZZZZ2'><v>1</v></c>   | beyond column XFD
        <c><v>&outside;</v></c>     | near row 2 of sheet S1
        """)
    void damageIsNamed(String cell, String message) throws IOException {
        assertThat(read(cell, "")).singleElement().asString().contains("a damaged workbook", message);
    }

    private List<String> read(String cell, String settings) throws IOException {
        return read(TableFiles.workbook(
                List.of(HEADER + "<row>" + cell + "</row>"), settings, Map.of("xl/styles.xml", STYLES)));
    }

    /** Reads sheets whose rows are separated by slashes. */
    private List<String> sheets(String... sheets) throws IOException {
        return read(TableFiles.xlsx(Stream.of(sheets)
                .map(sheet -> Stream.of(sheet.split("/", -1))
                        .map(row -> List.of(row.split(",", -1)))
                        .toList())
                .toList()));
    }

    private List<String> read(byte[] file) throws IOException {
        List<String> results = new ArrayList<>();
        try (Documents documents = ArticleIO.open(new ByteArrayInputStream(file), "in.xlsx", ReadOptions.DEFAULT)) {
            documents.forEachRemaining(document -> results.add(
                    document instanceof Document.Text text
                            ? text.id() + " " + text.article().text().strip().replaceAll("\n+", " + ")
                            : ((Document.Failed) document).reason()));
            warnings.addAll(documents.notices());
        }
        return results;
    }
}
