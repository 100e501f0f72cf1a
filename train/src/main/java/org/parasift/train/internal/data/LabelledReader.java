package org.parasift.train.internal.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.io.document.Format;
import org.parasift.io.internal.columns.ColumnChoice;
import org.parasift.io.internal.columns.ColumnGuess;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.table.TableReader;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.InputException;

/** Reads a file of labelled data with the chosen columns. If it lacks a column, training continues with the only ones that fit. Not thread-safe. */
public final class LabelledReader {
    private final TableSource source;
    private final boolean training;
    private final Consumer<Problem> notes;
    private CorpusOptions options;
    private Optional<ColumnGuess> question = Optional.empty();

    /** Reads and checks the data. */
    public interface Parser<T> {
        T parse(InputStream in, String name, CorpusOptions options) throws IOException;
    }

    /** Chooses the columns of a file. Unless it is for {@code training}, a missing column is always an error. */
    public LabelledReader(
            TableSource source,
            CorpusOptions options,
            ColumnRequest request,
            boolean training,
            Consumer<Problem> notes) {
        ColumnChoice choice = ColumnChoice.of(source, request);
        this.source = source;
        this.options = TrainingColumns.replace(options, choice.changes());
        this.training = training;
        this.notes = note -> notes.accept(note.at(source.name()));
        choice.notes().forEach(this.notes);
    }

    /** Reads the data, or throws {@link InputException}. */
    public <T> T read(Parser<T> parser) throws IOException {
        try {
            return parse(parser);
        } catch (InputException failure) {
            Optional<ColumnGuess> guess = ColumnGuess.of(source, TrainingColumns.byField(options.columns()));
            if (!training || guess.filter(ColumnGuess::isCertain).isEmpty()) {
                question = guess;
                throw failure;
            }
            options = TrainingColumns.replace(options, guess.get().best());
            notes.accept(guess.get().notice());
            return parse(parser);
        }
    }

    private <T> T parse(Parser<T> parser) throws IOException {
        try (InputStream in = source.bytes().open()) {
            return parser.parse(in, source.name(), options);
        }
    }

    /** Returns the options with the columns in use, which {@link #read} may change. */
    public CorpusOptions options() {
        return options;
    }

    /** Returns the candidates if reading failed because the user must choose among them. */
    public Optional<ColumnGuess> question() {
        return question;
    }

    /** Returns the format of labelled data that other commands could take for plain text because of its name. */
    public static Optional<Format> undetectedFormat(Path data, ReadSettings settings) throws IOException {
        String name = data.toString();
        RecordOptions how = settings.ofRecords(name, false);
        if (how.fields().isNumbered()
                || !Files.isRegularFile(data)
                || Format.of(name).filter(TableSource.FORMATS::contains).isPresent()) {
            return Optional.empty();
        }
        try (InputStream file = Files.newInputStream(data);
                DataReader reader = DataReaders.open(
                        Decompression.open(file, name, Decompression.USUAL_RATIO), how, Optional.empty())) {
            return reader.header()
                    .filter(header -> reader instanceof TableReader)
                    .map(header -> header.separator() == '\t' ? Format.TSV : Format.CSV);
        } catch (MalformedDataException noTable) {
            return Optional.of(Format.LINES); // a fastText file
        }
    }
}
