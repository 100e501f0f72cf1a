package org.parasift.builder.topic;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.parasift.builder.examples.SubjectTable;
import org.parasift.classify.internal.parts.topic.PersianSpelling;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;

/** Articles with topic labels, in file order, and the SHA-256 of each file that was read. */
public record TopicData(List<TopicArticle> articles, SortedMap<String, String> hashes) {
    /** The training articles from outlets worldwide, relative to the data folder. */
    public static final String POOL = "topics/news-pool.jsonl.xz";

    /** The development set, relative to the data folder. It is never trained on. */
    public static final String DEVELOPMENT = "topics/topics-dev.jsonl.xz";

    /** The training articles in other languages, relative to the data folder. */
    public static final String MULTILINGUAL_POOL = "topics/multi-pool.jsonl.xz";

    /** The development set in other languages, relative to the data folder. It is never trained on. */
    public static final String MULTILINGUAL_DEVELOPMENT = "topics/multi-dev.jsonl.xz";

    /** A second development set in other languages, relative to the data folder. It is never trained on. */
    public static final String SECOND_MULTILINGUAL_DEVELOPMENT = "topics/multi-dev-2.jsonl.xz";

    /** The name of the label file that adds to and overrides the other topic labels. */
    public static final String LABELS = "topics.csv";

    /** The labels of the test set, relative to the label folder. They inform neither training nor thresholds. */
    public static final String TEST_LABELS = "recent/topics-test.csv";

    /** Model-written news briefs from countries and sections that the real articles lack, relative to the label folder. */
    private static final List<String> BRIEFS = List.of("synthetic/briefs.jsonl", "synthetic/world-briefs.jsonl");

    /** Mostly short items in many languages, some with labels, relative to the data folder. */
    private static final String WORLD_POOL = "topics/world-pool.jsonl.xz";

    /** Adds to and overrides the labels of both pools in other languages; relative to the label folder. */
    private static final String MULTILINGUAL_LABELS = "topics/other-languages.csv";

    private static final String SUBJECTS = "subjects.csv";

    private static final Map<String, TopicLabel> SPELLINGS = new TreeMap<>(Map.of(
            "geopolitics", TopicLabel.GEOPOLITICS,
            "borderline", TopicLabel.BORDERLINE,
            "mixed", TopicLabel.BORDERLINE,
            "other", TopicLabel.OTHER));

    public TopicData {
        articles = List.copyOf(articles);
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }

    /**
     * Reads the labelled articles of {@link #POOL} whose licence permits training, and those of {@link
     * #MULTILINGUAL_POOL}, {@code world-pool.jsonl.xz} and {@code articles-raw.jsonl.gz}.
     * Those of {@code articles-dev.csv} are held out.
     *
     * @throws InputException if a file is malformed, or a label names no trainable article
     */
    public static TopicData training(Path data, Path labels, Settings settings) throws IOException {
        double sectionWeight = settings.number("topic.section-label-weight");
        double allSidesWeight = settings.number("topic.allsides-weight");
        double multilingualWeight = settings.number("topic.multilingual-weight");
        double briefWeight = settings.number("topic.synthetic-brief-weight");
        SortedMap<String, String> hashes = new TreeMap<>();
        Map<String, String> allSidesTopics = table(labels.resolve(SUBJECTS), hashes);
        Map<String, String> unused = new LinkedHashMap<>(table(labels.resolve(LABELS), hashes));
        Set<String> heldOut =
                CorpusReader.readCsv(data.resolve("articles-dev.csv"), CsvColumns.USUAL).examples().stream()
                        .map(row -> row.article().id())
                        .collect(Collectors.toSet());
        List<TopicArticle> articles = new ArrayList<>();
        read(data.resolve(POOL), hashes, json -> {
            if (json.path("may_train").asBoolean()) {
                String own = unused.remove(json.path("id").asText());
                boolean read = own != null || json.path("topic_source").asText().equals("model-labelled");
                add(articles, json, own != null ? own : json.path("topic").asText(""), read ? 1 : sectionWeight);
            }
        });
        read(data.resolve("articles-raw.jsonl.gz"), hashes, json -> {
            String id = json.path("id").asText();
            String own = unused.remove(id);
            if (!heldOut.contains(id)) {
                add(articles, json, own != null ? own : allSidesTopics.getOrDefault(id, ""), allSidesWeight);
            }
        });
        Map<String, String> unusedForeign = new LinkedHashMap<>(table(labels.resolve(MULTILINGUAL_LABELS), hashes));
        List<String> languages = LanguageMargins.languages(settings);
        for (String pool : List.of(MULTILINGUAL_POOL, WORLD_POOL)) {
            read(data.resolve(pool), hashes, json -> {
                String id = json.path("id").asText();
                String general = Objects.requireNonNullElse(
                        unused.remove(id), json.path("topic").asText(""));
                String topic = Objects.requireNonNullElse(unusedForeign.remove(id), general);
                if (languages.contains(json.path("language").asText())) {
                    add(articles, json, topic, multilingualWeight);
                }
            });
        }
        for (String file : BRIEFS) {
            TopicData briefs = labelled(labels.resolve(file));
            briefs.articles.forEach(brief -> articles.add(brief.scaled(briefWeight)));
            hashes.putAll(briefs.hashes);
        }
        requireAllUsed(unused, labels.resolve(LABELS));
        requireAllUsed(unusedForeign, labels.resolve(MULTILINGUAL_LABELS));
        return new TopicData(articles, hashes);
    }

