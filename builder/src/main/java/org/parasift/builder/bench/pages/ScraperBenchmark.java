package org.parasift.builder.bench.pages;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.ScoreReport;
import org.parasift.builder.bench.pages.TextScore.Relevance;
import org.parasift.builder.development.ComparedModel;
import org.parasift.builder.measures.Retention;
import org.parasift.builder.measures.ScraperCorpus;
import org.parasift.builder.measures.ScraperCorpus.Page;
import org.parasift.builder.measures.StoryCounter;
import org.parasift.builder.measures.StoryCounter.Counts;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.metrics.Baselines;

/** Cleans each scraper's text of each page with Parasift and with C4's line filter, and scores the results. */
public final class ScraperBenchmark {
    private static final Baselines BASELINE = Baselines.C4_LINE_FILTER;

    private final Function<String, Model> modelsBySite;

    /** @param modelsBySite returns the model for a page's {@code site}; it is called once per site, on the caller's thread */
    public ScraperBenchmark(Function<String, Model> modelsBySite) {
        this.modelsBySite = modelsBySite;
    }

    /**
     * Scores all texts.
     *
     * @throws BenchException if no text contains enough of its story
     */
    public ScoreReport report(ScraperCorpus corpus) {
        Map<String, ArticleCleaner> cleaners = cleanersBySite(corpus.pages());
        List<TextScore> scores = corpus.pages().parallelStream()
                .flatMap(page -> score(page, Objects.requireNonNull(cleaners.get(page.site()))).stream())
                .toList();
        if (scores.isEmpty()) {
            throw new BenchException("no text to score (expected one with at least " + Retention.LEAST_STORY
                    + " word 4-grams of its page's body)");
        }
        return ScraperReport.of(corpus, scores);
    }

    /** Scores all texts with one model, and marks the results if its manifest lists the files as training data. */
    public static ScoreReport reportOf(Model model, ScraperCorpus corpus) {
        ScoreReport report = new ScraperBenchmark(site -> model).report(corpus);
        return ComparedModel.listsAnyOf(model.manifest(), corpus.hashes())
                ? ScraperReport.asTrainingScores(report)
                : report;
    }

    /** Sites that share a model share its cleaner. */
    private Map<String, ArticleCleaner> cleanersBySite(List<Page> pages) {
        IdentityHashMap<Model, ArticleCleaner> byModel = new IdentityHashMap<>();
        Map<String, ArticleCleaner> bySite = new HashMap<>();
        for (Page page : pages) {
            bySite.computeIfAbsent(
                    page.site(),
                    site -> byModel.computeIfAbsent(
                            modelsBySite.apply(site), model -> ArticleCleaner.of(ParagraphClassifier.of(model))));
        }
        return bySite;
    }

    private static List<TextScore> score(Page page, ArticleCleaner cleaner) {
        StoryCounter counter = new StoryCounter(page.body(), page.forgiven());
        ArticleCleaner anyTopic = cleaner.anyTopic();
        boolean relevant = cleaner.clean(page.title() + "\n" + page.body())
                .topic()
                .filter(topic -> topic.status() == Topic.Status.ON_TOPIC)
                .isPresent();
        List<TextScore> scores = new ArrayList<>();
        page.texts().forEach((scraper, text) -> {
            Counts before = counter.count(text);
            if (before.story() >= Retention.LEAST_STORY) {
                // Parasift gets the text as the clean command reads it from a JSON field.
                Article field = ParagraphSplitter.split("", HtmlText.ofValue(text));
                Counts cleaned = counter.count(anyTopic.clean(field).text());
                Relevance relevance = !relevant
                        ? Relevance.NONE
                        : cleaner.clean(field).isDroppedAsOffTopic() ? Relevance.DROPPED : Relevance.KEPT;
                scores.add(new TextScore(page, scraper, ScraperReport.OURS, new Retention(before, cleaned), relevance));
                Counts filtered = counter.count(filterLines(text));
                scores.add(new TextScore(
                        page, scraper, BASELINE.title(), new Retention(before, filtered), Relevance.NONE));
            }
        });
        return scores;
    }

    private static String filterLines(String text) {
        Article article = ParagraphSplitter.split("", text);
        return article.paragraphs().stream()
                .map(article::text)
                .filter(line -> !BASELINE.isSpam(Example.ofText("", line, "on-topic", "")))
                .collect(Collectors.joining("\n"));
    }
}
