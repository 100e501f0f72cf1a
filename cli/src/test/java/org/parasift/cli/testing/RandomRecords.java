package org.parasift.cli.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.parasift.io.internal.record.JsonObject;

/**
 * A random JSON file or table, together with the same file after the lines with "Advert" are removed from its texts. Neither
 * has Parasift's own fields.
 */
public final class RandomRecords {
    private static final List<String> STORY =
            List.of("Talks went on.", "Talks: \"no\", é 😀", "Talks; a/b [x] {y}", "Talks cost 5, or 6");
    private static final List<String> VALUES =
            List.of("1.50E+2", "null", "\"x]}, \\\" y\"", "[1, {\"a\": []}]", "12345678901234567890", "\"\\u00e9\"");

    private static final List<String> COMMENTS =
            List.of("// next,", "# [old], {new}", "// see \"key\":", "// 5\" disk");

    private final Random random;
    private final StringBuilder input = new StringBuilder();
    private final StringBuilder cleaned = new StringBuilder();
    private final List<String> ids = new ArrayList<>();
    private final String lineEnd;
    private String suffix = "";
    private String space = "";
    private boolean isRecordLines;

    private RandomRecords(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        lineEnd = pick(List.of("\n", "\n", "\r\n"));
    }

    public static RandomRecords json(long seed) {
        RandomRecords file = new RandomRecords(seed);
        file.addJson();
        return file;
    }

    public static RandomRecords table(long seed) {
        RandomRecords file = new RandomRecords(seed);
        file.addTable();
        return file;
    }

    public String input() {
        return input.toString();
    }

    public String cleaned() {
        return cleaned.toString();
    }

    public String suffix() {
        return suffix;
    }

    /** Returns the ids of the records, in order. */
    public List<String> ids() {
        return ids;
    }

    /** Returns whether each line is one JSON record. */
    public boolean isRecordLines() {
        return isRecordLines;
    }

    private void addJson() {
        int shape = random.nextInt(7);
        suffix = shape < 2 ? ".jsonl" : ".json";
        isRecordLines = shape == 0;
        space = shape < 2 ? pick(List.of("", " ")) : pick(List.of("", " ", lineEnd + "  "));
        switch (shape) {
            case 0 -> repeat(1, () -> afterComment(() -> record(true)), lineEnd + pick(List.of("", "", lineEnd)));
            case 1 -> repeat(1, this::wrapper, lineEnd);
            case 2 -> record(true);
            case 3 -> array(() -> afterComment(() -> record(true)));
            case 4 -> wrapper();
            case 5 -> array(() -> afterComment(this::wrapper));
            default -> keyed();
        }
        add(pick(List.of("", lineEnd, lineEnd + lineEnd)));
    }

    /** Adds a value, which sometimes follows a comment. Only the top level and its arrays may have one. */
    private void afterComment(Runnable value) {
        add(random.nextBoolean() ? pick(COMMENTS) + lineEnd : "");
        value.run();
    }

    private void wrapper() {
        add("{" + space + "\"outlet\": " + pick(VALUES) + "," + space);
        int[] group = {0};
        repeat(
                1,
                () -> {
                    add("\"group" + group[0]++ + "\":" + pick(List.of("", " ")));
                    array(() -> record(true));
                },
                "," + space);
        add("," + space + "\"next\": " + pick(VALUES) + space + "}");
    }

    private void keyed() {
        add("{" + space);
        repeat(
                2,
                () -> {
                    String key = "https://news.example/\"" + ids.size();
                    ids.add(key);
                    add(JsonObject.quote(key) + ": ");
                    record(false);
                },
                "," + space);
        add(space + "}");
    }

    private void array(Runnable element) {
        add("[" + space);
        repeat(1, element, "," + space);
        add(space + "]");
    }

    private void record(boolean hasId) {
        add("{" + space + "\"title\": \"Report " + ids.size() + "\"," + space);
        if (hasId) {
            add("\"id\": \"r" + ids.size() + "\"," + space);
            ids.add("r" + ids.size());
        }
        add("\"text\": ");
        UnaryOperator<String> quote = pick(List.of(JsonObject::quote, RandomRecords::ascii));
        switch (random.nextInt(4)) {
            case 0 -> parts(quote, "", "");
            case 1 -> parts(quote, "{\"sid\": \"Talks\", \"text\": ", ", \"score\": 0.50}");
            default -> text(quote);
        }
        add("," + space + "\"more\": " + pick(VALUES) + space + "}");
    }

    private static String ascii(String text) {
        StringBuilder escaped = new StringBuilder();
        for (char c : JsonObject.quote(text).toCharArray()) {
            escaped.append(c < 128 ? String.valueOf(c) : String.format("\\u%04x", (int) c));
        }
        return escaped.toString();
    }

    private void parts(UnaryOperator<String> quote, String before, String after) {
        array(() -> {
            boolean isStory = random.nextBoolean();
            String part = quote.apply(isStory ? pick(STORY) : "Advert");
            input.append(before).append(part).append(after);
            cleaned.append(before).append(isStory ? part : "\"\"").append(after);
        });
    }

    /** Adds a text that begins and ends with the story, so that it always needs the same quotes. */
    private void text(UnaryOperator<String> quote) {
        String first = pick(STORY) + "\n";
        String last = pick(STORY);
        input.append(quote.apply(first + "Advert\n".repeat(random.nextInt(3)) + last));
        cleaned.append(quote.apply(first + last));
    }

    private void addTable() {
        String separator = pick(List.of(",", ",", ";", "\t"));
        suffix = separator.equals("\t") ? ".tsv" : ".csv";
        UnaryOperator<String> quote = value -> '"' + value.replace("\"", "\"\"") + '"';
        UnaryOperator<String> plain = pick(List.of(quote, UnaryOperator.identity()));
        String header = String.join(separator, plain.apply("id"), plain.apply("text"), plain.apply("note")) + lineEnd;
        add(pick(List.of("", "", "\uFEFF")) + pick(List.of("", "", "Export of March" + lineEnd + lineEnd)) + header);
        repeat(
                0,
                () -> {
                    add(pick(List.of("", "", "", lineEnd, separator + separator + lineEnd, header)));
                    add(plain.apply("r" + ids.size()) + separator);
                    ids.add("r" + ids.size());
                    text(quote);
                    add(separator + pick(List.of("", "007", " padded ", "=1+1", quote.apply("a,\"b\""))));
                },
                lineEnd);
        add(pick(List.of("", lineEnd, lineEnd + lineEnd, lineEnd + header)));
    }

    private void repeat(int least, Runnable element, String separator) {
        for (int i = 0, count = least + random.nextInt(3); i < count; i++) {
            add(i == 0 ? "" : separator);
            element.run();
        }
    }

    private void add(String unchanged) {
        input.append(unchanged);
        cleaned.append(unchanged);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
