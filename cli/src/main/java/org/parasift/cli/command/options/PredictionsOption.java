package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.internal.write.OutputNames;
import org.parasift.train.eval.HeldOutPredictions;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option that writes the held-out predictions. */
public final class PredictionsOption {
    @Option(
            names = "--predictions",
            converter = PredictionsPath.class,
            paramLabel = "FILE",
            description = "Write every held-out row with its predicted label, the most confident errors first, as CSV"
                    + " or, by suffix, TSV or JSON Lines. Correct its labels, and train on it.")
    private @Nullable Path file;

    /** Rejects a name that cannot be written, before any time is spent on the predictions. */
    static final class PredictionsPath implements ITypeConverter<Path> {
        @Override
        public Path convert(String value) {
            Path path = OptionValues.isFolder(value) ? Path.of(value, "predictions.csv") : Path.of(value);
            if (OptionValues.isDash(path)) {
                throw new TypeConversionException("standard output has the scores; name a file");
            }
            if (OutputNames.isUnwritable(path, OutputNames.BINARY_TABLES)) {
                throw new TypeConversionException(path + ": cannot write this format; " + OutputNames.ADVICE);
            }
            return path;
        }
    }

    public boolean isWanted() {
        return file != null;
    }

    /** Writes the file and prints its name, if it is wanted. */
    public void write(Console console, Supplier<HeldOutPredictions> predictions) throws IOException {
        if (file == null) {
            return;
        }
        HeldOutPredictions rows = predictions.get();
        console.readers().createFolderAndRestrict(file); // the library cannot see the file behind standard input
        rows.write(file);
        console.say("errors    " + file + " (" + rows + ", the most confident first)");
    }
}
