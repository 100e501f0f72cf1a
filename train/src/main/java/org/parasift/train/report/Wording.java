package org.parasift.train.report;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.parasift.classify.Reason;
import org.parasift.train.io.Resources;

/**
 * Describes features in words, using {@code wording.txt}. There, {@code =} marks a number, {@code ?} a flag, and
 * {@code :} a whole feature family. For example, {@code word:read more} becomes {@code words “read more”}.
 */
public final class Wording {
    private static final Map<String, String> WORDS = load();

    private Wording() {}

    /** Describes a reason, including its value. */
    public static String of(Reason reason) {
        String name = reason.feature();
        int cut = name.startsWith("word:") || name.startsWith("chars:") ? -1 : name.lastIndexOf('<');
        String column = cut < 0 ? name : name.substring(0, cut);
        String words = WORDS.getOrDefault(column, "");
        if (words.startsWith("?")) {
            return words.substring(1) + (reason.value() == 0 ? ": no" : "");
        }
        if (words.startsWith("=")) {
            return words.substring(1) + ": " + (cut < 0 ? number(reason.value()) : "under " + name.substring(cut + 1));
        }
        if (name.startsWith("text:")) {
            return text(name.substring("text:".length()), cut, reason.value());
        }
        boolean absent = reason.value() == 0 && (name.startsWith("word:") || name.startsWith("chars:"));
        return gram(name) + (absent ? ": no" : "");
    }

    /** Describes a feature without a value. */
    static String ofFeature(String name) {
        String words = of(new Reason(name, 1, 0));
        return words.endsWith(": 1") ? words.substring(0, words.length() - ": 1".length()) : words;
    }

    /** Describes a feature's family, such as {@code its words} or {@code the surrounding paragraphs}. */
    public static String subject(String feature) {
        int family = feature.indexOf(':');
        return WORDS.getOrDefault(family < 0 ? feature : feature.substring(0, family + 1), ":" + feature)
                .substring(1);
    }

    /** Returns whether a column has a description. */
    static boolean knows(String column) {
        return WORDS.containsKey(column) || column.startsWith("text:");
    }

    private static String gram(String name) {
        if (name.equals("bias")) {
            return "base score (bias)";
        }
        if (name.startsWith("vector:")) {
            return "meaning (pretrained vector, dimension " + name.substring("vector:".length()) + ")";
        }
        if (name.startsWith("word:^ ")) {
            return "begins with “" + name.substring("word:^ ".length()) + "”";
        }
        if (name.startsWith("word:") && name.endsWith(" $")) {
            return "ends with “" + name.substring("word:".length(), name.length() - 2) + "”";
        }
        if (name.startsWith("word:")) {
            return (name.indexOf(' ') < 0 ? "word “" : "words “") + name.substring("word:".length()) + "”";
        }
        return name.startsWith("chars:") ? "character n-gram “" + name.substring("chars:".length()) + "”" : name;
    }

    /** Describes a text score. The suffix of its name selects which words were scored. */
    private static String text(String name, int cut, double value) {
        int less = name.lastIndexOf('<');
        String score = cut < 0 || less < 0 ? name : name.substring(0, less);
        String of = "its words";
        for (String[] end : new String[][] {
            {"-article", "the article"},
            {"-relative", "its words relative to the article"},
            {"-lead", "the article's lead"},
            {"-whole", "the whole article"},
            {"-before", "the previous paragraph"},
            {"-after", "the next paragraph"}
        }) {
            if (score.endsWith(end[0])) {
                score = score.substring(0, score.length() - end[0].length());
                of = end[1];
            }
        }
        String figure = cut < 0 || less < 0 ? number(value) : "under " + name.substring(less + 1);
        return "“" + score + "” score of " + of + ": " + figure;
    }

    private static String number(double value) {
        return value == Math.rint(value) ? Long.toString((long) value) : String.format(Locale.ROOT, "%.2f", value);
    }

    private static Map<String, String> load() {
        Map<String, String> words = new TreeMap<>();
        Resources.text(Wording.class, "wording.txt").lines().forEach(line -> {
            String[] parts = line.split(" ", 3);
            words.put(parts[0], parts[1] + parts[2]);
        });
        return words;
    }
}
