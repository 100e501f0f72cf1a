package org.parasift.builder.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.development.ComparedModel;
import org.parasift.builder.development.ModelPair;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.NoModelException;
import org.parasift.cli.common.options.ModelOption;

/** Reads two text models or two markup models. The name {@code built-in} takes the kind of the other model. */
final class ComparedModels {
    private ComparedModels() {}

    static ModelPair read(Console console, Path a, Path b) throws IOException {
        Optional<MarkupModel> markupA = markup(a);
        Optional<MarkupModel> markupB = markup(b);
        if (markupA.isEmpty() && markupB.isEmpty()) {
            return new ModelPair(text(console, a), text(console, b));
        }
        return new ModelPair(
                ComparedModel.of(markupA.isPresent() ? markupA.get() : builtInMarkup(console, a, b)),
                ComparedModel.of(markupB.isPresent() ? markupB.get() : builtInMarkup(console, b, a)));
    }

    /** Returns empty for anything but a valid markup model; {@link ModelOption} then reads it or reports the error. */
    private static Optional<MarkupModel> markup(Path file) throws IOException {
        if (new ModelOption(file).isBuiltIn() || !Files.isRegularFile(file) || !Files.isReadable(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(MarkupModel.read(in));
        } catch (ModelFormatException notMarkup) {
            return Optional.empty();
        }
    }

    private static ComparedModel text(Console console, Path file) throws IOException {
        ModelOption option = new ModelOption(file);
        Model model = option.read(console);
        if (!model.labels().equals(NewsData.LABELS)) {
            throw new NoModelException(option.shown() + ": labels " + String.join(", ", model.labels())
                    + " (expected on-topic and spam, the labels of the development sets)");
        }
        return ComparedModel.of(model);
    }

    private static MarkupModel builtInMarkup(Console console, Path name, Path other) throws IOException {
        ModelOption option = new ModelOption(name);
        if (option.isBuiltIn()) {
            return MarkupModel.builtIn();
        }
        option.read(console); // reports a missing or damaged file
        throw new NoModelException(option.shown() + ": a text model (expected a markup model like " + other + ")");
    }
}
