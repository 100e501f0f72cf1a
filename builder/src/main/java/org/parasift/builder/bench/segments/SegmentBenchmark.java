package org.parasift.builder.bench.segments;

import java.io.IOException;
import java.nio.file.Path;
import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.builder.measures.CharacterCounts;
import org.parasift.builder.segments.LabelledLines;
import org.parasift.builder.segments.Scrape;
import org.parasift.builder.segments.Scraper;
import org.parasift.classify.ArticleCleaner;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.metrics.Bootstrap;

/** Scores cleaners by characters, on test articles with missing or misplaced line breaks. It reports totals only. */
public final class SegmentBenchmark {
    private static final String COLUMNS =
            "Input | Method | Boilerplate removed (%) | Story kept (%) | Story sentences cut";
    private static final String WHOLE_LINES = "whole lines only";
    private static final String SENTENCES = "sentence splitter";
    private static final int ROUNDS = 1000;
    private static final long SEED = 1;

    /** The ways to clean an article, by name. */
    private final Map<String, Function<Scrape, CharacterCounts>> methods = new LinkedHashMap<>();

    /** The names of the cleaners, starting with the built-in one. */
    private final List<String> models;

    /** Creates the benchmark for cleaners by name, starting with the built-in one. Their topic filters are not used. */
    public SegmentBenchmark(Map<String, ArticleCleaner> cleaners) {
        models = List.copyOf(cleaners.keySet());
        cleaners.forEach(
                (name, cleaner) -> methods.put(name, scrape -> CharacterCounts.of(scrape, cleaner.anyTopic())));
        ArticleCleaner wholeLines =
                cleaners.values().iterator().next().anyTopic().wholeLines();
        methods.put(SENTENCES, scrape -> cleanSentences(scrape, wholeLines));
        methods.put(WHOLE_LINES, scrape -> CharacterCounts.of(scrape, wholeLines));
    }

    /** Splits the text with the JDK's sentence iterator, and cleans each sentence as a line. */
    private static CharacterCounts cleanSentences(Scrape scrape, ArticleCleaner cleaner) {
        Article article = scrape.article();
        List<Paragraph> ranges = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        BreakIterator ends = BreakIterator.getSentenceInstance(Locale.ENGLISH);
        for (Paragraph line : article.paragraphs()) {
            String text = article.text(line);
            ends.setText(text);
            for (int start = 0, end = ends.next(); end != BreakIterator.DONE; start = end, end = ends.next()) {
                if (!ParagraphSplitter.trim(text.substring(start, end)).isEmpty()) {
                    ranges.add(new Paragraph(ranges.size(), 0, line.start() + start, line.start() + end));
                    sentences.add(text.substring(start, end));
                }
            }
        }
        return CharacterCounts.of(scrape, ranges, cleaner.clean(Article.of("", sentences))::isRemoved);
    }

    /**
     * Runs all methods.
     *
     * @param english the rows of the blind test set
     * @param otherLanguages the rows of the test set in other languages
     * @param collected the label file for articles in {@code data} that their collectors flattened
     * @param hashes the hashes of the files with the two test sets
     */
    public ScoreReport report(
            List<Example> english, List<Example> otherLanguages, Path data, Path collected, Map<String, String> hashes)
            throws IOException {
        SortedMap<String, String> allHashes = new TreeMap<>(hashes);
        List<LabelledLines> articles = articles(english);
        List<Table> tables = List.of(
                flattened(articles),
                collected(CollectedArticles.read(data, collected, allHashes)),
                misplaced(articles),
                otherLanguages(articles(otherLanguages)));
        double[] headline = total(counts(models.getFirst(), scrape(articles, Scraper.ONE_SPACE)));
        return new ScoreReport(
                        "segments",
                        "Missing and misplaced line breaks",
                        tables,
                        allHashes,
                        articles.size() + " English test articles")
                .withFinding(
                        "From articles joined into one line, Parasift removes %.0f%% of the boilerplate characters and keeps"
                                + " %.2f%% of the story characters.",
                        100 * headline[0], 100 * headline[1]);
    }

    private Table flattened(List<LabelledLines> articles) {
        List<String> all = List.copyOf(methods.keySet());
        List<List<Object>> rows = new ArrayList<>();
        rows.addAll(rows("joined with one space", scrape(articles, Scraper.ONE_SPACE), all));
        rows.addAll(rows(
                "joined without a space", scrape(articles, Scraper.NO_SPACE), List.of(models.getFirst(), SENTENCES)));
        rows.addAll(rows("joined with two spaces", scrape(articles, Scraper.TWO_SPACES), models.subList(0, 1)));
        rows.addAll(rows("joined with a backslash and n", scrape(articles, Scraper.BACKSLASH_N), models.subList(0, 1)));
        rows.addAll(rows("joined with NEWLINE_CHAR", scrape(articles, Scraper.NEWLINE_CHAR), models.subList(0, 1)));
        rows.addAll(rows("true lines", scrape(articles, Scraper.TRUE_LINES), withWholeLines()));
        String text =
                "The " + articles.size() + " English articles of the blind test set, with their line breaks replaced."
                        + " They are model-labelled, and nothing was trained on these sites." + Table.BIAS_NOTE
                        + "\n\nAll figures count"
                        + " characters, with 95% intervals by article. The sentence splitter is the JDK's `BreakIterator`, followed"
                        + " by the built-in model. A story sentence is cut if only a part of it is removed; headlines and captions"
                        + " count as sentences.";
        return new Table("Flattened articles", text, COLUMNS, rows)
                .withChart(
                        "Boilerplate characters removed (%), higher is better",
                        "Boilerplate removed (%)", "Method", "Input");
    }

