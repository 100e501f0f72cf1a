package org.parasift.cli.command.tokenizing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

class TokenizeCommandTest {
    private static final String HEADER = "id,paragraph,start,end,kind,token,text\n";

    @TempDir
    Path root;

    @Test
    void plainOutputHasOneLinePerParagraph() {
        assertThat(tokenize("Iraq’s PM: 3,000 US-led troops\n\n***\n  Read more!\n", "-"))
                .isEqualTo("iraq's pm 3,000 us led troops\n\nread more\n");
    }

    @Test
    void oneSpaceSeparatesPlainTokens() {
        assertThat(tokenize("a \u200D😀", "-")).isEqualTo("a \u200D😀\n");
    }

    @Test
    void offsetsIndexTheTextInUtf16UnitsAfterTheByteOrderMark() {
        String text = "  😀 Cafe\u0301 co\u00ADop\r\n\r\n中 12\r\n";
        List<String[]> rows = tokenize("\uFEFF" + text, "-", "--to", "tsv")
                .lines()
                .skip(1)
                .map(line -> line.split("\t", -1))
                .toList();
        assertThat(rows)
                .extracting(row -> String.join(" ", row[1], row[4], row[5]))
                .containsExactly("0 EMOJI 😀", "0 WORD café", "0 WORD coop", "1 IDEOGRAPH 中", "1 NUMBER 12");
        assertThat(rows)
                .allSatisfy(row -> assertThat(text.substring(Integer.parseInt(row[2]), Integer.parseInt(row[3])))
                        .isEqualTo(row[6]));
    }

    @Test
    void tablesQuoteValuesAndEscapeFormulas() {
        String table = "id,text\n=1+1,\"Of 3,000\"\n";
        String rows = "=1+1,0,0,2,WORD,of,Of\n=1+1,0,3,8,NUMBER,\"3,000\",\"3,000\"\n";
        assertThat(tokenize(table, "-", "--to", "csv")).isEqualTo(HEADER + rows.replace("=", "'="));
        assertThat(tokenize(table, "-", "--to", "csv", "--csv-safe")).isEqualTo(HEADER + rows.replace("=", "'="));
    }

    @Test
    void jsonKeepsTheFieldsAndHasOneLinePerRecord() {
        assertThat(tokenize("{\"id\": \"a\", \"text\": \"Hi!\"}\n", "-", "--to", "jsonl"))
                .isEqualTo(
                        "{\"id\": \"a\", \"text\": \"Hi!\", \"parasift\": {\"id\": \"a\", \"status\": \"ok\", \"tokens\":"
                                + " [{\"paragraph\": 0, \"start\": 0, \"end\": 2, \"kind\": \"WORD\", \"token\": \"hi\","
                                + " \"text\": \"Hi\"}]}}\n");
    }

