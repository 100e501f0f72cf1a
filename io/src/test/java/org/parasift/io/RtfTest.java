package org.parasift.io;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.stream.Resources;
import org.parasift.io.internal.word.WordFile;
import org.parasift.io.internal.word.WordParagraph;

class RtfTest {
    private static final String FONTS =
            "{\\fonttbl{\\f0\\fcharset0 Arial;}{\\f1\\fcharset204{\\*\\panose 02}Arial Cyr;}"
                    + "{\\f2\\fcharset128 Mincho;}{\\f3\\fcharset2{\\*\\panose 05}Symbol{\\*\\falt Times};}{\\f4\\fcharset129 Batang;}"
                    + "{\\f5 Plain;}{\\f6\\fcharset134 Song;}{\\f7\\cpg1253 Greek;}{\\f8\\fcharset2 Wingdings;}}";

    private static final String EXPORT =
            "{\\*\\bkmkstart Bookmark_1}Talks resume\\par The Courier\\par March 4, 2031\\par"
                    + " Copyright 2031\\par Length:\\~9 words\\par Body\\par The envoys met.\\par End of Document\\par";

    private final List<String> warnings = new ArrayList<>();

    static Stream<String> specification() {
        return Resources.text(RtfTest.class, "rtf.txt").lines().filter(line -> line.contains(" => "));
    }

    @ParameterizedTest
    @MethodSource("specification")
    void aFileGivesItsVisibleText(String line) throws IOException {
        String[] sides = line.split(" +=> ", -1);
        assertThat(read(rtf(sides[0].replace('␊', '\n')))).containsExactly(sides[1].replace('␊', '\n') + "\n");
        assertThat(warnings).isEmpty();
    }

    @Test
    void bookmarksAndLinesAreReadAsInWord() throws IOException {
        String line = "{\\shp{\\*\\shpinst{\\sp{\\sn shapeType}{\\sv 20}}}{\\shprslt old}}";
        String file =
                rtf("{\\header " + line + "}{\\*\\bkmkstart Body}Body\\par" + line + "\\par{\\*\\do\\dpline}\\par");
        assertThat(WordFile.read(bytes(file), 10_000, 200, warnings::add))
                .containsExactly(
                        new WordParagraph("Body", List.of("Body"), false, List.of()),
                        new WordParagraph("", List.of(), true, List.of()),
                        new WordParagraph("", List.of(), true, List.of()));
    }

    @Test
    void whatSurroundsADocumentLosesNoText() throws IOException {
        assertThat(read("\u00EF\u00BB\u00BF\n" + rtf("One.") + "}\0\n" + rtf("Two.")))
                .containsExactly("One.\n\nTwo.\n");
    }

    @Test
    void picturesDoNotCountTowardTheLimit() throws IOException {
        String picture = "ff".repeat(1 << 20);
        assertThat(read(rtf("{\\pict " + picture + "}{\\*\\unknown " + picture + "}One.")))
                .containsExactly("One.\n");
    }

    @Test
    void aNoteBetweenNumbersKeepsThemApart() throws IOException {
        assertThat(read(rtf("In 2031{\\footnote Note}300 left"))).containsExactly("In 2031 300 left\n\nNote\n");
    }

    @Test
    void whatIsNotReadIsReported() throws IOException {
        assertThat(read(rtf("60 {\\f2\\'82}"))).containsExactly("60 \uFFFD\n");
        assertThat(warnings).containsExactly("in: bytes that are invalid in their code page were replaced with U+FFFD");
    }

    @Test
    void anUnreadableFileFailsWithItsCause() throws IOException {
        assertFails("{\\rtf1 One.\nTwo", "in: a truncated RTF file (it ends in line 2)");
        assertFails(rtf("{\\pict\\bin2000000000 x}"), "a truncated RTF file");
        assertFails(rtf("\n\\'zz"), "a damaged RTF file (line 2: ");
        assertFails(rtf("{".repeat(20_000)), "groups nested more than");
        assertFails(rtf("One.\\par ".repeat(1000)), "--largest-record");
        assertFails(rtf("x".repeat(2 << 20)), "--largest-record");
        assertFails("{\\rtf1\\ansicpg77777 \\'e9}", "code page 77777");
    }

    @Test
    void aFolderGivesAllItsRtfFiles(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("cut.rtf"), "{\\rtf1 One.");
        Files.writeString(folder.resolve("export.RTF"), rtf(EXPORT));
        Files.writeString(folder.resolve("notes.rtf"), rtf("My notes."));
        Files.writeString(folder.resolve("story.txt"), "A story.");
        assertThat(read(folder))
                .containsExactly(
                        folder.resolve("cut.rtf") + ": a truncated RTF file (it ends in line 1)",
                        "The envoys met.\n",
                        "My notes.\n",
                        "A story.");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aFileThatCannotBeReadByNameGetsOtherAdvice(@TempDir Path folder) throws IOException {
        for (String name : List.of("a.PDF", "b.zip", "c.txt")) {
            Files.writeString(folder.resolve(name), "A story.");
        }
        read(folder);
        assertThat(warnings)
                .satisfiesExactly(
                        pdf -> assertThat(pdf).contains("pdftotext").doesNotContain("by name"),
                        zip -> assertThat(zip).endsWith("extract it with unzip and pass the folder)"));
    }

    private void assertFails(String file, String cause) throws IOException {
        assertThat(read(file)).singleElement().asString().contains(cause);
    }

    private static String rtf(String body) {
        return "{\\rtf1\\ansi\\ansicpg1250\\deff0" + FONTS + body + "}";
    }

    private static InputStream bytes(String file) {
        return new ByteArrayInputStream(file.getBytes(ISO_8859_1));
    }

    private List<String> read(String file) throws IOException {
        return read(InputDocuments.open(bytes(file), "in", ReadSettings.DEFAULT.withLargestRecord(10_000)));
    }

    private List<String> read(Path folder) throws IOException {
        return read(
                InputDocuments.open(List.of(folder.toString()), ReadSettings.DEFAULT, InputStream.nullInputStream()));
    }

    private List<String> read(InputDocuments documents) throws IOException {
        List<String> records = new ArrayList<>();
        try (documents) {
            documents.forEachRemaining(document -> records.add(
                    document instanceof InputDocument.Text text
                            ? text.article().text()
                            : ((InputDocument.Failed) document).reason()));
            warnings.addAll(documents.notices().lines());
        }
        return records;
    }
}