    private Table collected(SortedMap<String, List<Scrape>> bySite) {
        String largest = Collections.max(
                bySite.keySet(),
                Comparator.comparingInt(site -> articlesOf(bySite, site).size()));
        List<Scrape> others = bySite.keySet().stream()
                .filter(site -> !site.equals(largest))
                .flatMap(site -> articlesOf(bySite, site).stream())
                .toList();
        List<String> all = List.copyOf(methods.keySet());
        List<List<Object>> rows = new ArrayList<>();
        rows.addAll(
                rows(articlesOf(bySite, largest).size() + " articles of " + largest, articlesOf(bySite, largest), all));
        rows.addAll(rows(others.size() + " articles of " + (bySite.size() - 1) + " other sites", others, all));
        String text =
                "Real articles with most of their text on one line. Their boilerplate is model-labelled by offsets,"
                        + " and informed no setting. Some of the sites have other articles in the training data.";
        return new Table("Articles flattened by their collectors", text, COLUMNS, rows);
    }

    private static List<Scrape> articlesOf(Map<String, List<Scrape>> bySite, String site) {
        return bySite.getOrDefault(site, List.of());
    }

    private Table misplaced(List<LabelledLines> articles) {
        List<List<Object>> rows = new ArrayList<>();
        rows.addAll(rows("boilerplate attached", scrape(articles, Scraper.ATTACHED), withWholeLines()));
        rows.addAll(rows("hard-wrapped", scrape(articles, Scraper.WRAPPED), models));
        rows.addAll(rows("broken at links", scrape(articles, Scraper.BROKEN_AT_LINKS), models));
        String text = "The same test articles with synthetic damage. In the first, 40% of the line breaks next to"
                + " boilerplate are removed. In the last, random phrases are moved to lines of their own.";
        return new Table("Misplaced line breaks", text, COLUMNS, rows);
    }

    private Table otherLanguages(List<LabelledLines> articles) {
        List<List<Object>> rows = new ArrayList<>();
        rows.addAll(rows("joined with one space", scrape(articles, Scraper.ONE_SPACE), withWholeLines()));
        rows.addAll(rows("joined with a backslash and n", scrape(articles, Scraper.BACKSLASH_N), models.subList(0, 1)));
        rows.addAll(rows("true lines", scrape(articles, Scraper.TRUE_LINES), models.subList(0, 1)));
        String text =
                "The " + articles.size() + " test articles of the report on scraped text in other languages. These"
                        + " are split only at sentence punctuation and literal line breaks.";
        return new Table("Other languages", text, COLUMNS, rows);
    }

    private List<String> withWholeLines() {
        List<String> names = new ArrayList<>(models);
        names.add(1, WHOLE_LINES);
        return names;
    }

    private static List<LabelledLines> articles(List<Example> rows) {
        return Example.byArticle(rows).values().stream().map(LabelledLines::of).toList();
    }

    private static List<Scrape> scrape(List<LabelledLines> articles, Scraper scraper) {
        SplittableRandom random = new SplittableRandom(SEED);
        return articles.stream().map(article -> scraper.scrape(article, random)).toList();
    }

    private List<List<Object>> rows(String input, List<Scrape> articles, List<String> names) {
        return names.stream()
                .map(name -> row(input, name, counts(name, articles)))
                .toList();
    }

    private List<CharacterCounts> counts(String method, List<Scrape> articles) {
        return articles.stream()
                .map(Objects.requireNonNull(methods.get(method)))
                .toList();
    }

    private static List<Object> row(String input, String method, List<CharacterCounts> articles) {
        double[] total = total(articles);
        Bootstrap intervals =
                new Bootstrap(articles.size(), ROUNDS, SEED, weights -> CharacterCounts.fractions(articles, weights));
        Estimate removed = new Estimate(total[0], intervals.low(0), intervals.high(0));
        String text = String.format(
                Locale.ROOT, "%.1f (%.0f–%.0f)", 100 * removed.value(), 100 * removed.low(), 100 * removed.high());
        return List.of(
                input,
                method,
                new TableValue(text, TableValue.of(removed).json(), true, false),
                TableValue.percent(new Estimate(total[1], intervals.low(1), intervals.high(1))),
                articles.stream().mapToInt(CharacterCounts::cutSentences).sum());
    }

    private static double[] total(List<CharacterCounts> articles) {
        return CharacterCounts.fractions(
                articles, articles.stream().mapToDouble(article -> 1).toArray());
    }
}
