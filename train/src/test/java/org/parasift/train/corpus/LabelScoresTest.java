package org.parasift.train.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.train.internal.wording.ReadLog;

/** Labels that are written as a dictionary of scores. */
class LabelScoresTest {
    private static final CorpusOptions USUAL = CorpusOptions.of(CsvColumns.USUAL);

    @ParameterizedTest
    @CsvSource(delimiterString = "==>", quoteCharacter = '`', textBlock = """
            {'sport': 1.0, 'business': 0.0}                           ==> sport
            {"business":0,"sport":1}                                  ==> sport
            {"sport": true, "business": false}                        ==> sport
            { 'sport' : True , 'business' : False , }                 ==> sport
            {u'sport': 1, u'business': None, u'art': nan}             ==> sport
            {"sport": "1", "business": "false"}                       ==> sport
            {'sport': 1e0, 'business': 0.0E-5}                        ==> sport
            {'sport': 1}                                              ==> sport
            {np.str_('sport'): np.float32(1.0), 'art': np.int64(0)}   ==> sport
            {'sport': np.True_, 'business': np.False_}                ==> sport
            {0: 0.0, 7: 1.0}                                          ==> 7
            {sci-tech: 1, world news: 0}                              ==> sci-tech
            {sport=1.0, business=0.0}                                 ==> sport
            {sport=1.0}                                               ==> sport
            {sport:1,business:0}                                      ==> sport
            {sport -> true, business -> false}                        ==> sport
            [('sport', 1.0), ('business', 0.0)]                       ==> sport
            [{'key': 'art', 'value': 0} {'key': 'sport', 'value': 1}] ==> sport
            OrderedDict([('sport', 1), ('business', 0)])              ==> sport
            defaultdict(<class 'float'>, {'sport': 1.0})              ==> sport
            {'cats': {'sport': 1.0, 'business': 0.0}}                 ==> sport
            {'cats': 1, 'dogs': 0}                                    ==> cats
            {"choices": 1, "other": 0}                                ==> choices
            {'NA': 1, 'EU': 0}                                        ==> NA
            {"women's: a, b}": 1, 'x': 0}                             ==> women's: a, b}
            {'caf\\xe9 \\'\\u20ac\\' $1': 1}                          ==> café '€' $1
            """)
    void theLabelWithAPositiveScoreApplies(String cell, String label) throws IOException {
        Corpus corpus = CorpusReader.read(csv(cell), "t.csv", USUAL);
        assertThat(corpus.labels()).containsExactly(label);
        assertThat(ReadLog.of(corpus.warnings()).problems())
                .map(String::valueOf)
                .isEmpty();
        assertThat(labelSets(multi(csv(cell)))).containsExactly(List.of(label));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "==>", quoteCharacter = '`', textBlock = """
            {'a': 1, 'b': 0, 'c': 1}       ==> a|c
            {'a': 0, 'b': 0}               ==> ``
            {}                             ==> ``
            {'cats': {}}                   ==> ``
            {'a': 0.5, 'b': 0.49, 'c': 1}  ==> a|c
            {'0': 1, '1': 1, '2': 0}       ==> 0|1
            {a: yes, b: no}                ==> a
            {a,b}                          ==> a|b
            {"a: 1","b: 0"}                ==> a: 1|b: 0
            {level:1}                      ==> level:1
            {level:0,level:1}              ==> level:0|level:1
            {size:2,stars:5}               ==> size:2|stars:5
            {12:30}                        ==> 12:30
            {topic:art,topic:sport}        ==> topic:art|topic:sport
            {'a', 'b'}                     ==> a|b
            {'choices': ['a', 'b']}        ==> a|b
            """)
    void multiLabelDataTakesDictionariesAndLists(String cell, String labels) throws IOException {
        assertThat(String.join("|", multi(csv(cell)).labels(0))).isEqualTo(labels);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"sport\": 1.0, \"business\": 0.0}",
                "{\"sport\": true, \"business\": null}",
                "[{\"key\": \"sport\", \"value\": 1}]",
                "[[\"sport\", 1]]",
                "\"{'sport': 1}\""
            })
    void jsonIsReadLikeACell(String value) throws IOException {
        String line = "{\"text\": \"a goal\", \"label\": " + value + "}\n";
        assertThat(CorpusReader.read(stream(line), "t.jsonl", USUAL).labels()).containsExactly("sport");
        assertThat(multi(stream(line)).labels()).containsExactly("sport");
    }

    @Test
    void anObjectDoesNotReplaceALabelInTheMetadata() throws IOException {
        String line = "{\"text\": \"a goal\", \"category\": {\"id\": 7}, \"meta\": {\"label\": \"sport\"}}\n";
        assertThat(CorpusReader.read(stream(line), "t.jsonl", USUAL).labels()).containsExactly("sport");
    }

    @ParameterizedTest
    @ValueSource(strings = {"label-struct.parquet", "label-map.parquet"})
    void parquetStructsAndMapsAreRead(String name) throws IOException {
        Path file = Path.of("../io/src/test/resources/tables", name);
        assertThat(CorpusReader.read(file, USUAL).counted()).map(Example::label).containsExactly("sport", "business");
        assertThat(labelSets(MultiLabelCorpus.read(file)))
                .containsExactly(List.of("sport"), List.of("business"), List.of());
    }

    @Test
    void fractionalScoresAreReadWithAWarning() throws IOException {
        String[] cells = {"{'a': 0.2, 'b': 0.7}", "{'a': 0.4, 'b': 0.3, 'c': 0.3}"};
        Corpus corpus = CorpusReader.read(csv(cells), "t.csv", USUAL);
        assertThat(corpus.counted()).map(Example::label).containsExactly("b", "a");
        assertThat(ReadLog.of(corpus.warnings()).problems())
                .map(String::valueOf)
                .startsWith(
                        "t.csv:2, t.csv:3: a dictionary of fractional scores, read as the label with the highest one");
        MultiLabelCorpus several = multi(csv(cells));
        assertThat(labelSets(several)).containsExactly(List.of("b"), List.of());
        assertThat(ReadLog.of(several.texts().warnings()).problems())
                .map(String::valueOf)
                .contains("t.csv:2, t.csv:3: a dictionary of fractional scores, read as the labels with at least 0.5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'a': 1, 'b': 1}", "{'a': 0.9, 'b': 0.6}", "{'a': 0.4, 'b': 0.4, 'c': 0.2}"})
    void severalLabelsRequireMultiLabelData(String cell) {
        assertThatThrownBy(() -> CorpusReader.read(csv("a", cell), "t.csv", USUAL))
                .isInstanceOf(InputException.class)
                .hasMessage("t.csv:3: a dictionary of scores with several labels for one text, '" + cell
                        + "' (expected one label; to allow several, train with Training.ofMultiLabel)");
    }

    @Test
    void aRowWithoutAPositiveScoreIsSkippedOrInStrictModeRefused() throws IOException {
        String[] cells = {"a", "{'a': 0, 'b': 0}"};
        Corpus corpus = CorpusReader.read(csv(cells), "t.csv", USUAL);
        assertThat(corpus.counted()).hasSize(1);
        assertThat(ReadLog.of(corpus.warnings()).problems())
                .map(String::valueOf)
                .singleElement()
                .asString()
                .startsWith("t.csv:3: a dictionary of scores in which no label applies, skipped (--multi-label");
        CorpusOptions strict = new CorpusOptions(
                CsvColumns.USUAL,
                Optional.empty(),
                false,
                true,
                Optional.empty(),
                false,
                1000,
                UnaryOperator.identity());
        assertThatThrownBy(() -> CorpusReader.read(csv(cells), "t.csv", strict))
                .hasMessageStartingWith("t.csv:3: a dictionary of scores in which no label applies, '" + cells[1]);
    }

    @Test
    void onlyNullsMeanThatTheLabelsAreUnknown() throws IOException {
        MultiLabelCorpus corpus = multi(csv("a", "{'a': None, 'b': None}"));
        assertThat(corpus.size()).isEqualTo(1);
        assertThat(ReadLog.of(corpus.texts().warnings()).skipped()).containsEntry("no label", 1L);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "==>", quoteCharacter = '`', textBlock = """
            {'a': 3, 'b': 0}               ==> the value '3' for 'a'
            {'a': 1, 'b': -1}              ==> the value '-1' for 'b'
            {a: high, b: low}              ==> the value 'high' for 'a'
            {0: 3, 1: 5}                   ==> the value '3' for '0'
            {"label": "a", "score": 0.9}   ==> the value 'a' for 'label'
            {"a": {"score": 1}}            ==> a nested or malformed value
            {'a': 1.0, 'b': 0.             ==> a nested or malformed value
            """)
    void otherValuesAreRefused(String cell, String cause) throws IOException {
        String message = "t.csv:2: a dictionary of labels with " + cause + ", '" + cell
                + "' (expected a score from 0 to 1, true or false for each label)";
        assertThatThrownBy(() -> CorpusReader.read(csv(cell), "t.csv", USUAL)).hasMessage(message);
        assertThatThrownBy(() -> multi(csv(cell))).hasMessage(message);
        Corpus lenient = CorpusReader.read(
                csv(cell, "a"), "t.csv", CorpusOptions.of(CsvColumns.USUAL).withLenient(true));
        assertThat(ReadLog.of(lenient.warnings()).skipped()).containsEntry("a record that cannot be read", 1L);
    }

    @Test
    void tuplesThatAreNotScoresAreRefused() {
        assertThatThrownBy(() -> multi(csv("[('a', 0, 5), ('b', 6, 9)]")))
                .hasMessageStartingWith("t.csv:2: a nested list");
    }

    @Test
    void aDictionaryMayHaveThousandsOfLabels() throws IOException {
        String cell = IntStream.range(0, 20_000)
                .mapToObj(i -> "'label " + i + "': " + (i == 777 ? 1 : 0))
                .collect(Collectors.joining(", ", "{", "}"));
        assertThat(multi(csv(cell)).labels()).containsExactly("label 777");
    }

    private static MultiLabelCorpus multi(InputStream in) throws IOException {
        return MultiLabelCorpus.read(in, "t.csv", USUAL, MultiLabelCorpus.SEPARATOR);
    }

    private static List<List<String>> labelSets(MultiLabelCorpus corpus) {
        return IntStream.range(0, corpus.size()).mapToObj(corpus::labels).toList();
    }

    private static InputStream csv(String... cells) {
        return stream(Stream.of(cells)
                .map(cell -> "some text,\"" + cell.replace("\"", "\"\"") + "\"\n")
                .collect(Collectors.joining("", "text,label\n", "")));
    }

    private static InputStream stream(String content) {
        return new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8));
    }
}
