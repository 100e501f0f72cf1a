package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.stream.Suggestion;
import org.parasift.io.internal.stream.TextDecoder;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.LabelledRows.Row;
import org.parasift.train.internal.text.Hashes;
import org.parasift.train.internal.wording.JavaWording;

/**
 * Reads labelled data from a table, JSON, a fastText file, a Label Studio export or a folder. Files may be compressed.
 *
 * <p>Records with the fields {@code article} and {@code paragraph} are the paragraphs of articles; all other records
 * are standalone texts. A folder contains either one subfolder per label, or one {@code .txt} file per article and a
 * {@code labels.csv} with one row per paragraph. All methods throw {@link InputException} for invalid data.
 */
public final class CorpusReader {
    private static final Phrase TO_LABEL = Phrase.of("to label them, run ").plus(Setting.FOLDER_LABELLING);

    private final CorpusOptions options;
    private final LabelledRows.Kind kind;
    private final SortedMap<String, String> hashes = new TreeMap<>();
    private final Notices notices = new Notices();
    private long replaced;

    private CorpusReader(CorpusOptions options) {
        this(options, LabelledRows.Kind.TEXTS);
    }

    private CorpusReader(CorpusOptions options, LabelledRows.Kind kind) {
        this.options = options;
        this.kind = kind;
        options.encoding().ifPresent(notices::readAs);
    }

    /**
     * Reads a file or folder in any supported format, with the {@linkplain CorpusOptions#of default options}.
     *
     * @param file the file or folder
     * @param columns the names of the columns, such as {@link CsvColumns#USUAL}
     * @return the labelled data
     * @throws IOException if the data cannot be read
     */
    public static Corpus readCsv(Path file, CsvColumns columns) throws IOException {
        return read(file, CorpusOptions.of(columns));
    }

    /**
     * Reads a folder of articles and its {@code labels.csv}.
     *
     * @param folder the folder
     * @return the labelled data
     * @throws IOException if the data cannot be read
     */
    public static Corpus readSeeds(Path folder) throws IOException {
        return new CorpusReader(CorpusOptions.of(CsvColumns.USUAL)).folder(folder);
    }

    /**
     * Reads a file or folder with other options, such as a charset.
     *
     * @param path the file or folder
     * @param options how to read it
     * @return the labelled data
     * @throws IOException if the data cannot be read
     */
    public static Corpus read(Path path, CorpusOptions options) throws IOException {
        return new CorpusReader(options).fileOrFolder(path);
    }

    /**
     * Reads several files or folders and {@linkplain #join joins} them. Their formats may differ.
     *
     * @param paths the files or folders
     * @param options how to read each of them
     * @return the labelled data
     * @throws IOException if the data cannot be read
     */
    public static Corpus read(List<Path> paths, CorpusOptions options) throws IOException {
        List<Corpus> parts = new ArrayList<>();
        for (Path path : paths) {
            parts.add(read(path, options));
        }
        return join(parts);
    }

    /**
     * Joins the data of several files, which must all have standalone texts or all have articles. Rows of different files
     * never form one article or group, and an article whose ID is taken gets a suffix such as {@code #2}. If a later file has
     * another label for the same text, that replaces the earlier one, with a warning.
     *
     * @param parts the data of each file
     * @return all rows, in the order given
     * @throws IllegalArgumentException if the list is empty
     */
    public static Corpus join(List<Corpus> parts) {
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        Notices notices = new Notices();
        Corpus all = spelled(JoinedFiles.concatenate(parts), notices);
        List<Example> rows = all.counted();
        Set<Integer> overruled = JoinedFiles.overruled(all, i -> rows.get(i).label(), notices);
        return JoinedFiles.without(all, overruled).withFurtherNotices(notices);
    }

    /**
     * Reads a stream to its end and closes it.
     *
     * @param file the contents of a file
     * @param name its name, for messages
     * @param options how to read it
     * @return the labelled data
     * @throws IOException if the data cannot be read
     */
    public static Corpus read(InputStream file, String name, CorpusOptions options) throws IOException {
        return new CorpusReader(options).file(name, file);
    }

    /** Creates a reader that keeps label cells as they are, for {@code MultiLabelCorpus}. */
    static CorpusReader forLabelCells(CorpusOptions options) {
        return new CorpusReader(options, LabelledRows.Kind.MULTI_LABEL);
    }

    Notices notices() {
        return notices;
    }

