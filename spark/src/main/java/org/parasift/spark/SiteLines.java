package org.parasift.spark;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.features.FeatureFamily;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;
import org.parasift.io.document.Document;
import org.parasift.token.Tokenizer;
import org.parasift.train.adapt.StoryLines;
import org.parasift.train.corpus.InputException;

/**
 * Counts the stories of a site in which each line appears. Lines and stories are hashed, and the result does not depend on record
 * order or partitioning.
 */
final class SiteLines {
    /** The schema of the counted rows. */
    static final StructType COLUMNS = new StructType()
            .add("site", DataTypes.LongType)
            .add("story", DataTypes.LongType)
            .add("line", DataTypes.LongType);

    /** The number of most frequent lines that are kept, which take 32 MB in the model. */
    private static final int MAX_LINES = 2_000_000;

    private SiteLines() {}

    /** Returns a row for each line of the records' articles, in the form that the model stores. */
    static Iterator<Row> of(Stream<Document> records, Model model) {
        Tokenizer tokenizer = Tokenizer.with(model.recipe().tailorings());
        Page page = new Page();
        return records.<Row>mapMulti((record, rows) -> {
                    if (record instanceof Document.Text text) {
                        StoryLines lines = StoryLines.of(text.article(), page, tokenizer);
                        long key = LineMemory.siteKey(text.site());
                        lines.lines().forEach(line -> rows.accept(RowFactory.create(key, lines.story(), line)));
                    }
                })
                .iterator();
    }

    /**
     * Refuses a model whose predictions do not depend on recurring lines.
     *
     * @throws InputException for such a model
     */
    static void requireUse(Model model) {
        if (model.link() != Link.EITHER && !hasLearned(model)) {
            throw new InputException(
                    "--site-memory",
                    0,
                    "a model that does not use recurring lines",
                    "the built-in model, or one from adapt or train --preset news; or omit --site-memory");
        }
    }

    /**
     * Returns whether the trees use counts across all sites. Otherwise {@link Model} adjusts the score of lines that recur on their
     * own site.
     */
    private static boolean hasLearned(Model model) {
        return model.recipe().families().stream().anyMatch(FeatureFamily.SiteMemory.class::isInstance);
    }

    /** The lines that recur on a site, as {@link StoryLines#recurring(java.util.Map)} remembers them. */
    static LineMemory recurring(Dataset<Row> lines, Model model) {
        Column unknown = functions.lit(LineMemory.siteKey(""));
        boolean sums = hasLearned(model);
        List<Row> rows = lines.distinct()
                .groupBy("line", "site")
                .agg(functions.count("*").as("stories"))
                .where(functions.col("stories").geq(StoryLines.LEAST))
                .withColumn(
                        "site",
                        functions.explode(functions.array_distinct(
                                sums ? functions.array(unknown) : functions.array(functions.col("site"), unknown))))
                .groupBy("line", "site")
                .agg(
                        functions.sum("stories").as("stories"),
                        functions.count("*").as("sites"))
                .orderBy(functions.col("stories").desc(), functions.col("line"), functions.col("site"))
                .limit(MAX_LINES)
                .orderBy("line", "site")
                .collectAsList();
        return LineMemory.of(
                rows.stream()
                        .mapToLong(row -> sums ? row.getLong(0) : LineMemory.lineKey(row.getLong(0), row.getLong(1)))
                        .toArray(),
                rows.stream().mapToInt(row -> small(row.getLong(2))).toArray(),
                rows.stream().mapToInt(row -> small(row.getLong(3))).toArray());
    }

    private static int small(long count) {
        return (int) Math.min(Integer.MAX_VALUE, count);
    }
}
