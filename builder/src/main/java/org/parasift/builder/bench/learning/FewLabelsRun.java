package org.parasift.builder.bench.learning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;
import org.parasift.bench.accuracy.Preprocessing;
import org.parasift.bench.accuracy.TextDataset;
import org.parasift.bench.accuracy.TunedCompetitor;
import org.parasift.bench.jmh.TribuoPipeline;
import org.parasift.bench.process.Competitor;
import org.parasift.bench.process.Programs;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.bench.text.LabelledText;
import org.parasift.classify.Model;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.route.Route;
import org.parasift.train.internal.route.Routes;
import org.parasift.train.internal.tuning.LabelOptions;
import org.tribuo.classification.sgd.linear.LogisticRegressionTrainer;
import org.tribuo.util.tokens.universal.UniversalTokenizer;

/** Measures accuracy with a few training rows per label. Every system gets the same random draws and fixed settings. */
public final class FewLabelsRun {
    /** The file of news articles whose sections are the labels. */
    public static final String SECTIONS = "topics/topics-dev.jsonl.xz";

    /** The file of real labelled sets, with the fields {@code set}, {@code part}, {@code label} and {@code text}. */
    public static final String OWN_LABELS = "own-labels/sets.jsonl.xz";

    private static final String PARASIFT = "Parasift";
    private static final String TF_IDF = "tf-idf, logistic regression";

    /** With its default of five epochs, fastText learns almost nothing from so few rows. */
    private static final String FASTTEXT = "-lr 1.0 -epoch 100";

    private final Path folder;
    private final int draws;
    private final Consumer<String> progress;
    private final List<List<Object>> rows = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    /** Trains a system and counts the test rows that it classifies correctly. */
    private interface Learner {
        long correct(TextDataset draw) throws IOException;
    }

    private FewLabelsRun(Path folder, int draws, Consumer<String> progress) {
        this.folder = folder;
        this.draws = draws;
        this.progress = progress;
    }

    /**
     * Runs the benchmark.
     *
     * @param data the folder with AG News and {@value #SECTIONS}
     * @param sizes the numbers of rows per label for AG News; the sections are only large enough for the first
     * @param draws the number of random training sets of each size
     * @param progress receives messages
     * @return the report
     * @throws IOException if the data cannot be read or a program fails
     */
    public static ScoreReport run(Path data, List<Integer> sizes, int draws, Consumer<String> progress)
            throws IOException {
        TextDataset news = TextDataset.read(data, "agnews");
        Corpus sections = sections(data.resolve(SECTIONS));
        FewLabelsRun run = new FewLabelsRun(Files.createTempDirectory("parasift-bench"), draws, progress);
        try {
            run.measure("Nine sections", sections, sizes.getFirst(), rest -> rest);
            for (int size : sizes) {
                run.measure("AG News", news.train(), size, rest -> news.test().counted());
            }
        } finally {
            Programs.delete(run.folder);
        }
        TreeMap<String, String> hashes = new TreeMap<>(sections.sha256ByFile());
        hashes.putAll(news.train().sha256ByFile());
        hashes.putAll(news.test().sha256ByFile());
        Table table = new Table(
                        "Accuracy by training rows per label",
                        "Mean and range of " + draws
                                + " random draws. Parasift is the default run of train, which also reads the label names."
                                + " The tf-idf baseline is --recipe words --trainer liblinear(cost=30), and fastText runs with "
                                + FASTTEXT
                                + ". AG News is scored on its test set, and the model-labelled sections on the articles that were not drawn.",
                        "Training | System | Accuracy",
                        run.rows)
                .withChart("Accuracy (%), higher is better", "Accuracy", "System", "Training");
        return new ScoreReport(
                        "few-labels",
                        "Accuracy with few labels",
                        List.of(table),
                        hashes,
                        "The training rows of AG News informed Parasift's settings, and these sets the use of vectors")
                .withFinding(run.findings.get(1));
    }

    /** Adds to a report the comparison with a sentence encoder, on {@value #OWN_LABELS}. */
    public static ScoreReport withEncoder(ScoreReport report, Path data, Path encoder, Consumer<String> progress)
            throws IOException {
        List<Table> tables = new ArrayList<>(report.tables());
        TreeMap<String, String> hashes = new TreeMap<>(report.hashes());
        Path folder = Files.createTempDirectory("parasift-bench");
        try {
            tables.addAll(new OwnLabelsRun(encoder, folder).run(data.resolve(OWN_LABELS), hashes, progress));
        } catch (EncoderException e) {
            throw new BenchException(String.valueOf(e.getMessage()), e);
        } finally {
            Programs.delete(folder);
        }
        return new ScoreReport(report.name(), report.title(), tables, hashes, report.input())
                .withFinding(report.finding());
    }

    /** Labels each article, with its title, as geopolitics or by its section. Borderline articles are skipped. */
    private static Corpus sections(Path file) throws IOException {
        Corpus topics = CorpusReader.readCsv(file, CsvColumns.USUAL.withLabel("topic"));
        List<Example> rows = new ArrayList<>();
        for (Example row : topics.counted()) {
            if (!row.label().equals("borderline")) {
                Article article = Article.of(
                        row.article().id(),
                        List.of(Preprocessing.UNCHANGED.of(row.metadata().title() + " " + row.text())));
                rows.add(row.withArticle(article)
                        .withLabel(row.label().equals("other") ? row.kind() : row.label(), "", Sure.YES));
            }
        }
        return subset(topics, rows);
    }

