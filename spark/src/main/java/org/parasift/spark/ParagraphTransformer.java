package org.parasift.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.ml.Transformer;
import org.apache.spark.ml.param.Param;
import org.apache.spark.ml.param.ParamMap;
import org.apache.spark.ml.util.DefaultParamsReader;
import org.apache.spark.ml.util.DefaultParamsWritable;
import org.apache.spark.ml.util.MLReader;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.StructType;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;

/**
 * A stage of a pipeline that judges the texts of a column and adds a column with the result: {@code paragraphs},
 * {@code cleaned}, {@code removed}, {@code outcome}, {@code status} and {@code reason}, as {@link ClassifyCorpus} writes them.
 */
public final class ParagraphTransformer extends Transformer implements DefaultParamsWritable {
    private static final long serialVersionUID = 1;

    private final String uid;
    private final Param<String> inputCol;
    private final Param<String> outputCol;
    private final Param<String> model;

    /** With the built-in model, from {@code text} to {@code parasift}. */
    public ParagraphTransformer() {
        this("parasift_" + UUID.randomUUID().toString().substring(24));
    }

    /** The same with a name; for pipelines that are read from a file. */
    public ParagraphTransformer(String uid) {
        this.uid = uid;
        this.inputCol = new Param<>(uid, "inputCol", "column with the text");
        this.outputCol = new Param<>(uid, "outputCol", "column with the result");
        this.model = new Param<>(uid, "model", "file of the model on the driver; empty for the built-in one");
        setDefault(inputCol, "text");
        setDefault(outputCol, "parasift");
        setDefault(model, "");
    }

    /** Reads a stage that was saved. */
    public static MLReader<ParagraphTransformer> read() {
        return new DefaultParamsReader<>();
    }

    @Override
    public String uid() {
        return uid;
    }

    /** The column with the text. */
    public Param<String> inputCol() {
        return inputCol;
    }

    /** The column with the result. */
    public Param<String> outputCol() {
        return outputCol;
    }

    /** The file of the model. */
    public Param<String> model() {
        return model;
    }

    /** Takes the text from this column. */
    public ParagraphTransformer setInputCol(String column) {
        set(inputCol, column);
        return this;
    }

    /** Puts the result into this column. */
    public ParagraphTransformer setOutputCol(String column) {
        set(outputCol, column);
        return this;
    }

    /** Sets the model: a file on the driver, or any Hadoop path. */
    public ParagraphTransformer setModel(String file) {
        set(model, file);
        return this;
    }

    @Override
    public Dataset<Row> transform(Dataset<?> texts) {
        Broadcast<SharedModel> shared = SharedModel.of(readModel(texts.sparkSession()), texts.sparkSession());
        return texts.withColumn(
                getOrDefault(outputCol), SqlFunctions.judging(shared).apply(functions.col(getOrDefault(inputCol))));
    }

    private Model readModel(SparkSession spark) {
        String file = getOrDefault(model);
        try {
            return file.isEmpty() ? ParagraphClassifier.builtIn().model() : SharedModel.read(file, spark);
        } catch (IOException e) {
            throw new UncheckedIOException(file, e);
        }
    }

    @Override
    public StructType transformSchema(StructType schema) {
        schema.fieldIndex(getOrDefault(inputCol));
        return schema.add(getOrDefault(outputCol), ArticleJudge.COLUMNS);
    }

    @Override
    public ParagraphTransformer copy(ParamMap extra) {
        return defaultCopy(extra);
    }
}
