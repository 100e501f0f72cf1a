package org.parasift.train.internal.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.wording.ReadLog;

/**
 * Files or folders of labelled data, read as {@code parasift train} reads them without options. Reading throws {@link
 * InputException} if the data is invalid, and names the candidates if the columns are unclear.
 *
 * @param columns the columns that were read, for the model's manifest
 * @param notes what the command prints about the columns and the rows, including the corpus's own notices
 */
public record LabelledFile<T>(T corpus, CsvColumns columns, List<Problem> notes) {
    private static final CorpusOptions DEFAULTS = CorpusOptions.of(CsvColumns.USUAL)
            .withLargestRecord(ReadSettings.DEFAULT.largestRecord())
            .withTextConverter(HtmlText::ofValue);

    /** Copies the notes. */
    public LabelledFile {
        notes = List.copyOf(notes);
    }

    /** Reads a folder. */
    private interface FolderReader<T> {
        T read(Path folder) throws IOException;
    }

    /** Reads data that can be trained on, with one label per row. */
    public static LabelledFile<Corpus> read(List<Path> data) throws IOException {
        // A file that cannot be trained on may have been read from the wrong columns, unless it is only a part.
        UnaryOperator<Corpus> check = data.size() == 1 ? CorpusChecks::trainableOrCorrecting : part -> part;
        LabelledFile<List<Corpus>> parts = readEach(
                data,
                (in, name, options) -> check.apply(CorpusReader.read(in, name, options)),
                folder -> CorpusReader.read(folder, DEFAULTS));
        Corpus corpus = CorpusChecks.trainableOrCorrecting(CorpusReader.join(parts.corpus));
        return new LabelledFile<>(corpus, parts.columns, parts.notes).withNotesOn(corpus);
    }

    /** Reads texts with any number of labels each. */
    public static LabelledFile<MultiLabelCorpus> readMultiLabel(List<Path> data) throws IOException {
        String separator = MultiLabelCorpus.SEPARATOR;
        LabelledFile<List<MultiLabelCorpus>> parts = readEach(
                data,
                (in, name, options) -> MultiLabelCorpus.read(in, name, options, separator),
                folder -> MultiLabelCorpus.read(folder, DEFAULTS, separator));
        MultiLabelCorpus corpus = MultiLabelCorpus.join(parts.corpus);
        return new LabelledFile<>(corpus, parts.columns, parts.notes).withNotesOn(corpus.texts());
    }

    /** Reads each file or folder. The columns are those of the first. */
    private static <T> LabelledFile<List<T>> readEach(
            List<Path> data, LabelledReader.Parser<T> parser, FolderReader<T> folders) throws IOException {
        List<T> parts = new ArrayList<>();
        List<Problem> notes = new ArrayList<>();
        CorpusOptions first = DEFAULTS;
        for (Path path : data) {
            if (Files.isRegularFile(path) && Files.isReadable(path)) {
                LabelledReader reader = reader(path, first, notes);
                parts.add(read(reader, path, parser));
                first = parts.size() == 1 ? reader.options() : first;
            } else {
                parts.add(folders.read(path));
            }
        }
        return new LabelledFile<>(parts, first.columns(), notes);
    }

    private static LabelledReader reader(Path file, CorpusOptions first, List<Problem> notes) {
        TableSource source = new TableSource(
                file.toString(),
                () -> Files.newInputStream(file),
                first.encoding(),
                first.isJson(),
                first.largestRecord());
        CorpusOptions options = FurtherColumns.of(source, first, Set.of(), notes::add);
        ColumnRequest request =
                new ColumnRequest(TrainingColumns.byField(options.columns()), Set.of(), Map.of(), false);
        return new LabelledReader(source, options, request, true, notes::add);
    }

    private static <T> T read(LabelledReader reader, Path file, LabelledReader.Parser<T> parser) throws IOException {
        try {
            return reader.read(parser);
        } catch (InputException failure) {
            throw reader.question()
                    .map(guess -> new InputException(file.toString(), 0, guess.finding(), guess.candidates(), failure))
                    .orElse(failure);
        }
    }

    private LabelledFile<T> withNotesOn(Corpus texts) {
        List<Problem> all = new ArrayList<>(notes);
        all.addAll(ReadLog.of(texts.warnings()).problems());
        CorpusChecks.suggestionWarning(texts).ifPresent(warning -> all.add(warning.at(texts.name())));
        return new LabelledFile<>(corpus, columns, all);
    }
}
