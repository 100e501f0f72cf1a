package org.parasift.train.corpus;

import static org.parasift.train.corpus.InputException.quote;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.parasift.text.Article;
import org.parasift.train.io.Notices;

/**
 * Labelled articles, or labelled texts of their own.
 *
 * @param name the file or folder as the user named it
 * @param file the file the rows stand in, for messages
 * @param plain whether every row is a text of its own; then each article has one paragraph
 * @param articles in the order of first mention
 * @param examples all rows, article by article, paragraphs in order; those that do not count among them
 * @param hashes SHA-256 of every file that was read, by its name without folders
 * @param replaced malformed byte sequences that were replaced while reading
 * @param notices what else the user should know: rows left out, labels respelt, a character set guessed
 */
public record Corpus(
        String name,
        String file,
        boolean plain,
        List<Article> articles,
        List<Example> examples,
        SortedMap<String, String> hashes,
        long replaced,
        Notices notices) {
    public static final Corpus EMPTY = new Corpus("", "", false, List.of(), List.of(), new TreeMap<>(), 0);

    public Corpus {
        articles = List.copyOf(articles);
        examples = List.copyOf(examples);
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }

    /** Data of which there is nothing else to say. */
    public Corpus(
            String name,
            String file,
            boolean plain,
            List<Article> articles,
            List<Example> examples,
            SortedMap<String, String> hashes,
            long replaced) {
        this(name, file, plain, articles, examples, hashes, replaced, new Notices());
    }

    /** The labels of the rows that count, sorted. */
    public List<String> labels() {
        return counted().stream().map(Example::label).distinct().sorted().toList();
    }

    /** The rows that are trained on and scored, in order. */
    public List<Example> counted() {
        return examples.stream().filter(Example::counts).toList();
    }

    public Corpus without(Set<String> ids) {
        List<Article> others =
                articles.stream().filter(article -> !ids.contains(article.id())).toList();
        List<Example> rows = examples.stream()
                .filter(row -> !ids.contains(row.article().id()))
                .toList();
        return new Corpus(name, file, plain, others, rows, hashes, replaced, notices);
    }

    /** Refuses rows whose label a model does not know; the message names it, and ends with the consequence. */
    public void requireLabels(Collection<String> known, String model, String consequence) {
        rejectSeveralLabels(known);
        for (Example row : counted()) {
            if (!known.contains(row.label())) {
                throw new InputException(
                        file,
                        row.line(),
                        "label " + quote(row.label()),
                        "a label of " + model + ": " + String.join(", ", known) + consequence);
            }
        }
    }

    /** Refuses texts of their own. */
    public void requireArticles() {
        if (plain) {
            throw new InputException(
                    file, 0, "texts of their own", "articles: columns article, paragraph, label, text");
        }
    }

    /** The same with labels spelt as others are, where they differ in letter case, blanks, hyphens or underscores alone. */
    public Corpus spelledLike(Iterable<String> others) {
        return spelled(new LabelSpellings(others), new Notices());
    }

    /** The same with one spelling for each label. */
    Corpus spelled(LabelSpellings spellings, Notices changes) {
        List<Example> spelled = new ArrayList<>(examples.size());
        for (Example example : examples) {
            String label = spellings.of(example.label());
            if (!label.equals(example.label())) {
                changes.add(
                        "label " + quote(example.label()) + ", read as " + quote(label), file + ":" + example.line());
            }
            spelled.add(example.labelled(label, example.kind(), example.sure()));
        }
        return new Corpus(name, file, plain, articles, spelled, hashes, replaced, notices);
    }

    /** This corpus; {@link InputException} if it has fewer than two labels, or several in a cell. */
    public Corpus trainable() {
        rejectSeveralLabels(Set.of());
        List<String> labels = labels();
        if (labels.size() < 2) {
            throw new InputException(
                    file,
                    0,
                    labels.isEmpty() ? "no labelled row" : "only one label, " + quote(labels.get(0)),
                    "rows of two or more labels; see --label-column");
        }
        return this;
    }

    /** Rejects the first row that has several labels, unless a model knows the combination as one. */
    private void rejectSeveralLabels(Collection<String> known) {
        List<Example> rows = counted();
        List<String> unknown = rows.stream()
                .map(Example::label)
                .distinct()
                .filter(label -> !known.contains(label))
                .toList();
        List<String> all = Stream.concat(unknown.stream(), known.stream()).toList();
        SeveralLabels.find(unknown, all).ifPresent(several -> {
            Example row = rows.stream()
                    .filter(example -> example.label().equals(several))
                    .findFirst()
                    .orElseThrow();
            throw new InputException(
                    file,
                    row.line(),
                    "several labels for one text, " + quote(several),
                    "one label; give each label its own yes/no column and train one model per --label-column");
        });
    }
}
