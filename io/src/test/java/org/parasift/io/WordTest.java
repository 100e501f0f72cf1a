package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.stream.Resources;

class WordTest {
    private static final String LINE = "<r><pict><line/></pict></r>";
    private static final String COVER = paragraphs("Job Number: 17", "Documents (2)", "1. Talks resume");
    private static final String HEADER =
            paragraphs("Talks resume", "The Courier", "March 4, 2031", "Copyright 2031", "Length:\u00A09 words");

    private static final String STYLES = """
            <styles>
              <style type='paragraph' styleId='Normal' default='1'/>
              <style type='paragraph' styleId='Draft'><rPr><vanish/></rPr></style>
              <style type='paragraph' styleId='Initial'><pPr><framePr dropCap='margin'/></pPr></style>
              <style type='character' styleId='Note'><rPr><vanish/></rPr></style>
              <style type='character' styleId='Aside'><basedOn val='Note'/></style>
              <style type='character' styleId='Greek'><rPr><rFonts ascii='Symbol' hAnsi='Symbol'/></rPr></style>
              <style type='character' styleId='Mark'><basedOn val='Mark'/><rPr><vertAlign val='superscript'/></rPr></style>
            </styles>
            """;

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        <p><r><t>Cease</t></r><hyperlink><r><t>fire</t></r></hyperlink></p><p/><p><r><t>b</t></r></p> | Ceasefire//b
        <p><r><t>a</t><br/><t>b</t><tab/><t>c</t><noBreakHyphen/><t>_x0041_</t></r></p>    | a/b\tc-_x0041_
        <tbl><tr><tc><p><r><t>a</t></r></p></tc><tc><p><r><t>b</t></r></p></tc></tr></tbl> | a//b
        <p><moveFrom><r><t>old</t></r></moveFrom><ins><r><t>new</t></r></ins></p>          | new
        <p><r><rPr><vanish/></rPr><t>a</t></r><r><instrText>PAGE</instrText><t>b</t></r></p> | b
        <p><r><ruby><rt><r><t>とう</t></r></rt><rubyBase><r><t>東</t></r></rubyBase></ruby></r></p> | 東
        <p><t>a</t><Choice><p><t>box</t></p></Choice><Fallback><p><t>box</t></p></Fallback><t>b</t></p> | box//ab
        <p><t>a</t><Choice><symEx char='1F600'/></Choice><Fallback><t>😀</t></Fallback></p> | a😀
        """)
    void anOrdinaryFileGivesItsVisibleText(String body, String text) throws IOException {
        assertThat(read(word(body))).containsExactly(text + "/");
    }

    static Stream<String> figures() {
        return Resources.text(WordTest.class, "word.txt").lines().filter(line -> line.contains(" => "));
    }

    @ParameterizedTest
    @MethodSource("figures")
    void formattingNeverChangesAFigure(String line) throws IOException {
        String[] sides = line.split(" +=> ", -1);
        String body = sides[0].replaceAll("\\[([^|\\]]*)\\|([^\\]]*)]", "<r><rPr>$1</rPr><t>$2</t></r>");
        byte[] file =
                TableFiles.zip(Map.of("word/document.xml", "<body>" + body + "</body>", "word/styles.xml", STYLES));
        assertThat(read(file)).containsExactly(sides[1].replace('␊', '/') + "/");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        <sym font='Marlett' char='F061'/>                         | an unknown character of a symbol font
        <fldSimple instr='EQ \\f(1,2)'/>                           | an equation in an older format
        <object><OLEObject ProgID='Equation.3'/></object>         | an equation in an older format
        """)
    void aFigureThatCannotBeReadIsReported(String content, String warning) throws IOException {
        read(word("<p><r><t>1</t>" + content + "</r></p>"));
        assertThat(warnings).singleElement().asString().contains(warning);
    }

    @ParameterizedTest
    @CsvSource({"Body, Graphic, Classification, End of Document", "正文, 图表, 分类, 文档结束"})
    void nexisUniIsReadInAnyLanguage(String body, String graphic, String index, String end) throws IOException {
        String article = "<p><bookmarkStart name='Bookmark_1'/></p>" + HEADER
                + section(body, "Envoy: we agree.") + "<bookmarkStart name='Bookmark_9'/>" + paragraphs("Two.")
                + section(graphic, "Photo: a map")
                + section(index, "语言:\u00A0ENGLISH") + "<p>" + LINE + "<r><t>" + end + "</t></r></p>";
        String row = "|Talks resume|The Courier|2031-03-04|Envoy: we agree.//Two.//Photo: a map/";
        assertThat(read(word(COVER + article + article))).containsExactly("in:1" + row, "in:2" + row);
    }

    @Test
    void theBookmarkMayBeBelowTheDate() throws IOException {
        String article = paragraphs("Talks resume", "The Courier", "March 4, 2031", "FINAL EDITION")
                + "<p><bookmarkStart name='Bookmark_6'/></p>" + paragraphs("Copyright 2031") + section("Body", "One.");
        String row = "|Talks resume|The Courier|2031-03-04|One./";
        assertThat(read(word(article + article))).containsExactly("in:1" + row, "in:2" + row);
    }

    @Test
    void aBookmarkTellsTheHeadlineFromACollection() throws IOException {
        String article = "<p><bookmarkStart name='Bookmark_1'/></p>"
                + paragraphs("Talks", "Example Archive", "Europe", "The Courier", "March 4, 2031")
                + section("Body", "One.");
        assertThat(read(word(COVER + article))).containsExactly("in:1|Talks|The Courier|2031-03-04|One./");
    }

    @Test
    void nexisUniIsReadWithoutItsFormatting() throws IOException {
        String article = HEADER + paragraphs("Body", "One.", "Load-Date: March 5, 2031", "End of Document");
        String row = "|Talks resume|The Courier|2031-03-04|One./";
        assertThat(read(word(COVER + article + article))).containsExactly("in:1" + row, "in:2" + row);
    }

    @Test
    void proseInTheHeaderOrBelowASubheadingStays() throws IOException {
        String lead = "The envoys of both countries met in Geneva.";
        String header =
                HEADER + paragraphs("All Rights Reserved.", "Byline:\u00A0" + lead, "要点:\u00A0" + lead, "More.");
        String body = paragraphs("Body", "One.", "Classification", "Men: Smith", "He won.", "End of Document");
        assertThat(read(word(COVER + header + body)))
                .singleElement()
                .asString()
                .endsWith("|" + lead + "//More.//One.//Men: Smith//He won./");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"<p/>", "<bookmarkStart name='Bookmark_1'/>"})
    void notesAroundAnArticleAreReadOrReported(String start) throws IOException {
        String notes = paragraphs("My notes.", "On 5 March 2031 they met again.");
        assertThat(read(word(notes + start + HEADER + paragraphs("Body", "One.", "End of Document") + notes)))
                .containsExactly(
                        "in:1|Talks resume|The Courier|2031-03-04|One./",
                        "in:2||||My notes.//On 5 March 2031 they met again./");
        assertThat(warnings).singleElement().asString().contains("text outside the articles");
    }

    @Test
    void aListOfResultsIsReportedAsSkipped() throws IOException {
        assertThat(read(word(COVER))).isEmpty();
        assertThat(warnings).containsExactly("in: a list of search results, skipped");
    }

    @Test
    void aListOfResultsMayHaveTheSearchAboveThem() throws IOException {
        String list =
                paragraphs("User Name: =", "Job Number: = 17", "Documents (2)", "Search Terms: truce", "1. Talks");
        assertThat(read(word(list))).isEmpty();
    }

    @Test
    void aNoteBetweenNumbersKeepsThemApart() throws IOException {
        assertThat(read(word("<p><t>In 2031</t><footnoteReference/><t>300 left</t><footnoteReference/><t>.</t></p>")))
                .containsExactly("In 2031 300 left./");
    }

    @Test
    void aNoteFollowsItsParagraphOnce() throws IOException {
        String body = "<p><t>One</t><footnoteReference id='2'/><t>.</t><endnoteReference id='2'/></p>"
                + "<p><t>Two.</t><footnoteReference id='2'/></p><p><footnoteReference id='3'/></p>";
        assertThat(read(withNotes(body))).containsExactly("One.//Foot.//More.//End.//Two.//Third./");
        assertThat(warnings).isEmpty();
    }

    @Test
    void theNotesOfDeletedAndHiddenTextAreLeftOut() throws IOException {
        String body = "<p><t>One.</t><del><r><footnoteReference id='2'/></r></del>"
                + "<r><rPr><vanish/></rPr><endnoteReference id='2'/></r></p>";
        assertThat(read(withNotes(body))).containsExactly("One./");
    }

    @Test
    void notesInAnExportFollowTheBodyOfTheirArticle() throws IOException {
        String article = HEADER + section("Body", "One.") + paragraphs("Two.", "End of Document");
        String first = article.replace("resume</t>", "resume</t><footnoteReference id='2'/>");
        String second = article.replace("One.</t>", "One.</t><endnoteReference id='2'/>");
        String row = "|Talks resume|The Courier|2031-03-04|One.//Two./";
        assertThat(read(withNotes(COVER + first + second + article)))
                .containsExactly("in:1" + row + "/Foot.//More./", "in:2" + row + "/End./", "in:3" + row);
        assertThat(warnings).isEmpty();
    }

    @Test
    void notesCountTowardTheLimit() throws IOException {
        String note = "<footnote>" + paragraphs("a".repeat(4_000)) + "</footnote>";
        assertFails(
                TableFiles.zip(Map.of(
                        "word/document.xml", "<body>" + paragraphs("a".repeat(4_000)) + "</body>",
                        "word/footnotes.xml", "<footnotes>" + note + note + "</footnotes>")),
                "--largest-record");
    }

    @Test
    void aMissingNoteIsReported() throws IOException {
        assertThat(read(word("<p><t>One.</t><footnoteReference/><footnoteReference/></p>")))
                .containsExactly("One./");
        assertThat(warnings).containsExactly("in: a footnote or endnote is missing from the file");
    }

    @Test
    void anUnreadableFileFailsWithItsCause() throws IOException {
        assertFails(Arrays.copyOf(word(HEADER), 100), "a truncated or damaged Word file");
        assertFails(word("<p>"), "a damaged Word file");
        assertFails(word("<a>".repeat(20_000) + "</a>".repeat(20_000)), "nested more than");
        assertFails(word(" ".repeat(17 << 20)), "--largest-ratio");
        assertFails(word(paragraphs("One.").repeat(1000)), "--largest-record");
        assertFails(TableFiles.zip(Map.of("keyword/a.txt", "One.")), "extract it with unzip");
        assertFails(
                TableFiles.zip(Map.of("word/document.xml", "<!DOCTYPE p [<!ENTITY e 'One.'>]><p><t>&e;</t></p>")),
                "a damaged Word file");
    }

    @Test
    void inAFolderLocksAndEmptyWordFilesAreSkipped(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("blank.docx"), word("<p/>"));
        Files.createFile(folder.resolve("new.docx"));
        Files.writeString(folder.resolve("~$5bn deal.txt"), "A story.");
        Files.write(folder.resolve("~$port.txt"), Arrays.copyOf(new byte[] {1, 'A'}, 162));
        try (InputDocuments documents = InputDocuments.open(folder, ReadSettings.DEFAULT)) {
            assertThat(documents).toIterable().map(WordTest::shown).containsExactly("A story.");
            assertThat(documents.notices().skipped())
                    .isEqualTo(Map.of("an empty Word file", 2L, "a hidden, system or documentation file", 1L));
        }
        assertFails(word("<p/>"), "no paragraph");
    }

    private void assertFails(byte[] file, String cause) throws IOException {
        assertThat(read(file)).singleElement().asString().contains(cause);
    }

    private static String section(String heading, String text) {
        return paragraphs(heading) + "<p>" + LINE + "</p>" + paragraphs(text);
    }

    private static String paragraphs(String... texts) {
        return Stream.of(texts).map(text -> "<p><r><t>" + text + "</t></r></p>").collect(Collectors.joining());
    }

    private static byte[] word(String body) throws IOException {
        return TableFiles.zip(Map.of("word/document.xml", "<document><body>" + body + "</body></document>"));
    }

    private static byte[] withNotes(String body) throws IOException {
        return TableFiles.zip(Map.of(
                "word/document.xml", "<body>" + body + "</body>",
                "word/_rels/document.xml.rels", "<a><Relationship Type='b/endnotes' Target='last.xml'/></a>",
                "word/footnotes.xml",
                        "<footnotes><footnote id='0'><p><separator/></p></footnote><footnote id='2'>"
                                + paragraphs(" Foot.", "More.") + "</footnote><footnote id='3'>" + paragraphs("Third.")
                                + "</footnote></footnotes>",
                "word/last.xml", "<endnotes><endnote id='2'>" + paragraphs("End.") + "</endnote></endnotes>"));
    }

    private List<String> read(byte[] file) throws IOException {
        List<String> records = new ArrayList<>();
        try (InputDocuments documents = InputDocuments.open(
                new ByteArrayInputStream(file), "in", ReadSettings.DEFAULT.withLargestRecord(10_000))) {
            documents.forEachRemaining(document -> records.add(shown(document).replace('\n', '/')));
            warnings.addAll(documents.notices().lines());
        }
        return records;
    }

    private static String shown(InputDocument document) {
        if (!(document instanceof InputDocument.Text text)) {
            return ((InputDocument.Failed) document).reason();
        }
        return text.origin().row().isEmpty()
                ? text.article().text()
                : String.join("|", text.origin().row().orElseThrow().cells());
    }
}
