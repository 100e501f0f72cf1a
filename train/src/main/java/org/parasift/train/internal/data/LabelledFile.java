package org.parasift.train.internal.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.wording.ReadLog;

/**
 * A file or folder of labelled data, read as {@code parasift train} reads it without options. Reading throws {@link
 * InputException} if the data is invalid, and names the candidates if the columns are unclear.
 *
 * @param columns the columns that were read, for the model's manifest
 * @param notes what the command prints about the columns and the rows, including the corpus's own notices
 */
public record LabelledFile<T>(T corpus, CsvColumns columns, List<String> notes) {
    private static final CorpusOptions DEFAULTS = CorpusOptions.of(CsvColumns.USUAL)
            .withLargestRecord(ReadSettings.DEFAULT.largestRecord())
            .withTextConverter(HtmlText::ofValue);

    /** Copies the notes. */
    public LabelledFile {
        notes = List.copyOf(notes);
    }

    /** Reads data that can be trained on, with one label per row. */
    public static LabelledFile<Corpus> read(Path data) throws IOException {
        LabelledFile<Corpus> read = isFile(data)
                ? readFile(
                        data,
                        (in, name, options) -> CorpusChecks.trainableOrCorrecting(CorpusReader.read(in, name, options)))
                : new LabelledFile<>(
                        CorpusChecks.trainableOrCorrecting(CorpusReader.read(data, DEFAULTS)),
                        CsvColumns.USUAL,
                        List.of());
        return read.withNotesOn(read.corpus);
    }

    /** Reads texts with any number of labels each. */
    public static LabelledFile<MultiLabelCorpus> readMultiLabel(Path data) throws IOException {
        String separator = MultiLabelCorpus.SEPARATOR;
        LabelledFile<MultiLabelCorpus> read = isFile(data)
                ? readFile(data, (in, name, options) -> MultiLabelCorpus.read(in, name, options, separator))
                : new LabelledFile<>(MultiLabelCorpus.read(data, DEFAULTS, separator), CsvColumns.USUAL, List.of());
        return read.withNotesOn(read.corpus.texts());
    }

    private static boolean isFile(Path data) {
        return Files.isRegularFile(data) && Files.isReadable(data);
    }

    private static <T> LabelledFile<T> readFile(Path data, LabelledReader.Parser<T> parser) throws IOException {
        TableSource source = new TableSource(
                data.toString(),
                () -> Files.newInputStream(data),
                DEFAULTS.encoding(),
                DEFAULTS.isJson(),
                DEFAULTS.largestRecord());
        ColumnRequest request = new ColumnRequest(TrainingColumns.byField(CsvColumns.USUAL), Set.of(), Map.of(), false);
        List<String> notes = new ArrayList<>();
        LabelledReader reader = new LabelledReader(source, DEFAULTS, request, true, notes::add);
        try {
            T corpus = reader.read(parser);
            return new LabelledFile<>(corpus, reader.options().columns(), notes);
        } catch (InputException failure) {
            throw reader.question()
                    .map(guess -> new InputException(source.name(), 0, guess.finding(), guess.candidates(), failure))
                    .orElse(failure);
        }
    }

    private LabelledFile<T> withNotesOn(Corpus texts) {
        List<String> all = new ArrayList<>(notes);
        all.addAll(ReadLog.of(texts.warnings()).lines());
        CorpusChecks.suggestionWarning(texts).ifPresent(warning -> all.add(texts.name() + ": " + warning));
        return new LabelledFile<>(corpus, columns, all);
    }
}
