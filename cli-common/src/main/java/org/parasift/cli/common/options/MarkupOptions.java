package org.parasift.cli.common.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.common.NoModelException;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.stream.IoMessages;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options that select how web pages are classified. */
public final class MarkupOptions {
    @Option(names = "--body-only", description = "Also drop the headline, standfirst and captions of web pages.")
    private boolean bodyOnly;

    @Option(
            names = "--text-only",
            description = "Ignore the markup of web pages and classify their text (the default with -m, except for"
                    + " models derived from the built-in one).")
    private boolean textOnly;

    @Option(
            names = "--markup-model",
            paramLabel = "MODEL",
            description = "Model for web pages: a file from train-markup, or built-in (the default without -m).")
    private @Nullable Path file;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    /** Validates the options and reads any named markup model. The text model may itself ask for markup. */
    public MarkupChoice read(ModelOption textModel, Model model) {
        return read(textModel.isBuiltIn()
                || ModelImpl.of(model).metadata().options().usesMarkup());
    }

    private MarkupChoice read(boolean byDefault) {
        boolean ignored = textOnly || (file == null && !byDefault);
        if (textOnly && (bodyOnly || file != null)) {
            throw usage("--text-only cannot be combined with " + (bodyOnly ? "--body-only" : "--markup-model"));
        }
        if (ignored && bodyOnly) {
            throw usage("--body-only with -m requires --markup-model (use --markup-model built-in)");
        }
        if (ignored) {
            return MarkupChoice.TEXT_ONLY;
        }
        if (file == null || file.equals(ModelOption.BUILT_IN)) {
            return MarkupChoice.builtIn(bodyOnly);
        }
        try {
            return MarkupChoice.of(Files.readAllBytes(file), bodyOnly);
        } catch (ModelFormatException e) {
            throw new ModelFormatException(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new NoModelException(IoMessages.of(file.toString(), e), e);
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
