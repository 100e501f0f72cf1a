package org.parasift.builder.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.builder.bench.TrainingLines.Line;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

class TrainingLinesTest {
    @Test
    void testSitesAndNearDuplicatesAreExcluded() {
        String story = IntStream.range(0, 200).mapToObj(i -> "word" + i).collect(Collectors.joining(" "));
        List<Example> labelled = List.of(
                Example.ofText("copy", story + " Reuters", NewsData.ON_TOPIC, "agency.org"),
                Example.ofText("same site", "Subscribe", NewsData.SPAM, "news.test.org"),
                Example.ofText("other", "Sign in", NewsData.SPAM, "other.org"));
        List<Article> test = List.of(Article.of("test", List.of(story)));

        assertThat(TrainingLines.of(data(labelled, List.of()), test, Set.of("test.org"))
                        .lines())
                .extracting(Line::text)
                .containsExactly("Sign in");
    }

    @Test
    void onlyCertainLabelsTrainAndOnlyRandomArticlesAreDrawn() {
        List<Example> labelled =
                List.of(spam("random"), spam("chosen"), spam("unsure").withLabel(NewsData.SPAM, "", Sure.NO));
        List<Example> pages = List.of(spam("page"), spam(NewsExamples.WEB_PAGE + "page"));

        assertThat(TrainingLines.of(data(labelled, pages), List.of(), Set.of()).lines())
                .extracting(Line::text, Line::drawn)
                .containsExactly(tuple("random", true), tuple("chosen", false), tuple("page", false));
    }

    @Test
    void theFileHasTheFieldsThatPythonReads(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("lines.jsonl");
        new TrainingLines(List.of(new Line("a.org", "Sign in", true, false, true))).write(file);

        assertThat(file)
                .hasContent("{\"site\":\"a.org\",\"text\":\"Sign in\",\"spam\":true,\"heldOut\":false,\"drawn\":true}");
    }

    private static Example spam(String id) {
        return Example.ofText(id, id, NewsData.SPAM, "a.org");
    }

    private static NewsData data(List<Example> labelled, List<Example> pages) {
        return new NewsData(
                labelled, pages, List.of(), List.of(), Set.of(), Map.of(), Set.of("chosen"), new TreeMap<>());
    }
}
