package org.parasift.train.internal.labelling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleInput;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;

class LabelFileTest {
    private static final Article TALKS =
            Article.of("talks", List.of("Talks end", "\"We tried,\" she said, and left.", "Read more"));
    private static final Article STRIKE = Article.of("strike", List.of("Strike begins"));

    @TempDir
    Path folder;

    private Labelling open() throws IOException {
        return new Labelling(
                LabelFile.open(folder.resolve("site.csv")),
                List.of(new Labelling.Source(TALKS, "news.example", ""), new Labelling.Source(STRIKE, "", "")));
    }

    private static List<Article> articles(Labelling labelling) {
        return labelling.inputs().stream().map(ArticleInput::article).toList();
    }

    private static List<String> labels(Labelling labelling, int article) {
        return labelling.rows(article).stream()
                .map(row -> row.label() + "/" + row.kind() + "/" + row.sure())
                .toList();
    }

    @Test
    void everyStepIsSavedAndResumed() throws IOException {
        Labelling first = open();
        first.label(0, 2, 2, "spam", "teaser", Sure.YES);
        first.label(0, 1, 1, "on-topic", "", Sure.NO);
        Labelling second = open();
        assertThat(labels(second, 0)).containsExactly("//NO", "on-topic//NO", "spam/teaser/YES");
        assertThat(second.isBegun(0)).isTrue();
        assertThat(second.size()).isEqualTo(2);
        second.finish(0, 0, List.of("on-topic", "spam", "on-topic"), true);
        assertThat(labels(open(), 0)).containsExactly("on-topic//YES", "on-topic//NO", "spam/teaser/YES");
        assertThat(open().done()).isEqualTo(1);
    }

    @Test
    void acceptedSuggestionsStayMarkedUntilTheyAreRelabelled() throws IOException {
        Labelling first = open();
        first.label(0, 0, 0, "on-topic", "", Sure.YES);
        first.finish(0, 0, List.of("on-topic", "on-topic", "spam"), true);
        open().label(0, 2, 2, "spam", "", Sure.YES);
        assertThat(open().rows(0)).extracting(row -> row.metadata().accepted()).containsExactly(false, true, false);
    }

    @Test
    void titlesAreSavedBecauseTheTopicFilterReadsThem() throws IOException {
        open().label(0, 0, 0, "on-topic", "", Sure.YES);
        Path file = folder.resolve("site.csv");
        assertThat(file).content().doesNotContain("title");
        new Labelling(LabelFile.open(file), List.of(new Labelling.Source(TALKS, "", "Border, talks")))
                .label(0, 2, 2, "spam", "", Sure.YES);
        assertThat(CorpusReader.readCsv(file, CsvColumns.USUAL).examples())
                .extracting(row -> row.metadata().title())
                .containsOnly("Border, talks");
        assertThat(open().title(0)).isEqualTo("Border, talks");
    }

    @Test
    void trainingReadsTheSavedLabels() throws IOException {
        Labelling labelling = open();
        labelling.finish(0, 0, List.of("on-topic", "on-topic", "spam"), true);
        labelling.label(1, 0, 0, "on-topic", "", Sure.NO);
        Corpus read = CorpusReader.readCsv(folder.resolve("site.csv"), CsvColumns.USUAL);
        assertThat(read.articles()).extracting(Article::id).containsExactly("talks", "strike");
        assertThat(read.examples())
                .extracting(Example::text)
                .containsExactly("Talks end", "\"We tried,\" she said, and left.", "Read more", "Strike begins");
        assertThat(read.counted()).extracting(Example::label).containsExactly("on-topic", "on-topic", "spam");
        assertThat(read.counted()).extracting(Example::site).containsOnly("news.example");
    }

    @Test
    void undoRevertsOneStepAndIsSaved() throws IOException {
        Labelling labelling = open();
        labelling.label(0, 2, 2, "spam", "", Sure.YES);
        labelling.label(0, 2, 2, "spam", "promo", Sure.YES);
        labelling.finish(0, 1, List.of("spam", "spam", "spam"), true);
        assertThat(labelling.undo())
                .hasValueSatisfying(place -> assertThat(place).containsExactly(0, 1));
        assertThat(labels(open(), 0)).containsExactly("//NO", "//NO", "spam/promo/YES");
        labelling.undo();
        labelling.undo();
        assertThat(labels(open(), 0)).containsExactly("//NO", "//NO", "//NO");
        assertThat(labelling.undo()).isEmpty();
    }

