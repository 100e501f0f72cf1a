package org.parasift.train.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.train.corpus.InputException;

class VectorFileTest {
    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2 2\nwar 2 0 \npeace 0 -1e-1 \n",
                "war 2 0\npeace 0 -1",
                "\uFEFF3 2\r\nWar\t2\t0\r\n\r\nwar 0 1\r\npeace 0 -1\r\n"
            })
    void readsWord2vecFastTextAndGlove(String text) throws IOException {
        VectorTable table = read(text);
        assertThat(table.size()).isEqualTo(2);
        assertThat(table.key(0)).isEqualTo(Subwords.key("▁war"));
        float[] sum = new float[2];
        table.add(0, 1, sum, 0);
        table.add(1, 1, sum, 0);
        assertThat(sum).containsExactly(new float[] {1, -1}, within(1e-6f));
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '"',
            value = {
                "2 2|war 1 0|peace 1 => :3: 1 numbers after 'peace' (expected 2)",
                "war 1 0|peace 1 2 3 => :2: 3 numbers after 'peace' (expected 2)",
                "war 1 NaN => :1: value 'NaN' (expected a finite number",
                "war 0,5 1 => :1: value '0,5'",
                "5 100000 => :1: 100000 dimensions",
                "label,text => :1: 0 dimensions",
                "5 2 => : no word vectors",
                "1 2|war @@ => :2: binary data",
            })
    void reportsTheLineAndTheProblem(String text, String message) {
        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> read(text.replace('|', '\n').replace('@', '\0')))
                .withMessageContaining("words.vec" + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\t", "\uFEFF", "", "\n", "\r"})
    void skipsAnEntryWhoseWordIsBlank(String word) throws IOException {
        VectorTable expected = read("war 1 0\n7 0 1\n");
        assertThat(read("3 2\nwar 1 0\n" + word + " 0.5 0.5\n7 0 1\n")).isEqualTo(expected);
        assertThat(read(word + " 0.5 0.5\nwar 1 0\n7 0 1\n")).isEqualTo(expected);
        assertThat(warnings).isEmpty();
    }

    @Test
    void acceptsOtherInvisibleWords() throws IOException {
        assertThat(read("\u00A0 1 1\n\u200B 1 1\n\u0085 1 1\n\u3000 1 1\nwar 1 0\n")
                        .subwords()
                        .words("No war"))
                .containsExactly("war");
    }

    @Test
    void asksToUnpackAnArchive() throws IOException {
        Path file = folder.resolve("words.vec.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("words.vec"));
            zip.write("war 1 0\n".getBytes(StandardCharsets.UTF_8));
        }
        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> VectorFile.read(file, warnings::add))
                .withMessageContainingAll("words.vec.zip: an archive", "unpack it");
    }

    @ParameterizedTest
    @CsvSource({"/c/en/peace, Peace now, 0", "peace_NOUN, Peace now, 0", "now, Peace now, 37", "和平, 和平会谈开始, 33"})
    void warnsIfMostWordsOfTheDataHaveNoVector(String entry, String text, int percent) throws IOException {
        Path file = Files.writeString(folder.resolve("words.vec"), entry + " 1 0\n");
        VectorFile.read(file, List.of(Article.of("a", List.of(text))), warnings::add);
        assertThat(warnings).singleElement().asString().contains("cover only " + percent + "% of the training text");
    }

    @Test
    void doesNotWarnIfMostWordsHaveAVector() throws IOException {
        Path file = Files.writeString(folder.resolve("words.vec"), "peace 1 0\n");
        VectorFile.read(file, List.of(Article.of("a", List.of("Peace now"))), warnings::add);
        assertThat(warnings).isEmpty();
    }

    @Test
    void stopsAsSoonAsTheVectorsExceedTheHeap() throws IOException {
        String rows = IntStream.range(0, 2000)
                .mapToObj(i -> "w" + i + " 1".repeat(300) + "\n")
                .collect(Collectors.joining());
        Path file = Files.writeString(folder.resolve("words.vec"), rows);
        assertThatExceptionOfType(InputException.class)
                .isThrownBy(() -> VectorFile.read(file, 1 << 20, warnings::add))
                .withMessageContainingAll("words.vec:636: too many vectors for a heap of 1 MB", "-Xmx");
    }

    @Test
    void namesTheBinaryFormatOfWord2vec() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            ByteBuffer bytes = ByteBuffer.allocate(1300).order(ByteOrder.LITTLE_ENDIAN);
            bytes.put("1 300\n</s> ".getBytes(StandardCharsets.UTF_8));
            random.doubles(300).forEach(value -> bytes.putFloat((float) value - 0.5f));
            Path file = Files.write(folder.resolve("words.bin"), bytes.array());
            assertThatExceptionOfType(InputException.class)
                    .isThrownBy(() -> VectorFile.read(file, warnings::add))
                    .withMessageContainingAll("word2vec's .bin format", "save_word2vec_format");
        }
    }

    @Test
    void warnsIfTheFileIsTruncated() throws IOException {
        read("9 1\nwar 1\n");
        assertThat(warnings).singleElement().asString().endsWith("announces 9 words, but the file has only 1");
    }

    @Test
    void warnsAndStopsAtTheWordLimit() throws IOException {
        VectorTable table = read(IntStream.rangeClosed(0, VectorFile.MAX_WORDS)
                .mapToObj(i -> "w" + i + " 1 " + i % 3 + "\n")
                .collect(Collectors.joining()));
        assertThat(table.size()).isEqualTo(VectorFile.MAX_WORDS);
        assertThat(warnings).singleElement().asString().endsWith(":200001: using only the first 200000 distinct words");
    }

    private VectorTable read(String text) throws IOException {
        return VectorFile.read(Files.writeString(folder.resolve("words.vec"), text), warnings::add);
    }
}
