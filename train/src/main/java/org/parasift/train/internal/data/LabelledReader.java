package org.parasift.train.internal.data;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.io.internal.columns.ColumnChoice;
import org.parasift.io.internal.columns.ColumnGuess;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.problem.Problem;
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
}
