package org.parasift.train.corpus;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.LabelledRows.Row;
import org.parasift.train.internal.text.Hashes;
import org.parasift.train.internal.wording.JavaWording;

/** Reads a folder with one subfolder per label and one text per file, the layout of scikit-learn's {@code load_files}. */
final class ClassFolders {
    private static final Pattern IGNORED_FILE = Pattern.compile("(?i)thumbs\\.db|desktop\\.ini|readme(\\..*)?");
    private static final Pattern COMPRESSED = Pattern.compile("(?i)\\.(gz|zst|xz|br)$");

    /** Files with any other extension are skipped. Numbers and hashes after a dot are not extensions. */
    private static final Pattern TEXT = Pattern.compile("(?is).*\\.(txt|text|md|markdown|x?html?|eml)");

    private static final Pattern EXTENSION = Pattern.compile("(?is).*\\.[a-z][a-z0-9]{0,6}");
    private static final Pattern SPLIT = Pattern.compile("(?i)(.*[-_])?train(ing)?");

    private final CorpusOptions options;
    private final Notices notices;
    private final BiFunction<Path, byte[], String> decoder;
    private final StringBuilder listing = new StringBuilder();
    private final List<Row> rows = new ArrayList<>();

    /** Creates a reader for one folder. The decoder turns the decompressed bytes of a file into its text. */
    ClassFolders(CorpusOptions options, Notices notices, BiFunction<Path, byte[], String> decoder) {
        this.options = options;
        this.notices = notices;
        this.decoder = decoder;
    }

    /** Returns whether a folder has this layout, rather than articles with a {@code labels.csv}. */
    static boolean matches(Path folder) throws IOException {
        List<Path> entries = list(folder, 1, new Notices());
        long classes = entries.stream().filter(Files::isDirectory).count();
        boolean articles = entries.stream().anyMatch(file -> file.toString().endsWith(".txt"));
        return !Files.exists(folder.resolve("labels.csv")) && classes > (articles ? 1 : 0);
    }

    List<Row> read(Path folder) throws IOException {
        for (Path entry : list(folder, 1, notices)) {
            String label = entry.getFileName().toString();
            if (!Files.isDirectory(entry)) {
                notices.skip("a file outside the class folders", Phrase.of(entry.toString()));
            } else if (SPLIT.matcher(label).matches() && matches(entry)) {
                throw new InputException(
                        folder.toString(),
                        0,
                        "a folder of training and test splits",
                        "one subfolder per label; pass one split, such as " + entry);
            } else {
                addClass(entry, label);
            }
        }
        if (rows.isEmpty()) {
            throw new InputException(
                    folder.toString(), 0, "no text files", "one subfolder per label, or *.txt and labels.csv");
        }
        return rows;
    }

    /** Returns one SHA-256 hash of all labels and texts; a hash per file would bloat the model's manifest. */
    String hash() {
        return Hashes.sha256(listing.toString().getBytes(StandardCharsets.UTF_8));
    }

    private void addClass(Path folder, String label) throws IOException {
        int before = rows.size();
        for (Path file : list(folder, Integer.MAX_VALUE, notices)) {
            if (Files.isDirectory(file)) {
                continue;
            }
            String name = COMPRESSED.matcher(file.getFileName().toString()).replaceFirst("");
            if (!Files.isRegularFile(file)
                    || (EXTENSION.matcher(name).matches() && !TEXT.matcher(name).matches())) {
                notices.skip("not a text file", Phrase.of(file.toString()));
                continue;
            }
            try {
                add(file, label);
            } catch (MalformedDataException e) {
                if (!options.lenient() || options.strict()) {
                    throw InputException.in(file.toString(), e);
                }
                notices.skipUnreadable(e.problem(), Phrase.of(file.toString()));
            } catch (IOException e) {
                throw e instanceof FileSystemException
                        ? e
                        : new ProblemException(IoMessages.problemIn(file.toString(), e), JavaWording.FILES, e);
            }
        }
        if (rows.size() == before) {
            notices.add("a class folder without texts", folder.toString());
        }
    }

    private void add(Path file, String label) throws IOException {
        byte[] bytes;
        try (InputStream raw = DataFile.open(file);
                InputStream in = Decompression.open(raw, file.toString(), Decompression.USUAL_RATIO)) {
            bytes = in.readNBytes((int) Math.min(options.largestRecord(), Integer.MAX_VALUE - 8));
            if (in.read() >= 0) {
                throw new MalformedDataException(0, RecordOptions.tooLarge(options.largestRecord()));
            }
        }
        String written = decoder.apply(file, bytes);
        String converted = options.textConverter().apply(written);
        String text = ParagraphSplitter.trim(converted);
        if (text.isEmpty() && options.strict()) {
            throw new MalformedDataException(0, "a blank text", "one text per file");
        } else if (text.isEmpty()) {
            notices.skip(
                    "a blank text", Phrase.of(Setting.STRICT).plus(" refuses such files"), Phrase.of(file.toString()));
        } else {
            listing.append(Hashes.sha256(bytes)).append(label).append('\n');
            Example.Metadata origin =
                    Example.Metadata.NONE.ofRow(file.toString(), converted.equals(written) ? "" : written, Map.of());
            rows.add(new Row(0, Integer.toString(rows.size() + 1), 0, label, text, "", Sure.YES, "", origin));
        }
    }

    /** Lists a folder to a depth, sorted. Hidden and system files are reported instead. */
    private static List<Path> list(Path folder, int depth, Notices notices) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder, depth, FileVisitOption.FOLLOW_LINKS)) {
            for (Path entry :
                    files.skip(1).sorted(Comparator.comparing(Path::toString)).toList()) {
                Path relative = folder.relativize(entry);
                if (relative.getParent() != null && isHidden(relative.getParent())) {
                    continue; // its folder has been reported
                }
                String name = entry.getFileName().toString();
                if (isHidden(relative)
                        || FolderFiles.isRemovalLog(name)
                        || (IGNORED_FILE.matcher(name).matches() && !Files.isDirectory(entry))) {
                    notices.skip("a hidden, system or documentation file", Phrase.of(entry.toString()));
                } else {
                    entries.add(entry);
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        return entries;
    }

    private static boolean isHidden(Path relative) {
        return StreamSupport.stream(relative.spliterator(), false)
                .anyMatch(name -> FolderFiles.isIgnoredFolder(name.toString()));
    }
}
