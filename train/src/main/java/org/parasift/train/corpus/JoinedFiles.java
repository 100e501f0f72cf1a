package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.Article;
import org.parasift.train.internal.wording.ReadLog;

/** Joins the labelled data of several files, and lets later files correct the labels of earlier ones. */
final class JoinedFiles {
    private JoinedFiles() {}

    /** A paragraph of an article. Its label may depend on the rest of that article, or on its feature columns. */
    private record Passage(String article, int paragraph, Map<String, String> columns) {
        static Passage of(Example row) {
            return new Passage(
                    row.article().text(), row.paragraph(), row.metadata().columns());
        }
    }

    /** Puts the rows one after another. Each remembers its file, and no article or group spans two files. */
    static Corpus concatenate(List<Corpus> parts) {
        requireCompatible(parts);
        List<Article> articles = new ArrayList<>();
        List<Example> rows = new ArrayList<>();
        NavigableMap<String, String> hashes = new TreeMap<>();
        Set<String> ids = new HashSet<>();
        for (Corpus part : parts) {
            Map<String, Article> renamed = HashMap.newHashMap(part.articles().size());
            for (Article article : part.articles()) {
                String id = part.standalone() ? Integer.toString(articles.size() + 1) : article.id();
                id = unused(id, ids::contains);
                ids.add(id);
                articles.add(new Article(id, article.text(), article.paragraphs()));
                renamed.put(article.id(), articles.getLast());
            }
            for (Example row : part.examples()) {
                Article article = renamed.getOrDefault(row.article().id(), row.article());
                rows.add(inFile(row.withArticle(article), part.fileOf(row)));
            }
            part.sha256ByFile().forEach((name, hash) -> hashes.put(unused(name, hashes::containsKey), hash));
        }
        return new Corpus(
                parts.stream().map(Corpus::name).collect(Collectors.joining(", ")),
                parts.stream().map(Corpus::file).collect(Collectors.joining(", ")),
                parts.getFirst().standalone(),
                articles,
                rows,
                hashes,
                parts.stream().mapToLong(Corpus::replaced).sum(),
                ReadLog.join(parts.stream().map(Corpus::warnings).toList()));
    }

    private static void requireCompatible(List<Corpus> parts) {
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("no data (expected at least one file)");
        }
        Corpus first = parts.getFirst();
        Set<String> files = new HashSet<>();
        for (Corpus part : parts) {
            if (!files.add(part.file())) {
                throw new InputException(part.name(), 0, "named twice", "each file once");
            }
            if (part.standalone() != first.standalone()) {
                throw new InputException(part.name(), 0, rowsOf(part), rowsOf(first) + ", as in " + first.name());
            }
        }
    }

    private static String rowsOf(Corpus corpus) {
        return corpus.standalone() ? "standalone texts" : "paragraphs of articles";
    }

    /** Returns the name, or else the first of {@code name#2}, {@code name#3} and so on that is free. */
    private static String unused(String name, Predicate<String> isTaken) {
        String free = name;
        for (int number = 2; isTaken.test(free); number++) {
            free = name + "#" + number;
        }
        return free;
    }

    private static Example inFile(Example row, String file) {
        String group = row.metadata().group();
        return row.withMetadata(row.metadata().inFile(file, group.isEmpty() ? "" : file + "#" + group));
    }

    /**
     * Finds the rows whose text has only other labels in the last file that has it, and reports them and any repeated rows.
     *
     * @param labelOf the label of a row, by its position in {@link Corpus#counted()}
     * @return the positions of those rows
     */
    static Set<Integer> overruled(Corpus corpus, IntFunction<String> labelOf, Notices notices) {
        List<Example> rows = corpus.counted();
        Map<Passage, Map<String, Example>> latest = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            Example row = rows.get(i);
            Map<String, Example> byLabel = latest.computeIfAbsent(Passage.of(row), _ -> new TreeMap<>());
            byLabel.values().removeIf(earlier -> !corpus.fileOf(earlier).equals(corpus.fileOf(row)));
            byLabel.putIfAbsent(labelOf.apply(i), row);
        }
        Set<Integer> overruled = new HashSet<>();
        for (int i = 0; i < rows.size(); i++) {
            Example row = rows.get(i);
            Map<String, Example> byLabel = latest.getOrDefault(Passage.of(row), Map.of());
            Example agreeing = byLabel.get(labelOf.apply(i));
            if (agreeing == null) {
                Map.Entry<String, Example> later = byLabel.entrySet().iterator().next();
                notices.add(
                        "a later file has another label for the same text, which replaces this one",
                        corpus.placeOf(row)
                                .plus(" (" + quote(labelOf.apply(i)) + ", but " + quote(later.getKey()) + " in ")
                                .plus(corpus.placeOf(later.getValue()))
                                .plus(")"));
                overruled.add(i);
            } else if (!corpus.fileOf(agreeing).equals(corpus.fileOf(row))) {
                notices.add("a later file repeats this text and label; both rows are used", corpus.placeOf(row));
            }
        }
        return overruled;
    }

    /** Removes standalone texts by their position in {@link Corpus#counted()}. Paragraphs remain as context. */
    static Corpus without(Corpus corpus, Set<Integer> positions) {
        List<Example> counted = corpus.counted();
        if (corpus.standalone()) {
            return corpus.without(
                    positions.stream().map(i -> counted.get(i).article().id()).collect(Collectors.toSet()));
        }
        List<Example> rows = new ArrayList<>(corpus.examples());
        int[] indices = IntStream.range(0, rows.size())
                .filter(i -> rows.get(i).isCounted())
                .toArray();
        for (int position : positions) {
            Example row = counted.get(position);
            rows.set(indices[position], row.withLabel(row.label(), row.kind(), Sure.NO));
        }
        return new Corpus(
                corpus.name(),
                corpus.file(),
                false,
                corpus.articles(),
                rows,
                corpus.sha256ByFile(),
                corpus.replaced(),
                corpus.warnings());
    }
}
