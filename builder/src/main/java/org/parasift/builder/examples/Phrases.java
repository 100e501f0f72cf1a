package org.parasift.builder.examples;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.parasift.io.internal.stream.Resources;

/**
 * The model-written templates in {@code layouts.txt}. Each line has a list name and phrases, separated by bars; lines with the same
 * name form one list. In a phrase, <code>{name}</code> stands for a phrase of that list and <code>{a/b}</code> for one alternative.
 */
public final class Phrases {
    private static final Map<String, List<String>> LISTS = read();

    private Phrases() {}

    public static List<String> list(String name) {
        return Objects.requireNonNull(LISTS.get(name), name);
    }

    /** Draws a phrase from a list and fills in its placeholders. */
    public static String draw(String name, SplittableRandom random) {
        List<String> list = name.contains("/") ? List.of(name.split("/", -1)) : list(name);
        return fill(list.get(random.nextInt(list.size())), random);
    }

    public static String fill(String template, SplittableRandom random) {
        StringBuilder phrase = new StringBuilder(template);
        for (int open = phrase.indexOf("{"); open >= 0; open = phrase.indexOf("{", open)) {
            int close = phrase.indexOf("}", open);
            phrase.replace(open, close + 1, draw(phrase.substring(open + 1, close), random));
        }
        return phrase.toString();
    }

    private static Map<String, List<String>> read() {
        Map<String, List<String>> lists = new HashMap<>();
        Resources.text(Phrases.class, "layouts.txt").lines().forEach(line -> {
            List<String> parts = List.of(line.split(" \\| ", -1));
            lists.computeIfAbsent(parts.getFirst(), name -> new ArrayList<>()).addAll(parts.subList(1, parts.size()));
        });
        return lists;
    }
}
