package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.logging.Logger;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.StructType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests templates and the drop threshold in the pipeline stage and the SQL functions. */
@Tag("slow")
class TemplateColumnsTest {
    /** The model alone keeps this line, so only a template removes it. */
    private static final String LAST_LINE =
            "NATO allies will discuss military aid and new sanctions against Moscow at a summit next week.";

    private static final String TEXT =
            "Russia and Ukraine exchanged 200 prisoners of war on Friday after talks in Istanbul, both governments said.\n"
                    + "The swap was mediated by Turkey, whose foreign minister urged both sides to agree on a ceasefire.\n"
                    + LAST_LINE;

    @TempDir
    Path folder;

    /** Returns a text on the template's site, on another site and without a site, and a page that declares the site. */
    private static Dataset<Row> articles() {
        return Local.SPARK.createDataFrame(
                List.of(
                        RowFactory.create(TEXT, "https://www.a.example/1"),
                        RowFactory.create(TEXT, "b.example"),
                        RowFactory.create(TEXT, null),
                        RowFactory.create(SiteCorpus.page("https://a.example/2", TEXT), null)),
                StructType.fromDDL("text string, url string"));
    }

    private Path templates() throws IOException {
        return Files.writeString(folder.resolve("t.csv"), "site,line,decision\na.example," + LAST_LINE + ",drop\n");
    }

    private ParagraphTransformer stage() throws IOException {
        return new ParagraphTransformer().setTemplates(templates().toUri().toString());
    }

    private static List<Boolean> values(Dataset<Row> rows, String expression) {
        return rows.selectExpr(expression).as(Encoders.BOOLEAN()).collectAsList();
    }

    @Test
    void aSavedStageAppliesTheTemplatesOfEachSite() throws IOException {
        String saved = folder.resolve("stage").toString();
        stage().setSiteCol("url").setDropThreshold(0.99).save(saved);
        ParagraphTransformer loaded = ParagraphTransformer.read().load(saved);

        assertThat(loaded.getOrDefault(loaded.dropThreshold())).isEqualTo(0.99);
        assertThat(values(loaded.transform(articles()), "contains(parasift.cleaned, 'NATO')"))
                .containsExactly(false, true, true, false);
    }

    @Test
    void theFunctionsOfAStageTakeASite() throws IOException {
        stage().registerFunctions(Local.SPARK);
        for (String keepsLine : List.of(
                "contains(parasift_clean_on_site(text, url), 'NATO')",
                "contains(parasift_judge_on_site(text, url).cleaned, 'NATO')",
                "element_at(parasift_classify_on_site(text, url), -1).decision != 'DROP'")) {
            assertThat(values(articles(), keepsLine)).as(keepsLine).containsExactly(false, true, true, false);
        }
        assertThat(values(articles(), "contains(parasift_clean(text), 'NATO')"))
                .containsExactly(true, true, true, false);
    }

    @Test
    void theSiteMayBeNestedAndArchived() throws IOException {
        Dataset<Row> nested = articles()
                .limit(1)
                .selectExpr("text", "named_struct('url', concat('https://archive.ph/newest/', url)) as metadata");
        ParagraphTransformer stage = stage().setSiteCol("metadata.url");
        assertThat(stage.transformSchema(nested.schema()).fieldNames()).contains("parasift");
        assertThat(values(stage.transform(nested), "contains(parasift.cleaned, 'NATO')"))
                .containsExactly(false);
    }

    @Test
    void aRowForAnArchiveAppliesOnlyToArchivedArticles() throws IOException {
        Path file = Files.writeString(
                folder.resolve("archive.csv"), "site,line,decision\narchive.ph," + LAST_LINE + ",drop\n");
        Dataset<Row> rows = Local.SPARK.createDataFrame(
                List.of(
                        RowFactory.create(TEXT, "https://archive.ph/newest/a.example/1"),
                        RowFactory.create(SiteCorpus.page("https://archive.ph/Ab3dE", TEXT), null),
                        RowFactory.create(TEXT, "https://a.example/1")),
                StructType.fromDDL("text string, url string"));
        ParagraphTransformer stage =
                new ParagraphTransformer().setTemplates(file.toUri().toString()).setSiteCol("url");
        assertThat(values(stage.transform(rows), "contains(parasift.cleaned, 'NATO')"))
                .containsExactly(false, false, true);
    }

    @Test
    void aStageWarnsOnceIfNoPartitionHasASiteOfTheFile() throws IOException, TimeoutException {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(ParagraphTransformer.class.getName());
        log.setFilter(entry -> {
            if (entry.getMessage().contains(folder.getFileName().toString())) {
                warnings.add(entry.getMessage());
            }
            return false;
        });
        try {
            ParagraphTransformer stage = stage().setSiteCol("url");
            stage.transform(articles()
                            .where("url is not null or text like '<%'")
                            .repartition(3))
                    .collectAsList();
            Local.SPARK.sparkContext().listenerBus().waitUntilEmpty();
            assertThat(warnings).isEmpty();

            Dataset<Row> others =
                    stage.transform(articles().where("url = 'b.example'").repartition(2));
            others.collectAsList();
            others.collectAsList();
            stage.registerFunctions(Local.SPARK);
            articles().limit(2).selectExpr("parasift_clean(text)").collectAsList();
            Local.SPARK.sparkContext().listenerBus().waitUntilEmpty();
            assertThat(warnings)
                    .satisfiesExactly(
                            first ->
                                    assertThat(first).contains("t.csv: none of its sites is in the input", "b.example"),
                            second -> assertThat(second).contains("articles without a site"));
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void theJobFindsTheSiteInAStructOrMap() throws IOException {
        Path file = templates();
        for (String metadata : List.of("named_struct", "map")) {
            String input = folder.resolve(metadata).toString();
            articles()
                    .limit(1)
                    .selectExpr("text", metadata + "('url', url) as metadata")
                    .write()
                    .parquet(input);
            Local.Run job = Local.spark(input, input + "-out", "--templates", file, "--any-topic");
            assertThat(values(Local.SPARK.read().parquet(input + "-out"), "contains(cleaned, 'NATO')"))
                    .as(job.err())
                    .containsExactly(false);
            assertThat(Local.parasift("clean", input, "--templates", file, "--any-topic")
                            .err())
                    .contains("templates removed 1 line");
        }
    }

    @Test
    void gossipIsRemovedUnlessTheStageKeepsUnrelatedParagraphs() throws IOException {
        String article =
                Files.readString(Path.of(System.getProperty("parasift.root", ".."), "docs/examples/unrelated.txt"));
        Dataset<Row> text = articles().limit(1).withColumn("text", functions.lit(article));
        ParagraphTransformer stage = new ParagraphTransformer();
        String hasGossip = "contains(parasift.cleaned, 'actress')";
        assertThat(values(stage.transform(text), hasGossip)).containsExactly(false);
        assertThat(values(stage.setKeepUnrelated(true).transform(text), hasGossip))
                .containsExactly(true);
    }

    @Test
    void theDropThresholdAppliesAndIsValidated() {
        Dataset<Row> text = articles().limit(1);
        ParagraphTransformer stage = new ParagraphTransformer();
        assertThat(values(stage.transform(text), "parasift.removed = 0")).containsExactly(true);
        assertThat(values(stage.setDropThreshold(0).transform(text), "parasift.removed = 3"))
                .containsExactly(true);
        assertThatThrownBy(() -> stage.setDropThreshold(2)).hasMessageContaining("dropThreshold");
    }
}
