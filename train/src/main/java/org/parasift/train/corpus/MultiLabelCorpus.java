package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.Article;
import org.parasift.train.internal.text.SeveralLabels;

/**
 * Standalone texts with any number of labels each. A label cell is a list, such as {@code ["grain", "trade"]}, labels
 * with a separator, such as {@code grain;trade}, or a dictionary of scores, such as {@code {"grain": 1, "oil": 0}}. A
 * blank cell or an empty list means that no label applies. Immutable.
 */
public final class MultiLabelCorpus {
    /** The default separator of the labels in a cell. */
    public static final String SEPARATOR = ";";

    private final Corpus texts;
    private final CsvColumns columns;
    private final String separator;
    private final List<Example> rows;
    private final List<List<String>> labelSets;
    private final List<String> labels;

    private MultiLabelCorpus(Corpus texts, CsvColumns columns, String separator, List<List<String>> labelSets) {
        this.texts = texts;
        this.columns = columns;
        this.separator = separator;
        this.rows = texts.counted();
        this.labelSets = labelSets;
        Set<String> distinct = new HashSet<>();
        labelSets.forEach(distinct::addAll);
        this.labels = distinct.stream().sorted().toList();
    }

    /**
     * Reads a file with the columns {@code text} and {@code label}, and the {@linkplain #SEPARATOR default separator}.
     *
     * @param path the file
     * @return the labelled data
     * @throws IOException if the data cannot be read
     * @throws InputException if the data is invalid
     */
    public static MultiLabelCorpus read(Path path) throws IOException {
        return read(path, CorpusOptions.of(CsvColumns.USUAL), SEPARATOR);
    }

    /**
     * Reads a file in any format of {@link CorpusReader}.
     *
     * @param path the file
     * @param options how to read it
     * @param separator separates the labels in a cell
     * @return the labelled data
     * @throws IOException if the data cannot be read
     * @throws InputException if the data is invalid
     */
    public static MultiLabelCorpus read(Path path, CorpusOptions options, String separator) throws IOException {
        CorpusReader reader = CorpusReader.forLabelCells(options);
        return of(reader.fileOrFolder(path), options.columns(), separator, reader.notices());
    }

    /**
     * Reads a stream to its end and closes it.
     *
     * @param file the contents of a file
     * @param name its name, for messages
     * @param options how to read it
     * @param separator separates the labels in a cell
     * @return the labelled data
     * @throws IOException if the data cannot be read
     * @throws InputException if the data is invalid
     */
    public static MultiLabelCorpus read(InputStream file, String name, CorpusOptions options, String separator)
            throws IOException {
        CorpusReader reader = CorpusReader.forLabelCells(options);
        return of(reader.file(name, file), options.columns(), separator, reader.notices());
    }

    /**
     * Joins the data of several files, as {@link CorpusReader#join} does. The labels that a later file has for a text replace
     * all of its earlier ones. The columns and the separator are those of the first file.
     *
     * @param parts the data of each file
     * @return all texts, in the order given
     * @throws IllegalArgumentException if the list is empty
     */
    public static MultiLabelCorpus join(List<MultiLabelCorpus> parts) {
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        Corpus texts =
                JoinedFiles.concatenate(parts.stream().map(part -> part.texts).toList());
        List<List<String>> written =
                parts.stream().flatMap(part -> part.labelSets.stream()).toList();
        MultiLabelCorpus first = parts.getFirst();
        Notices notices = new Notices();
        MultiLabelCorpus all = new MultiLabelCorpus(texts, first.columns, first.separator, written).spelled(notices);
        Set<Integer> overruled = JoinedFiles.overruled(texts, i -> String.join(all.separator, all.labels(i)), notices);
        List<List<String>> kept = IntStream.range(0, all.size())
                .filter(i -> !overruled.contains(i))
                .mapToObj(all::labels)
                .toList();
        return new MultiLabelCorpus(
                JoinedFiles.without(texts, overruled).withFurtherNotices(notices), all.columns, all.separator, kept);
    }

    private static MultiLabelCorpus of(Corpus texts, CsvColumns columns, String separator, Notices notices) {
        if (separator.isEmpty()) {
            throw new IllegalArgumentException("the label separator is empty");
        }
        requireNames(texts);
        Map<String, List<String>> byCell = new HashMap<>();
        List<List<String>> written = texts.counted().stream()
                .map(row ->
                        byCell.computeIfAbsent(row.label(), cell -> List.copyOf(SeveralLabels.split(cell, separator))))
                .toList();
        MultiLabelCorpus corpus = new MultiLabelCorpus(texts, columns, separator, written);
        corpus.checkCells(notices);
        MultiLabelCorpus spelled = corpus.spelled(notices);
        return new MultiLabelCorpus(texts.withNotices(notices), columns, separator, spelled.labelSets);
    }

    /** Gives each label one spelling, and reports those that may be misspelled. */
    private MultiLabelCorpus spelled(Notices notices) {
        MultiLabelCorpus spelled = spelled(LabelSpellings.commonest(occurrences()), notices);
        spelled.reportSimilarLabels(notices);
        return spelled;
    }

    private void reportSimilarLabels(Notices notices) {
        SimilarLabels similar = new SimilarLabels(occurrences());
        for (int i = 0; i < rows.size(); i++) {
            Example row = rows.get(i);
            for (String label : labelSets.get(i)) {
                similar.warning(label).ifPresent(warning -> notices.add(warning, place(row)));
            }
        }
    }

