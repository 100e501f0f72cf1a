package org.parasift.cli.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;

/** Neither advice nor {@code --encoding} silently turns UTF-8 into mojibake. */
class DamagedUtf8Test {
    private static final String STORY = "Iran’s ministers met in Göteborg to discuss the treaty.";
    private static final String UTF8 = new String(STORY.getBytes(UTF_8), ISO_8859_1);
    private static final String WESTERN = "The ministers left for Zürich.";
    private static final String NAMED = "--encoding=windows-1252";

    @TempDir
    Path root;

    /** A file name, the format, and content with two texts, of which the second is in line 3. */
    static Stream<Arguments> forms() {
        return Stream.of(
                Arguments.of("a.txt", "text", "%s\n\n%s\n"),
                Arguments.of("a.txt", "lines", "%s\nTalks\n%s\n"),
                Arguments.of("a.csv", "csv", "id,text\n1,%s\n2,%s\n"),
                Arguments.of("a.jsonl", "jsonl", "{\"text\": \"%s\"}\n\n{\"text\": \"%s\"}\n"));
    }

    static Stream<Arguments> formsAndPages() {
        return Stream.concat(forms(), Stream.of(Arguments.of("a.html", "html", "<html><p>%s\n\n%s</p></html>")));
    }

    @ParameterizedTest
    @MethodSource("formsAndPages")
    void aStrayByteBeforeUtf8GetsAdviceThatKeepsTheRest(String name, String format, String form) throws IOException {
        Path file = write(name, form.formatted(WESTERN, UTF8));
        assertThat(clean(file, format).err()).contains("byte 0xFC", "--lenient").doesNotContain("--encoding");
        assertThat(clean(file, format, "--lenient").succeeded().out()).contains(STORY);
    }

    @ParameterizedTest
    @MethodSource("formsAndPages")
    void aNamedCharsetDoesNotApplyToUtf8(String name, String format, String form) throws IOException {
        Path file = write(name, form.formatted("Talks", UTF8));
        assertThat(clean(file, format, NAMED).succeeded().out()).contains(STORY);
        write(name, form.formatted(WESTERN, UTF8.repeat(6)));
        assertThat(clean(file, format, NAMED, "--lenient").succeeded().out()).contains(STORY);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void utf8InAFileOfTheNamedCharsetCausesAWarning(String name, String format, String form) throws IOException {
        Run run =
                clean(write(name, form.formatted(WESTERN, UTF8)), format, NAMED).succeeded();
        assertThat(run.out()).contains(WESTERN);
        assertThat(run.err()).contains(name + ":3: UTF-8 was read as windows-1252");
    }

    @ParameterizedTest
    @MethodSource("formsAndPages")
    void utf16MayHoldTheReplacementCharacter(String name, String format, String form) throws IOException {
        Path file = Files.writeString(root.resolve(name), form.formatted("Talks", STORY + "\uFFFD"), UTF_16);
        Run run = clean(file, format).succeeded();
        assertThat(run.out()).contains(STORY + "\uFFFD");
        assertThat(run.err()).doesNotContain("malformed");
    }

    @Test
    void aTitleAboveATableMustBeText() throws IOException {
        Path file = write("a.csv", "Export\nZürich desk\nid,text\n1,The ministers met.\n");
        assertThat(clean(file, "csv").err()).contains("a.csv:2: byte 0xFC", "--encoding windows-1252");
        clean(file, "csv", NAMED).succeeded();
        assertThat(clean(file, "csv", "--lenient").succeeded().err()).contains("1 malformed sequence");
    }

    private Path write(String name, String bytes) throws IOException {
        return Files.writeString(root.resolve(name), bytes, ISO_8859_1);
    }

    private Run clean(Path file, String format, String... options) {
        Stream<Object> usual = Stream.of("clean", file, "--from=" + format, "--to=jsonl", "--keep=ministers");
        return Run.in(root, "", Stream.concat(usual, Stream.of(options)).toArray());
    }
}