    Corpus fileOrFolder(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return file(path.toString(), DataFile.open(path));
        }
        if (!options.columns().features().isEmpty()) {
            throw new InputException(path.toString(), 0, "a folder", "a table or JSON, to read feature columns from");
        }
        return ClassFolders.matches(path) ? classFolders(path) : folder(path);
    }

    Corpus file(String name, InputStream file) throws IOException {
        LabelledRows table = rows(name, file, kind);
        return corpus(name, !table.inArticles, table.rows);
    }

    private Corpus corpus(String name, boolean plain, List<Row> table) {
        List<Article> articles = new ArrayList<>();
        List<Example> examples = new ArrayList<>();
        for (List<Row> rows : byArticle(table)) {
            List<String> paragraphs = new ArrayList<>(rows.size());
            rows.forEach(row -> paragraphs.add(row.text()));
            Article article = Article.of(rows.getFirst().article(), paragraphs);
            articles.add(article);
            rows.forEach(row -> examples.add(example(row, article)));
        }
        return corpus(name, name, plain, articles, examples);
    }

    private LabelledRows rows(String name, InputStream file, LabelledRows.Kind contents) throws IOException {
        try (file) {
            DigestInputStream hashed = Hashes.hashing(file);
            InputStream in = Decompression.open(hashed, name, Decompression.USUAL_RATIO);
            LabelledRows rows = LabelledRows.read(in, name, options, contents);
            hashed.transferTo(OutputStream.nullOutputStream()); // hashes any bytes that the reader left unread
            hashes.put(Path.of(name).getFileName().toString(), Hashes.sha256(hashed));
            replaced += rows.replaced;
            notices.addAll(rows.notices);
            return rows;
        } catch (IOException e) {
            throw new ProblemException(IoMessages.problemIn(name, e), JavaWording.FILES, e);
        }
    }

    /** Splits rows, in which those of an article are consecutive. */
    private static List<List<Row>> byArticle(List<Row> rows) {
        List<List<Row>> articles = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= rows.size(); end++) {
            if (end == rows.size()
                    || !rows.get(end).article().equals(rows.get(start).article())) {
                articles.add(rows.subList(start, end));
                start = end;
            }
        }
        return articles;
    }

    private static Example example(Row row, Article article) {
        return new Example(
                article, row.paragraph(), row.label(), row.kind(), row.sure(), row.site(), row.line(), row.metadata());
    }

    private Corpus corpus(String name, String file, boolean plain, List<Article> articles, List<Example> examples) {
        Corpus corpus = new Corpus(name, file, plain, articles, withSpelledKinds(examples), hashes, replaced);
        if (kind == LabelledRows.Kind.MULTI_LABEL) {
            return corpus.withNotices(notices);
        }
        Corpus spelled = spelled(corpus, notices);
        if (plain) { // the label of a paragraph may rightly depend on its article
            reportConflicts(spelled.counted(), file);
        }
        return spelled.withNotices(notices);
    }

    private static List<Example> withSpelledKinds(List<Example> examples) {
        if (examples.stream().allMatch(row -> row.kind().isEmpty())) {
            return examples;
        }
        LabelSpellings kinds = LabelSpellings.commonest(examples.stream().map(Example::kind));
        return examples.stream()
                .map(row -> row.withLabel(row.label(), kinds.of(row.kind()), row.sure()))
                .toList();
    }

    private void reportConflicts(List<Example> rows, String file) {
        Map<String, Example> firstByText = HashMap.newHashMap(rows.size());
        for (Example row : rows) {
            Example first = firstByText.putIfAbsent(row.text(), row);
            if (first != null
                    && !first.label().equals(row.label())
                    && first.metadata().columns().equals(row.metadata().columns())) {
                String labels = quote(row.label()) + " but " + quote(first.label());
                Phrase place = row.line() > 0
                        ? Phrase.line(file, row.line())
                                .plus(" (" + labels + " in ")
                                .plus(Phrase.line(file, first.line()))
                                .plus(")")
                        : Phrase.of(file + " (" + labels + " for " + quote(row.text()) + ")");
                notices.add("conflicting labels for the same text; all are used", place);
            }
        }
    }

    /** Gives each label one spelling, and reports those that may be misspelled. */
    private static Corpus spelled(Corpus corpus, Notices notices) {
        Corpus spelled = corpus.spelled(
                LabelSpellings.commonest(corpus.counted().stream().map(Example::label)), notices);
        SimilarLabels similar = new SimilarLabels(spelled.counted().stream().map(Example::label));
        for (Example row : spelled.counted()) {
            similar.warning(row.label()).ifPresent(warning -> notices.add(warning, corpus.placeOf(row)));
        }
        return spelled;
    }

    private Corpus classFolders(Path folder) throws IOException {
        ClassFolders classes = new ClassFolders(options, notices, this::decode);
        List<Row> rows = classes.read(folder);
        hashes.put(String.valueOf(folder.toAbsolutePath().normalize().getFileName()), classes.hash());
        return corpus(folder.toString(), true, rows);
    }

    private Corpus folder(Path folder) throws IOException {
        Map<String, Article> articles = articles(folder);
        Path file = folder.resolve("labels.csv");
        String labels = file.toString();
        if (Files.notExists(file)) {
            String likely = Suggestion.question(Suggestion.of(file)).strip();
            Problem missing = Problem.of("no such file", "the labels of the articles")
                    .withRemedy(likely.isEmpty() ? TO_LABEL : Phrase.of(likely));
            throw InputException.in(labels, new MalformedDataException(0, missing));
        }
        LabelledRows table = rows(labels, DataFile.open(file), LabelledRows.Kind.LABELS_ONLY);
        if (!table.inArticles) {
            throw new InputException(labels, 1, "no columns 'article' and 'paragraph'", "both, to find the paragraphs");
        }
        Map<String, List<Row>> rows = new LinkedHashMap<>();
        for (List<Row> own : byArticle(table.rows)) {
            String name = own.getFirst().article();
            rows.put(articles.containsKey(name) ? name : withoutSuffix(name), own);
        }
        List<Example> examples = new ArrayList<>();
        try {
            rows.forEach((id, own) -> examples.addAll(examples(id, own, articles.get(id))));
            for (String id : articles.keySet()) {
                if (!rows.containsKey(id)) {
                    throw new MalformedDataException(0, "no rows for article " + id, "one per paragraph");
                }
            }
        } catch (MalformedDataException e) {
            throw InputException.in(labels, e);
        }
        List<Article> ordered = rows.keySet().stream().map(articles::get).toList();
        return corpus(folder.toString(), labels, false, ordered, examples);
    }

    private Map<String, Article> articles(Path folder) throws IOException {
        Map<String, Article> articles = new LinkedHashMap<>();
        for (Path file : textFiles(folder)) {
            String id = withoutSuffix(file.getFileName().toString());
            Article article = ParagraphSplitter.split(id, text(file));
            if (article.paragraphs().isEmpty()) {
                throw new InputException(file.toString(), 0, "no paragraph", "at least one line that is not blank");
            }
            articles.put(id, article);
        }
        if (articles.isEmpty()) {
            Problem empty = Problem.of("a folder without articles", "*.txt and labels.csv, or one subfolder per label")
                    .withRemedy(TO_LABEL);
            throw InputException.in(folder.toString(), new MalformedDataException(0, empty));
        }
        return articles;
    }

    private static String withoutSuffix(String name) {
        return name.endsWith(".txt") ? name.substring(0, name.length() - ".txt".length()) : name;
    }

    private static List<Path> textFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().endsWith(".txt"))
                    .sorted(Comparator.comparing(file -> file.getFileName().toString()))
                    .toList();
        }
    }

    private String text(Path file) throws IOException {
        byte[] bytes = DataFile.bytes(file);
        hashes.put(file.getFileName().toString(), Hashes.sha256(bytes));
        try {
            return decode(file, bytes);
        } catch (MalformedDataException e) {
            throw InputException.in(file.toString(), e);
        }
    }

    private String decode(Path file, byte[] bytes) {
        TextDecoder decoder = new TextDecoder(options.encoding(), options.lenient());
        String text = decoder.decodeFile(bytes, options.encoding(), notices, file.toString());
        replaced += decoder.replaced();
        return text;
    }

    /** Matches rows to the paragraphs of an article, which must all have one. */
    private static List<Example> examples(String id, List<Row> rows, @Nullable Article article) {
        if (article == null) {
            throw new MalformedDataException(
                    rows.getFirst().line(), "article " + quote(id), "the name of a .txt file in the same folder");
        }
        int paragraphs = article.paragraphs().size();
        for (Row row : rows) {
            String place = "paragraph " + row.paragraph() + " of ";
            if (row.paragraph() >= paragraphs) {
                throw new MalformedDataException(
                        row.line(), place + "article " + id, "at most " + (paragraphs - 1) + ", its last paragraph");
            }
            String text = article.text(row.paragraph());
            if (!row.text().isEmpty() && !text.equals(row.text())) {
                throw new MalformedDataException(
                        row.line(), "text " + quote(row.text()), place + id + ".txt, " + quote(text));
            }
        }
        if (rows.size() < paragraphs) {
            throw new MalformedDataException(
                    rows.getLast().line(), rows.size() + " rows for article " + id, paragraphs + ", one per paragraph");
        }
        return rows.stream().map(row -> example(row, article)).toList();
    }
}
