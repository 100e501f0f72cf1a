package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.record.JsonObject;

/** Boilerplate inside a line, in the job, the SQL functions and the stage. */
@Tag("slow")
class SegmentsTest {
    private static final String STORY =
            "The striker scored twice in the second half as United beat City 3-1 in the league"
                    + " on Saturday. The coach praised his goalkeeper, who saved a penalty in the last minute of the match."
                    + " The team will play the cup final at the stadium next week, and tickets for the game are sold out."
                    + " City have now lost four of their last five matches, and have fallen to ninth place in the table."
                    + " Their captain, who injured his knee in training, is expected to miss the rest of the season."
                    + " The coach said after the match that the striker and the goalkeeper would both play in the cup final next week.";
    private static final String PROMPT =
            " Sign up for our daily newsletter to get the top stories delivered to your inbox.";
    private static final String FLAT = STORY + PROMPT;

    @TempDir
    Path folder;

    private Path input(Stream<String> texts) throws IOException {
        String records = texts.map(text -> "{\"text\": " + JsonObject.quote(text) + "}\n")
                .collect(Collectors.joining());
        return Files.writeString(folder.resolve("in.jsonl"), records);
    }

    private Path run(Path in, String name, String... options) throws IOException {
        Path out = folder.resolve(name);
        Local.Run run = Local.spark(Stream.concat(Stream.of(in, out, "--any-topic"), Stream.of(options))
                .toArray());
        assertThat(run.code()).as(run.err()).isZero();
        return out;
    }

    private static Row first(Path out) {
        return Local.SPARK.read().parquet(out.toString()).first();
    }

    private static void assertIsThePrompt(List<Row> spans) {
        assertThat(spans).singleElement().satisfies(span -> {
            assertThat(List.of(span.get(0), span.get(1), span.get(2)))
                    .containsExactly(0, STORY.length(), FLAT.length());
            assertThat(span.<String>getAs("reason")).isNotBlank();
            assertThat(span.<String>getAs("text")).isEqualTo(PROMPT);
        });
    }

    @Test
    void theJobCountsSegmentsAndListsThemOnRequest() throws IOException {
        Path in = input(Stream.of(FLAT));

        // The only paragraph of this off-topic article remains, although "removed" is 1.
        Row row = first(run(in, "default", "--skip-off-topic"));
        assertThat(row.<String>getAs("topic")).isEqualTo("off-topic");
        assertThat(row.<String>getAs("cleaned")).isEqualTo(STORY);
        assertThat(row.<Integer>getAs("removed")).isEqualTo(1);
        assertThat(row.schema().fieldNames()).endsWith("url");

        Row listed = first(run(in, "spans", "--spans"));
        assertIsThePrompt(listed.getList(listed.fieldIndex("spans")));
        assertThat(first(run(in, "lines", "--whole-lines")).<String>getAs("cleaned"))
                .isEqualTo(FLAT);
        assertThat(Local.spark(in, folder.resolve("lines"), "--any-topic", "--resume")
                        .code())
                .isNotZero();
    }

    @Test
    void functionsAndStageListSegments() throws IOException {
        Model model = ParagraphClassifier.builtIn().model().anySubject();
        Path file = folder.resolve("any-topic.psm");
        ModelFile.write(model, file);
        Dataset<Row> texts =
                Local.SPARK.createDataset(List.of(FLAT), Encoders.STRING()).toDF("text");
        SqlFunctions.register(Local.SPARK, model);

        Row row = texts.selectExpr("parasift_clean(text)", "parasift_spans(text)", "parasift_spans(null)")
                .first();
        assertThat(row.getString(0)).isEqualTo(STORY);
        assertIsThePrompt(row.getList(1));
        assertThat(row.isNullAt(2)).isTrue();
        assertThat(texts.selectExpr("parasift_judge(text) as result")
                        .select("result.*")
                        .columns())
                .endsWith("url");

        ParagraphTransformer stage =
                new ParagraphTransformer().setModel(file.toString()).setSpans(true);
        assertIsThePrompt(
                stage.transform(texts).select("parasift.spans").first().getList(0));
        assertThat(stage.transformSchema(texts.schema()))
                .isEqualTo(stage.transform(texts).schema());
        assertThat(stage.setWholeLines(true)
                        .transform(texts)
                        .select("parasift.cleaned")
                        .first()
                        .getString(0))
                .isEqualTo(FLAT);
    }

    @Test
    void oneLineArticlesGiveTheSameTemplatesAsOnTheCommandLine() throws IOException {
        SiteCorpus corpus = new SiteCorpus();
        Path in = input(Stream.generate(() -> (corpus.story() + "\n" + SiteCorpus.FOOTER).replace('\n', ' '))
                .limit(20));

        Path out = run(in, "learned", "--learn-templates");

        assertThat(out.resolve("_templates.csv"))
                .hasContent("\uFEFF" + Local.parasift("templates", in).out());
        assertThat(out.resolve("_templates.csv")).content().contains(SiteCorpus.FOOTER);
        assertThat(first(out).<String>getAs("cleaned")).isNotBlank().doesNotContain(SiteCorpus.FOOTER);
    }
}
