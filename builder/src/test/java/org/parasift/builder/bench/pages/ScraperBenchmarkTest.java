package org.parasift.builder.bench.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.ScoreReport;
import org.parasift.builder.bench.pages.TextScore.Relevance;
import org.parasift.builder.measures.Retention;
import org.parasift.builder.measures.ScraperCorpus;
import org.parasift.builder.measures.ScraperCorpus.Page;
import org.parasift.builder.measures.StoryCounter.Counts;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.train.corpus.InputException;

class ScraperBenchmarkTest {
    private static final String STORY = """
            Russia and Ukraine exchanged 200 prisoners of war on Friday after talks in Istanbul, both governments said.
            The swap was mediated by Turkey, whose foreign minister urged the two sides to agree on a ceasefire.
            NATO allies will discuss further military aid and new sanctions against Moscow at a summit next week.
            Diplomats in Kyiv said that the negotiations over occupied territory had made no progress.
            """;
    private static final String PROMPTS = """
            Sign up for our free newsletter to get the latest news in your inbox.
            Click here to subscribe and follow us on Facebook and Twitter.
            """;

    @TempDir
    Path folder;

    @Test
    void scoresEachSiteWithItsModelAndWithTheBaseline() throws IOException {
        ScraperCorpus corpus = corpus(
                text("a", "lines", STORY + PROMPTS), text("a", "failing", "Home"), text("b", "lines", STORY + PROMPTS));
        List<String> sites = new ArrayList<>();
        ScoreReport report = new ScraperBenchmark(site -> {
                    sites.add(site);
                    return ParagraphClassifier.builtIn().model();
                })
                .report(corpus);

        assertThat(sites).containsExactly("a.example", "b.example");
        assertThat(report.input()).startsWith("2 texts of 2 pages from 2 sites; skipped 1 ");
        assertThat(report.tables().get(1).markdown())
                .contains("| lines | Parasift | 2 | 100.00 (100.00–100.00) | 100.00 (100.00–100.00) | 0 | 0 | 0 of 2 |")
                .contains("| lines | C4 line filter | 2 | 100.00 (100.00–100.00) | 0.00 (0.00–0.00) | 0 | 0 | – |")
                .doesNotContain("failing");
    }

    @Test
    void averagesOverTextsAndListsTheWorst() throws IOException {
        ScraperCorpus corpus = corpus(text("a", "x", ""), text("a", "y", ""), text("b", "x", ""));
        Page english = corpus.pages().get(0);
        Page other = corpus.pages().get(1);
        ScoreReport report = ScraperReport.of(
                corpus,
                List.of(
                        score(english, "x", new Counts(100, 40), new Counts(90, 10), Relevance.KEPT),
                        score(english, "y", new Counts(1000, 20), new Counts(500, 15), Relevance.DROPPED),
                        score(other, "x", new Counts(100, 19), new Counts(10, 0), Relevance.NONE)));

        assertThat(report.finding())
                .isEqualTo("Parasift keeps 50.0% of the story and removes 50% of the boilerplate."
                        + " Of 3 texts, it damages 2 and ruins 1.");
        assertThat(report.tables().get(0).markdown())
                .contains("| English | Parasift | 2 | 70.00 (70.00–70.00) | 50.00 (50.00–50.00) | 1 | 0 | 1 of 2 |")
                .contains("| Other | Parasift | 1 | 10.00 (10.00–10.00) | – | 1 | 1 | – |");
        assertThat(report.tables().get(2).markdown())
                .endsWith("|\n| b | x | de | 100 | 10.0 |\n| a | y | en | 1,000 | 50.0 |\n");
        assertThat(report.tables().get(3).markdown()).endsWith("|---|---|\n| a | y |\n");
    }

    @Test
    void marksTheScoresOfAModelThatWasTrainedOnThePages() throws IOException {
        ScraperCorpus corpus = corpus(text("a", "lines", STORY + PROMPTS));
        Model builtIn = ParagraphClassifier.builtIn().model();
        assertThat(ScraperBenchmark.reportOf(builtIn, corpus).finding()).doesNotContain("training scores");

        Model trained = builtIn.withManifest(Map.of("data.sha256.pages.jsonl", "0"));
        ScoreReport report = ScraperBenchmark.reportOf(trained, corpus);
        assertThat(report.finding()).startsWith("Parasift's figures are training scores");
        assertThat(report.tables()).isNotEmpty().allMatch(table -> table.text().contains("training scores"));
    }

    @Test
    void refusesTextsThatCannotBeScored() {
        assertThatThrownBy(() -> corpus(text("c", "x", STORY)))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("texts.jsonl:1: id 'c'");
        assertThatThrownBy(() -> corpus(text("a", "x", STORY), text("a", "x", STORY)))
                .hasMessageContaining("texts.jsonl:2: a second text");
        ScraperBenchmark benchmark =
                new ScraperBenchmark(site -> ParagraphClassifier.builtIn().model());
        assertThatThrownBy(() -> benchmark.report(corpus(text("a", "x", PROMPTS))))
                .isInstanceOf(BenchException.class);
    }

    private static TextScore score(Page page, String scraper, Counts before, Counts after, Relevance relevance) {
        return new TextScore(page, scraper, ScraperReport.OURS, new Retention(before, after), relevance);
    }

    private ScraperCorpus corpus(String... texts) throws IOException {
        return ScraperCorpus.read(
                Files.write(folder.resolve("pages.jsonl"), List.of(page("a", "en"), page("b", "de"))),
                Files.write(folder.resolve("texts.jsonl"), List.of(texts)),
                Integer.MAX_VALUE);
    }

    private static String page(String id, String language) {
        return new JsonWriter()
                .put("id", id)
                .put("site", id + ".example")
                .put("language", language)
                .put("body", STORY)
                .toString();
    }

    private static String text(String id, String scraper, String text) {
        return new JsonWriter()
                .put("id", id)
                .put("scraper", scraper)
                .put("text", text)
                .toString();
    }
}
