package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program on a runtime without the module {@code jdk.charsets}, as jlink builds it by default. */
@Tag("slow")
class MissingCharsetIT {
    private static final String JAPANESE = "両国の外相は火曜日に会談した。";
    private static final String ENGLISH = "The ministers met on Tuesday.";

    @TempDir
    Path folder;

    @Test
    void onlyThePagesThatNeedTheCharsetFail() throws IOException, InterruptedException {
        page("encoded.html", JAPANESE, Charset.forName("ISO-2022-JP"));
        page("converted.html", JAPANESE, StandardCharsets.UTF_8);
        page("ascii.html", ENGLISH, StandardCharsets.US_ASCII);
        Run run = run("classify", "encoded.html", "converted.html", "ascii.html", "--to", "jsonl");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("encoded.html: the charset 'ISO-2022-JP'", "jdk.charsets");
        List<String> records = run.out().lines().toList();
        assertThat(records).hasSize(3);
        assertThat(records.get(0)).contains("\"error\"");
        assertThat(records.get(1)).contains(JAPANESE);
        assertThat(records.get(2)).contains(ENGLISH);
    }

    @Test
    void theEncodingOptionNamesTheModule() throws IOException, InterruptedException {
        Run run = run("clean", "any.txt", "--encoding", "iso-2022-jp");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("the charset 'iso-2022-jp'", "jdk.charsets");
    }

    private void page(String name, String text, Charset charset) throws IOException {
        Files.writeString(folder.resolve(name), "<html><meta charset=ISO-2022-JP><p>" + text + "</p></html>", charset);
    }

    private Run run(String... arguments) throws IOException, InterruptedException {
        Stream<String> java =
                Stream.of("--limit-modules", "java.se,jdk.httpserver,jdk.unsupported", "-jar", Run.JAR.toString());
        return Run.java(folder, Stream.concat(java, Stream.of(arguments)).toArray(String[]::new));
    }
}
