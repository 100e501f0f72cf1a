package org.parasift.classify.internal.parts.topic;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.parts.language.LanguageGroup;

/**
 * The multilingual part of a topic model. The word model also applies in {@code wordLanguage}. Each other
 * supported language has a margin that is added to the log-odds. So may a {@link LanguageGroup}, under its code.
 *
 * @param source supplies the weights, which the built-in model reads on first use
 */
public record SubwordModel(Supplier<FoldedSubwords> source, String wordLanguage, SortedMap<String, Double> margins) {
    public SubwordModel {
        margins = Collections.unmodifiableSortedMap(new TreeMap<>(margins));
        for (double margin : margins.values()) {
            if (!Double.isFinite(margin)) {
                throw new IllegalArgumentException("language margin " + margin + " (expected a finite number)");
            }
        }
    }

    public FoldedSubwords weights() {
        return source.get();
    }

    public boolean supports(String language) {
        return usesWords(language) || margins.containsKey(language);
    }

    /** Returns the supported languages. */
    public SortedSet<String> languages() {
        SortedSet<String> languages = new TreeSet<>(margins.keySet());
        languages.removeIf(LanguageGroup::isGroup);
        if (!wordLanguage.isEmpty()) {
            languages.add(wordLanguage);
        }
        return languages;
    }

    List<LanguageGroup> groups() {
        return margins.keySet().stream()
                .filter(LanguageGroup::isGroup)
                .map(LanguageGroup::parse)
                .toList();
    }

    boolean usesWords(String language) {
        return language.equals(wordLanguage);
    }

    double margin(String language) {
        return margins.getOrDefault(language, 0.0);
    }

    public void write(ModelWriter to) throws IOException {
        weights().write(to);
        to.writeText(wordLanguage);
        to.writeMap(margins, to::writeText, to::writeDouble);
    }

    public static SubwordModel read(ModelReader from) {
        Supplier<FoldedSubwords> weights = from.defer(FoldedSubwords::skip, FoldedSubwords::read);
        String wordLanguage = from.readText("topic language");
        SortedMap<String, Double> margins = from.readMap(
                12, "topic languages", () -> from.readText("topic language"), () -> from.readDouble("language margin"));
        return new SubwordModel(weights, wordLanguage, margins);
    }
}
