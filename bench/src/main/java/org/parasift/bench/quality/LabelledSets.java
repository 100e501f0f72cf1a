package org.parasift.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.LabelTable;
import org.parasift.train.eval.Prediction;
import org.parasift.train.news.LabelFiles;

/**
 * Groups articles by label file, for reporting.
 *
 * @param of the set's name by the article's id
 * @param names of the sets, the main one first
 */
public record LabelledSets(Map<String, String> of, List<String> names) {
    /** Articles on geopolitics: what the figures are about. */
    static final String DEV = "articles-dev";

    /** Articles on other topics. */
    static final String OTHER = "articles-other";

    public LabelledSets {
        of = Map.copyOf(of);
        names = List.copyOf(names);
    }

    /**
     * Reads which articles each file holds.
     *
     * @param labelled what is scored; label files of anything else make no set
     */
    static LabelledSets read(Path folder, LabelFiles labels, List<Example> labelled) throws IOException {
        Map<String, String> of = new LinkedHashMap<>();
        Set<String> names = new LinkedHashSet<>();
        for (String name : List.of(DEV, OTHER)) {
            names.add(name);
            CorpusReader.readCsv(folder.resolve(name + ".csv"), CsvColumns.USUAL)
                    .articles()
                    .forEach(article -> of.putIfAbsent(article.id(), name));
        }
        for (Path file : labels.paragraphs()) {
            String name = String.valueOf(file.getFileName()).replaceFirst("\\.csv$", "");
            names.add(name);
            LabelTable.read(file).rows().forEach(row -> of.putIfAbsent(row.article(), name));
        }
        names.retainAll(labelled.stream()
                .map(row -> of.getOrDefault(row.article().id(), ""))
                .collect(Collectors.toSet()));
        return new LabelledSets(of, List.copyOf(names));
    }

    boolean has(String set, Example row) {
        return set.equals(of.get(row.article().id()));
    }

    /** Groups predictions by label file. */
    Map<String, List<Prediction>> bySet(List<Prediction> all) {
        Map<String, List<Prediction>> bySet = new LinkedHashMap<>();
        names.forEach(set -> bySet.put(
                set, all.stream().filter(row -> has(set, row.example())).toList()));
        return bySet;
    }

    List<Example> rows(String set, List<Example> all) {
        return all.stream().filter(row -> has(set, row)).toList();
    }
}