    /** Rejects lists that would give meaningless labels: lists of objects, and one 0 or 1 per label. */
    private static void requireNames(Corpus texts) {
        List<Example> rows = texts.counted();
        // [0, 1] may name the labels 0 and 1, but a list of three values or with a repeated one cannot.
        boolean allFlags = rows.stream().allMatch(row -> SeveralLabels.countFlags(row.label()) > 1);
        for (Example row : rows) {
            boolean flags = allFlags
                    && SeveralLabels.countFlags(row.label())
                            > SeveralLabels.split(row.label(), SEPARATOR).size();
            if (flags || SeveralLabels.isNested(row.label())) {
                throw new InputException(
                        texts.file(),
                        row.line(),
                        (flags ? "one 0 or 1 per label, " : "a nested list, ") + quote(row.label()),
                        "the names of the labels that apply, such as [\"grain\", \"trade\"]");
            }
        }
    }

    /** Reports texts without a label, and labels that look like several with another separator. */
    private void checkCells(Notices notices) {
        Predicate<String> looksLikeSeveral = SeveralLabels.among(labels);
        Set<String> suspect = labels.stream().filter(looksLikeSeveral).collect(Collectors.toSet());
        boolean separatorOccurs = labelSets.stream().anyMatch(set -> set.size() > 1);
        for (int i = 0; i < rows.size(); i++) {
            Example row = rows.get(i);
            if (labelSets.get(i).isEmpty()) {
                notices.add("no label, read as a text to which none applies", place(row));
            }
            if (Collections.disjoint(suspect, labelSets.get(i)) || SeveralLabels.isList(row.label())) {
                continue;
            }
            if (!separatorOccurs) {
                Problem problem = Problem.of(
                        "labels with another separator, " + quote(row.label()), "a list or the label separator");
                throw InputException.in(
                        texts.file(), new MalformedDataException(row.line(), problem.see(Setting.LABEL_SEPARATOR)));
            }
            notices.add(Problem.of("a label looks like several").see(Setting.LABEL_SEPARATOR), place(row));
        }
    }

    /**
     * Respells labels that differ from others only in case, spaces, hyphens or underscores.
     *
     * @param others the spellings to use, such as the labels of a model
     * @return a copy
     */
    public MultiLabelCorpus spelledLike(Collection<String> others) {
        return spelled(new LabelSpellings(others), new Notices());
    }

    private MultiLabelCorpus spelled(LabelSpellings spellings, Notices changes) {
        List<List<String>> spelled = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            SortedSet<String> set = new TreeSet<>();
            for (String label : labelSets.get(i)) {
                String canonical = spellings.of(label);
                if (!canonical.equals(label)) {
                    changes.add("label " + quote(label) + ", read as " + quote(canonical), place(rows.get(i)));
                }
                set.add(canonical);
            }
            spelled.add(List.copyOf(set));
        }
        return new MultiLabelCorpus(texts, columns, separator, List.copyOf(spelled));
    }

    /**
     * Removes texts.
     *
     * @param ids their IDs
     * @return a copy without them
     */
    public MultiLabelCorpus without(Set<String> ids) {
        List<List<String>> others = IntStream.range(0, rows.size())
                .filter(i -> !ids.contains(rows.get(i).article().id()))
                .mapToObj(labelSets::get)
                .toList();
        return new MultiLabelCorpus(texts.without(ids), columns, separator, others);
    }

    /** Returns each label once per text that has it. */
    private Stream<String> occurrences() {
        return labelSets.stream().mapMulti(Iterable::forEach);
    }

    private Phrase place(Example row) {
        return texts.placeOf(row);
    }

    /**
     * Returns the texts with their file name, hashes and warnings. The label of each row is its cell as written, or
     * the list of the labels that apply if that is a dictionary.
     *
     * @return the texts
     */
    public Corpus texts() {
        return texts;
    }

    /** {@return the columns that were requested} */
    public CsvColumns columns() {
        return columns;
    }

    /** {@return the separator of the labels in a cell} */
    public String separator() {
        return separator;
    }

    /** {@return the number of texts that are trained on and scored} */
    public int size() {
        return rows.size();
    }

    /**
     * Returns a text.
     *
     * @param index its position in {@link Corpus#counted()}
     * @return the text
     */
    public String text(int index) {
        return rows.get(index).text();
    }

    /**
     * Returns a text as an article, which a classifier reads without converting HTML a second time.
     *
     * @param index its position in {@link Corpus#counted()}
     * @return an article of one paragraph
     */
    public Article article(int index) {
        return Article.of(rows.get(index).article().id(), List.of(text(index)));
    }

    /**
     * {@return a text with its feature columns, for a classifier}
     *
     * @param index the text's index
     */
    public ArticleInput input(int index) {
        return ArticleContext.of(article(index)).withColumns(rows.get(index).metadata()::columns);
    }

    /**
     * Returns the labels of a text.
     *
     * @param index its position in {@link Corpus#counted()}
     * @return the labels, sorted
     */
    public List<String> labels(int index) {
        return labelSets.get(index);
    }

    /** {@return the distinct labels of all texts, sorted} */
    public List<String> labels() {
        return labels;
    }

    /** Returns a summary, such as {@code tags.csv: 60 texts (grain 41, trade 28)}. */
    @Override
    public String toString() {
        return texts.name() + ": " + NumberFormats.count(size(), "text") + LabelCounts.inParentheses(occurrences());
    }
}
