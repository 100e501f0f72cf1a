package org.parasift.train.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.train.internal.wording.ReadLog;

class MultiLabelCorpusTest {
    private static MultiLabelCorpus read(String name, String content, String separator) throws IOException {
        return MultiLabelCorpus.read(
                new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)),
                name,
                CorpusOptions.of(CsvColumns.USUAL),
                separator);
    }

    private static List<List<String>> labelSets(MultiLabelCorpus corpus) {
        return IntStream.range(0, corpus.size()).mapToObj(corpus::labels).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            grain;trade                      => grain|trade
            `trade ; grain;;trade;`          => grain|trade
            Sci/Tech                         => Sci/Tech
            food, drink;trade                => food, drink|trade
            ["grain", "trade"]               => grain|trade
            ['grain', 'trade']               => grain|trade
            ['grain' 'trade']                => grain|trade
            {grain,trade}                    => grain|trade
            [grain; trade]                   => grain|trade
            ['grain', None, nan]             => grain
            set()                            => ``
            character(0)                     => ``
            [0, 1]                           => 0|1
            {grain}                          => grain
            c("grain", "trade")              => grain|trade
            [3, 12]                          => 12|3
            ["a;b"]                          => a;b
            ["caf\\u00e9", "say \\"no\\""]     => café|say "no"
            ["women's sport", 'x']           => women's sport|x
            __label__grain __label__trade    => grain|trade
            """)
    void readsACell(String cell, String expected) throws IOException {
        MultiLabelCorpus corpus = read("t.csv", "text,label\nsome text,\"" + cell.replace("\"", "\"\"") + "\"\n", ";");
        assertThat(String.join("|", corpus.labels(0))).isEqualTo(expected);
    }

    @Test
    void rowsThatNameTheirArticleAreSeparateTextsThatShareAFold(@TempDir Path own) throws IOException {
        Path file = Files.writeString(own.resolve("ids.csv"), """
                article_id,label,text
                a1,grain;trade,Wheat exports rose
                a1,,The weather was mild
                a2,oil,A tanker sank
                a2,oil;trade,Crude imports fell
                """);

        MultiLabelCorpus corpus = MultiLabelCorpus.read(file);

        assertThat(corpus.size()).isEqualTo(4);
        assertThat(corpus.labels(1)).isEmpty();
        assertThat(Split.of(corpus.texts(), 1).groups()).isEqualTo(2);
    }

    @Test
    void aJsonListIsNotSplitFurtherAndOnlyNullIsMissing() throws IOException {
        MultiLabelCorpus corpus = read("t.jsonl", """
                {"text": "one", "label": ["a;b"]}
                {"text": "two", "label": []}
                {"text": "three", "label": null}
                {"text": "four", "labels": ["NA", "x\\\\y"]}
                {"text": "five", "label": "c;d"}
                {"text": "six", "label": ["NA"]}
                """, ";");
        assertThat(labelSets(corpus))
                .containsExactly(List.of("a;b"), List.of(), List.of("NA", "x\\y"), List.of("c", "d"), List.of("NA"));
        assertThat(ReadLog.of(corpus.texts().warnings()).skipped()).containsExactly(Map.entry("no label", 1L));
    }

    @Test
    void aBlankCellHasNoLabelAndIsReported() throws IOException {
        MultiLabelCorpus corpus = read("t.csv", "text,label\none,a;b\ntwo,\nthree,NaN\n", ";");
        assertThat(labelSets(corpus)).containsExactly(List.of("a", "b"), List.of());
        assertThat(ReadLog.of(corpus.texts().warnings()).problems())
                .map(String::valueOf)
                .anyMatch(line -> line.startsWith("t.csv:3: no label"))
                .anyMatch(line -> line.startsWith("t.csv:4: ") && line.contains("--na-is-label"));
    }

    @Test
    void readsFastTextFiles() throws IOException {
        MultiLabelCorpus corpus = read("t.txt", "__label__a __label__b one\n__label__b two\n", ";");
        assertThat(labelSets(corpus)).containsExactly(List.of("a", "b"), List.of("b"));
    }

    @Test
    void spellingsAreMergedLabelByLabel() throws IOException {
        MultiLabelCorpus corpus =
                read("t.csv", "text,label\none,money-fx;Trade\ntwo,trade\nthree,Money FX;trade;money-fx\n", ";");
        assertThat(corpus.labels()).containsExactly("money-fx", "trade");
        assertThat(corpus.labels(2)).containsExactly("money-fx", "trade");
        assertThat(ReadLog.of(corpus.texts().warnings()).problems())
                .map(String::valueOf)
                .contains("t.csv:2: label 'Trade', read as 'trade'");
    }

    @Test
    void anotherSeparatorMustBeNamed() throws IOException {
        String table = "text,label\none,a\ntwo,a|b\nthree,b\n";
        assertThatThrownBy(() -> read("t.csv", table, ";"))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("t.csv:3", "'a|b'", "the separator of MultiLabelCorpus.read");
        assertThat(read("t.csv", table, "|").labels()).containsExactly("a", "b");
    }

    @Test
    void listsThatDoNotNameLabelsAreRefused() {
        assertThatThrownBy(() -> read("t.csv", "text,label\none,[0 1]\ntwo,[1 1]\n", ";"))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("t.csv:3", "one 0 or 1 per label");
        assertThatThrownBy(() -> read(
                        "t.jsonl", "{\"text\": \"one\", \"label\": [{\"name\": \"a\"}, {\"name\": \"b\"}]}\n", ";"))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("t.jsonl:1", "a nested list");
    }
}
