package org.parasift.io;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.io.document.InvalidInputException;

class TemplateFileTest {
    private static final String HEADER =
            "site,line,articles,site_articles,fraction,decision,match,probability,min_score\n";
    private static final Template FOOTER =
            new Template("example.com", "Abonnez-vous à la lettre", Match.WORDS, Action.DROP, 58, 60, 0.998, 0.125);

    @TempDir
    Path folder;

    @Test
    void writesOneReadableRowPerTemplate() throws IOException {
        Path file = folder.resolve("new/templates.csv");
        TemplateFile.write(SiteTemplates.of(List.of(FOOTER)), file);
        assertEquals(
                "\uFEFF" + HEADER + "example.com,Abonnez-vous à la lettre,58,60,0.967,drop,words,0.998,0.125\n",
                Files.readString(file));
    }

    @Test
    void everyLineAndProbabilitySurvivesARoundTrip() throws IOException {
        List<String> lines = List.of(
                "=SUM(A1) more",
                "'=quoted already",
                "'Tis the season",
                "- a bullet",
                "@handle on X",
                "a \"quote\", a comma; a\ttab",
                "two\nlines",
                "back\\\"slash\\",
                "['a', 'list']",
                "<p>markup</p>",
                "line",
                "무단 전재 금지");
        List<Template> templates = Stream.iterate(0, i -> i <= 1000, i -> i + 1)
                .map(i -> new Template(
                        i % 2 == 0 ? "=site" : "",
                        lines.get(i % lines.size()),
                        Match.WORDS,
                        Action.values()[i % 3],
                        i,
                        1000,
                        i / 1000.0,
                        (1000 - i) / 1000.0))
                .toList();
        Path file = folder.resolve("templates.csv");
        TemplateFile.write(SiteTemplates.of(templates), file);
        assertEquals(templates, TemplateFile.read(file).list());
        assertEquals(
                "'=site,'=SUM(A1) more,0,1000,0,drop,words,0,1",
                Files.readAllLines(file).get(1));
    }

    @Test
    void readsWhatSpreadsheetsSave() throws IOException {
        String table = """
                Decision;Note;Line;Site;Site articles;Articles;Fraction;Min_score;Probability
                ;;;;;;;;
                DROP ;mine;Abonnez-vous à la lettre;https://www.Example.com/;60;58;97%;0,125;0,998

                """.replace("\n", "\r\n");
        assertEquals(List.of(FOOTER), read(("\uFEFF" + table).getBytes(UTF_8)));
        assertEquals(List.of(FOOTER), read(table.getBytes(UTF_8)));
        assertEquals(List.of(FOOTER), read(("\uFEFF" + table.replace(';', '\t')).getBytes(UTF_16LE)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            windows-1252 | Read the editors’ picks
            windows-1250 | Zapisz się na listę
            windows-1251 | Подпишитесь на рассылку
            windows-1254 | Bültenimize abone olun
            ISO-8859-1   | 무단 전재 금지
            GBK          | 欢迎订阅
            """)
    void utf8ThatWasOpenedInACodePageIsReported(String codePage, String line) throws IOException {
        String garbled = new String(line.getBytes(UTF_8), Charset.forName(codePage));
        assertThat(warnings("a," + line + ",drop\na," + garbled + ",keep\na," + garbled + ",auto", UTF_8))
                .singleElement(STRING)
                .startsWith("t.csv:3: looks like UTF-8 that was opened in another encoding");
    }

    @Test
    void aFileThatWasSavedInACodePageIsReported() throws IOException {
        Charset turkish = Charset.forName("windows-1254");
        assertThatThrownBy(() -> warnings("a,Yazarın son yazısı,drop", turkish))
                .hasMessageStartingWith("t.csv:2: byte 0xFD")
                .hasMessageEndingWith("save the file as CSV UTF-8)");
        assertThat(warnings("a,Zapisz się na naszą listę mailową i śledź nas,drop", turkish))
                .singleElement(STRING)
                .startsWith("t.csv:2: seems to have '?' in place of letters");
        assertThatThrownBy(() -> warnings("a,Подпишитесь на рассылку,drop", Charset.forName("windows-1251")))
                .hasMessageStartingWith("t.csv:2: ")
                .hasMessageEndingWith("save the file as CSV UTF-8)");
    }

    @Test
    void correctLinesGiveNoWarning() throws IOException {
        String rows = """
                a,DEVENEZ ABONNÉ\u00A0!,drop
                a,Viel Spaß…,drop
                a,Got a tip? See a.example/tips?from=footer,drop
                a,Really?? Tell us,drop
                a,版权,drop
                a,<p>Share</p>,drop
                """;
        assertThat(warnings(rows, UTF_8)).isEmpty();
    }

    @Test
    void aRowForAnArchiveKeepsItsSite() throws IOException {
        String row = "web.archive.org,Follow us,drop";
        assertThat(read(("site,line,decision\n" + row).getBytes(UTF_8)))
                .extracting(Template::site)
                .containsExactly("web.archive.org");
        assertThat(warnings(row, UTF_8)).isEmpty();
    }

    private static List<String> warnings(String rows, Charset encoding) throws IOException {
        List<String> warnings = new ArrayList<>();
        byte[] bytes = ("site,line,decision\n" + rows).getBytes(encoding);
        TemplateFile.read(new ByteArrayInputStream(bytes), "t.csv", warnings::add);
        return warnings;
    }

    @Test
    void onlyLineAndDecisionAreRequired() throws IOException {
        assertEquals(
                List.of(Template.of("", "Follow us", Action.DROP), Template.of("", "Yes.", Action.KEEP)),
                read("line,decision\nFollow us,drop\nYes.,keep".getBytes(UTF_8)));
        assertEquals(List.of(), read(HEADER.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a,Follow us,,,,delete,,,       | decision 'delete' (expected drop, keep or auto)
            a,Follow us,,,,,,,             | decision '' (expected drop, keep or auto)
            a,Follow us,,,,drop,regex,,    | match 'regex' (expected words, names or prefix)
            a,Follow us,many,,,drop,,,     | articles 'many' (expected a whole number)
            a,Follow us,7,5,,drop,,,       | articles '7' (expected at most site_articles, which is 5)
            a,Follow us,,,,drop,,NaN,      | probability 'NaN' (expected a number from 0 to 1)
            a,Follow us,,,,drop,,,1.5      | min_score '1.5' (expected a number from 0 to 1)
            a,,,,,drop,,,                  | the line '' has no words
            a,Follow us,drop               | 3 columns (expected 9, as in the header)
            """)
    void anInvalidRowIsNamedWithItsLine(String row, String message) {
        assertEquals("t.csv:3: " + message, failure(HEADER + "a,Share this,,,,drop,,,\n" + row + "\n"));
    }

    @Test
    void aMissingColumnIsNamed() {
        assertEquals(
                "t.csv:1: no column 'decision' (expected it among the columns site, line)",
                failure("site,line\na,Follow us\n"));
    }

    private static String failure(String table) {
        return String.valueOf(assertThrows(InvalidInputException.class, () -> read(table.getBytes(UTF_8)))
                .getMessage());
    }

    private static List<Template> read(byte[] bytes) throws IOException {
        return TemplateFile.read(new ByteArrayInputStream(bytes), "t.csv").list();
    }
}
