package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.common.options.ReadingOptions;
import org.parasift.cli.internal.columns.LabelledInput;
import org.parasift.io.document.Format;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.LabelledReader;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.wording.ReadLog;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options shared by the commands that read labelled data. */
public final class DataOptions extends ReadingOptions {
    private static final long serialVersionUID = 1;

    /** The help text of a labelled-data parameter. */
    public static final String DATA =
            "Labelled data: a table, JSON, a fastText file, a Label Studio export, a folder with"
                    + " labels.csv or one subfolder per label, or - for standard input.";

    @Option(
            names = "--kind-column",
            paramLabel = "NAME",
            description = "Column with a finer class than the label (default: kind).")
    private String kind = "kind";

    @Option(
            names = "--sure-column",
            paramLabel = "NAME",
            description = "Column with the label's certainty: yes, mixed or no (default: sure).")
    private String sure = "sure";

    @Option(
            names = "--site-column",
            paramLabel = "NAME",
            description = "Column with the article's site (default: site).")
    private String site = "site";

    @Option(
            names = "--na-is-label",
            description = "Treat NA, NaN, null and similar values as labels instead of missing.")
    private boolean naIsLabel;

    private final transient List<String> features = new ArrayList<>();

    @Spec(Spec.Target.MIXEE)
    private transient CommandSpec command = CommandSpec.create();

    public CsvColumns columns() {
        return new CsvColumns(article(), paragraph(), label, text, kind, sure, site).withFeatures(features);
    }

    /** Also reads these feature columns. */
    public void addFeatures(List<String> names) {
        features.addAll(names);
    }

    /** Reads a file, a folder, or standard input. */
    public Corpus read(Console console, @Nullable Path data) throws IOException {
        return readForModel(console, List.of(Objects.requireNonNull(data)), Map.of());
    }

    /** Reads a folder, or reports a missing file. */
    private interface FolderReader<T> {
        T read(Path folder, CorpusOptions options) throws IOException;
    }

    /** Reads data that can be trained on, with one label per row. May change the {@linkplain #columns() columns}. */
    public Corpus readForTraining(Console console, List<Path> data) throws IOException {
        // A file that cannot be trained on may have been read from the wrong columns, unless it is only a part.
        UnaryOperator<Corpus> check = data.size() == 1 ? whole -> trainable(console, whole) : part -> part;
        List<Corpus> parts = readEach(
                console,
                data,
                false,
                Optional.empty(),
                (in, name, options) -> check.apply(CorpusReader.read(in, name, options)),
                CorpusReader::read);
        Corpus corpus = trainable(console, CorpusReader.join(parts));
        report(console, corpus);
        return corpus;
    }

    /** Reads each file or folder, for the model of a manifest if there is one. Further files and training use the first's columns. */
    private <T> List<T> readEach(
            Console console,
            List<Path> data,
            boolean multiLabel,
            Optional<Map<String, String>> manifest,
            LabelledReader.Parser<T> parser,
            FolderReader<T> folders)
            throws IOException {
        manifest.map(TrainingColumns::featuresIn).ifPresent(this::addFeatures);
        List<T> parts = new ArrayList<>();
        for (Path path : data) {
            LabelledInput input = input(console, path, multiLabel).orElse(null);
            if (input == null) {
                parts.add(folders.read(path, options(path)));
                continue;
            }
            manifest.ifPresent(input::forModel);
            if (!parts.isEmpty()) {
                input.asFurtherFile();
            }
            parts.add(input.read(parser));
            if (parts.size() == 1 && (manifest.isEmpty() || data.size() > 1)) {
                select(input.columns());
            }
        }
        return parts;
    }

    private static Corpus trainable(Console console, Corpus corpus) {
        try {
            return CorpusChecks.trainableOrCorrecting(corpus);
        } catch (InputException e) {
            ReadLog.of(corpus.warnings()).problems().forEach(console::complain); // skipped rows may be the cause
            throw e;
        }
    }

