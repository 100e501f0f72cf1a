package org.parasift.spark;

import java.util.Arrays;
import java.util.Objects;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.UDFRegistration;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.api.java.UDF2;
import org.apache.spark.sql.expressions.UserDefinedFunction;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.io.internal.markup.MarkupChoice;

/**
 * Registers Spark SQL functions. Their argument is plain text, an HTML fragment or a complete HTML page.
 *
 * <pre>
 * parasift_judge(text)     the struct that {@link ParagraphTransformer} adds
 * parasift_classify(text)  one row per paragraph: index, start, end, label, probability, decision
 * parasift_clean(text)     the text without the dropped paragraphs and segments
 * parasift_spans(text)     one row per removed paragraph or segment: index, start, end, reason, text
 * </pre>
 *
 * <p>The last three return null for null and fail the query for an oversized text; the first reports both in its status.
 *
 * <p>Each has a variant, such as {@code parasift_clean_on_site(text, site)}, that also takes the name or URL of the site whose
 * templates apply. {@link ParagraphTransformer#registerFunctions} registers the functions with a template file.
 */
public final class SqlFunctions {
    private SqlFunctions() {}

    /** Registers the functions with the built-in text and markup models. */
    public static void register(SparkSession spark) {
        register(
                spark,
                SharedModel.of(ParagraphClassifier.builtIn().model(), MarkupChoice.builtIn(false), spark),
                StageCoverage.none(spark));
    }

    /** Registers the functions with a model, which classifies web pages by their markup if it uses markup. */
    public static void register(SparkSession spark, Model model) {
        MarkupChoice pages = ModelImpl.of(model).metadata().options().usesMarkup()
                ? MarkupChoice.builtIn(false)
                : MarkupChoice.TEXT_ONLY;
        register(spark, SharedModel.of(model, pages, spark), StageCoverage.none(spark));
    }

    /** Spark allows one number of arguments per name, so the variants with a site have their own names. */
    static void register(SparkSession spark, Broadcast<SharedModel> shared, StageCoverage coverage) {
        UDF2<String, String, Row> judge = judge(shared, coverage);
        UDF2<String, String, Row[]> classify = (text, site) -> text == null
                ? null
                : RowClassifier.paragraphs(clean(shared, coverage, text, site).result());
        UDF2<String, String, String> clean = (text, site) ->
                text == null ? null : clean(shared, coverage, text, site).text(site);
        UDF2<String, String, Row[]> spans = (text, site) -> text == null
                ? null
                : RowClassifier.spans(clean(shared, coverage, text, site).result());
        UDFRegistration udfs = spark.udf();
        udfs.register("parasift_judge", evaluatedOnce(functions.udf(withoutSite(judge), columns(shared))));
        udfs.register("parasift_classify", withoutSite(classify), RowClassifier.PARAGRAPHS);
        udfs.register("parasift_clean", withoutSite(clean), DataTypes.StringType);
        udfs.register("parasift_spans", withoutSite(spans), RowClassifier.SPANS);
        udfs.register("parasift_judge_on_site", resultsFunction(shared, coverage));
        udfs.register("parasift_classify_on_site", classify, RowClassifier.PARAGRAPHS);
        udfs.register("parasift_clean_on_site", clean, DataTypes.StringType);
        udfs.register("parasift_spans_on_site", spans, RowClassifier.SPANS);
    }

    /** Returns a function from a text and its site to the columns of {@link RowClassifier}. */
    static UserDefinedFunction resultsFunction(Broadcast<SharedModel> shared, StageCoverage coverage) {
        return evaluatedOnce(functions.udf(judge(shared, coverage), columns(shared)));
    }

    /** Keeps Spark from classifying once for each selected field of a struct. */
    private static UserDefinedFunction evaluatedOnce(UserDefinedFunction function) {
        return function.asNondeterministic();
    }

    private static <T> UDF1<String, T> withoutSite(UDF2<String, String, T> function) {
        return text -> function.call(text, "");
    }

    private static UDF2<String, String, Row> judge(Broadcast<SharedModel> shared, StageCoverage coverage) {
        int length = columns(shared).length();
        return (text, site) ->
                RowFactory.create(Arrays.copyOf(rows(shared, site).classify(text, site, coverage::add), length));
    }

    private static StructType columns(Broadcast<SharedModel> shared) {
        return RowClassifier.visibleColumns(shared.value().hasSpans());
    }

    private static RowClassifier rows(Broadcast<SharedModel> shared, @Nullable String site) {
        return new RowClassifier(
                shared.value().cleaner().forSite(() -> Objects.requireNonNullElse(site, "")),
                shared.value().hasSpans(),
                shared.value().writesMarkdown());
    }

    private static RowClassifier.Cleaned clean(
            Broadcast<SharedModel> shared, StageCoverage coverage, String text, @Nullable String site) {
        if (text.length() > RowClassifier.LARGEST) {
            throw new IllegalArgumentException(
                    RowClassifier.tooLong(text) + "; parasift_judge(text) gives such a text a status");
        }
        RowClassifier.Cleaned cleaned = rows(shared, site).clean(text);
        if (!cleaned.result().verdicts().isEmpty()) {
            coverage.add(cleaned.site(site));
        }
        return cleaned;
    }
}
