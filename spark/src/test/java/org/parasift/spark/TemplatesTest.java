package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.parasift.spark.SiteCorpus.FOOTER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.TemplateLearner;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.ArticleIO;
import org.parasift.io.TemplateFile;
import org.parasift.text.ParagraphSplitter;

/** Tests {@code --learn-templates}, {@code --templates} and {@code --drop-threshold}. */
@Tag("slow")
class TemplatesTest {
    @TempDir
    static Path shared;

    private static Path corpus;

    /** The output of {@code --learn-templates} for the corpus. */
    private static Path learned;

    private static Local.Run learning;

    @TempDir
    Path folder;

    @BeforeAll
    static void learn() throws IOException {
        corpus = SiteCorpus.write(shared.resolve("sites.jsonl"));
        learned = shared.resolve("learned");
        learning = run(corpus, learned, "--learn-templates");
    }

    private static Local.Run attempt(Object in, Path out, Object... options) throws IOException {
        return Local.spark(
                Stream.concat(Stream.of(in, out, "--any-topic", "--lenient", "--to=jsonl"), Stream.of(options))
                        .toArray());
    }

    private static Local.Run run(Object in, Path out, Object... options) throws IOException {
        Local.Run run = attempt(in, out, options);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private static List<Template> templates(Path out) throws IOException {
        return TemplateFile.read(out.resolve("_templates.csv")).list();
    }

    private static List<String> cleaned(Path out, String condition) {
        return Local.SPARK
                .read()
                .json(out.toString())
                .where(condition)
                .orderBy("id")
                .select("cleaned")
                .as(Encoders.STRING())
                .collectAsList();
    }

    @Test
    void theTemplatesEqualThoseOfTheLibrary() throws IOException {
        List<Row> rows = Local.SPARK.read().json(corpus.toString()).collectAsList();
        TemplateLearner.Result expected = TemplateLearner.builtIn().learn(sink -> {
            for (Row row : rows) {
                String text = row.getAs("text");
                if (text.startsWith("<")) {
                    sink.add(row.getAs("url"), ArticleIO.fromHtml(text));
                } else {
                    sink.add(row.getAs("url"), ParagraphSplitter.split("", text));
                }
            }
        });

        assertThat(templates(learned)).isEqualTo(expected.templates().list());
        assertThat(templates(learned)).extracting(Template::match).contains(Match.values());
        assertThat(templates(learned))
                .extracting(Template::site)
                .containsOnly("", "a.example", "b.example", "c.example", "pages.example");
        assertThat(learning.err()).contains("in 69 articles of 5 sites", "12 articles without a site");
    }

    @Test
    void theTableEqualsThatOfTheCommandLine() throws IOException {
        assertThat(learned.resolve("_templates.csv"))
                .hasContent("\uFEFF" + Local.parasift("templates", corpus).out());
    }

    @Test
    void partitioningAndFormatChangeNothing() throws IOException {
        Path parquet = folder.resolve("parquet");
        Local.SPARK.read().json(corpus.toString()).repartition(3).write().parquet(parquet.toString());
        run(corpus, folder.resolve("split"), "--learn-templates", "--part-size=8k");
        run(parquet, folder.resolve("rows"), "--learn-templates");

        for (String other : List.of("split", "rows")) {
            Path out = folder.resolve(other);
            assertThat(out.resolve("_templates.csv")).hasSameBinaryContentAs(learned.resolve("_templates.csv"));
            assertThat(out.resolve("_model.psm")).hasSameBinaryContentAs(learned.resolve("_model.psm"));
            assertThat(cleaned(out, "true")).isEqualTo(cleaned(learned, "true"));
        }
    }

    @Test
    void aFooterIsRemovedOnItsOwnSiteInAnyLanguage() throws IOException {
        Path plain = folder.resolve("plain");
        run(corpus, plain);
        for (String site : List.of("url like '%a.example%'", "parasift_url like '%pages.example%'")) {
            assertThat(cleaned(plain, site)).anyMatch(text -> text.contains(FOOTER));
            assertThat(cleaned(learned, site)).noneMatch(text -> text.contains(FOOTER) || text.isBlank());
        }
        assertThat(cleaned(learned, "url like '%c.example%'"))
                .hasSize(12)
                .noneMatch(text -> text.contains(SiteCorpus.INDONESIAN_FOOTER) || text.isBlank());
        assertThat(cleaned(learned, "url like '%quote'"))
                .singleElement()
                .asString()
                .contains(FOOTER);
        assertThat(plain.resolve("_templates.csv")).doesNotExist();
    }

    @Test
    void columnsAndFoldersNameTheSite() throws IOException {
        SiteCorpus stories = new SiteCorpus();
        StringBuilder table = new StringBuilder("Domain,Text\n");
        Path texts = folder.resolve("texts");
        for (String site : List.of("a.example", "b.example")) {
            Files.createDirectories(texts.resolve(site));
            for (int i = 0; i < 8; i++) {
                String text = stories.story() + "\n" + FOOTER;
                table.append(site + ",\"" + text + "\"\n");
                Files.writeString(texts.resolve(site + "/" + i + ".txt"), text);
            }
        }
        for (Path in : List.of(texts, Files.writeString(folder.resolve("table.csv"), table))) {
            Path out = folder.resolve("from-" + in.getFileName());
            run(in, out, "--learn-templates");
            assertThat(templates(out))
                    .extracting(Template::site, Template::line, Template::articles)
                    .containsExactly(tuple("a.example", FOOTER, 8), tuple("b.example", FOOTER, 8));
        }
    }

    @Test
    void aCorpusWithoutRecurringLinesHasAnEmptyTable() throws IOException {
        Path out = folder.resolve("out");
        Local.Run run = run(Files.writeString(folder.resolve("a.txt"), "Talks go on."), out, "--learn-templates");
        assertThat(templates(out)).isEmpty();
        assertThat(run.err()).contains("no site has 3 articles");
    }

    @Test
    void theRowsOfAFileTakePrecedenceOverLearnedTemplates() throws IOException {
        Path file = folder.resolve("t.csv");
        Files.writeString(file, "site,line,decision\na.example,\"" + FOOTER + "\",auto\n");
        Path out = folder.resolve("out");
        Local.Run run = run(corpus, out, "--templates", file, "--learn-templates");
        assertThat(cleaned(out, "url like '%a.example%'")).anyMatch(text -> text.contains(FOOTER));
        assertThat(cleaned(out, "parasift_url like '%pages.example%'")).noneMatch(text -> text.contains(FOOTER));
        assertThat(run.err()).doesNotContain("none of its sites");
    }

    @Test
    void anAutoRowForAnArchiveCancelsOnlyWhatIsLearnedForItsPublishers() throws IOException {
        String archived = Files.readString(corpus)
                .replaceAll("https://(www\\.)?a\\.example", "https://archive.ph/newest/a.example");
        Path in = Files.writeString(folder.resolve("archived.jsonl"), archived);
        Path file =
                Files.writeString(folder.resolve("t.csv"), "site,line,decision\narchive.ph,\"" + FOOTER + "\",auto\n");
        Path out = folder.resolve("out");
        run(in, out, "--templates", file, "--learn-templates");
        assertThat(cleaned(out, "url like '%archive.ph%'"))
                .filteredOn(text -> text.contains(FOOTER))
                .hasSizeGreaterThan(3);
        assertThat(cleaned(out, "parasift_url like '%pages.example%'"))
                .isNotEmpty()
                .noneMatch(text -> text.contains(FOOTER));
    }

    @Test
    void aFileForOtherSitesGivesTheWarningsOfTheCommandLine() throws IOException {
        Path file = Files.writeString(folder.resolve("t.csv"), "site,line,decision\nz.example,Follow us,drop\n");
        List<String> expected = Local.parasift("clean", corpus, "--templates", file)
                .err()
                .lines()
                .filter(line -> line.contains("t.csv"))
                .toList();
        assertThat(expected).hasSize(2).anyMatch(line -> line.contains("none of its sites"));
        assertThat(run(corpus, folder.resolve("out"), "--templates", file, "--part-size=8k")
                        .err()
                        .lines())
                .containsAll(expected);
    }

    @Test
    void theCountsOfAFinishedBatchIncludeItsSites() {
        TaskReport report = new TaskReport();
        List.of("a.example", "", "Daily News").forEach(site -> report.sites.add(() -> site, Set.of("a.example")));
        assertThat(TaskReport.ofCounts(report.counts()).sites.format()).isEqualTo("1 1 daily news");
        report.records = 7;
        assertThat(TaskReport.ofCounts(report.counts()).records).isEqualTo(7);
    }

    @Test
    void theSavedTableAndModelReproduceTheOutput() throws IOException {
        List<String> expected = Local.lines(learned).toList();
        run(
                corpus,
                folder.resolve("table"),
                "--templates",
                learned.resolve("_templates.csv").toUri());
        run(corpus, folder.resolve("model"), "-m", learned.resolve("_model.psm"));
        assertThat(Local.lines(folder.resolve("table"))).isEqualTo(expected);
        assertThat(Local.lines(folder.resolve("model"))).isEqualTo(expected);
    }

    /** The stored templates differ from the corpus's here, to show that they are not learned again. */
    @Test
    void aResumedRunUsesTheStoredTemplates() throws IOException {
        Path out = folder.resolve("out");
        Files.createDirectories(out.resolve("_parasift"));
        SiteTemplates stored = SiteTemplates.of(List.of(Template.of("b.example", FOOTER, Action.DROP)));
        ModelFile.write(
                ParagraphClassifier.builtIn().model().anySubject().withTemplates(stored), out.resolve("_model.psm"));

        run(corpus, out, "--learn-templates", "--resume");
        assertThat(cleaned(out, "url like '%quote'")).singleElement().asString().doesNotContain(FOOTER);
        assertThat(cleaned(out, "url like '%a.example%'")).anyMatch(text -> text.contains(FOOTER));
    }

    @Test
    void resumingWithOtherTemplatesOrAnotherThresholdIsRefused() throws IOException {
        Path in = Files.writeString(folder.resolve("a.txt"), "Talks go on.");
        Path out = folder.resolve("out");
        Path file = Files.writeString(folder.resolve("t.csv"), "line,decision\nFollow us,drop\n");
        run(in, out, "--templates", file, "--drop-threshold=0.5");
        assertThat(run(in, out, "--templates", file, "--drop-threshold=0.5", "--resume")
                        .err())
                .contains("nothing to resume");

        List<Local.Run> refused = new ArrayList<>();
        refused.add(attempt(in, out, "--templates", file, "--drop-threshold=0.6", "--resume"));
        refused.add(attempt(in, out, "--drop-threshold=0.5", "--resume"));
        Files.writeString(file, "line,decision\nFollow us,keep\n");
        refused.add(attempt(in, out, "--templates", file, "--drop-threshold=0.5", "--resume"));
        assertThat(refused).allSatisfy(run -> assertThat(run.err()).contains("different inputs, options or model"));
    }

    @Test
    void aMissingOrInvalidTemplateFileIsNamed() throws IOException {
        Path out = folder.resolve("out");
        Path invalid = Files.writeString(folder.resolve("bad.csv"), "line,decision\nFollow us,maybe\n");
        assertThat(attempt(corpus, out, "--templates", invalid.toUri()).err()).contains("bad.csv:2", "maybe");
        assertThat(attempt(
                                corpus,
                                out,
                                "--templates",
                                folder.resolve("absent.csv").toUri())
                        .err())
                .contains("absent.csv");
        assertThat(out).doesNotExist();
    }

    @Test
    void aLowerDropThresholdRemovesMore() throws IOException {
        run(corpus, folder.resolve("default"));
        run(corpus, folder.resolve("low"), "--drop-threshold=0.05");
        assertThat(String.join("", cleaned(folder.resolve("low"), "status = 'ok'")))
                .hasSizeLessThan(String.join("", cleaned(folder.resolve("default"), "status = 'ok'"))
                        .length());
    }

    @Test
    void aModelWithSiteMemoryKeepsItAndGetsTemplates() throws IOException {
        SiteCorpus stories = new SiteCorpus();
        Path texts = Files.createDirectory(folder.resolve("texts"));
        for (int i = 0; i < 8; i++) {
            Files.writeString(texts.resolve(i + ".txt"), stories.story() + "\n" + FOOTER);
        }
        LineMemory old = LineMemory.of(new long[] {5}, new int[] {9}, new int[] {2});
        Path out = folder.resolve("out");
        run(texts, out, "--learn-templates", "-m", model("site-memory", Knowledge.NONE.with(old), "on-topic", "spam"));

        Model model = ModelFile.read(out.resolve("_model.psm"));
        LineMemory memory =
                ModelImpl.of(model).engine().common().knowledge().memory().orElseThrow();
        assertThat(memory.articles(0)).isEqualTo(9);
        assertThat(memory.size()).isOne();
        assertThat(model.templates().list()).extracting(Template::line).containsExactly(FOOTER);
    }

    @Test
    void aModelWithoutALabelToDropIsRefused() throws IOException {
        Path out = folder.resolve("out");
        Local.Run run =
                attempt(corpus, out, "--learn-templates", "-m", model("words orders=1", Knowledge.NONE, "a", "b"));
        assertThat(run.code()).isNotZero();
        assertThat(run.err()).contains("site templates require a model with the label spam");
        assertThat(out).doesNotExist();
    }

    private Path model(String family, Knowledge knowledge, String... labels) throws IOException {
        Recipe recipe = Recipe.parse("recipe 1\ntokens\n" + family + "\nweighting tf=binary idf=no norm=none\n");
        Path file = folder.resolve("model.psm");
        ModelFile.write(
                ModelImpl.of(LinearEngine.of(
                        recipe, List.of(labels), Link.SOFTMAX, new double[2], new long[0], new double[0], knowledge)),
                file);
        return file;
    }
}
