package org.parasift.spark;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Outcome;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.Topic;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.internal.document.FieldValues;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Site;
import org.parasift.io.internal.markdown.Outline;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.write.Removals;
import org.parasift.text.Article;

/**
 * Classifies articles as the command line does and converts the result to column values. Owned by one task.
 *
 * @param withSpans whether to fill the column {@code spans}; otherwise it is null
 * @param markdown whether HTML in the value of a column is written as Markdown; a record was read with or without that
 */
record RowClassifier(ArticleCleaner cleaner, boolean withSpans, boolean markdown) {
    /** The size limit of a record in bytes, or of a text in characters. Each executor core may hold one. */
    static final int LARGEST = 64 << 20;

    /** One row per paragraph, with UTF-16 offsets into the article's text; {@code end} is exclusive. */
    static final DataType PARAGRAPHS = DataTypes.createArrayType(
            new StructType()
                    .add("index", DataTypes.IntegerType, false)
                    .add("start", DataTypes.IntegerType, false)
                    .add("end", DataTypes.IntegerType, false)
                    .add("label", DataTypes.StringType, false)
                    .add("probability", DataTypes.DoubleType, false)
                    .add("decision", DataTypes.StringType, false),
            false);

    /** One row per removed paragraph or segment, with the index of its paragraph and offsets as in {@link #PARAGRAPHS}. */
    static final DataType SPANS = DataTypes.createArrayType(
            new StructType()
                    .add("index", DataTypes.IntegerType, false)
                    .add("start", DataTypes.IntegerType, false)
                    .add("end", DataTypes.IntegerType, false)
                    .add("reason", DataTypes.StringType, false)
                    .add("text", DataTypes.StringType, false),
            false);

    /** The columns that {@link #classify} and {@link #failed} fill. The last one reaches the user only on request. */
    static final StructType COLUMNS = new StructType()
            .add("paragraphs", PARAGRAPHS)
            .add("cleaned", DataTypes.StringType)
            .add("removed", DataTypes.IntegerType)
            .add("outcome", DataTypes.StringType)
            .add("status", DataTypes.StringType)
            .add("reason", DataTypes.StringType)
            .add("topic", DataTypes.StringType)
            .add("topic_probability", DataTypes.DoubleType)
            .add("title", DataTypes.StringType)
            .add("author", DataTypes.StringType)
            .add("published", DataTypes.StringType)
            .add("language", DataTypes.StringType)
            .add("url", DataTypes.StringType)
            .add("spans", SPANS);

    private static final String PREFIX = "parasift_";

    /** Returns the result columns that the user sees, which are a prefix of {@link #COLUMNS}. */
    static StructType visibleColumns(boolean withSpans) {
        return withSpans ? COLUMNS : new StructType(Arrays.copyOf(COLUMNS.fields(), COLUMNS.fieldIndex("spans")));
    }

    /** Returns the output schema: id, text, the other input columns, then the results. */
    static StructType besides(StructType others) {
        Set<String> taken = Arrays.stream(others.fieldNames())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        StructType all = new StructType()
                .add(free("id", taken), DataTypes.StringType)
                .add(free("text", taken), DataTypes.StringType);
        for (StructField other : others.fields()) {
            all = all.add(other);
        }
        for (StructField verdict : COLUMNS.fields()) {
            all = all.add(free(verdict.name(), taken), verdict.dataType());
        }
        return all;
    }

    /** Returns whether an input column is replaced by the output column with the same name and value. */
    static boolean replaces(ReadSettings how, String column) {
        return (column.equals("id") && how.id().equals(column))
                || (column.equals("text") && how.text().equals(column));
    }

    /** Returns the test of {@link CleanedArticle#isDroppedAsOffTopic} for rows with the layout of {@link #besides}. */
    static Column isDroppedAsOffTopic(Dataset<Row> rows) {
        String[] names = rows.columns();
        Function<String, Column> result =
                name -> functions.col(names[names.length - COLUMNS.length() + COLUMNS.fieldIndex(name)]);
        Column decisions = result.apply("paragraphs").getField("decision");
        Column remaining = functions.size(functions.array_remove(decisions, Decision.DROP.toString()));
        return result.apply("topic").eqNullSafe(Topic.Status.OFF_TOPIC.field()).and(remaining.eqNullSafe(0));
    }

    private static String free(String name, Set<String> taken) {
        return taken.contains(name) ? PREFIX + name : name;
    }

