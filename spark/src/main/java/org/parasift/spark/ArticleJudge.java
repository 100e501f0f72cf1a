package org.parasift.spark;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Outcome;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.io.ArticleIO;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.write.Decimals;
import org.parasift.text.Article;

/** Judges articles as the verbs {@code classify} and {@code clean} do, and puts the result into columns. Owned by one task. */
final class ArticleJudge {
    /** Most bytes of a record, or chars of a text: every core of an executor may hold one. */
    static final int LARGEST = 64 << 20;

    /** A row a paragraph. Offsets are those of UTF-16 chars in the article's text, {@code end} exclusive. */
    static final DataType PARAGRAPHS = DataTypes.createArrayType(
            DataTypes.createStructType(new StructField[] {
                column("index", DataTypes.IntegerType),
                column("start", DataTypes.IntegerType),
                column("end", DataTypes.IntegerType),
                column("label", DataTypes.StringType),
                column("probability", DataTypes.DoubleType),
                column("decision", DataTypes.StringType)
            }),
            false);

    /** The columns that {@link #judge} and {@link #failed} fill. */
    static final StructType COLUMNS = new StructType()
            .add("paragraphs", PARAGRAPHS)
            .add("cleaned", DataTypes.StringType)
            .add("removed", DataTypes.IntegerType)
            .add("outcome", DataTypes.StringType)
            .add("status", DataTypes.StringType)
            .add("reason", DataTypes.StringType)
            .add("topic", DataTypes.StringType)
            .add("topic_probability", DataTypes.DoubleType);

    private static final String PREFIX = "parasift_";

    private final ArticleCleaner cleaner;

    ArticleJudge(ParagraphClassifier classifier) {
        this.cleaner = ArticleCleaner.of(classifier);
    }

    private static StructField column(String name, DataType type) {
        return DataTypes.createStructField(name, type, false);
    }

    /** The columns of a corpus: what a record is called, its text, others that came in, and the verdicts. */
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

    /** Whether a column gives way to ours of the same name, which has the same value as it was read. */
    static boolean replaces(ReadOptions how, String column) {
        return (column.equals("id") && how.id().equals(column))
                || (column.equals("text") && how.text().equals(column));
    }

    private static String free(String name, Set<String> taken) {
        return taken.contains(name) ? PREFIX + name : name;
    }

    /**
     * The values of {@link #COLUMNS} for an article.
     *
     * @param site see {@link ParagraphClassifier#forSite}
     * @param title see {@link ParagraphClassifier#withTitle}
     */
    Object[] judge(Article article, Supplier<String> site, Supplier<String> title) {
        CleanedArticle result = cleaner.forSite(site).withTitle(title).clean(article);
        OptionalDouble geopolitics = result.topic().orElse(Topic.NOT_CHECKED).probability();
        return new Object[] {
            rows(result.verdicts()),
            result.text(),
            result.removedCount(),
            result.outcome() == Outcome.USUAL ? null : result.outcome().field(),
            "ok",
            null,
            result.topic().map(topic -> topic.status().field()).orElse(null),
            geopolitics.isPresent() ? Double.valueOf(Decimals.probability(geopolitics.getAsDouble())) : null
        };
    }

    /** The same for a text that stands in a column. */
    Object[] judge(@Nullable String text) {
        if (text == null) {
            return failed("no text");
        }
        if (text.length() > LARGEST) {
            return failed(tooLong(text));
        }
        Article article = ArticleIO.fromValue(text);
        return article.paragraphs().isEmpty()
                ? failed("no paragraph (expected a line that is not blank)")
                : judge(article, () -> "", () -> "");
    }

    /** Why a text is none that has more chars than {@link #LARGEST}. */
    static String tooLong(String text) {
        return "a text of " + text.length() + " chars (expected at most " + LARGEST + ")";
    }

    /** The values of {@link #COLUMNS} for a record that cannot be processed. */
    static Object[] failed(String reason) {
        return new Object[] {null, null, null, null, "error", reason, null, null};
    }

    /** The value of {@link #PARAGRAPHS}. */
    Row[] paragraphs(Article article) {
        return rows(cleaner.clean(article).verdicts());
    }

    /** The text without the paragraphs that are dropped. */
    String cleaned(Article article) {
        return cleaner.clean(article).text();
    }

    private static Row[] rows(List<Verdict> verdicts) {
        return verdicts.stream()
                .map(verdict -> RowFactory.create(
                        verdict.paragraph().index(),
                        verdict.paragraph().start(),
                        verdict.paragraph().end(),
                        verdict.label(),
                        Double.parseDouble(Decimals.probability(verdict.probability())),
                        verdict.decision().toString()))
                .toArray(Row[]::new);
    }
}