    private static Corpus subset(Corpus corpus, List<Example> rows) {
        List<Article> articles = rows.stream().map(Example::article).toList();
        return new Corpus(corpus.name(), corpus.file(), true, articles, rows, corpus.sha256ByFile(), 0);
    }

    /** Adds a row per system; {@code test} selects the test rows, given those that were not drawn. */
    private void measure(String name, Corpus corpus, int size, UnaryOperator<List<Example>> test) throws IOException {
        String group = name + ", " + size + " per label";
        Map<String, DoubleSummaryStatistics> accuracy = new LinkedHashMap<>();
        for (int seed = 1; seed <= draws; seed++) {
            progress.accept(group + ", draw " + seed);
            List<Example> shuffled = new ArrayList<>(corpus.counted());
            Collections.shuffle(shuffled, new Random(seed));
            Map<String, Integer> seen = new HashMap<>();
            List<Example> drawn = new ArrayList<>();
            List<Example> rest = new ArrayList<>();
            shuffled.forEach(row -> (seen.merge(row.label(), 1, Integer::sum) <= size ? drawn : rest).add(row));
            TextDataset draw = new TextDataset(name, folder, subset(corpus, drawn), subset(corpus, test.apply(rest)));
            for (Map.Entry<String, Learner> system : systems().entrySet()) {
                accuracy.computeIfAbsent(system.getKey(), key -> new DoubleSummaryStatistics())
                        .accept((double) system.getValue().correct(draw)
                                / draw.test().examples().size());
            }
        }
        accuracy.forEach((system, of) -> rows.add(List.of(
                group,
                system.equals(PARASIFT) ? TableValue.strong(system) : system,
                TableValue.percent(new TableValue.Estimate(of.getAverage(), of.getMin(), of.getMax())))));
        List<Double> means =
                accuracy.values().stream().map(of -> 100 * of.getAverage()).toList();
        findings.add(String.format(
                Locale.ROOT,
                "On %s, Parasift scores %.1f%% and the best baseline %.1f%%.",
                group,
                means.getFirst(),
                Collections.max(means.subList(1, means.size()))));
    }

    private Map<String, Learner> systems() {
        Map<String, Learner> systems = new LinkedHashMap<>();
        systems.put(PARASIFT, FewLabelsRun::defaultRun);
        systems.put(TF_IDF, fixed(Recipe.named("words").orElseThrow(), TrainerSpec.parse("liblinear(cost=30)")));
        systems.put("Parasift, --trainer logistic", fixed(Recipe.named("texts").orElseThrow(), TrainerSpec.USUAL));
        systems.put("Tribuo text pipeline", FewLabelsRun::tribuo);
        if (Programs.isInstalled("fasttext")) {
            TunedCompetitor fastText = new TunedCompetitor.Peer(
                    "fastText", Competitor::fastText, Preprocessing.FASTTEXT, List.of(FASTTEXT));
            systems.put(
                    fastText.name(),
                    draw -> fastText.run(draw, folder, progress).getFirst().right());
        }
        return systems;
    }

    private static Learner fixed(Recipe recipe, TrainerSpec trainer) {
        return draw -> correct(draw, Fitter.fit(draw.train().counted(), recipe, trainer, 1));
    }

    private static long defaultRun(TextDataset draw) {
        TrainingOptions options = TrainingOptions.builder()
                .scratchOption("--from-scratch")
                .labels(LabelOptions.MOST_PROBABLE) // the tables compare accuracy, for which label thresholds are not
                // chosen
                .build();
        Route<Outcome> route = Routes.select(TrainingData.of(draw.train(), CsvColumns.USUAL), options);
        return correct(draw, ((Outcome.SingleLabel) route.train(Progress.NONE)).model());
    }

    private static long correct(TextDataset draw, Model model) {
        return TunedCompetitor.Parasift.right(model, draw.test().counted());
    }

    /** Uses lower-case unigrams and Tribuo's default logistic regression. */
    private static long tribuo(TextDataset draw) {
        TribuoPipeline pipeline = new TribuoPipeline(new UniversalTokenizer(), 1);
        UnaryOperator<String> form = Preprocessing.LOWER_CASE::of;
        List<LabelledText> texts = TextDataset.forTraining(draw.train().counted(), form);
        var model = pipeline.train(texts, new LogisticRegressionTrainer());
        return draw.test().counted().stream()
                .filter(row -> {
                    var example = pipeline.extract(form.apply(row.text()));
                    // Tribuo refuses a text without a known word, which counts as an error.
                    return StreamSupport.stream(example.spliterator(), false)
                                    .anyMatch(word -> model.getFeatureIDMap().get(word.getName()) != null)
                            && model.predict(example).getOutput().getLabel().equals(Competitor.oneWord(row.label()));
                })
                .count();
    }
}
