package org.parasift.spark;

import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.expressions.UserDefinedFunction;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.markup.MarkupChoice;

/**
 * Registers Spark SQL functions. Their argument is plain text, an HTML fragment or a complete HTML page.
 *
 * <pre>
 * parasift_judge(text)     the struct that {@link ParagraphTransformer} adds
 * parasift_classify(text)  one row per paragraph: index, start, end, label, probability, decision
 * parasift_clean(text)     the text without the dropped paragraphs
 * </pre>
 *
 * <p>The last two return null for null and fail the query for an oversized text; the first reports both in its status.
 */
public final class SqlFunctions {
    private SqlFunctions() {}

    /** Registers the functions with the built-in text and markup models. */
    public static void register(SparkSession spark) {
        register(spark, SharedModel.of(ParagraphClassifier.builtIn().model(), MarkupChoice.builtIn(false), spark));
    }

    /** Registers the functions with a model, which classifies web pages by their text. */
    public static void register(SparkSession spark, Model model) {
        register(spark, SharedModel.of(model, MarkupChoice.TEXT_ONLY, spark));
    }

    private static void register(SparkSession spark, Broadcast<SharedModel> shared) {
        UDF1<String, Row[]> classify = text -> text == null ? null : RowClassifier.paragraphs(clean(shared, text));
        UDF1<String, String> clean =
                text -> text == null ? null : clean(shared, text).text();
        spark.udf().register("parasift_judge", resultsFunction(shared));
        spark.udf().register("parasift_classify", classify, RowClassifier.PARAGRAPHS);
        spark.udf().register("parasift_clean", clean, DataTypes.StringType);
    }

    /** Returns a function from a text to the columns of {@link RowClassifier}. */
    static UserDefinedFunction resultsFunction(Broadcast<SharedModel> shared) {
        UDF1<String, Row> results = text -> RowFactory.create(rows(shared).classify(text));
        // Otherwise Spark may classify once for each selected field.
        return functions.udf(results, RowClassifier.COLUMNS).asNondeterministic();
    }

    private static RowClassifier rows(Broadcast<SharedModel> shared) {
        return new RowClassifier(shared.value().cleaner());
    }

    private static CleanedArticle clean(Broadcast<SharedModel> shared, String text) {
        if (text.length() > RowClassifier.LARGEST) {
            throw new IllegalArgumentException(
                    RowClassifier.tooLong(text) + "; parasift_judge(text) gives such a text a status");
        }
        return rows(shared).clean(text);
    }
}
