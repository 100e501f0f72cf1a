package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.parasift.builder.development.ParagraphSet.Rows;
import org.parasift.builder.development.StorySet.Layout;
import org.parasift.builder.development.Workload.Input;
import org.parasift.builder.measures.PageFolds;
import org.parasift.builder.topic.TopicData;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.wording.ReadLog;

/**
 * The accuracy and speed of two models on the development sets of a data folder. The same models, data and seed give
 * the same accuracy.
 *
 * <p>Only the files listed in this class are opened. Never add {@code text-news.jsonl.xz}, which has the blind test, or
 * {@code topics/news-pool.jsonl.xz}, which has the topic test set. A set of web pages must skip the {@linkplain
 * PageFolds#isHeldOut held-out pages}.
 *
 * @param skipped the files that are missing or have too few usable rows
 * @param notices what the readers skipped or guessed
 */
public record DevelopmentComparison(
        List<SetResult> sets, List<SpeedComparison> speed, List<Skipped> skipped, List<ReadLog> notices) {
    /** The file of advertisements and soft news, relative to the data folder. */
    public static final String UNRELATED = "unrelated/development.jsonl.xz";

    private static final ParagraphSet FRESH =
            new ParagraphSet("English articles", "fresh-articles.csv", Rows.UNLICENSED);
    private static final ParagraphSet ENGLISH_SITES =
            new ParagraphSet("English sites", "english-sites-labels.csv", Rows.ALL);
    private static final ParagraphSet OTHER_LANGUAGES =
            new ParagraphSet("Other languages", "languages/sites-dev-labels.csv", Rows.ALL);
    private static final ParagraphSet MORE_SITES =
            new ParagraphSet("More sites", "languages/more-sites-labels.csv", Rows.ALL);
    private static final String ENGLISH_ARTICLES = "english-sites.jsonl.xz";
    private static final String MORE_ARTICLES = "languages/more-sites.jsonl.xz";
    private static final PageSet PAGES = new PageSet("HTML pages", "html/html-more.jsonl.xz");

    private static final Plan TEXT_MODELS = new Plan(
            List.of(
                    FRESH,
                    ENGLISH_SITES,
                    new ParagraphSet("English page text", "pages-eval.csv", Rows.ALL_BY_SOURCE),
                    new ParagraphSet("Content farms", "farms.csv", Rows.ALL),
                    OTHER_LANGUAGES,
                    MORE_SITES,
                    new StorySet("Statements", "statements.jsonl.xz", "article", 1, List.of(Layout.values())),
                    new StorySet(
                            "Translated news", "languages/ntrex-dev.jsonl.xz", "document", 4, List.of(Layout.AS_FOUND)),
                    new GenreSet("genres.jsonl.xz"),
                    new UnrelatedSet(UNRELATED),
                    new MovedNoticeSet(FRESH),
                    new MovedNoticeSet(ENGLISH_SITES),
                    new MovedNoticeSet(OTHER_LANGUAGES),
                    new MovedNoticeSet(MORE_SITES),
                    new SplicedSet(ENGLISH_SITES, ENGLISH_ARTICLES),
                    new SplicedSet(MORE_SITES, MORE_ARTICLES),
                    new JoinedSet(FRESH),
                    new JoinedSet(ENGLISH_SITES),
                    new JoinedSet(MORE_SITES),
                    new TemplateSet(ENGLISH_SITES, ENGLISH_ARTICLES),
                    new TemplateSet(MORE_SITES, MORE_ARTICLES),
                    new TopicSet("Topic, English", TopicData.DEVELOPMENT),
                    new TopicSet("Topic, other languages", TopicData.MULTILINGUAL_DEVELOPMENT),
                    new TopicSet("Topic, more languages", TopicData.SECOND_MULTILINGUAL_DEVELOPMENT),
                    new ParagraphSet("Whole pages as text", "fresh-pages.csv", Rows.ALL),
                    new ScrapedSet("Scraped texts", "html/scraped-dev.jsonl.xz", "html/html-dev.jsonl.xz", 2),
                    PAGES),
            List.of(
                    Workload.ofArticles("English", "articles-raw.jsonl.gz"),
                    Workload.ofArticles("other languages", "languages/sites-dev.jsonl.xz")));

    private static final Plan MARKUP_MODELS =
            new Plan(List.of(PAGES), List.of(Workload.ofPages("page text", PAGES.file())));

    private static final String MISSING = "no such file";
    private static final String TOO_FEW = "too few usable rows";

    /** A file of the data folder that was not used, and why. */
    public record Skipped(String file, String reason) {}

    /** A metric with its set. */
    public record Row(SetResult set, Metric metric) {}

    /** What to measure for one kind of model. */
    private record Plan(List<DevelopmentSet> sets, List<Workload> workloads) {}

    public DevelopmentComparison {
        sets = List.copyOf(sets);
        speed = List.copyOf(speed);
        skipped = List.copyOf(skipped);
    }

    /**
     * Scores and times both models.
     *
     * @param progress receives a line before each step
     * @throws InputException if a file is malformed, or no set can be scored
     */
    public static DevelopmentComparison run(Path folder, ModelPair models, long seed, Consumer<String> progress)
            throws IOException {
        Plan plan = models.a().kind() == ComparedModel.Kind.MARKUP ? MARKUP_MODELS : TEXT_MODELS;
        List<SetResult> results = new ArrayList<>();
        Set<Skipped> skipped = new LinkedHashSet<>();
        List<ReadLog> notices = new ArrayList<>();
        for (DevelopmentSet set : plan.sets) {
            List<String> missing = set.files().stream()
                    .filter(file -> Files.notExists(folder.resolve(file)))
                    .toList();
            missing.forEach(file -> skipped.add(new Skipped(file, MISSING)));
            if (missing.isEmpty()) {
                String file = set.files().getFirst();
                progress.accept("scoring   " + file);
                results.addAll(set.compare(folder, models, seed, notices));
                if (results.stream().noneMatch(result -> result.file().equals(file))) {
                    skipped.add(new Skipped(file, TOO_FEW));
                }
            }
        }
        if (results.isEmpty()) {
            String files = plan.sets.stream()
                    .map(set -> set.files().getFirst())
                    .distinct()
                    .collect(Collectors.joining(", "));
            throw new InputException(folder.toString(), 0, "no usable development set", "one of " + files);
        }
        List<SpeedComparison> speed = time(plan.workloads, folder, models, skipped::add, progress);
        return new DevelopmentComparison(results, speed, List.copyOf(skipped), notices);
    }

    /** Scores both models on {@link #UNRELATED} only. */
    public static List<SetResult> scoreUnrelated(Path folder, ModelPair models, long seed) throws IOException {
        return new UnrelatedSet(UNRELATED).compare(folder, models, seed, new ArrayList<>());
    }

    /**
     * Returns the rows on which B cleans worse than A: story loss first, and within each half the significant
     * differences first. Baselines and timings are not included.
     */
    public List<Row> worse() {
        return sets.stream()
                .flatMap(set -> set.metrics().stream().map(metric -> new Row(set, metric)))
                .filter(row -> row.metric.isWorse() && row.metric.kind() != Metric.Kind.BASELINE)
                .sorted(Comparator.comparing((Row row) -> !row.metric.measuresStoryLoss())
                        .thenComparing(row -> !row.metric.significant()))
                .toList();
    }

    /** Returns the throughput on each workload, then the load time with the first article that was found. */
    private static List<SpeedComparison> time(
            List<Workload> workloads, Path folder, ModelPair models, Consumer<Skipped> skip, Consumer<String> progress)
            throws IOException {
        List<SpeedComparison> speed = new ArrayList<>();
        List<SpeedComparison> loading = new ArrayList<>();
        for (Workload workload : workloads) {
            if (Files.notExists(folder.resolve(workload.file()))) {
                skip.accept(new Skipped(workload.file(), MISSING));
                continue;
            }
            progress.accept("timing    " + workload.file());
            List<Input> sample = workload.sample(folder);
            if (sample.isEmpty()) {
                skip.accept(new Skipped(workload.file(), TOO_FEW));
                continue;
            }
            speed.add(SpeedComparison.throughput(workload, sample, models));
            if (loading.isEmpty()) {
                loading.add(SpeedComparison.loading(workload, sample.getFirst(), models));
            }
        }
        speed.addAll(loading);
        return speed;
    }
}
