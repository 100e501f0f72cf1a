package org.parasift.cli.internal.client;

import java.io.IOException;
import java.nio.file.Path;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;

/** Writes the built-in model to a file, for the Python package, whose classifiers hold the contents of one. */
final class BuiltInModelWriter {
    private BuiltInModelWriter() {}

    /**
     * Writes a model that cleans as the built-in one does, also web pages.
     *
     * @param args the file
     */
    public static void main(String[] args) throws IOException {
        ModelFile.write(ParagraphClassifier.builtIn().model().withBuiltInMarkup(), Path.of(args[0]));
    }
}
