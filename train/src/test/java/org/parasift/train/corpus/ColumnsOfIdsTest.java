package org.parasift.train.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.train.internal.data.SamplingUnits;

/** A column of ids beside separate texts decides their folds, and nothing else. */
class ColumnsOfIdsTest {
    private static final int ROWS = 60;
    private static final int NAMES = 10;
    private static final CorpusOptions OPTIONS = CorpusOptions.of(CsvColumns.USUAL);

    @ParameterizedTest
    @ValueSource(strings = {"url", "id", "title", "story_id", "article_id"})
    void reviewsOfOneProductAreSeparateTextsInOneFold(String column) throws IOException {
        Corpus corpus = read(column + ",label,text", row -> name(row) + "," + label(row) + "," + text(row));

        assertGrouped(corpus, "");
        assertThat(corpus.warnings()).singleElement().asString().contains("'" + column + "'", "and held out together");
    }

    @Test
    void soAreTextsWithTheirOwnTitles() throws IOException {
        assertGrouped(
                read("article_id,title,label,text", row -> name(row) + ",t" + row + "," + label(row) + "," + text(row)),
                "");
    }

    @Test
    void theRunsOfOneArticleIdShareAFold() throws IOException {
        Corpus corpus = read("article_id,label,text", row -> name(row / 3) + "," + label(row) + "," + text(row));

        assertThat(corpus.articles()).hasSize(2 * NAMES);
        assertThat(Split.of(corpus, 1).groups()).isEqualTo(NAMES);
    }

    @Test
    void soAreTextsOfSeveralLines() throws IOException {
        assertGrouped(
                read("doc_id,label,text", row -> name(row) + "," + label(row) + ",\"" + text(row) + "\nMore\""),
                "\nMore");
    }

    @Test
    void soAreTextsWithSeveralLabels() throws IOException {
        byte[] table = table("url,label,text", row -> name(row) + ",a;b" + row + "," + text(row));
        assertGrouped(
                MultiLabelCorpus.read(new ByteArrayInputStream(table), "a.csv", OPTIONS, ";")
                        .texts(),
                "");
    }

    @ParameterizedTest
    @CsvSource({"sentence_id, 0, 7", "paragraph, 1000, -3", "position, 5, 1"})
    void aSampleOfSentencesIsSeparateTextsGroupedByArticle(String column, int first, int step) throws IOException {
        Corpus corpus = read(
                "article_id," + column + ",label,text",
                row -> name(row) + "," + (first + step * row) + "," + label(row) + "," + text(row));

        assertGrouped(corpus, "");
        assertThat(corpus.warnings()).anyMatch(warning -> warning.contains("a sample"));
    }

    @Test
    void articlesThatLackAFewParagraphsStayArticles() throws IOException {
        Corpus corpus = read(
                "article,paragraph,label,text",
                row -> name(row) + "," + (row == ROWS - 1 ? 9 : row / NAMES) + "," + label(row) + "," + text(row));

        assertThat(corpus.standalone()).isFalse();
        assertThat(corpus.articles()).hasSize(NAMES);
        assertThat(corpus.warnings()).singleElement().asString().startsWith("a.csv:11: an article lacks some");
    }

    @Test
    void aSampleMustNotGiveOneNumberToTwoTexts() {
        assertThatThrownBy(() -> read("article,paragraph,label,text", row -> name(row) + ",7,a," + text(row)))
                .hasMessageContaining("paragraph 7 of article 'p0' a second time");
    }

    @ParameterizedTest
    @CsvSource({"article_id, x%d", "id, %d", "url, /reviews/%d", "'article_id,sentence_id', 'x%d,4'"})
    void idsThatAllDifferChangeNothing(String columns, String cells) throws IOException {
        for (String end : List.of("", "\nMore")) {
            IntFunction<String> plain = row -> label(row) + ",\"" + text(row) + end + "\"";
            Corpus with = read(columns + ",label,text", row -> cells.replace("%d", "" + row) + "," + plain.apply(row));
            Corpus without = read("label,text", plain);

            assertThat(with.standalone()).isTrue();
            assertThat(with.articles()).isEqualTo(without.articles());
            assertThat(Split.of(with, 1).parts())
                    .hasToString(Split.of(without, 1).parts().toString());
        }
    }

    @Test
    void namesThatDecideTheLabelCannotBeHeldOut() throws IOException {
        Corpus corpus = read("url,label,text", row -> name(row) + ",topic" + row % NAMES + "," + text(row));

        assertThat(Split.of(corpus, 1).groups()).isEqualTo(ROWS);
        assertThat(corpus.warnings()).singleElement().asString().contains("not held out together");
    }

    @Test
    void storyAndSpamThatShareAUrlMayBeArticles() {
        assertThatThrownBy(() -> read(
                        "url,label,text", row -> name(row) + "," + (row % 3 == 0 ? "Spam," : "on-topic,") + text(row)))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("may be paragraphs of one article or separate texts");
    }

    @Test
    void articlesThatAreNamedOnlyInSomeRowsAreAmbiguous() {
        assertThatThrownBy(() -> read(
                        "article,label,text",
                        row -> (row % 6 == 0 ? "a" + row : "") + "," + label(row) + "," + text(row)))
                .hasMessageContaining("rows with and without a value in 'article'");
    }

    private static void assertGrouped(Corpus corpus, String end) {
        assertThat(corpus.standalone()).isTrue();
        assertThat(corpus.examples())
                .extracting(Example::text)
                .isEqualTo(IntStream.range(0, ROWS)
                        .mapToObj(row -> text(row) + end)
                        .toList());
        Split split = Split.of(corpus, 1);
        assertThat(split.groups()).isEqualTo(NAMES);
        assertThat(split.parts())
                .hasSize(5)
                .allSatisfy(fold -> assertThat(fold.stream()
                                .map(row -> corpus.examples().indexOf(row) % NAMES)
                                .distinct())
                        .hasSize(2));
        assertThat(SamplingUnits.of(corpus).count(corpus.counted())).isEqualTo(NAMES);
    }

    private static String name(int row) {
        return "p" + row % NAMES;
    }

    private static String label(int row) {
        return row % 3 == 0 ? "bad" : "good";
    }

    private static String text(int row) {
        return "This is review number " + row;
    }

    private static Corpus read(String header, IntFunction<String> row) throws IOException {
        return CorpusReader.read(new ByteArrayInputStream(table(header, row)), "a.csv", OPTIONS);
    }

    private static byte[] table(String header, IntFunction<String> row) {
        return IntStream.range(0, ROWS)
                .mapToObj(row)
                .collect(Collectors.joining("\n", header + "\n", "\n"))
                .getBytes(UTF_8);
    }
}
