package org.parasift.train.internal.report;

import java.util.Map;
import java.util.stream.Collectors;
import org.parasift.classify.Reason;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.stream.Resources;

/**
 * Describes features in words, using {@code wording.txt}. There, {@code =} marks a number, {@code ?} a flag, and
 * {@code :} a whole feature family; {@code *} in a name matches any detail. For example, {@code word:read more} becomes {@code words “read more”}.
 */
public final class FeatureDescriptions {
    private static final Map<String, String> WORDS = Resources.text(FeatureDescriptions.class, "wording.txt")
            .lines()
            .map(line -> line.split(" ", 3))
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1] + parts[2], (first, last) -> last));

    private FeatureDescriptions() {}

    /** Describes a reason, including its value. */
    public static String of(Reason reason) {
        String name = reason.feature();
        boolean isGram = name.startsWith("word:") || name.startsWith("chars:");
        int cut = isGram ? -1 : name.lastIndexOf('<');
        String column = cut < 0 ? name : name.substring(0, cut);
        int colon = column.indexOf(':') + 1;
        String detail = column.substring(colon);
        String ofFamily = WORDS.getOrDefault(column.substring(0, colon) + "*", "");
        String words = WORDS.getOrDefault(column, ofFamily.replace("%s", detail.replace('-', ' ')));
        String figure = cut < 0 ? number(reason.value()) : "under " + name.substring(cut + 1);
        if (words.startsWith("?")) {
            return words.substring(1) + (reason.value() == 0 ? ": no" : "");
        }
        if (words.startsWith("=")) {
            return words.substring(1) + ": " + figure;
        }
        if (name.startsWith("text:")) {
            return textScore(detail) + ": " + figure;
        }
        return gram(name) + (isGram && reason.value() == 0 ? ": no" : "");
    }

    /** Describes a feature without a value. */
    static String ofFeature(String name) {
        return of(new Reason(name, 1, 0)).replaceFirst(": 1$", "");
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
        if (name.equals(TextTerms.WHOLE_VECTOR)) {
            return "meaning of the whole text";
        }
        if (name.startsWith(FeatureColumn.PREFIX)) {
            return "column " + name.substring(FeatureColumn.PREFIX.length());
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
    private static String textScore(String name) {
        int suffix = Math.max(0, name.lastIndexOf('-'));
        String of = WORDS.get("text:*" + name.substring(suffix));
        return of == null
                ? "“" + name + "” score of its words"
                : "“" + name.substring(0, suffix) + "” score of " + of.substring(1);
    }

    private static String number(double value) {
        return value == Math.rint(value) ? Long.toString((long) value) : NumberFormats.fixed(value, 2);
    }
}
