package org.parasift.io.internal.markup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.MarkupModel;
import org.parasift.classify.internal.model.ModelImpl;

/** Specifies how to classify web pages, in a form that Spark can send to its executors. Immutable. */
public final class MarkupChoice implements Serializable {
    /** Classifies pages by their text. */
    public static final MarkupChoice TEXT_ONLY = new MarkupChoice(null, false);

    private static final long serialVersionUID = 1;

    /** The bytes of the model file; empty for the built-in model, null for none. */
    private final byte @Nullable [] model;

    private final boolean bodyOnly;

    private MarkupChoice(byte @Nullable [] model, boolean bodyOnly) {
        this.model = model;
        this.bodyOnly = bodyOnly;
    }

    /** Selects the built-in markup model. */
    public static MarkupChoice builtIn(boolean bodyOnly) {
        return new MarkupChoice(new byte[0], bodyOnly);
    }

    /** Configures a classifier. */
    public ParagraphClassifier applyTo(ParagraphClassifier classifier) {
        if (model == null) {
            return classifier.textOnly();
        }
        ParagraphClassifier own = bodyOnly ? classifier.bodyOnly() : classifier;
        if (model.length == 0) {
            // A stored model may use an earlier built-in markup model.
            return ModelImpl.of(own.model()).usesMarkup() ? own : own.withMarkup(MarkupModel::builtIn);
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

    /** Selects the markup model in a file's bytes, which are validated. */
    public static MarkupChoice of(byte[] file, boolean bodyOnly) {
        parse(file);
        return new MarkupChoice(file, bodyOnly);
    }

    private static MarkupModel parse(byte[] bytes) {
        try {
            return MarkupModel.read(new ByteArrayInputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