    @Test
    void unknownColumnsAreRefused() throws IOException {
        Path other = Files.writeString(
                folder.resolve("site.csv"), "article,paragraph,label,author,text\na,0,spam,Ann,Read more\n");
        assertThatThrownBy(() -> LabelFile.open(other))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("site.csv:1: columns that would be lost: author");
        Files.writeString(other, "article,paragraph,label,text\na,0,sport,Read more\n");
        assertThatThrownBy(() -> LabelFile.open(other)).hasMessageContaining("site.csv:2: label 'sport'");
    }

    @Test
    void concurrentChangesAreNotOverwritten() throws IOException {
        Labelling labelling = open();
        labelling.label(0, 0, 0, "on-topic", "", Sure.YES);
        Labelling beside = open();
        beside.label(1, 0, 0, "spam", "", Sure.YES);
        assertThatThrownBy(() -> labelling.label(0, 1, 1, "on-topic", "", Sure.YES))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("another program has changed it");
        assertThat(labels(labelling, 0)).containsExactly("on-topic//YES", "//NO", "//NO");
        assertThat(labels(open(), 1)).containsExactly("spam//YES");
    }

    @Test
    void labelledTextWinsOverAnEditedCopy() throws IOException {
        Article labelled = Article.of(
                "match",
                List.of(
                        "The striker scored twice in the second half as United beat City 3-1 in the league on Saturday.",
                        "The coach praised his goalkeeper, who saved a penalty in the last minute of the match.",
                        "Subscribe to our newsletter"));
        open("site.csv", labelled).label(0, 0, 0, "on-topic", "", Sure.YES);
        Article edited = Article.of(labelled.id(), List.of(labelled.text(0), labelled.text(1), "Share this"));
        Labelling later = open("site.csv", edited);
        assertThat(later.replaced()).isEqualTo(1);
        assertThat(articles(later)).extracting(article -> article.text(2)).containsExactly(labelled.text(2));
    }

    /** The id of a row without one is its number. */
    @Test
    void aRowThatTakesTheIdOfALabelledOneIsOffered() throws IOException {
        Article talks = Article.of("in:1", List.of("Talks end"));
        open("site.csv", talks).label(0, 0, 0, "on-topic", "", Sure.YES);
        Article[] shifted = {Article.of("in:1", List.of("Strike begins")), Article.of("in:2", List.of("Talks end"))};
        Labelling later = open("site.csv", shifted);
        assertThat(later.replaced()).isZero();
        assertThat(articles(later)).extracting(one -> one.text(0)).containsExactly("Talks end", "Strike begins");
        assertThat(later.labelled()).containsExactly(0);

        later.label(1, 0, 0, "spam", "", Sure.YES);
        Labelling last = open("site.csv", shifted);
        assertThat(articles(last)).extracting(Article::id).containsExactly("in:1", "in:1 (2)");
        assertThat(last.done()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"site.csv", "site.tsv"})
    void aFormulaStaysTextAndIsResumed(String name) throws IOException {
        Article article = Article.of("=a", List.of("=1+1", "'=1+1", "- Talks end"));
        open(name, article).finish(0, 0, List.of("spam", "spam", "on-topic"), true);
        assertThat(folder.resolve(name)).content().doesNotContainPattern("(?m)(^|[,\t])\"?[=-]");
        assertThat(articles(open(name, article))).containsExactly(article);
    }

    @Test
    void aTsvFileHasTabs() throws IOException {
        Article article = Article.of("a", List.of("\"Talks\" end, again", "One\tcell", "\"Quoted\""));
        open("site.tsv", article).finish(0, 0, List.of("on-topic", "on-topic", "spam"), true);
        assertThat(folder.resolve("site.tsv")).content().startsWith("article\tparagraph\tlabel\t");
        Labelling later = open("site.tsv", article);
        assertThat(articles(later)).extracting(Article::text).containsExactly(article.text());
        assertThat(later.done()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"site.jsonl", "site.xlsx", "site.csv.gz"})
    void aNewFileMayNotBeNamedLikeAnotherFormat(String name) {
        assertThatThrownBy(() -> LabelFile.open(folder.resolve(name)))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("ends in .csv or .tsv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"site.tsv", "site.jsonl"})
    void aFileWithCommasIsResumedWhateverItsName(String name) throws IOException {
        Files.writeString(
                folder.resolve(name), "article,paragraph,label,kind,sure,site,text\nold,0,spam,,yes,,Read more\n");
        open(name, STRIKE).label(1, 0, 0, "on-topic", "", Sure.YES);
        assertThat(open(name, STRIKE).done()).isEqualTo(2);
    }

    private Labelling open(String name, Article... input) throws IOException {
        return new Labelling(
                LabelFile.open(folder.resolve(name)),
                Stream.of(input).map(one -> new Labelling.Source(one, "", "")).toList());
    }
}
