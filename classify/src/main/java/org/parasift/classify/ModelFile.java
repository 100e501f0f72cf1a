package org.parasift.classify;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.parasift.classify.internal.file.Destination;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.parts.language.LanguageIdModelImpl;
import org.parasift.classify.internal.parts.language.LanguageSection;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.recipe.Recipe;

/**
 * Reads and writes the {@code .psm} format: a header, tagged sections and a checksum. See docs/internals/model-format.md.
 * The format uses no class names or Java serialization. Every size and value is validated before use, and memory use is
 * proportional to the file size. The same model always gives the same bytes.
 *
 * <p>Reading returns a {@link Model} that no longer needs its file. A damaged or unsupported file causes a
 * {@link ModelFormatException}. Streams stay open, so the caller must close them. A model's sentence encoder is
 * opened at the first prediction; {@link ParagraphClassifier#load(Path)} opens it at once.
 */
public final class ModelFile {
    private ModelFile() {}

    /**
     * Writes a model, replacing an existing file atomically. The file keeps its permissions, and its owner where
     * the system allows it. A symbolic link is preserved and its target is replaced. A pipe, device or descriptor, such as
     * {@code /dev/stdout}, is written directly.
     *
     * @param model the model
     * @param file the destination
     * @throws IOException if writing fails
     */
    public static void write(Model model, Path file) throws IOException {
        if (Destination.isStream(file)) {
            try (OutputStream out = Destination.openStream(file)) {
                out.write(ModelSections.bytes(model));
            }
            return;
        }
        Path target = Destination.linked(file);
        Path folder = FileReplacement.folderOf(target);
        if (!Files.isDirectory(folder)) { // which may be a link to one
            Files.createDirectories(folder);
        }
        Path partial = FileReplacement.preparePartial(target);
        try {
            Files.write(partial, ModelSections.bytes(model));
            FileReplacement.flush(partial);
            FileReplacement.replace(partial, target);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /**
     * Writes a model to a stream.
     *
     * @param model the model
     * @param out the destination, which stays open
     * @throws IOException if writing fails
     */
    public static void write(Model model, OutputStream out) throws IOException {
        ModelSections.write(model, out);
    }

    /**
     * Reads a model from a file.
     *
     * @param file the model file
     * @return the model
     * @throws IOException if reading fails
     * @throws ModelFormatException if the file is not a model that this version supports
     */
    public static Model read(Path file) throws IOException {
        ModelImpl model = read(file, ModelSections::parse);
        model.engine().recipe().encoder().ifPresent(encoder -> encoder.searchNear(file));
        return model;
    }

    /** Opens the sentence encoder of a model file, if it has one. It is searched for unless a folder is given. */
    static void openEncoder(Recipe recipe, Path file, List<Path> folders) {
        try {
            recipe.encoder().ifPresent(encoder -> {
                encoder.searchNear(file);
                encoder.open(folders);
            });
        } catch (EncoderException e) {
            throw new ModelFormatException(file + ": " + e.getMessage(), e);
        }
    }

    /** Parses a file of any kind of model, and names the file in errors. */
    static <T> T read(Path file, Function<byte[], T> parser) throws IOException {
        if (Files.size(file) > Integer.MAX_VALUE - 64) {
            throw new ModelFormatException(file + ": " + Files.size(file) + " bytes (expected less than 2 GB)");
        }
        try {
            return parser.apply(Files.readAllBytes(file));
        } catch (ModelFormatException e) {
            throw new ModelFormatException(file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Reads a model from a stream.
     *
     * @param in the source, which is read to its end and stays open
     * @return the model
     * @throws IOException if reading fails
     * @throws ModelFormatException if the data is not a model that this version supports
     */
    public static Model read(InputStream in) throws IOException {
        return ModelSections.parse(in.readAllBytes());
    }

    /**
     * Reads a language identifier that {@link LanguageIdModel#write} has stored.
     *
     * @param in the source, which is read to its end and stays open
     * @return the identifier
     * @throws IOException if reading fails
     * @throws ModelFormatException if the data is not a language identifier that this version supports
     */
    public static LanguageIdModel readLanguageIdModel(InputStream in) throws IOException {
        return new LanguageIdModelImpl(LanguageSection.readFile(in.readAllBytes()));
    }
}
