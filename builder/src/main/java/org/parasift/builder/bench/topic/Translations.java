package org.parasift.builder.bench.topic;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.parasift.bench.report.Table;
import org.parasift.classify.Topic;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;

/** Compares the topic of each translated article with that of its English source. */
final class Translations {
    private static final String SOURCE = "eng";

    private record Pair(Topic.Status source, Topic.Status translation) {}

    private Translations() {}

    /** Classifies the articles of a file of NTREX, and adds its hash to {@code hashes}. */
    static Table compare(Path file, Function<String, Topic> filter, Map<String, String> hashes) throws IOException {
        SortedMap<String, Map<String, Topic.Status>> byLanguage = new TreeMap<>();
        JsonLines.read(file, List.of("language", "document", "text"), hashes, (json, line) -> {
            Topic topic = filter.apply(json.path("text").asText());
            byLanguage
                    .computeIfAbsent(json.path("language").asText(), language -> new HashMap<>())
                    .put(json.path("document").asText(), topic.status());
        });
        Map<String, Topic.Status> sources = Objects.requireNonNullElse(byLanguage.remove(SOURCE), Map.of());
        List<List<Object>> rows = new ArrayList<>();
        List<Pair> all = new ArrayList<>();
        byLanguage.forEach((language, translations) -> {
            List<Pair> pairs = new ArrayList<>();
            translations.forEach((document, status) -> pairs.add(new Pair(source(file, sources, document), status)));
            all.addAll(pairs);
            if (count(pairs, Translations::isChecked) > 0) {
                rows.add(row(language, pairs));
            }
        });
        rows.add(row("all " + byLanguage.size(), all));
        String text = "The articles of `ntrex-dev` (Federmann, Kocmi and Xin 2022) in each language in which any was"
                + " checked. The last three columns count the dropped translations by the result for their English"
                + " source; ideally, only the off-topic ones are dropped. No article was trained on, but they"
                + " influenced the choice of languages and the extra margin of some.";
        String columns =
                "Language | Articles | Checked | On-topic in English | Review in English | Off-topic in English";
        return new Table("Translations", text, columns, rows);
    }

    private static Topic.Status source(Path file, Map<String, Topic.Status> sources, String document) {
        Topic.Status status = sources.get(document);
        if (status == null) {
            throw new InputException(file.toString(), 0, "document " + document, "a version in the language " + SOURCE);
        }
        return status;
    }

    private static List<Object> row(String language, List<Pair> pairs) {
        List<Object> row = new ArrayList<>(List.of(language, pairs.size(), count(pairs, Translations::isChecked)));
        for (Topic.Status source : List.of(Topic.Status.ON_TOPIC, Topic.Status.REVIEW, Topic.Status.OFF_TOPIC)) {
            Predicate<Pair> checked = pair -> pair.source == source && isChecked(pair);
            int dropped = count(pairs, checked.and(pair -> pair.translation == Topic.Status.OFF_TOPIC));
            row.add(dropped + " of " + count(pairs, checked));
        }
        return row;
    }

    private static boolean isChecked(Pair pair) {
        return pair.translation != Topic.Status.NOT_CHECKED;
    }

    private static int count(List<Pair> pairs, Predicate<Pair> test) {
        return (int) pairs.stream().filter(test).count();
    }
}
