package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.ArticleLines;
import org.parasift.classify.internal.parts.template.LineCounter;
import org.parasift.classify.internal.parts.template.LineCounts;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Compares Spark's aggregates with the library's. */
@Tag("slow")
class LineAggregationTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void everyAggregateEqualsThatOfLineCounter(int partitions, @TempDir Path folder) throws IOException {
        List<ArticleLines> articles = articles(folder);
        List<LineCounts> expected = new ArrayList<>();
        try (LineCounter counter = new LineCounter()) {
            articles.forEach(counter::add);
            counter.finish(expected::add);
        }
        Dataset<Row> lines = Local.SPARK
                .createDataFrame(
                        articles.stream().flatMap(LineAggregation::rows).toList(), LineAggregation.LINES)
                .repartition(partitions);

        assertThat(expected).extracting(LineCounts::match).contains(Match.values());
        assertThat(LineAggregation.recurring(lines).collectAsList().stream().map(LineAggregation::counts))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private static List<ArticleLines> articles(Path folder) throws IOException {
        List<ArticleLines> articles = new ArrayList<>();
        Path file = SiteCorpus.write(folder.resolve("sites.jsonl"));
        for (Row row : Local.SPARK.read().json(file.toString()).collectAsList()) {
            articles.add(ArticleLines.of(row.getAs("url"), ParagraphSplitter.split("", row.getAs("text"))));
        }
        GeneratedArticles overlapping = new GeneratedArticles(5);
        for (int i = 0; i < 200; i++) {
            articles.add(ArticleLines.of("site" + i % 3, ParagraphSplitter.split("", overlapping.next())));
        }
        // The same text, once as two paragraphs and once as one.
        String text = new SiteCorpus().story().lines().findFirst().orElseThrow() + "\n" + SiteCorpus.FOOTER;
        articles.add(ArticleLines.of("a.example", ParagraphSplitter.split("", text)));
        articles.add(ArticleLines.of("a.example", Article.of("", List.of(text))));
        return articles;
    }
}
