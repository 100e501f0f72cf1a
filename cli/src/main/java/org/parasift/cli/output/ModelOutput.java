package org.parasift.cli.output;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.stream.AtomicFile;

/** Writes the models that commands produce. */
public final class ModelOutput {
    private ModelOutput() {}

    /** Writes a model to a file or, as -, to standard output. */
    public static void write(Console console, Model model, Path file) throws IOException {
        write(console, file, out -> ModelFile.write(model, out));
    }

    /** Does the same for a model of any other kind. */
    public static void write(Console console, Path file, AtomicFile.Content model) throws IOException {
        if (OptionValues.isDash(file)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            model.writeTo(bytes);
            console.out().write(bytes.toByteArray());
            console.out().flush();
        } else {
            console.readers().createFolderAndRestrict(file);
            AtomicFile.writeToDisk(file, model);
        }
    }

    /** Writes a model, and returns the summary line that says so. */
    public static String writeAndDescribe(Console console, Model model, Path file) throws IOException {
        write(console, model, file);
        String to = OptionValues.isDash(file) ? "standard output" : file.toString();
        return "wrote     " + to + " (" + NumberFormats.grouped(bytes(model).length) + " bytes)\n";
    }

    /** Returns the bytes of a model's file. */
    public static byte[] bytes(Model model) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelFile.write(model, bytes);
        return bytes.toByteArray();
    }
}
