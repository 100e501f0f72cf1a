package org.parasift.train.internal.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.html.Html;
import org.parasift.train.internal.text.ArticleGroups;

/** Near-duplicate articles and identical rows, which may leak between folds or have conflicting labels. */
record DuplicateSection(ReportData report) {
    private static final int CLUSTERS = 20;
    private static final int NAMES = 6;
    private static final int CONTRADICTIONS = 10;
    private static final int CHARS = 160;

    View view() {
        List<Example> counted = report.corpus().counted();
        List<List<Article>> clusters = ArticleGroups.nearDuplicates(
                report.corpus().articles(), report.corpus().standalone());
        int inside = clusters.stream().mapToInt(List::size).sum();
        List<List<Example>> found = counted.stream()
                .collect(Collectors.groupingBy(Example::text, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(rows -> labels(rows).size() > 1)
                .toList();
        List<String> names = clusters.stream().map(DuplicateSection::names).toList();
        List<String> conflicts =
                found.stream().map(DuplicateSection::contradiction).toList();
        String clustered =
                NumberFormats.count(inside, report.noun()) + " in " + NumberFormats.count(clusters.size(), "cluster");
        long copies = report.split().map(DuplicateSection::copies).orElse(0L);
        return View.of("clustered", inside == 0 ? "" : clustered)
                .and("clusters", Phrases.first(CLUSTERS, names))
                .and("copies", NumberFormats.grouped(copies) + " of " + NumberFormats.grouped(counted.size()))
                .unlessZero("conflictCount", found.size())
                .and("conflicts", Phrases.first(CONTRADICTIONS, conflicts));
    }

    private static String contradiction(List<Example> rows) {
        return "“" + Html.cut(rows.getFirst().text(), CHARS) + "” — " + String.join(" and ", labels(rows)) + ", "
                + NumberFormats.count(rows.size(), "row");
    }

    private static List<String> labels(List<Example> rows) {
        return rows.stream().map(Example::label).distinct().sorted().toList();
    }

    /** Counts the rows whose text also appears in another fold. */
    private static long copies(Split split) {
        Map<String, Long> partsWith = split.parts().stream()
                .flatMap(part -> part.stream().map(Example::text).distinct())
                .collect(Collectors.groupingBy(text -> text, Collectors.counting()));
        return split.parts().stream()
                .flatMap(List::stream)
                .filter(row -> partsWith.getOrDefault(row.text(), 0L) > 1)
                .count();
    }

    private static String names(List<Article> cluster) {
        return String.join(
                ", ", Phrases.first(NAMES, cluster.stream().map(Article::id).toList()));
    }
}
