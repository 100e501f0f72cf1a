package org.parasift.train.internal.topic;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.token.Tokenizer;

/**
 * Groups of related words. Each group has one learned weight that is added to the weights of
 * its words, so an armed group or a sport that is missing from the training data still counts as evidence.
 */
public final class WordGroups {
    private static final String COUNTRIES = "[countries]";

    private final Map<Long, Integer> groups = new HashMap<>();
    private final Set<Long> countries = new HashSet<>();
    private int size;

    /** Parses groups, each of which starts with a line in square brackets. An empty string gives none. */
    public WordGroups(String lines) {
        AnalyzedPage page = new AnalyzedPage();
        ArticleWords extractor = new ArticleWords();
        boolean ofCountries = false;
        for (String line : lines.lines().toList()) {
            if (line.startsWith("[")) {
                ofCountries = line.equals(COUNTRIES);
                size += ofCountries ? 0 : 1;
            } else if (!line.startsWith("#")) {
                page.open(line, Tokenizer.standard());
                FeatureBuffer words = extractor.count(page, "");
                for (int i = 0; i < words.size(); i++) {
                    if (ofCountries) {
                        countries.add(words.key(i));
                    } else {
                        groups.put(words.key(i), size - 1);
                    }
                }
            }
        }
    }

    int size() {
        return size;
    }

    /** Returns the feature keys of all words in a group. */
    Set<Long> keys() {
        return groups.keySet();
    }

    /** Returns the number of a word's group, or -1. */
    int groupOf(long key) {
        return groups.getOrDefault(key, -1);
    }

    boolean isCountry(long key) {
        return countries.contains(key);
    }
}
