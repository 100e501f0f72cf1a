package org.parasift.train.news;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;
import org.parasift.token.Tokenizer;

/** Learns a {@link LineMemory}: the lines that recur across articles, exactly or apart from names and numbers. */
final class LineMemoryLearner {
    private LineMemoryLearner() {}

    /** Stores the lines that appear in at least {@code least} stories. A cluster of near-duplicates is one story. */
    static LineMemory learn(
            List<RawArticle> articles, ToIntFunction<RawArticle> cluster, int least, Tokenizer tokenizer) {
        Map<Long, List<String>> sitesOfLine = new HashMap<>();
        Set<Integer> told = new HashSet<>();
        Page page = new Page();
        for (RawArticle article :
                articles.stream().sorted(Comparator.comparing(RawArticle::site)).toList()) {
            if (!told.add(cluster.applyAsInt(article))) {
                continue;
            }
            page.open(article.article(), tokenizer);
            Set<Long> own = new HashSet<>();
            for (int p = 0; p < page.paragraphs(); p++) {
                own.add(LineMemory.lineKey(page, p));
                own.add(LineMemory.templateKey(page, p));
            }
            own.remove(0L);
            for (long line : own) {
                sitesOfLine.computeIfAbsent(line, unseen -> new ArrayList<>(1)).add(article.site());
            }
        }
        sitesOfLine.values().removeIf(sites -> sites.size() < least);
        SortedMap<Long, List<String>> kept = new TreeMap<>(sitesOfLine);
        return LineMemory.of(
                kept.keySet().stream().mapToLong(Long::longValue).toArray(),
                kept.values().stream().mapToInt(List::size).toArray(),
                kept.values().stream()
                        .mapToInt(sites -> Set.copyOf(sites).size())
                        .toArray());
    }
}
