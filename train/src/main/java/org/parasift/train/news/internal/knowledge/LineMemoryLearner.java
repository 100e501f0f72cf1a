package org.parasift.train.news.internal.knowledge;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/** Learns a {@link LineMemory}: the lines that recur across articles, exactly or apart from names and numbers. */
public final class LineMemoryLearner {
    /** An article with its site and its cluster of near-duplicates. */
    public record Source(Article article, String site, int cluster) {}

    private LineMemoryLearner() {}

    /** Stores the lines that appear in at least {@code least} stories. A cluster of near-duplicates is one story. */
    public static LineMemory learn(List<Source> articles, int least, Tokenizer tokenizer) {
        Map<Long, Count> lines = new HashMap<>();
        Set<Integer> clusters = new HashSet<>();
        Page page = new Page();
        for (Source article :
                articles.stream().sorted(Comparator.comparing(Source::site)).toList()) {
            if (!clusters.add(article.cluster())) {
                continue;
            }
            page.open(article.article(), tokenizer);
            Set<Long> own = new HashSet<>();
            for (int p = 0; p < page.paragraphs(); p++) {
                own.add(LineMemory.lineKey(page, p));
                own.add(LineMemory.templateKey(page, p));
            }
            own.remove(0L);
            own.forEach(
                    line -> lines.computeIfAbsent(line, unseen -> new Count()).add(article.site()));
        }
        List<Map.Entry<Long, Count>> kept = lines.entrySet().stream()
                .filter(line -> line.getValue().articles >= least)
                .sorted(Map.Entry.comparingByKey())
                .toList();
        return LineMemory.of(
                kept.stream().mapToLong(Map.Entry::getKey).toArray(),
                kept.stream().mapToInt(line -> line.getValue().articles).toArray(),
                kept.stream().mapToInt(line -> line.getValue().sites).toArray());
    }

    /** Counts the articles and sites that contain a line. Articles must arrive grouped by site. */
    private static final class Count {
        private int articles;
        private int sites;
        private String last = "";

        void add(String site) {
            sites += articles == 0 || !site.equals(last) ? 1 : 0;
            last = site;
            articles++;
        }
    }
}
