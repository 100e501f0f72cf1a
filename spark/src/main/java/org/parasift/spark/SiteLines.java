package org.parasift.spark;

import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.parasift.classify.Model;
import org.parasift.features.FeatureFamily;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;
import org.parasift.io.document.Document;
import org.parasift.token.Tokenizer;
import org.parasift.train.adapt.StoryLines;

/**
 * Builds the {@link LineMemory} for models whose trees were trained on the {@code site-memory} features. The result does not
 * depend on record order or partitioning.
 */
final class SiteLines {
    /** The hashes of a line, of its story and of its site. */
    private static final StructType COLUMNS = new StructType()
            .add("site", DataTypes.LongType)
            .add("story", DataTypes.LongType)
            .add("line", DataTypes.LongType);

    /** The number of most frequent lines that are kept, which take 32 MB in the model. */
    private static final int MAX_LINES = 2_000_000;

    private SiteLines() {}

    /** Returns whether a model has the features that read the memory. */
    static boolean areUsedBy(Model model) {
        return model.recipe().families().stream().anyMatch(FeatureFamily.SiteMemory.class::isInstance);
    }

    /** Finds the lines that recur on any site, with their numbers of stories and of such sites. */
    static LineMemory recurring(ArticleScan corpus, Broadcast<SharedModel> model) {
        List<Row> rows = corpus.map(
                        COLUMNS,
                        articles -> lines(articles, model.value().classifier().model()))
                .distinct()
                .groupBy("line", "site")
                .agg(functions.count("*").as("stories"))
                .where(functions.col("stories").geq(StoryLines.LEAST))
                .groupBy("line")
                .agg(
                        functions.sum("stories").as("stories"),
                        functions.count("*").as("sites"))
                .orderBy(functions.col("stories").desc(), functions.col("line"))
                .limit(MAX_LINES)
                .orderBy("line")
                .collectAsList();
        return LineMemory.of(
                rows.stream().mapToLong(row -> row.getLong(0)).toArray(),
                rows.stream().mapToInt(row -> small(row.getLong(1))).toArray(),
                rows.stream().mapToInt(row -> small(row.getLong(2))).toArray());
    }

    private static Stream<Row> lines(Stream<Document.Text> articles, Model model) {
        Tokenizer tokenizer = Tokenizer.with(model.recipe().tailorings());
        Page page = new Page();
        return articles.flatMap(text -> {
            StoryLines lines = StoryLines.of(text.article(), page, tokenizer);
            long site = LineMemory.siteKey(text.site());
            return lines.lines().stream().map(line -> RowFactory.create(site, lines.story(), line));
        });
    }

    private static int small(long count) {
        return (int) Math.min(Integer.MAX_VALUE, count);
    }
}
