package org.parasift.train.internal.data;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.io.internal.columns.ColumnGuess;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.data.Field;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.InputException;

/** Reads a file of labelled data. If it lacks a column, training continues with the only ones that fit. Not thread-safe. */
public final class LabelledReader {
    private final TableSource source;
    private final CorpusOptions options;
    private final boolean training;
    private final Consumer<String> notes;
    private Map<Field, String> guessed = Map.of();
    private Optional<ColumnGuess> question = Optional.empty();

    /** Reads and checks the data. */
    public interface Parser<T> {
        T parse(InputStream in, String name, CorpusOptions options) throws IOException;
    }

    /** Prepares to read a file. Unless it is for {@code training}, a missing column is always an error. */
    public LabelledReader(TableSource source, CorpusOptions options, boolean training, Consumer<String> notes) {
        this.source = source;
        this.options = options;
        this.training = training;
        this.notes = notes;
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
            guessed = guess.get().best();
            notes.accept(source.name() + ": " + guess.get().notice());
            return parse(parser);
        }
    }

    private <T> T parse(Parser<T> parser) throws IOException {
        try (InputStream in = source.bytes().open()) {
            return parser.parse(in, source.name(), TrainingColumns.replace(options, guessed));
        }
    }

    /** Returns the columns that were read in place of missing ones. */
    public Map<Field, String> guessed() {
        return guessed;
    }

    /** Returns the candidates if reading failed because the user must choose among them. */
    public Optional<ColumnGuess> question() {
        return question;
    }
}
