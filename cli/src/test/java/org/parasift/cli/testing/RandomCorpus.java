package org.parasift.cli.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.io.internal.record.JsonObject;

/** A few random articles in one input format, for {@code OutputCombinationsTest}. */
public record RandomCorpus(List<Item> items, Format format, String content) {
    /** A line that JSONL input sometimes has among its articles. */
    public static final String BROKEN = "{\"id\": \"broken\", \"text\": }";

    /** Values that need quoting or escaping in some format, or that a spreadsheet would evaluate. */
    private static final List<String> AWKWARD =
            List.of("=1+1", "@home", "-x", "a,b", "say \"no\"", "tab\there", "é中😀", "a/b", "007", "plain");

    /** Enough for several compressed blocks, between which an interrupted run is resumed. */
    private static final int PADDING = 300_000;

    public enum Format {
        CSV("csv", false),
        TSV("tsv", false),
        JSONL("jsonl", false),
        JSON("json", false),
        JSON_IN_WRAPPER("json", false),
        CSV_PARAGRAPHS("csv", true),
        JSONL_PARAGRAPHS("jsonl", true),
        TEXT_FILES("txt", false);

        public final String suffix;
        final boolean hasParagraphRows;

        Format(String suffix, boolean hasParagraphRows) {
            this.suffix = suffix;
            this.hasParagraphRows = hasParagraphRows;
        }
    }

    /**
     * An article. Its key is unique, but its id may be repeated.
     *
     * @param flattened whether the story and a prompt share one line; such an article is on-topic
     */
    public record Item(String key, String id, String note, boolean offTopic, boolean flattened) {
        public String story() {
            if (flattened) {
                return Samples.FLAT_STORY;
            }
            return offTopic ? Samples.FOOTBALL : Samples.TALKS;
        }

        public String text() {
            return story() + (flattened ? " " + Samples.PROMPT : "") + "\n" + SiteSamples.FOOTER + "\n"
                    + Samples.TEASER;
        }
    }

    public static RandomCorpus of(Random random) {
        Format format = pick(random, List.of(Format.values()));
        double offTopic = pick(random, List.of(0.0, 0.3, 0.5, 0.5, 1.0));
        String padding = random.nextInt(8) == 0 ? "x".repeat(PADDING / (format.hasParagraphRows ? 5 : 1)) : "";
        List<Item> items = new ArrayList<>();
        for (int i = random.nextInt(12); i >= 0; i--) {
            // Paragraph rows with the same id are one article.
            String id = pick(random, AWKWARD) + (format.hasParagraphRows || random.nextBoolean() ? "_" + i : "");
            boolean isOffTopic = random.nextDouble() < offTopic;
            boolean flattened = !isOffTopic && random.nextInt(3) == 0;
            items.add(new Item("k" + i, id, pick(random, AWKWARD) + padding, isOffTopic, flattened));
        }
        List<Map<String, String>> rows = rows(items, format, random);
        String lineEnd = pick(random, List.of("\n", "\r\n"));
        String content = switch (format) {
            case CSV, CSV_PARAGRAPHS -> table(rows, ",", lineEnd);
            case TSV -> table(rows, "\t", lineEnd);
            case JSONL -> String.join(lineEnd, sometimesBroken(objects(rows).toList(), random));
            case JSONL_PARAGRAPHS -> objects(rows).collect(Collectors.joining(lineEnd));
            case JSON -> objects(rows).collect(Collectors.joining("," + lineEnd + "  ", "[", "]"));
            case JSON_IN_WRAPPER -> objects(rows).collect(Collectors.joining(",", "{\"articles\": [", "], \"n\": 1}"));
            case TEXT_FILES -> "";
        };
        String byteOrderMark = pick(random, List.of("", "", "\uFEFF"));
        return new RandomCorpus(items, format, byteOrderMark + content + pick(random, List.of("", lineEnd, lineEnd)));
    }

    public static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<Map<String, String>> rows(List<Item> items, Format format, Random random) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (Item item : items) {
            List<String> texts = format.hasParagraphRows ? item.text().lines().toList() : List.of(item.text());
            for (int p = 0; p < texts.size(); p++) {
                Map<String, String> row = new LinkedHashMap<>();
                row.put(format.hasParagraphRows ? "article" : "id", item.id());
                if (format.hasParagraphRows) {
                    row.put("paragraph", Integer.toString(p));
                }
                row.put("key", item.key());
                row.put("site", "news.example");
                row.put("text", texts.get(p));
                row.put("note", item.note());
                rows.add(row);
            }
        }
        if (format.hasParagraphRows && random.nextBoolean()) {
            Collections.shuffle(rows, random);
        }
        return rows;
    }

    private static List<String> sometimesBroken(List<String> lines, Random random) {
        List<String> all = new ArrayList<>(lines);
        if (random.nextBoolean()) {
            all.add(random.nextInt(all.size() + 1), BROKEN);
        }
        return all;
    }

    private static String table(List<Map<String, String>> rows, String separator, String lineEnd) {
        Stream<String> lines = rows.stream()
                .map(row -> row.values().stream().map(RandomCorpus::cell).collect(Collectors.joining(separator)));
        return Stream.concat(Stream.of(String.join(separator, rows.get(0).keySet())), lines)
                .collect(Collectors.joining(lineEnd));
    }

    private static String cell(String value) {
        return value.chars().anyMatch(c -> ",\t\"\n".indexOf(c) >= 0) ? '"' + value.replace("\"", "\"\"") + '"' : value;
    }

    private static Stream<String> objects(List<Map<String, String>> rows) {
        return rows.stream()
                .map(row -> row.entrySet().stream()
                        .map(field -> JsonObject.quote(field.getKey()) + ":" + JsonObject.quote(field.getValue()))
                        .collect(Collectors.joining(", ", "{", "}")));
    }
}
