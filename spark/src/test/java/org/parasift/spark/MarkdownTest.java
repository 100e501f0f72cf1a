package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.io.internal.record.JsonObject;

/** Markdown output in the job and the stage. */
@Tag("slow")
class MarkdownTest {
    private static final String STORY = "Russia and Ukraine exchanged 200 prisoners of war on Friday after %s in"
            + " Istanbul, where their foreign ministers also discussed a ceasefire.";
    private static final String PAGE = "<!doctype html><link rel=canonical href=https://news.example/world/a>"
            + "<nav><a href=/>Home</a></nav><article><h1>Prisoners exchanged</h1><p>"
            + STORY.formatted("<a href=talks>talks</a>") + "</article>";
    private static final String MARKDOWN =
            "# Prisoners exchanged\n\n" + STORY.formatted("[talks](https://news.example/world/talks)") + "\n";

    @TempDir
    Path folder;

    private static Dataset<Row> pages() {
        return Local.SPARK.createDataset(List.of(PAGE), Encoders.STRING()).toDF("text");
    }

    @Test
    void theJobWritesMarkdownFromJsonAndParquet() throws IOException {
        Path json = Files.writeString(folder.resolve("in.jsonl"), "{\"text\": " + JsonObject.quote(PAGE) + "}\n");
        Path parquet = folder.resolve("in.parquet");
        pages().write().parquet(parquet.toString());
        for (Path in : List.of(json, parquet)) {
            Path out = folder.resolve("from-" + in.getFileName());
            Local.Run run = Local.spark(in, out, "--markdown");
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(Local.SPARK.read().parquet(out.toString()).first().<String>getAs("cleaned"))
                    .isEqualTo(MARKDOWN);
        }
    }

    @Test
    void theStageWritesMarkdown() {
        Dataset<Row> cleaned = new ParagraphTransformer().setMarkdown(true).transform(pages());
        assertThat(cleaned.select("parasift.cleaned").first().getString(0)).isEqualTo(MARKDOWN);
    }
}
