package org.parasift.spark;

import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.expressions.UserDefinedFunction;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.ArticleIO;
import org.parasift.text.Article;

/**
 * Functions for SQL and for columns of a {@code Dataset}:
 *
 * <pre>
 * parasift_judge(text)     what {@link ParagraphTransformer} gives: paragraphs, cleaned, removed, outcome, status, reason
 * parasift_classify(text)  an array with a row for each paragraph: index, start, end, label, probability, decision
 * parasift_clean(text)     the text without the paragraphs that are dropped
 * </pre>
 *
 * <p>Of null the last two give null, and a text that is too long ends the query; the first gives both a status.
 */
public final class SqlFunctions {
    private SqlFunctions() {}

    /** Registers them with the built-in model. */
    public static void register(SparkSession spark) {
        register(spark, ParagraphClassifier.builtIn().model());
    }

    /** Registers them with a model. */
    public static void register(SparkSession spark, Model model) {
        Broadcast<SharedModel> shared = SharedModel.of(model, spark);
        UDF1<String, Row[]> classify =
                text -> text == null ? null : judge(shared).paragraphs(article(text));
        UDF1<String, String> clean = text -> text == null ? null : judge(shared).cleaned(article(text));
        spark.udf().register("parasift_judge", judging(shared));
        spark.udf().register("parasift_classify", classify, ArticleJudge.PARAGRAPHS);
        spark.udf().register("parasift_clean", clean, DataTypes.StringType);
    }

    /** Gives the columns of {@link ArticleJudge} for a text. */
    static UserDefinedFunction judging(Broadcast<SharedModel> shared) {
        UDF1<String, Row> judge = text -> RowFactory.create(judge(shared).judge(text));
        // Otherwise Spark may judge once for each field that is asked for.
        return functions.udf(judge, ArticleJudge.COLUMNS).asNondeterministic();
    }

    private static ArticleJudge judge(Broadcast<SharedModel> shared) {
        return new ArticleJudge(shared.value().classifier());
    }

    private static Article article(String text) {
        if (text.length() > ArticleJudge.LARGEST) {
            throw new IllegalArgumentException(
                    ArticleJudge.tooLong(text) + "; parasift_judge(text) gives such a text a status");
        }
        return ArticleIO.fromValue(text);
    }
}
