package org.parasift.bench.text;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;

/**
 * The kinds of input file that users have. Their texts are generated from the seeds and the manual's example tables, with
 * one {@link MarkovText} per label. Texts on a topic also contain sentences on others, so that no model is perfect.
 */
public enum TaskInput {
    /** Texts with one of four labels. */
    SECTIONS("rows", "csv"),
    /** Texts with one or two of these labels. */
    TAGS("rows", "csv"),
    /** Single paragraphs of story or spam. */
    PARAGRAPHS("rows", "csv"),
    /** Articles with a label for each paragraph. */
    LABELLED_ARTICLES("articles", "csv"),
    /** Whole articles that are on-topic or off-topic. */
    RELEVANCE("articles", "csv"),
    /** Articles without labels. */
    ARTICLES("articles", "jsonl"),
    /** One paragraph per line. */
    LINES("lines", "txt");

    /** What a record is, in the plural. */
    public final String records;

    private final String suffix;

    TaskInput(String records, String suffix) {
        this.records = records;
        this.suffix = suffix;
    }

    /** Writes a file to a folder, from the samples in a checkout. The number of records is also the seed. */
    public Path write(Path folder, int count, Path checkout) throws IOException {
        Generator generator = new Generator(chains(checkout), new SplittableRandom(BenchText.SEED + count));
        Path file = folder.resolve("input." + suffix);
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            if (suffix.equals("csv")) {
                out.write(this == LABELLED_ARTICLES ? "article,paragraph,label,text\n" : "label,text\n");
            }
            for (int id = 0; id < count; id++) {
                out.write(generator.record(this, id) + "\n");
            }
        }
        return file;
    }

    private static Map<String, MarkovText> chains(Path checkout) throws IOException {
        List<Example> rows = new ArrayList<>(
                CorpusReader.readSeeds(checkout.resolve("seeds")).counted());
        for (String table : List.of("docs/examples/paragraphs.csv", "docs/examples/sections.csv")) {
            rows.addAll(CorpusReader.readCsv(checkout.resolve(table), CsvColumns.USUAL)
                    .counted());
        }
        Map<String, MarkovText> chains = new HashMap<>();
        rows.stream()
                .collect(Collectors.groupingBy(Example::label, Collectors.mapping(Example::text, Collectors.toList())))
                .forEach((label, texts) -> chains.put(label, new MarkovText(texts, true)));
        return chains;
    }

    private record Generator(Map<String, MarkovText> chains, RandomGenerator random) {
        private static final String STORY = "on-topic";
        private static final List<String> TOPICS = List.of(STORY, "business", "science", "sport");
        private static final List<String> RELEVANT_IF_EVEN =
                List.of(STORY, "sport", STORY, "science", "business", "sport");

        String record(TaskInput kind, int id) {
            String topic = topic();
            String other = topic();
            String label = id % 2 == 0 ? STORY : "spam";
            return switch (kind) {
                case SECTIONS -> row(topic, text(topic, topic(), topic()));
                case TAGS -> row(topic.equals(other) ? topic : topic + ";" + other, text(topic, other, topic()));
                case PARAGRAPHS -> row(label, text(label));
                case LABELLED_ARTICLES -> labelledArticle(id);
                // The built-in filter drops the articles on business, which leaves something to correct.
                case RELEVANCE -> row(id % 2 == 0 ? STORY : "off-topic", article(RELEVANT_IF_EVEN.get(id % 6)));
                case ARTICLES ->
                    new JsonWriter().put("id", id).put("text", article(STORY)).toString();
                case LINES -> text(STORY, STORY);
            };
        }

        private String topic() {
            return TOPICS.get(random.nextInt(TOPICS.size()));
        }

        private String labelledArticle(int id) {
            List<String> rows = new ArrayList<>();
            for (String label : layout(STORY)) {
                rows.add(row("article" + id, rows.size(), label, text(label)));
            }
            return String.join("\n", rows);
        }

        private String article(String topic) {
            return layout(topic).stream().map(this::text).collect(Collectors.joining("\n"));
        }

        /** Returns the label of each paragraph of an article. */
        private List<String> layout(String topic) {
            return Stream.generate(() -> random.nextInt(5) == 0 ? "spam" : topic)
                    .limit(10 + random.nextInt(30))
                    .toList();
        }

        private String text(String... labels) {
            return Stream.of(labels)
                    .map(label ->
                            Objects.requireNonNull(chains.get(label), label).paragraph(random))
                    .collect(Collectors.joining(" "));
        }

        private static String row(Object... cells) {
            return CSVFormat.RFC4180.format(cells);
        }
    }
}
