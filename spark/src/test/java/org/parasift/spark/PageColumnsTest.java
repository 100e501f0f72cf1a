package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;

/** Web pages get the markup model and their declared metadata on Spark. */
@Tag("slow")
class PageColumnsTest {
    private static final String STORY =
            "Le port a rouvert lundi matin après trois jours de tempête, a annoncé la préfecture dans un communiqué.";
    private static final String PAGE =
            "<!doctype html><html lang=fr><title>Le port rouvre</title><nav><a href=/>Accueil</a>"
                    + "</nav><article><h1>Le port rouvre</h1><p>" + STORY + "</p></article></html>";

    @Test
    void theJobCleansPageFiles(@TempDir Path folder) throws Exception {
        Path page = Files.writeString(folder.resolve("page.html"), PAGE);
        Path out = folder.resolve("out");
        assertThat(Local.spark(page, out, "--body-only").code()).isZero();
        Row row = Local.SPARK.read().parquet(out.toString()).first();
        assertThat(row.<String>getAs("cleaned").strip()).isEqualTo(STORY);
        assertThat(row.<String>getAs("title")).isEqualTo("Le port rouvre");
        assertThat(row.<String>getAs("author")).isNull();
    }

    @Test
    void theFunctionsUseMarkupIfTheModelDoes() {
        Model textOnly = ParagraphClassifier.builtIn().model();
        SqlFunctions.register(Local.SPARK);
        String byMarkup = predictions();

        SqlFunctions.register(Local.SPARK, textOnly.withBuiltInMarkup());
        assertThat(predictions()).isEqualTo(byMarkup);
        SqlFunctions.register(Local.SPARK, textOnly);
        assertThat(predictions()).isNotEqualTo(byMarkup);
    }

    private static String predictions() {
        return Local.SPARK
                .createDataset(List.of(PAGE), Encoders.STRING())
                .selectExpr("to_json(parasift_classify(value))")
                .first()
                .getString(0);
    }

    @Test
    void theTransformerCleansAColumnOfPages() {
        // Only the markup shows that this sentence is a teaser.
        String teaser =
                "<aside class=related><a href=/h>L'hiver dernier, le port était déjà resté fermé après une tempête.</a></aside>";
        Dataset<Row> pages = Local.SPARK
                .createDataset(List.of(PAGE.replace("</html>", teaser + "</html>")), Encoders.STRING())
                .toDF("text");
        Row row =
                new ParagraphTransformer().transform(pages).select("parasift.*").first();
        assertThat(row.<String>getAs("cleaned"))
                .contains("Le port rouvre", STORY)
                .doesNotContain("Accueil");
        assertThat(row.<String>getAs("language")).isEqualTo("fr");
        assertThat(new ParagraphTransformer()
                        .setTextOnly(true)
                        .transform(pages)
                        .select("parasift.cleaned")
                        .first()
                        .getString(0))
                .isNotEqualTo(row.getAs("cleaned"));
    }
}
