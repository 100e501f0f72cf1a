package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.Console;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.train.internal.data.VectorFile;
import picocli.CommandLine.Option;

/** The option that selects pretrained word vectors. */
final class VectorsOption {
    @Option(
            names = "--vectors",
            paramLabel = "FILE",
            description =
                    "Pretrained word vectors to use: a word2vec or fastText text file, which is then stored in the"
                            + " model, or built-in.")
    private @Nullable Path file;

    /** Reads the table, if the option is given, and warns if a file lacks most words of the data. */
    Optional<VectorTable> read(Console console, List<Article> data) throws IOException {
        if (file == null) {
            return Optional.empty();
        }
        return Optional.of(
                file.toString().equals("built-in")
                        ? VectorTable.builtIn()
                        : VectorFile.read(file, data, console::complain));
    }
}
