package org.parasift.spark;

import static org.apache.spark.sql.functions.coalesce;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count_if;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.max;
import static org.apache.spark.sql.functions.not;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.when;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.storage.StorageLevel;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.TemplateLearner;
import org.parasift.classify.Verdict;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.parts.template.ArticleLines;
import org.parasift.classify.internal.parts.template.Candidates;
import org.parasift.classify.internal.parts.template.ExampleArticles;
import org.parasift.classify.internal.parts.template.Observation;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.template.ArticlePages;
import org.parasift.text.Article;

/**
 * Learns site templates on Spark, with the same result as {@link TemplateLearner}. The executors count the lines and
 * classify the example articles. The driver holds the {@link Candidates}, whose size is bounded, and decides.
 */
final class CorpusTemplates {
    /** The driver fetches about this many rows at a time. A row holds at most one line. */
    private static final int ROWS_PER_FETCH = 20_000;

    /** The components of an {@link Observation}. */
    private static final StructType OBSERVATIONS = new StructType()
            .add("key", DataTypes.LongType)
            .add("article", DataTypes.LongType)
            .add("line", DataTypes.StringType)
            .add("score", DataTypes.DoubleType)
            .add("overlap", DataTypes.DoubleType)
            .add("place", DataTypes.StringType)
            .add("inCopy", DataTypes.BooleanType);

    private CorpusTemplates() {}

    /** Reads the corpus twice. The result's totals leave out articles without any words. */
    static TemplateLearner.Result learn(ArticleScan corpus, Broadcast<SharedModel> model, JavaSparkContext context) {
        Candidates candidates = new Candidates();
        Row totals = countLines(corpus, model, candidates);
        ExampleArticles examples = candidates.exampleArticles();
        if (!examples.isEmpty()) {
            Broadcast<ExampleArticles> shared = context.broadcast(examples);
            Dataset<Row> observations =
                    corpus.map(OBSERVATIONS, articles -> observe(articles, shared.value(), model.value()));
            fetch(observations, row -> candidates.observe(observation(row)));
            shared.unpersist();
        }
        return new TemplateLearner.Result(
                SiteTemplates.of(
                        candidates.decide(model.value().classifier().model().manifest())),
                totals.getLong(0),
                Math.toIntExact(totals.getLong(1)),
                totals.getLong(2),
                Math.toIntExact(totals.getLong(3)),
                candidates.omitted());
    }

    /** Adds the recurring lines to the candidates. Returns the numbers of articles, sites, articles without a site and articles of the largest site. */
    private static Row countLines(ArticleScan corpus, Broadcast<SharedModel> model, Candidates candidates) {
        Dataset<Row> lines = corpus.map(LineAggregation.LINES, articles -> lineRows(articles, model.value()));
        lines.persist(StorageLevel.DISK_ONLY());
        try {
            Column unnamed = col("site").equalTo("");
            Row totals = lines.where(col("opensArticle"))
                    .groupBy("site")
                    .count()
                    .agg(
                            orZero(sum("count")),
                            count_if(not(unnamed)),
                            orZero(sum(when(unnamed, col("count")))),
                            orZero(max("count")))
                    .first();
            fetch(LineAggregation.recurring(lines), row -> candidates.add(LineAggregation.counts(row)));
            return totals;
        } finally {
            lines.unpersist();
        }
    }

    private static Stream<Row> lineRows(Stream<InputDocument.Text> articles, SharedModel model) {
        ArticleClassifier lines = ArticleClassifier.of(model.classifier().model());
        return articles.flatMap(
                text -> LineAggregation.rows(ArticleLines.of(text.templateSite(), article(text, lines))));
    }

    /** Returns the lines that are counted: the blocks of a page, or a text with its line breaks restored. */
    private static Article article(InputDocument.Text text, ArticleClassifier lines) {
        return ArticlePages.of(text).map(WebPage::article).orElseGet(() -> lines.restoreLineBreaks(text.article()));
    }

    private static Column orZero(Column aggregate) {
        return coalesce(aggregate, lit(0L));
    }

    private static Stream<Row> observe(
            Stream<InputDocument.Text> articles, ExampleArticles examples, SharedModel model) {
        ParagraphClassifier classifier =
                model.classifier().withTemplates(SiteTemplates.NONE).anyTopic();
        ArticleClassifier lines = ArticleClassifier.of(classifier.model());
        return articles.flatMap(text -> observe(text, article(text, lines), examples, classifier).stream())
                .map(CorpusTemplates::row);
    }

    private static List<Observation> observe(
            InputDocument.Text text, Article article, ExampleArticles examples, ParagraphClassifier classifier) {
        String site = text.templateSite();
        if (!examples.contains(site, article)) {
            return List.of();
        }
        ArticleContext input = ArticleContext.of(article).withSite(() -> site);
        List<Verdict> verdicts =
                classifier.classify(ArticlePages.of(text).map(input::withPage).orElse(input));
        return examples.observe(
                site, article, verdicts, classifier.model().policy().dropLabel());
    }

    private static Row row(Observation seen) {
        return RowFactory.create(
                seen.key(),
                seen.article(),
                seen.line(),
                seen.score(),
                seen.overlap(),
                seen.place().name(),
                seen.inCopy());
    }

    private static Observation observation(Row row) {
        return new Observation(
                row.getLong(0),
                row.getLong(1),
                row.getString(2),
                row.getDouble(3),
                row.getDouble(4),
                Observation.Place.valueOf(row.getString(5)),
                row.getBoolean(6));
    }

    /** Computes the rows in parallel, and then streams them to the driver in partitions of a bounded size. */
    private static void fetch(Dataset<Row> rows, Consumer<Row> action) {
        rows.persist(StorageLevel.DISK_ONLY());
        try {
            int partitions = Math.toIntExact(1 + rows.count() / ROWS_PER_FETCH);
            rows.repartition(partitions).toLocalIterator().forEachRemaining(action);
        } finally {
            rows.unpersist();
        }
    }
}
