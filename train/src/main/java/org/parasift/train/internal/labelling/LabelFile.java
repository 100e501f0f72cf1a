package org.parasift.train.internal.labelling;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.document.Format;
import org.parasift.io.internal.spreadsheet.FormulaEscape;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.write.TableLines;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.text.Hashes;

/**
 * The label file that {@code train}, {@code adapt} and {@code evaluate} read. It has one row for every paragraph of
 * each article with a label, in the order in which the articles were first labelled. Every change replaces the file
 * atomically and is on disk when {@link #put} returns. Not thread-safe.
 */
public final class LabelFile {
    /** The labels that the page assigns. */
    public static final List<String> LABELS = List.of("on-topic", "spam");

    private static final List<String> COLUMNS =
            List.of("article", "paragraph", "label", "kind", "sure", "site", "text");

    /** Written only if a row has a value. */
    private static final List<String> OPTIONAL_COLUMNS = List.of("title", "accepted_suggestion");

    private static final int MAX_HEADER = 4096;

    private final Path path;

    private final Map<String, List<Example>> rows = new LinkedHashMap<>();
    private String state = "";

    private InputPermissions readers = InputPermissions.EVERYONE;

    private LabelFile(Path path) {
        this.path = path;
    }

    /** Reads the file, which may be missing. Throws {@link InputException} if rewriting it would lose data, or a new file's name promises another format. */
    public static LabelFile open(Path path) throws IOException {
        LabelFile file = new LabelFile(path);
        if (Files.exists(path) && (Files.isDirectory(path) || Files.size(path) > 0)) {
            file.read();
        } else if (isNamedLikeAnotherFormat(path)) {
            throw new InputException(
                    path.toString(), 0, "a label file is a plain table", "a name that ends in .csv or .tsv");
        }
        file.state = file.state();
        return file;
    }

    private static boolean isNamedLikeAnotherFormat(Path path) {
        String name = path.toString().toLowerCase(Locale.ROOT);
        return Format.of(name).isPresent() && !name.matches("(?s).*\\.(csv|tsv|tab|txt)");
    }

    private void read() throws IOException {
        String header = "";
        if (Files.isRegularFile(path)) {
            try (InputStream in = Files.newInputStream(path)) {
                header = new String(in.readNBytes(MAX_HEADER), StandardCharsets.UTF_8);
            }
        }
        TreeSet<String> others = new TreeSet<>(List.of(header.replaceFirst("(?s)[\r\n].*", "")
                .replaceAll("[\uFEFF\"]", "")
                .split("[,;\t|]", -1)));
        COLUMNS.forEach(others::remove);
        OPTIONAL_COLUMNS.forEach(others::remove);
        if (!others.isEmpty()) {
            throw new InputException(
                    path.toString(),
                    1,
                    "columns that would be lost: " + String.join(", ", others),
                    "a new file, or one with the columns " + String.join(", ", COLUMNS));
        }
        Corpus corpus = CorpusReader.readCsv(path, CsvColumns.USUAL).spelledLike(LABELS);
        CorpusChecks.requireLabels(corpus, LABELS, "this command");
        rows.putAll(Example.byArticle(corpus.examples()));
    }

    /** Limits who can read the file once labels are saved, and returns this object. */
    public LabelFile restrictedTo(InputPermissions permissions) {
        readers = permissions;
        return this;
    }

    /** Returns the rows of each article in file order. */
    public Map<String, List<Example>> rows() {
        return rows;
    }

    /** Saves the rows of the given articles atomically. */
    public void put(Collection<List<Example>> articles) throws IOException {
        put(articles, Set.of());
    }

    /** Saves articles, and writes the {@code copied} cells of another table as they are, even if they are formulas. */
    public void put(Collection<List<Example>> articles, Set<String> copied) throws IOException {
        if (!state().equals(state)) {
            throw new IOException(
                    path + ": another program has changed it; restart parasift label to load the changes");
        }
        Map<String, List<Example>> next = new LinkedHashMap<>(rows);
        articles.forEach(own -> next.put(own.getFirst().article().id(), List.copyOf(own)));
        List<List<String>> table = new ArrayList<>();
        table.add(Stream.concat(COLUMNS.stream(), OPTIONAL_COLUMNS.stream()).toList());
        next.values().forEach(own -> own.forEach(row -> table.add(cells(row))));
        List<Integer> used = IntStream.range(0, table.getFirst().size())
                .filter(c -> c < COLUMNS.size()
                        || table.stream().skip(1).anyMatch(row -> !row.get(c).isEmpty()))
                .boxed()
                .toList();
        StringBuilder text = new StringBuilder();
        boolean tabs = Format.of(path.toString()).equals(Optional.of(Format.TSV));
        TableLines lines = new TableLines(tabs ? '\t' : ',');
        UnaryOperator<String> cell = value -> copied.contains(value) ? value : FormulaEscape.escape(value);
        table.forEach(row ->
                lines.appendCells(text, used.stream().map(row::get).map(cell).toList()));
        readers.createFolderAndRestrict(path);
        AtomicFile.writeToDisk(path, out -> out.write(text.toString().getBytes(StandardCharsets.UTF_8)));
        state = state();
        rows.putAll(next);
    }

    private static List<String> cells(Example row) {
        String sure = row.label().isEmpty() ? "" : row.sure().name().toLowerCase(Locale.ROOT);
        String accepted = row.metadata().accepted() ? "yes" : "";
        return List.of(
                row.article().id(),
                Integer.toString(row.paragraph()),
                row.label(),
                row.kind(),
                sure,
                row.site(),
                row.text(),
                row.metadata().title(),
                accepted);
    }

    /** Returns the file's name and SHA-256, or an empty map if it does not exist. */
    SortedMap<String, String> hash() throws IOException {
        SortedMap<String, String> hash = new TreeMap<>();
        if (Files.exists(path)) {
            hash.put(path.getFileName().toString(), Hashes.sha256(Files.readAllBytes(path)));
        }
        return hash;
    }

    /** Returns a fingerprint that changes whenever the file is written. */
    private String state() throws IOException {
        if (!Files.exists(path)) {
            return "";
        }
        BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
        return now.size() + " " + now.lastModifiedTime() + " " + now.fileKey();
    }
}
