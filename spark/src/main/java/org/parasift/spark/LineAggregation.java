package org.parasift.spark;

import static org.apache.spark.sql.functions.coalesce;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.count_distinct;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.max;
import static org.apache.spark.sql.functions.min;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.udf;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.api.java.UDF2;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.ArticleLines;
import org.parasift.classify.internal.parts.template.ArticleLines.Line;
import org.parasift.classify.internal.parts.template.LineCounts;

/**
 * Computes the {@link LineCounts} of a corpus with Spark's aggregations. All of them are in integers, so the result equals
 * that of {@code LineCounter} at any partitioning.
 */
final class LineAggregation {
    /**
     * The schema of the input, with one row per {@link Line}. Identical articles have the same {@code article}, and each has
     * its own rows. {@code opensArticle} is true in one row of each article.
     */
    static final StructType LINES = new StructType()
            .add("site", DataTypes.StringType, false)
            .add("article", DataTypes.LongType, false)
            .add("opensArticle", DataTypes.BooleanType, false)
            .add("key", DataTypes.LongType, false)
            .add("match", DataTypes.StringType, false)
            .add("variant", DataTypes.IntegerType, false)
            .add("length", DataTypes.IntegerType, false)
            .add("mass", DataTypes.IntegerType, false)
            .add("occurrence", DataTypes.LongType, false);

    private LineAggregation() {}

    /** Returns the rows of an article, with the columns of {@link #LINES}. */
    static Stream<Row> rows(ArticleLines article) {
        List<Line> lines = article.lines();
        long id = id(article);
        return IntStream.range(0, lines.size()).mapToObj(i -> {
            Line line = lines.get(i);
            return RowFactory.create(
                    article.site(),
                    id,
                    i == 0,
                    line.key(),
                    line.match().name(),
                    line.variant(),
                    line.length(),
                    Line.mass(line.match(), line.length()),
                    line.occurrence(article.fingerprint()));
        });
    }

    /** Extends the fingerprint by the lines, because two input formats can divide the same text differently. */
    private static long id(ArticleLines article) {
        long id = article.fingerprint();
        for (Line line : article.lines()) {
            id = 31 * id + line.key();
        }
        return id;
    }

    /** Returns a row for each line that is in enough articles, to be read with {@link #counts}. */
    static Dataset<Row> recurring(Dataset<Row> lines) {
        Dataset<Row> repeated = lines.groupBy("key")
                .agg(count("*").as("articles"))
                .where(col("articles").gt(1));
        Dataset<Row> weights = weights(lines, repeated);
        UDF2<Long, Long, Long> originalsLast = ArticleLines::originalsLast;
        Column copiesFirst = udf(originalsLast, DataTypes.LongType).apply(col("occurrence"), col("weight"));
        Dataset<Row> sites = lines.where(col("opensArticle"))
                .join(weights, "article")
                .groupBy("site")
                .agg(count("*").as("siteArticles"), sum("weight").as("siteWeight"));
        return lines.join(repeated.where(col("articles").geq(LineCounts.MIN_ARTICLES)), "key")
                .join(weights, "article")
                .groupBy("site", "key", "match", "articles")
                .agg(
                        sum("weight").as("weight"),
                        count_distinct(col("variant")).as("variants"),
                        max("length").as("maxLength"),
                        min("occurrence").as("earliest"),
                        max("occurrence").as("latest"),
                        max(copiesFirst).as("latestOriginal"))
                .join(sites, "site");
    }

    /** Returns the weight of each article. Copies multiply both sums by their number, which leaves the quotient unchanged. */
    private static Dataset<Row> weights(Dataset<Row> lines, Dataset<Row> repeated) {
        UDF2<Integer, Long, Long> share = ArticleLines::share;
        UDF2<Long, Long, Long> weight = ArticleLines::weight;
        Column shares = sum(udf(share, DataTypes.LongType).apply(col("mass"), coalesce(col("articles"), lit(1L))));
        return lines.where(col("mass").gt(0).or(col("opensArticle")))
                .join(repeated, "key", "left")
                .groupBy("article")
                .agg(udf(weight, DataTypes.LongType).apply(shares, sum("mass")).as("weight"));
    }

    /** Converts a row of {@link #recurring}. */
    static LineCounts counts(Row row) {
        return new LineCounts(
                new LineCounts.Site(row.getAs("site"), asInt(row, "siteArticles"), asLong(row, "siteWeight")),
                asLong(row, "key"),
                Match.valueOf(row.getAs("match")),
                asInt(row, "articles"),
                asLong(row, "weight"),
                asInt(row, "variants"),
                asInt(row, "maxLength"),
                asLong(row, "earliest"),
                LineCounts.latest(asLong(row, "weight"), asLong(row, "latest"), asLong(row, "latestOriginal")));
    }

    private static int asInt(Row row, String column) {
        return Math.toIntExact(asLong(row, column));
    }

    private static long asLong(Row row, String column) {
        return row.<Number>getAs(column).longValue();
    }
}
