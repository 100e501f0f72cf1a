package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.builder.data.NewsData;
import org.parasift.io.internal.field.Site;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.wording.ReadLog;

/** A table of labelled paragraphs, which measures boilerplate removal with the topic filter off. */
record ParagraphSet(String title, String file, Rows rows) implements DevelopmentSet {
    /** Selects the rows of a table and the column that names their site. */
    enum Rows {
        /** All rows, with a {@code site} column. */
        ALL,
        /** All rows, with a {@code source} column such as {@code cleaneval www.example.org}. */
        ALL_BY_SOURCE,
        /** The rows whose {@code licence} is {@code none}, which may be measured on but not trained on. */
        UNLICENSED
    }

    @Override
    public List<String> files() {
        return List.of(file);
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        return unseen(folder, models, notices).stream()
                .map(unseen -> LineMetrics.score(title, file, unseen, models, seed))
                .toList();
    }

    /** Reads the rows for a set that is derived from this one, which has already reported the reader's notices. */
    Optional<UnseenRows> unseen(Path folder, ModelPair models) throws IOException {
        return unseen(folder, models, new ArrayList<>());
    }

    private Optional<UnseenRows> unseen(Path folder, ModelPair models, List<ReadLog> notices) throws IOException {
        Corpus all = read(folder.resolve(file));
        notices.add(ReadLog.of(all.warnings()));
        CorpusChecks.requireArticles(all);
        CorpusChecks.requireLabels(all, NewsData.LABELS, "the built-in model");
        TrainingOverlap overlap = rows == Rows.UNLICENSED
                ? TrainingOverlap.ofSkippedRows(all, models)
                : TrainingOverlap.ofWholeFile(all, models);
        return UnseenRows.of(all, overlap);
    }

    private Corpus read(Path path) throws IOException {
        return switch (rows) {
            case ALL -> CorpusReader.readCsv(path, CsvColumns.USUAL);
            case ALL_BY_SOURCE -> readBySource(path);
            case UNLICENSED -> readUnlicensed(path);
        };
    }

    private static Corpus readBySource(Path path) throws IOException {
        Corpus corpus = CorpusReader.readCsv(path, columns("kind", "source"));
        List<Example> examples = corpus.examples().stream()
                .map(row -> row.withSite(host(row.site())))
                .toList();
        return new Corpus(
                corpus.name(),
                corpus.file(),
                corpus.standalone(),
                corpus.articles(),
                examples,
                corpus.sha256ByFile(),
                corpus.replaced(),
                corpus.warnings());
    }

    private static String host(String source) {
        return Site.of(Map.of("site", source.substring(source.lastIndexOf(' ') + 1)), "", "");
    }

    private static Corpus readUnlicensed(Path path) throws IOException {
        // A corpus has no licences, so a first pass reads them in place of the kinds.
        Set<String> licensed = CorpusReader.readCsv(path, columns("licence", "site")).examples().stream()
                .filter(row -> !row.kind().equals("none"))
                .map(row -> row.article().id())
                .collect(Collectors.toSet());
        return CorpusReader.readCsv(path, CsvColumns.USUAL).without(licensed);
    }

    private static CsvColumns columns(String kind, String site) {
        return new CsvColumns("article", "paragraph", "label", "text", kind, "sure", site);
    }
}
