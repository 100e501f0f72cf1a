package org.parasift.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.UUID;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.ml.Transformer;
import org.apache.spark.ml.param.BooleanParam;
import org.apache.spark.ml.param.DoubleParam;
import org.apache.spark.ml.param.Param;
import org.apache.spark.ml.param.ParamMap;
import org.apache.spark.ml.param.ParamValidators;
import org.apache.spark.ml.util.DefaultParamsReader;
import org.apache.spark.ml.util.DefaultParamsWritable;
import org.apache.spark.ml.util.MLReader;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.catalyst.analysis.UnresolvedAttribute;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.template.TemplateSites;
import org.parasift.io.internal.write.Rescue;

/**
 * A pipeline stage that classifies the texts or HTML pages of a column. It adds a struct column with the result fields that
 * {@link ClassifyCorpus} writes, such as {@code paragraphs}, {@code cleaned} and {@code status}.
 */
public final class ParagraphTransformer extends Transformer implements DefaultParamsWritable {
    private static final long serialVersionUID = 1;

    private final String uid;
    private final Param<String> inputCol;
    private final Param<String> outputCol;
    private final Param<String> model;
    private final BooleanParam textOnly;
    private final BooleanParam bodyOnly;
    private final Param<String> templates;
    private final Param<String> siteCol;
    private final DoubleParam dropThreshold;
    private final BooleanParam wholeLines;
    private final BooleanParam spans;
    private final BooleanParam markdown;
    private final BooleanParam keepUnrelated;

    /** Creates a stage that reads {@code text}, writes {@code parasift} and uses the built-in models. */
    public ParagraphTransformer() {
        this("parasift_" + UUID.randomUUID().toString().substring(24));
    }

    /** Creates a stage with a given id, as loading a saved pipeline does. */
    public ParagraphTransformer(String uid) {
        this.uid = uid;
        this.inputCol = new Param<>(uid, "inputCol", "input column containing the text");
        this.outputCol = new Param<>(uid, "outputCol", "output column for the result");
        this.model =
                new Param<>(uid, "model", "model file on the driver or any Hadoop path; empty for the built-in model");
        this.textOnly = new BooleanParam(uid, "textOnly", "whether to ignore the markup of web pages");
        this.bodyOnly =
                new BooleanParam(uid, "bodyOnly", "whether to drop the headline, standfirst and captions of web pages");
        this.templates =
                new Param<>(uid, "templates", "template file on the driver or any Hadoop path; empty for none");
        this.siteCol = new Param<>(uid, "siteCol", "input column containing the site's name or URL; empty for none");
        this.dropThreshold = new DoubleParam(
                uid,
                "dropThreshold",
                "spam probability at which a paragraph is dropped; unset for the model's",
                ParamValidators.inRange(0, 1));
        this.wholeLines = new BooleanParam(uid, "wholeLines", "whether to remove only complete lines");
        this.spans = new BooleanParam(uid, "spans", "whether to list the removed text with offsets and reasons");
        this.markdown = new BooleanParam(uid, "markdown", "whether to write the cleaned text of HTML as Markdown");
        this.keepUnrelated = new BooleanParam(
                uid, "keepUnrelated", "whether to skip the search for advertisements and unrelated paragraphs");
        setDefault(keepUnrelated, false);
        setDefault(markdown, false);
        setDefault(wholeLines, false);
        setDefault(spans, false);
        setDefault(templates, "");
        setDefault(siteCol, "");
        setDefault(textOnly, false);
        setDefault(bodyOnly, false);
        setDefault(inputCol, "text");
        setDefault(outputCol, "parasift");
        setDefault(model, "");
    }

    /** Returns a reader for saved stages. */
    public static MLReader<ParagraphTransformer> read() {
        return new DefaultParamsReader<>();
    }

    @Override
    public String uid() {
        return uid;
    }

    /** Returns the input column parameter. */
    public Param<String> inputCol() {
        return inputCol;
    }

    /** Returns the output column parameter. */
    public Param<String> outputCol() {
        return outputCol;
    }

    /** Returns the model file parameter. */
    public Param<String> model() {
        return model;
    }

    /** Sets the input column. */
    public ParagraphTransformer setInputCol(String column) {
        set(inputCol, column);
        return this;
    }

    /** Sets the output column. */
    public ParagraphTransformer setOutputCol(String column) {
        set(outputCol, column);
        return this;
    }

    /** Sets the model: a file on the driver, or any Hadoop path. */
    public ParagraphTransformer setModel(String file) {
        set(model, file);
        return this;
    }

    /** Returns the parameter for text-only classification. */
    public BooleanParam textOnly() {
        return textOnly;
    }

    /** Returns the parameter for body-only cleaning. */
    public BooleanParam bodyOnly() {
        return bodyOnly;
    }

    /** Sets whether to ignore the markup of web pages. A model from {@link #setModel} always does. */
    public ParagraphTransformer setTextOnly(boolean value) {
        set(textOnly, value);
        return this;
    }

    /** Sets whether the markup model also drops the headline, standfirst and captions. */
    public ParagraphTransformer setBodyOnly(boolean value) {
        set(bodyOnly, value);
        return this;
    }

    /** Returns the template file parameter. */
    public Param<String> templates() {
        return templates;
    }

    /** Returns the site column parameter. */
    public Param<String> siteCol() {
        return siteCol;
    }

    /** Returns the drop threshold parameter. */
    public DoubleParam dropThreshold() {
        return dropThreshold;
    }

