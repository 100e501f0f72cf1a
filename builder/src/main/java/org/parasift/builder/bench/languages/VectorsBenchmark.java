package org.parasift.builder.bench.languages;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.scratch.DefaultSettings;

/** Trains a classifier on the English sentences of SIB-200 with each built-in table, and tests it on translations. */
public final class VectorsBenchmark {
    /** The training split of SIB-200, relative to the data folder. */
    public static final String SENTENCES = "languages/sib200-train.jsonl.xz";

    /** {@code builder/vectors/texts.py} leaves every fourth sentence out of the table's fit, starting with the first. */
    private static final int HELD_OUT = 4;

    private static final String ENGLISH = "eng_Latn";

    private static final List<String> MAIN_LANGUAGES = List.of(
            "arb_Arab",
            "deu_Latn",
            "fra_Latn",
            "hin_Deva",
            "ita_Latn",
            "jpn_Jpan",
            "pes_Arab",
            "pol_Latn",
            "por_Latn",
            "rus_Cyrl",
            "spa_Latn",
            "tur_Latn",
            "ukr_Cyrl",
            "zho_Hans");

    private static final List<String> TABLES = List.of("multilingual-1", VectorTable.BUILT_IN);

    private final Map<String, List<Example>> test = new TreeMap<>();
    private final List<Example> training = new ArrayList<>();
    private final SortedMap<String, String> hashes = new TreeMap<>();

    private VectorsBenchmark() {}

    /**
     * Runs the benchmark on {@link #SENTENCES} in a data folder.
     *
     * @throws BenchException if the file has too few English sentences, or none of the main languages
     */
    public static ScoreReport run(Path data) throws IOException {
        VectorsBenchmark benchmark = new VectorsBenchmark();
        benchmark.read(data.resolve(SENTENCES));
        return benchmark.report();
    }

    private void read(Path file) throws IOException {
        Map<String, Integer> seen = new HashMap<>();
        JsonLines.read(file, List.of("language", "topic", "text"), hashes, (json, line) -> {
            String language = json.path("language").asText();
            String text = json.path("text").asText().strip();
            Example row =
                    Example.ofText(Long.toString(line), text, json.path("topic").asText(), "");
            int number = seen.merge(language, 1, Integer::sum) - 1;
            if (number % HELD_OUT == 0) {
                test.computeIfAbsent(language, key -> new ArrayList<>()).add(row);
            } else if (language.equals(ENGLISH)) {
                training.add(row);
            }
        });
        if (training.isEmpty() || MAIN_LANGUAGES.stream().noneMatch(test::containsKey)) {
            throw new BenchException(file + ": too few sentences (expected " + ENGLISH + " and its translations)");
        }
    }

    private ScoreReport report() {
        List<ParagraphClassifier> classifiers = TABLES.stream().map(this::train).toList();
        List<String> main = MAIN_LANGUAGES.stream().filter(test::containsKey).toList();
        List<List<Object>> summary = List.of(
                row("English", List.of(ENGLISH), classifiers),
                row(main.size() + " main languages", main, classifiers),
                row("all " + test.size() + " languages and scripts", test.keySet(), classifiers));
        List<List<Object>> byLanguage = test.keySet().stream()
                .map(language -> row(language, List.of(language), classifiers))
                .toList();
        String columns = "Language | Sentences | " + String.join(" | ", TABLES);
        String method = "The classifier has the settings that `parasift train` prefers for small data, and learns seven"
                + " topics from the English sentences. The test sentences and their translations were used neither for"
                + " the classifier nor for fitting the table or choosing its settings. The main languages are "
                + String.join(", ", main) + ".";
        List<Table> tables = List.of(
                new Table("Accuracy", method, columns, summary)
                        .withChart("Accuracy with " + TABLES.get(1) + " (%)", TABLES.get(1), "Language"),
                new Table("By language", "Each language has the same sentences.", columns, byLanguage));
        String input = training.size() + " English training sentences from SIB-200 (Adelani et al. 2024, CC-BY-SA-4.0)";
        return new ScoreReport("vectors", "Pretrained vectors across languages", tables, hashes, input)
                .withFinding(
                        "Trained only on English, a classifier has an accuracy of %.1f%% in %d other languages.",
                        percent(classifiers.get(1), sentences(main)), main.size());
    }

    private ParagraphClassifier train(String table) {
        List<Article> articles = training.stream().map(Example::article).toList();
        Corpus corpus = new Corpus("SIB-200", SENTENCES, true, articles, training, hashes, 0);
        Optional<VectorTable> vectors = VectorTable.builtIn(table);
        Candidate settings = DefaultSettings.forTexts(corpus, vectors);
        return ParagraphClassifier.of(Fitter.fit(training, settings.recipe(), settings.trainer(), 1));
    }

    private List<Object> row(String name, Collection<String> languages, List<ParagraphClassifier> classifiers) {
        List<Example> sentences = sentences(languages);
        List<Object> row = new ArrayList<>(List.of(name, sentences.size()));
        classifiers.forEach(classifier -> row.add(TableValue.formatted("%.1f%%", percent(classifier, sentences))));
        return row;
    }

    private List<Example> sentences(Collection<String> languages) {
        return languages.stream()
                .flatMap(language -> test.getOrDefault(language, List.of()).stream())
                .toList();
    }

    private static double percent(ParagraphClassifier classifier, List<Example> sentences) {
        long correct = sentences.stream()
                .filter(row -> classifier.classifyText(row.text()).label().equals(row.label()))
                .count();
        return 100.0 * correct / sentences.size();
    }
}
