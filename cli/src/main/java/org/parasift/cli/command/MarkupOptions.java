package org.parasift.cli.command;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.io.IoMessages;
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
            description = "Ignore the markup of web pages and classify their text (the default with -m).")
    private boolean textOnly;

    @Option(
            names = "--markup-model",
            paramLabel = "MODEL",
            description = "Model for web pages: a file from train-markup, or built-in (the default without -m).")
    private @Nullable Path file;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    /** The resolved options, in a form that Spark can send to its executors. Immutable. */
    public static final class Choice implements Serializable {
        /** Classifies pages by their text. */
        public static final Choice TEXT_ONLY = new Choice(null, false);

        private static final long serialVersionUID = 1;

        /** The bytes of the model file; empty for the built-in model, null for none. */
        private final byte @Nullable [] model;

        private final boolean bodyOnly;

        private Choice(byte @Nullable [] model, boolean bodyOnly) {
            this.model = model;
            this.bodyOnly = bodyOnly;
        }

        /** Selects the built-in markup model. */
        public static Choice builtIn(boolean bodyOnly) {
            return new Choice(new byte[0], bodyOnly);
        }

        /** Configures a classifier. */
        public ParagraphClassifier applyTo(ParagraphClassifier classifier) {
            if (model == null) {
                return classifier.textOnly();
            }
            ParagraphClassifier own = bodyOnly ? classifier.bodyOnly() : classifier;
            if (model.length == 0) {
                return own.withMarkup(MarkupModel::builtIn);
            }
            MarkupModel parsed = parse(model);
            return own.withMarkup(() -> parsed);
        }

        /** Identifies the choice in the checkpoint of an interrupted run. */
        public String text() {
            return model == null
                    ? ""
                    : " markup " + Integer.toHexString(Arrays.hashCode(model)) + (bodyOnly ? " body-only" : "");
        }
    }

    /** Validates the options and reads the markup model if a file is named. */
    public Choice read(ModelOption textModel) {
        boolean ignored = textOnly || (file == null && !textModel.isBuiltIn());
        if (textOnly && (bodyOnly || file != null)) {
            throw usage("--text-only cannot be combined with " + (bodyOnly ? "--body-only" : "--markup-model"));
        }
        if (ignored && bodyOnly) {
            throw usage("--body-only with -m requires --markup-model (use --markup-model built-in)");
        }
        if (ignored) {
            return Choice.TEXT_ONLY;
        }
        if (file == null || file.equals(ModelOption.BUILT_IN)) {
            return Choice.builtIn(bodyOnly);
        }
        try {
            byte[] bytes = Files.readAllBytes(file);
            parse(bytes);
            return new Choice(bytes, bodyOnly);
        } catch (ModelFormatException e) {
            throw new ModelFormatException(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            NoModelException failure = new NoModelException(IoMessages.of(file.toString(), e));
            failure.initCause(e);
            throw failure;
        }
    }

    private static MarkupModel parse(byte[] bytes) {
        try {
            return MarkupModel.read(new ByteArrayInputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