    /**
     * Sets the site templates to add to the model: a file on the driver, or any Hadoop path.
     *
     * <p>After a query, the driver logs a warning if the sites of the templates do not match those of the rows. RDD
     * actions do not trigger that check.
     */
    public ParagraphTransformer setTemplates(String file) {
        set(templates, file);
        return this;
    }

    /** Sets the column with each text's site or URL, which may be nested, as in {@code metadata.url}. Without one, a web page uses the URL that it declares. */
    public ParagraphTransformer setSiteCol(String column) {
        set(siteCol, column);
        return this;
    }

    /** Sets the spam probability at or above which a paragraph is dropped. */
    public ParagraphTransformer setDropThreshold(double probability) {
        set(dropThreshold, probability);
        return this;
    }

    /** Returns the parameter for removing only complete lines. */
    public BooleanParam wholeLines() {
        return wholeLines;
    }

    /** Returns the parameter for listing the removed text. */
    public BooleanParam spans() {
        return spans;
    }

    /** Sets whether to remove only complete lines, and never a segment inside one. */
    public ParagraphTransformer setWholeLines(boolean value) {
        set(wholeLines, value);
        return this;
    }

    /** Sets whether the result has the field {@code spans}, with the offsets, reason and text of each removal. */
    public ParagraphTransformer setSpans(boolean value) {
        set(spans, value);
        return this;
    }

    /** Returns the parameter for Markdown output. */
    public BooleanParam markdown() {
        return markdown;
    }

    /**
     * Sets whether the field {@code cleaned} is Markdown for HTML. Offsets still refer to the extracted text. Links are
     * resolved against the page's declared URL, or else the site column.
     */
    public ParagraphTransformer setMarkdown(boolean value) {
        set(markdown, value);
        return this;
    }

    /** Returns the parameter for keeping unrelated paragraphs. */
    public BooleanParam keepUnrelated() {
        return keepUnrelated;
    }

    /** Sets whether to skip the search for advertisements and paragraphs on another topic than their article. */
    public ParagraphTransformer setKeepUnrelated(boolean value) {
        set(keepUnrelated, value);
        return this;
    }

    /** Registers the {@link SqlFunctions} with the current model, templates and other settings of this stage. */
    public void registerFunctions(SparkSession spark) {
        SiteTemplates file = readTemplates(spark);
        SqlFunctions.register(spark, broadcast(file, spark), coverage(file, spark));
    }

    @Override
    public Dataset<Row> transform(Dataset<?> texts) {
        Column text = functions.col(getOrDefault(inputCol));
        Column site = getOrDefault(siteCol).isEmpty()
                ? functions.lit("")
                : functions.col(getOrDefault(siteCol)).cast(DataTypes.StringType);
        SparkSession spark = texts.sparkSession();
        SiteTemplates file = readTemplates(spark);
        return texts.withColumn(
                getOrDefault(outputCol),
                SqlFunctions.resultsFunction(broadcast(file, spark), coverage(file, spark))
                        .apply(text, site));
    }

    private StageCoverage coverage(SiteTemplates file, SparkSession spark) {
        String name = getOrDefault(templates);
        return StageCoverage.of(name, new TemplateSites(file), spark);
    }

    private Broadcast<SharedModel> broadcast(SiteTemplates file, SparkSession spark) {
        Model read = readModel(spark);
        if (!getOrDefault(templates).isEmpty()) {
            read = read.withTemplates(read.templates().plus(file));
        }
        if ((Boolean) getOrDefault(keepUnrelated)) {
            read = read.keepUnrelated();
        }
        if (isDefined(dropThreshold)) {
            read = read.withDropThreshold((Double) getOrDefault(dropThreshold));
        }
        MarkupChoice pages = (getOrDefault(model).isEmpty()
                                || ModelImpl.of(read).metadata().options().usesMarkup())
                        && !(Boolean) getOrDefault(textOnly)
                ? MarkupChoice.builtIn((Boolean) getOrDefault(bodyOnly))
                : MarkupChoice.TEXT_ONLY;
        Set<CleaningOption> options = CleaningOption.of(
                (Boolean) getOrDefault(wholeLines), (Boolean) getOrDefault(spans), (Boolean) getOrDefault(markdown));
        return SharedModel.of(read, pages, Rescue.NONE, Set.of(), options, spark);
    }

    private Model readModel(SparkSession spark) {
        String file = getOrDefault(model);
        try {
            return file.isEmpty() ? ParagraphClassifier.builtIn().model() : SharedModel.read(file, spark);
        } catch (IOException e) {
            throw new UncheckedIOException(file, e);
        }
    }

    private SiteTemplates readTemplates(SparkSession spark) {
        String file = getOrDefault(templates);
        try {
            return file.isEmpty() ? SiteTemplates.NONE : SharedModel.readTemplates(file, spark, StageCoverage::warn);
        } catch (IOException e) {
            throw new UncheckedIOException(file, e);
        }
    }

    @Override
    public StructType transformSchema(StructType schema) {
        schema.fieldIndex(getOrDefault(inputCol));
        String site = getOrDefault(siteCol);
        if (!site.isEmpty()) {
            // A nested field, such as metadata.url, is resolved when the stage runs.
            schema.fieldIndex(UnresolvedAttribute.parseAttributeName(site).head());
        }
        return schema.add(getOrDefault(outputCol), RowClassifier.visibleColumns((Boolean) getOrDefault(spans)));
    }

    @Override
    public ParagraphTransformer copy(ParamMap extra) {
        return defaultCopy(extra);
    }
}