    /** Returns the values of {@link #COLUMNS} for a record, and passes on its result. */
    Object[] classify(InputDocument.Text document, Consumer<CleanedArticle> results) {
        CleanedArticle result = document.clean(cleaner);
        results.accept(result);
        return values(result, document.cleanedText(result), document.origin().markup());
    }

    private Object[] values(CleanedArticle result, String cleaned, Optional<WebPage> page) {
        Map<String, String> declared =
                page.map(WebPage::metadata).orElse(PageMetadata.NONE).fields();
        OptionalDouble probability = result.topic().orElse(Topic.NOT_CHECKED).probability();
        return new Object[] {
            paragraphs(result),
            cleaned,
            Removals.count(result),
            result.outcome() == Outcome.USUAL ? null : result.outcome().field(),
            "ok",
            null,
            result.topic().map(topic -> topic.status().field()).orElse(null),
            probability.isPresent() ? Double.valueOf(NumberFormats.probability(probability.getAsDouble())) : null,
            declared.get("title"),
            declared.get("author"),
            declared.get("published"),
            declared.get("language"),
            declared.get("url"),
            withSpans ? spans(result) : null
        };
    }

    /** Returns the values of {@link #COLUMNS} for the value of a column, whose site may be a URL, and reports the site that applied. */
    Object[] classify(@Nullable String text, @Nullable String site, Consumer<ArticleSite> sites) {
        if (text == null) {
            return failed("no text");
        }
        if (text.length() > LARGEST) {
            return failed(tooLong(text));
        }
        Cleaned cleaned = clean(text);
        if (cleaned.result.verdicts().isEmpty()) {
            return failed("no paragraph (expected a line that is not blank)");
        }
        sites.accept(cleaned.site(site));
        return values(cleaned.result, cleaned.text(site), cleaned.page);
    }

    /** Describes a text that exceeds {@link #LARGEST}. */
    static String tooLong(String text) {
        return "a text of " + text.length() + " chars (expected at most " + LARGEST + ")";
    }

    /** Returns the values of {@link #COLUMNS} for a record that cannot be processed. */
    static Object[] failed(String reason) {
        return Arrays.copyOf(new Object[] {null, null, null, null, "error", reason}, COLUMNS.length());
    }

    /** Cleans the value of a column: text, an HTML fragment or a page. */
    Cleaned clean(String value) {
        if (HtmlText.isPage(value)) {
            HtmlText.Parsed parsed = HtmlText.parsePage("", value, notice -> {}, markdown);
            return new Cleaned(cleaner.clean(parsed.page()), Optional.of(parsed.page()), parsed.outline());
        }
        Article article = FieldValues.article(value);
        Optional<Outline> outline = markdown ? HtmlText.outlineOfFragment(value, article.text()) : Optional.empty();
        return new Cleaned(cleaner.clean(article), Optional.empty(), outline);
    }

    /** A cleaned value, which has an outline if it is written as Markdown. */
    record Cleaned(CleanedArticle result, Optional<WebPage> page, Optional<Outline> outline) {
        /** Returns the site whose templates applied: the given one, or else the one that the page declares. */
        ArticleSite site(@Nullable String given) {
            return ArticleSite.of(() -> Objects.requireNonNullElse(given, ""))
                    .orPage(page.map(own -> own.metadata().url()).orElse(""));
        }

        /** Returns the cleaned text. Links are resolved against the URL that the page declares, or else the site's. */
        String text(@Nullable String site) {
            String address = page.map(own -> own.metadata().url())
                    .filter(Site::isUrl)
                    .orElse(Objects.requireNonNullElse(site, ""));
            return outline.map(own -> own.toMarkdown(result, address)).orElseGet(result::text);
        }
    }

    /** Returns the value of {@link #SPANS}. */
    static Row[] spans(CleanedArticle result) {
        return result.removed().stream()
                .map(span -> RowFactory.create(
                        span.verdict().paragraph().index(), span.start(), span.end(), span.reason(), span.text()))
                .toArray(Row[]::new);
    }

    /** Returns the value of {@link #PARAGRAPHS}. */
    static Row[] paragraphs(CleanedArticle result) {
        return result.verdicts().stream()
                .map(verdict -> RowFactory.create(
                        verdict.paragraph().index(),
                        verdict.paragraph().start(),
                        verdict.paragraph().end(),
                        verdict.label(),
                        Double.parseDouble(NumberFormats.probability(verdict.probability())),
                        verdict.decision().toString()))
                .toArray(Row[]::new);
    }
}