    @Test
    void aFolderWithCompressedFilesIsWrittenInTheFormatOfTheSuffix() throws IOException {
        Path folder = Files.createDirectory(root.resolve("in"));
        Files.writeString(folder.resolve("a.txt"), "One");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve("b.txt.gz")))) {
            out.write("Two".getBytes(StandardCharsets.UTF_8));
        }
        tokenize("", folder, "-o", root.resolve("tokens.csv"));
        assertThat(root.resolve("tokens.csv")).hasContent(HEADER + "a,0,0,3,WORD,one,One\nb,0,0,3,WORD,two,Two\n");
    }

    @Test
    void anUnreadableRecordKeepsItsPlace() {
        String input = "{\"text\": \"One\"}\n{\"text\": \"cut\n{\"text\": \"Three\"}\n";
        Run plain = Run.in(root, input, "tokenize", "-");
        assertThat(plain.code()).isEqualTo(1);
        assertThat(plain.out()).isEqualTo("one\n\nthree\n");
        assertThat(Run.in(root, input, "tokenize", "-", "--to", "csv").lines()[2])
                .contains(",,,,ERROR,,");
        assertThat(Run.in(root, input, "tokenize", "-", "--to", "jsonl").lines()[1])
                .contains("\"status\": \"error\"");
    }

    @Test
    void aRowWithoutTextGetsAnEmptyLine() {
        assertThat(tokenize("id,text\n1,One\n2,\n3,Three\n", "-")).isEqualTo("one\n\nthree\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lines", "text"})
    void labelsOfFastTextStayAsTheyAre(String from) {
        assertThat(tokenize("__label__Sci-Tech New chips! __label__EU\n__label__2,Up\n", "-", "--from", from))
                .isEqualTo("__label__Sci-Tech new chips __label__EU\n__label__2 up\n");
    }

    @Test
    void jsonHasTheTextThatItsOffsetsReferTo() {
        assertThat(tokenize("{\"text\": \"<p><b>Hi</b></p>\"}\n", "-", "--to", "jsonl"))
                .contains("\"extracted\": \"Hi", "\"start\": 0, \"end\": 2");
    }

    @Test
    void aLongTextIsOneElementOfAnArray() throws IOException {
        String input = "{\"text\": \"One\"}\n{\"text\": \"" + "Two words ".repeat(7000) + "\"}\n{\"text\": \"Four\"}\n";
        assertThat(new ObjectMapper().readTree(tokenize(input, "-", "--to", "json")))
                .extracting(record -> record.at("/parasift/tokens").size())
                .containsExactly(1, 14_000, 1);
    }

    @Test
    void aLabelNeedsANameAndFollowsWhitespaceOrAComma() {
        assertThat(tokenize("A__label__B,__label__C __label__ D\nNone\n", "-", "--from", "text"))
                .isEqualTo("a__label__b __label__C __label__ d\nnone\n");
    }

    @Test
    void tokensThatAreNotPlainAreEscaped() {
        String line = "צה\"ל __label__A\\B Ünï U.S.\n";
        assertThat(tokenize(line, "-", "--from", "lines", "--to", "jsonl"))
                .contains(
                        "\"token\": \"צה\\\"ל\", \"text\": \"צה\\\"ל\"}",
                        "\"token\": \"__label__A\\\\B\", \"text\": \"__label__A\\\\B\"}",
                        "\"token\": \"ünï\", \"text\": \"Ünï\"}",
                        "\"token\": \"u.s\", \"text\": \"U.S\"}");
        assertThat(tokenize(line, "-", "--from", "lines", "--to", "csv"))
                .contains(",WORD,\"צה\"\"ל\",\"צה\"\"ל\"\n", ",WORD,ünï,Ünï\n", ",WORD,u.s,U.S\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\n"})
    void aLongTextIsWrittenCompletely(String delimiter) {
        String text = ("Café" + delimiter + "Two" + delimiter).repeat(12_000);
        assertThat(tokenize(text, "-", "--from", "text"))
                .isEqualTo(text.toLowerCase(Locale.ROOT).strip() + "\n");
        assertThat(tokenize(text, "-", "--from", "text", "--to", "csv").lines())
                .hasSize(24_001)
                .last()
                .asString()
                .endsWith(",107996,107999,WORD,two,Two");
    }

    @Test
    void everyLineGetsALine() {
        assertThat(tokenize("One.\n\n \n__label__a\nFive\n", "-", "--from", "lines"))
                .isEqualTo("one\n\n\n__label__a\nfive\n");
    }

    @Test
    void aClosedPipeEndsTheCommandQuietly() throws IOException {
        Path file = Files.writeString(root.resolve("a.txt"), "One two three\n".repeat(100));
        Run run = Run.failingAfter(4, "Broken pipe", root, "tokenize", file.toString());
        assertThat(run).isEqualTo(new Run(0, "one ", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "csv", "json"})
    void anInterruptedRunIsResumed(String to) {
        String input = IntStream.range(0, 50)
                .mapToObj(i -> "{\"text\": \"Record number " + i + "\"}\n")
                .collect(Collectors.joining());
        Path out = root.resolve("out");
        Run.interrupted(root, input, 700, "tokenize", "-", "--from=jsonl", "--to", to, "-o", out);
        assertThat(out).doesNotExist();
        tokenize(input, "-", "--from=jsonl", "--to", to, "-o", out, "--resume");
        assertThat(out).hasContent(tokenize(input, "-", "--from=jsonl", "--to", to));
    }

    private String tokenize(String input, Object... arguments) {
        Object[] words = new Object[arguments.length + 1];
        words[0] = "tokenize";
        System.arraycopy(arguments, 0, words, 1, arguments.length);
        return Run.in(root, input, words).succeeded().out();
    }
}
