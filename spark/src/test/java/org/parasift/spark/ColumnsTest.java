package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.ml.Pipeline;
import org.apache.spark.ml.PipelineModel;
import org.apache.spark.ml.PipelineStage;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;

/** Functions of SQL and the stage of a pipeline. */
@Tag("slow")
class ColumnsTest {
    @TempDir
    Path folder;

    private static String seed() throws Exception {
        return Files.readString(Local.PROJECT.resolve("seeds/001_2224c2a5299d7cdb.txt"));
    }

    private static Dataset<Row> texts() throws Exception {
        return Local.SPARK.createDataset(List.of(seed()), Encoders.STRING()).toDF("text");
    }

    private static String cleaned() throws Exception {
        return Local.parasift("clean", Local.PROJECT.resolve("seeds/001_2224c2a5299d7cdb.txt"))
                .out();
    }

    @Test
    @Tag("ci")
    void functionsOfSqlJudgeAndClean() throws Exception {
        SqlFunctions.register(Local.SPARK);
        texts().createOrReplaceTempView("articles");
        Row row = Local.SPARK
                .sql("select parasift_clean(text), size(filter(parasift_classify(text), p -> p.decision = 'DROP')),"
                        + " parasift_clean(null), parasift_classify(null), parasift_classify(' ') from articles")
                .first();
        assertThat(row.getString(0)).isEqualTo(cleaned());
        long dropped = Local.parasift("classify", Local.PROJECT.resolve("seeds/001_2224c2a5299d7cdb.txt"))
                .out()
                .lines()
                .filter(line -> line.contains(",DROP,"))
                .count();
        assertThat(row.getInt(1)).isEqualTo((int) dropped).isPositive();
        assertThat(row.isNullAt(2) && row.isNullAt(3)).isTrue();
        assertThat(row.getList(4)).isEmpty();
    }

    @Test
    void sqlAndTheCommandLineAgreeOnHtml() throws Exception {
        String story = "Russian and Ukrainian negotiators met in Istanbul on Monday.";
        String html = "<p>" + story + "</p><p>Subscribe to our newsletter</p>";
        Path file = Files.writeString(folder.resolve("a.jsonl"), "{\"text\": \"" + html + "\"}");
        SqlFunctions.register(Local.SPARK);
        Row row = Local.SPARK
                .read()
                .json(file.toString())
                .selectExpr("parasift_clean(text)", "parasift_judge(text).cleaned")
                .first();
        assertThat(List.of(
                        row.getString(0),
                        row.getString(1),
                        Local.parasift("clean", file, "--to", "text").out()))
                .containsOnly(story + "\n");
    }

    @Test
    void theTransformerUsesTheGivenModel() throws Exception {
        Path model = folder.resolve("keep.psm");
        ModelFile.write(ParagraphClassifier.builtIn().model().withPolicy(new DecisionPolicy("spam", 1, 1)), model);
        Dataset<Row> result =
                new ParagraphTransformer().setModel(model.toUri().toString()).transform(texts());
        assertThat(result.select("parasift.cleaned").first().getString(0)).isEqualTo(seed());
    }

    @Test
    @Tag("ci")
    void onlyTheCommandClassUsesTheCli() throws Exception {
        try (Stream<Path> sources = Files.list(Local.PROJECT.resolve("spark/src/main/java/org/parasift/spark"))) {
            assertThat(sources.filter(file -> !file.endsWith("ClassifyCorpus.java")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("org.parasift.cli"));
        }
    }

    @Test
    void aStageOfAPipelineIsSavedAndReadAgain() throws Exception {
        ParagraphTransformer stage =
                new ParagraphTransformer().setInputCol("text").setOutputCol("judged");
        PipelineModel pipeline =
                new Pipeline().setStages(new PipelineStage[] {stage}).fit(texts());
        String file = folder.resolve("pipeline").toString();
        pipeline.save(file);
        Dataset<Row> judged = PipelineModel.load(file).transform(texts());
        assertThat(judged.select("judged.cleaned").first().getString(0)).isEqualTo(cleaned());
        assertThat(judged.schema().apply("judged").dataType()).isEqualTo(RowClassifier.visibleColumns(false));
        assertThat(pipeline.transformSchema(texts().schema())).isEqualTo(judged.schema());
    }

    @Test
    void aTextOverTheLimitIsAnErrorAndNeverLostSilently() {
        SqlFunctions.register(Local.SPARK);
        Dataset<Row> texts = Local.SPARK.range(1).selectExpr("repeat('x', int(67108865 + id)) as text");
        String wrong = "a text of 67108865 chars (expected at most 67108864)";
        Row judged = texts.selectExpr("parasift_judge(text) as judged")
                .select("judged.status", "judged.reason")
                .first();
        assertThat(judged.getString(0)).isEqualTo("error");
        assertThat(judged.getString(1)).isEqualTo(wrong);
        for (String function : List.of("parasift_classify", "parasift_clean")) {
            assertThatThrownBy(() -> texts.selectExpr(function + "(text)").collectAsList())
                    .hasStackTraceContaining(wrong + "; parasift_judge(text) gives such a text a status");
        }
    }
}