    /** Reads the articles of {@link #POOL} that {@link #TEST_LABELS} names, except any that training may use. */
    public static TopicData test(Path data, Path labels) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        Map<String, String> topics = table(labels.resolve(TEST_LABELS), hashes);
        List<TopicArticle> articles = new ArrayList<>();
        read(data.resolve(POOL), hashes, json -> {
            if (!json.path("may_train").asBoolean()) {
                add(articles, json, topics.getOrDefault(json.path("id").asText(), ""), 1);
            }
        });
        return new TopicData(articles, hashes);
    }

    /** Reads {@link #DEVELOPMENT} from a data folder; throws {@link InputException} if it is malformed. */
    public static TopicData development(Path data) throws IOException {
        return labelled(data.resolve(DEVELOPMENT));
    }

    /** Reads a development set, given its full path. */
    public static TopicData labelled(Path file) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        List<TopicArticle> articles = new ArrayList<>();
        read(file, hashes, json -> add(articles, json, json.path("topic").asText(""), 1));
        return new TopicData(articles, hashes);
    }

    /** Reads the articles of a file that a table of topic labels names. */
    public static TopicData labelled(Path file, Path labelFile) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        Map<String, String> topics = table(labelFile, hashes);
        List<TopicArticle> articles = new ArrayList<>();
        read(
                file,
                hashes,
                json -> add(articles, json, topics.getOrDefault(json.path("id").asText(), ""), 1));
        return new TopicData(articles, hashes);
    }

    /** Reads the label of each article id from a folder with {@link #LABELS} and {@code subjects.csv}. */
    public static Map<String, TopicLabel> labels(Path folder) throws IOException {
        Map<String, TopicLabel> labels = new TreeMap<>();
        for (String file : List.of(SUBJECTS, LABELS)) {
            table(folder.resolve(file), new TreeMap<>())
                    .forEach((id, topic) -> labels.put(id, Objects.requireNonNull(SPELLINGS.get(topic))));
        }
        return labels;
    }

    private static void requireAllUsed(Map<String, String> unused, Path file) {
        if (!unused.isEmpty()) {
            String id = unused.keySet().iterator().next();
            throw new InputException(file.toString(), 0, "article " + id, "the id of a trainable article");
        }
    }

    private static Map<String, String> table(Path file, Map<String, String> hashes) throws IOException {
        SubjectTable table = SubjectTable.read(file, List.copyOf(SPELLINGS.keySet()));
        hashes.put(file.getFileName().toString(), table.hash());
        return table.subjects();
    }

    private static void add(List<TopicArticle> articles, JsonNode json, String topic, double weight) {
        TopicLabel label = SPELLINGS.get(topic);
        if (label == null) {
            return;
        }
        String language = json.path("language").asText("");
        UnaryOperator<String> spelled =
                language.equals(PersianSpelling.LANGUAGE) ? PersianSpelling::standard : UnaryOperator.identity();
        articles.add(new TopicArticle(
                json.path("id").asText(),
                json.path("site").asText(""),
                json.path("kind").asText(""),
                spelled.apply(json.path("title").asText("")),
                spelled.apply(json.path("text").asText()),
                label,
                weight,
                language.equals("en") ? "" : language));
    }

    private static void read(Path file, Map<String, String> hashes, Consumer<JsonNode> records) throws IOException {
        JsonLines.read(file, List.of("id", "text"), hashes, (json, line) -> {
            // In the AllSides collection, which has no topic_source, "topic" is the collection's own tag.
            String topic = json.path("topic").asText("");
            if (json.hasNonNull("topic_source") && !SPELLINGS.containsKey(topic)) {
                throw new InputException(
                        file.toString(), line, "topic '" + topic + "'", "geopolitics, borderline or other");
            }
            records.accept(json);
        });
    }
}
