package org.parasift.train.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.parasift.train.corpus.CorpusReaderTest.corpus;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.text.Article;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.wording.ReadLog;

/** The same rows in other forms: JSON, packed, in other character sets. */
class CorpusFormsTest {
    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}")
    @MethodSource("forms")
    void otherFormsOfTheSameRowsAreTheSame(String name, byte[] file) throws IOException {
        Corpus corpus = CorpusReader.readCsv(Files.write(folder.resolve("data"), file), CsvColumns.USUAL);
        assertThat(corpus.standalone()).isFalse();
        assertThat(corpus.articles()).extracting(Article::id).containsExactly("x", "y");
        assertThat(CorpusReaderTest.texts(corpus.examples())).containsExactly("caf\u00E9, she said", "two", "three");
        assertThat(corpus.labels()).containsExactly("a", "b");
    }

    static Stream<Arguments> forms() throws IOException {
        String csv = "article,paragraph,label,text\nx,0,a,\"caf\u00E9, she said\"\nx,1,b,two\ny,0,a,three\n";
        String jsonl = """
                {"article":"x","paragraph":0,"label":"a","text":"caf\u00E9, she said"}
                {"article":"x","paragraph":1,"label":"b","text":"two"}
                {"article":"y","paragraph":0,"label":"a","text":"three"}
                """;
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(csv.getBytes(StandardCharsets.UTF_8));
        }
        return Stream.of(
                Arguments.of("UTF-16", ("\uFEFF" + csv).getBytes(StandardCharsets.UTF_16LE)),
                Arguments.of("gzip", packed.toByteArray()),
                Arguments.of("JSON lines", jsonl.getBytes(StandardCharsets.UTF_8)),
                Arguments.of(
                        "JSON array",
                        ("[\n" + jsonl.strip().replace("\n", ",\n") + "\n]").getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"text\":null,", "\"text\":\" \",", ""})
    void aParagraphOfJsonWithoutTextIsLeftOutWhereverItStands(String text) throws IOException {
        Corpus corpus = corpus(folder, "{" + text + "\"article\":\"x\",\"paragraph\":\"0\",\"label\":\"a\"}\n" + """
                {"text":"one","article":"x","paragraph":1,"label":"a"}
                {"text":"two","article":"x","paragraph":2,"label":"b"}
                """);
        assertThat(corpus.articles().get(0).text()).isEqualTo("one\ntwo");
        assertThat(ReadLog.of(corpus.warnings()).skipped()).containsExactly(Map.entry("a blank text", 1L));
    }

    @Test
    void metadataOfJsonNamesTheArticle() throws IOException {
        Corpus corpus = corpus(folder, """
                {"text":"one","label":"a","meta":{"article":"x","paragraph":0}}
                {"text":"two","label":"b","meta":{"article":"x","paragraph":1}}
                """);
        assertThat(corpus.articles().get(0).text()).isEqualTo("one\ntwo");
    }

    @Test
    void labelsOfJsonMayStandInAnArrayAndTextsMayBeMissing() throws IOException {
        Corpus corpus = corpus(folder, """
                {"text":"one","category":["a"]}
                {"category":["b"]}
                {"text":"two","category":["b"]}
                """);
        assertThat(ReadLog.of(corpus.warnings()).problems())
                .map(String::valueOf)
                .anyMatch(line -> line.endsWith(": the label is read from 'category' (see" + " --label-column)"));
        assertThat(CorpusReaderTest.texts(corpus.examples())).containsExactly("one", "two");
        assertThat(corpus.labels()).containsExactly("a", "b");
        String several = """
                {"text":"one","label":["a","b"]}
                {"text":"two","label":["b"]}
                {"text":"three","label":"a"}
                """;
        assertThatThrownBy(() -> CorpusChecks.trainable(corpus(folder, several)))
                .hasMessageContaining(":1: several labels for one text, ");
    }
}