    /** Reads data to test a model on, with the training columns that its manifest lists. */
    public Corpus readForModel(Console console, List<Path> data, Map<String, String> manifest) throws IOException {
        Corpus corpus = CorpusReader.join(
                readEach(console, data, false, Optional.of(manifest), CorpusReader::read, CorpusReader::read));
        report(console, corpus);
        return corpus;
    }

    /** Reads texts with any number of labels each for training. May change the {@linkplain #columns() columns}. */
    public MultiLabelCorpus readMultiLabel(Console console, List<Path> data, String separator) throws IOException {
        return readMultiLabel(console, data, separator, Optional.empty());
    }

    /** Reads texts with any number of labels each, with the training columns of a model if its manifest is given. */
    public MultiLabelCorpus readMultiLabel(
            Console console, List<Path> data, String separator, Optional<Map<String, String>> manifest)
            throws IOException {
        MultiLabelCorpus corpus = MultiLabelCorpus.join(readEach(
                console,
                data,
                true,
                manifest,
                (in, name, options) -> MultiLabelCorpus.read(in, name, options, separator),
                (folder, options) -> MultiLabelCorpus.read(folder, options, separator)));
        report(console, corpus.texts());
        return corpus;
    }

    /** Returns empty for a folder or a missing file. */
    private Optional<LabelledInput> input(Console console, Path data, boolean multiLabel) throws IOException {
        return OptionValues.isDash(data) || (Files.isReadable(data) && !Files.isDirectory(data))
                ? Optional.of(new LabelledInput(console, command, data, options(data), multiLabel))
                : Optional.empty();
    }

    /**
     * Returns the options with which another command reads a file like the labelled data.
     *
     * @param inArticles whether that command joins paragraph rows
     */
    public List<String> forFilesLike(Path data, boolean inArticles) throws IOException {
        List<String> words = new ArrayList<>();
        if (OptionValues.isDash(data) || !Files.isDirectory(data)) {
            Optional<Format> format =
                    from().isPresent() ? from() : LabelledReader.undetectedFormat(data, readOptions());
            format.ifPresent(known -> add(words, "--from", known.name().toLowerCase(Locale.ROOT), ""));
            add(words, "--text-column", text, "text");
            if (inArticles) {
                add(words, "--article-column", article(), "article");
                add(words, "--paragraph-column", paragraph(), "paragraph");
            }
        }
        encoding().ifPresent(charset -> add(words, "--encoding", charset.name(), ""));
        add(words, "--largest-record", "" + largestRecord, "" + ReadSettings.DEFAULT.largestRecord());
        words.addAll(lenient() ? List.of("--lenient") : List.of());
        return words;
    }

    private static void add(List<String> words, String option, String value, String usual) {
        if (!value.equals(usual)) {
            words.addAll(value.startsWith("-") ? List.of(option + "=" + value) : List.of(option, value));
        }
    }

    private CorpusOptions options(Path data) {
        Optional<Format> format = from();
        if (format.isPresent() && !TableSource.FORMATS.contains(format.get())) {
            String expected = "csv, tsv, jsonl, xlsx or parquet; omit --from for fastText";
            throw new InputException(data.toString(), 0, "--from " + format.get(), expected);
        }
        return new CorpusOptions(
                columns(),
                encoding(),
                lenient(),
                strict(),
                format.map(Format.JSONL::equals),
                naIsLabel,
                largestRecord,
                HtmlText::ofValue);
    }

    private static void report(Console console, Corpus corpus) {
        console.counts().add(corpus.counted().size()); // unlabelled context rows count as skipped
        ReadLog log = ReadLog.of(corpus.warnings());
        console.tell(log.problems(), log.skipped(), corpus.replaced());
        CorpusChecks.suggestionWarning(corpus).ifPresent(warning -> console.complain(warning.at(corpus.name())));
    }
}
