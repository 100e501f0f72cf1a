package org.parasift.bench.accuracy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.bench.accuracy.TunedCompetitor.Peer;
import org.parasift.bench.process.Competitor;
import org.parasift.bench.process.Programs;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.bench.report.TableValue.Estimate;

/**
 * Trains every system on {@code NAME-train} and measures its accuracy on {@code NAME-test}, for each dataset.
 */
public record AccuracyRun(Path data, List<String> sets, List<TunedCompetitor> competitors) {
    private static final String GRID = "liblinear(loss=svm,cost=0.3|1|3|10)";

    private static final List<String> FASTTEXT = List.of(
            "-lr 0.5 -epoch 5 -wordNgrams 2",
            "-lr 0.1 -epoch 10 -wordNgrams 1",
            "-lr 0.5 -epoch 25 -wordNgrams 1",
            "-lr 0.5 -epoch 25 -wordNgrams 2",
            "-lr 1.0 -epoch 25 -wordNgrams 1",
            "-lr 1.0 -epoch 25 -wordNgrams 2",
            "-lr 0.5 -epoch 10 -wordNgrams 1 -minn 3 -maxn 5");

    private static final List<String> TRIBUO = List.of(
            "--trainer liblinear --cost 0.01",
            "--trainer liblinear --cost 0.1",
            "--trainer liblinear --cost 0.01 --words-alone",
            "--trainer liblinear --cost 0.0001 --idf",
            "--trainer liblinear --cost 0.001 --idf",
            "--trainer liblinear --cost 0.01 --idf",
            "--trainer logistic");

    private static final List<Integer> COMPACT = List.of(60_000, 120_000, 180_000);

    public AccuracyRun {
        sets = List.copyOf(sets);
        competitors = List.copyOf(competitors);
    }

    /**
     * Selects Parasift and the baselines that are installed.
     *
     * @param quick one setting each
     * @param jar of the benchmarks, to run Tribuo as a program
     */
    public static AccuracyRun here(Path data, List<String> sets, boolean quick, Path root, Path jar) {
        List<TunedCompetitor> all = new ArrayList<>();
        Path launcher = root.resolve("parasift").toAbsolutePath();
        all.add(new TunedCompetitor.Parasift(launcher, quick ? "liblinear(loss=svm,cost=1)" : GRID, COMPACT));
        if (Programs.isInstalled("fasttext")) {
            all.add(new Peer("fastText, default", Competitor::fastText, Preprocessing.FASTTEXT, List.of("")));
            List<String> grid = quick ? FASTTEXT.subList(0, 1) : FASTTEXT;
            all.add(new Peer("fastText, tuned", Competitor::fastText, Preprocessing.FASTTEXT, grid));
        }
        if (Files.isRegularFile(jar)) {
            Function<List<String>, Competitor> tribuo = settings -> Competitor.tribuo(jar.toAbsolutePath(), settings);
            for (String trainer : List.of("logistic", "liblinear")) {
                all.add(new Peer(
                        "Tribuo, " + trainer, tribuo, Preprocessing.UNCHANGED, List.of("--trainer " + trainer)));
            }
            all.add(new Peer("Tribuo, tuned", tribuo, Preprocessing.LOWER_CASE, quick ? TRIBUO.subList(0, 1) : TRIBUO));
        }
        return new AccuracyRun(data, sets, all);
    }

    /**
     * Runs all competitors, one after the other.
     *
     * @param say receives progress messages
     * @throws IOException if the data cannot be read or a program fails
     */
    public ScoreReport run(Consumer<String> say) throws IOException {
        List<Table> tables = new ArrayList<>();
        TreeMap<String, String> hashes = new TreeMap<>();
        for (String set : sets) {
            TextDataset texts = TextDataset.read(data, set);
            hashes.putAll(texts.train().sha256ByFile());
            hashes.putAll(texts.test().sha256ByFile());
            int asked = texts.test().counted().size();
            List<List<Object>> rows = new ArrayList<>();
            for (TunedCompetitor competitor : competitors) {
                Path folder = Files.createTempDirectory("parasift-bench");
                try {
                    List<TunedCompetitor.Result> results = competitor.run(texts, folder, say);
                    for (TunedCompetitor.Result result : results) {
                        rows.add(row(result, results.getFirst(), asked));
                        say.accept(String.format(
                                Locale.ROOT, "%s: %s: %.4f", set, result.who(), (double) result.right() / asked));
                    }
                } finally {
                    Programs.delete(folder);
                }
            }
            int trained = texts.train().counted().size();
            String text = String.format(Locale.ROOT, "%,d training rows and %,d test rows.", trained, asked);
            tables.add(
                    new Table(set, text, "who | accuracy | points lost | CPU s | model MB | settings | chosen", rows));
        }
        String input = "settings were selected on training rows only; baselines received the rows in random order";
        return new ScoreReport("accuracy", "Text classification accuracy", tables, hashes, input);
    }

    static List<Object> row(TunedCompetitor.Result result, TunedCompetitor.Result whole, int rows) {
        double lost = 100.0 * (whole.right() - result.right()) / rows;
        return List.of(
                result.who(),
                TableValue.percent(Estimate.binomial(result.right(), rows)),
                result.equals(whole) ? TableValue.formatted("") : TableValue.formatted("%.2f", lost),
                TableValue.formatted("%.0f", result.cpuSeconds()),
                TableValue.formatted("%.2f", result.modelBytes() / 1e6),
                result.settings(),
                result.chosen());
    }
}
