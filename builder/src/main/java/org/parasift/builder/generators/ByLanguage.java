package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** Items grouped by language. Immutable. */
final class ByLanguage<T> {
    private static final double ENGLISH_FRACTION = 0.4;

    private final Map<String, List<T>> items;

    /** Has each language but English as often as the square root of its number of items. */
    private final List<String> otherLanguages = new ArrayList<>();

    ByLanguage(Stream<T> all, Function<T, String> language) {
        items = all.collect(Collectors.groupingBy(language, TreeMap::new, Collectors.toList()));
        items.forEach((code, own) -> {
            if (!code.equals(LanguageDetector.ENGLISH)) {
                otherLanguages.addAll(Collections.nCopies((int) Math.sqrt(own.size()), code));
            }
        });
    }

    boolean isEmpty() {
        return items.isEmpty();
    }

    Stream<T> all() {
        return items.values().stream().flatMap(List::stream);
    }

    List<T> in(String language) {
        return items.getOrDefault(language, List.of());
    }

    /** Draws an item in any language, with a preference for the rare languages. There must be one. */
    T draw(Draws draws) {
        List<T> english = in(LanguageDetector.ENGLISH);
        boolean isEnglish = otherLanguages.isEmpty()
                || (!english.isEmpty() && draws.random().nextDouble() < ENGLISH_FRACTION);
        return draws.pick(isEnglish ? english : in(draws.pick(otherLanguages)));
    }
}
