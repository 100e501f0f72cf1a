package org.parasift.builder.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.bench.ScoreCommand;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.builder.bench.learning.LearningCurveRun;
import org.parasift.builder.bench.learning.SmallLabelSets;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import picocli.CommandLine.Command;

/** Measures how fine-tuning and training from scratch improve with more labelled articles. */
@Command(
        name = "learning-curve",
        description = "Compares fine-tuning with training from scratch on growing parts of pages-eval.csv, and measures"
                + " what a few labelled articles do to the story text of others.",
        footer = "  parasift bench learning-curve --data DIR")
final class LearningCurveCommand extends ScoreCommand {
    private static final String FILE = "pages-eval.csv";
    private static final String ENGLISH = "english-sites-labels.csv";
    private static final String CORRECTIONS = "corrections.csv";
    private static final List<String> OTHER_LANGUAGES =
            List.of("languages/sites-dev-labels.csv", "languages/more-sites-labels.csv");
    private static final int DRAWS = 5;
    private static final int PAGES_PER_SOURCE = 4;
    private static final CsvColumns COLUMNS =
            new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "source");

    @Override
    protected ScoreReport measure() throws IOException {
        Corpus corpus = CorpusReader.readCsv(data(FILE).resolve(FILE), COLUMNS);
        LearningCurveRun run = quick
                ? new LearningCurveRun(corpus, List.of(5), 1)
                : new LearningCurveRun(corpus, List.of(5, 20, 100, Integer.MAX_VALUE), 4);
        ScoreReport curve = run.run(this::say);
        List<Table> tables = new ArrayList<>(curve.tables());
        SortedMap<String, String> hashes = new TreeMap<>(curve.hashes());
        List<Example> english = read(ENGLISH, hashes);
        if (!english.isEmpty()) {
            say("small label sets, English");
            tables.add(smallSets(english)
                    .withFile(CORRECTIONS, read(CORRECTIONS, hashes), sizes())
                    .table("Small label sets: English news", ENGLISH));
        }
        say("small label sets, web pages");
        tables.add(smallSets(pageSample(corpus))
                .table("Small label sets: English pages, labelled by other conventions", FILE));
        List<Example> others = new ArrayList<>();
        for (String file : OTHER_LANGUAGES) {
            others.addAll(read(file, hashes));
        }
        if (!others.isEmpty()) {
            say("small label sets, other languages");
            tables.add(smallSets(others)
                    .table("Small label sets: other languages", String.join(" and ", OTHER_LANGUAGES)));
        }
        return new ScoreReport(curve.name(), curve.title(), tables, hashes, curve.input(), curve.finding());
    }

    private SmallLabelSets smallSets(List<Example> rows) {
        return new SmallLabelSets(ParagraphClassifier.builtIn().model(), rows, quick ? 1 : DRAWS)
                .withSizes(sizes())
                .withTwoPerSite();
    }

    private List<Integer> sizes() {
        return quick ? List.of(3) : List.of(1, 3, 6, 20, 100);
    }

    /** Returns the first few pages of each source, because a few sources have hundreds. */
    private static List<Example> pageSample(Corpus pages) {
        Map<String, Integer> perSource = new HashMap<>();
        return Example.byArticle(pages.counted()).values().stream()
                .filter(page -> perSource.merge(page.getFirst().site(), 1, Integer::sum) <= PAGES_PER_SOURCE)
                .flatMap(List::stream)
                .toList();
    }

    /** Reads a table that data folders of earlier releases lack. */
    private List<Example> read(String file, Map<String, String> hashes) throws IOException {
        Path path = data().resolve(file);
        if (!Files.isRegularFile(path)) {
            say("skipping " + file + ", which the data folder lacks");
            return List.of();
        }
        Corpus corpus = CorpusReader.readCsv(path, CsvColumns.USUAL);
        hashes.putAll(corpus.sha256ByFile());
        return corpus.counted();
    }
}
