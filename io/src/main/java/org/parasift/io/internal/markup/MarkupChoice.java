package org.parasift.io.internal.markup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Markup;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.parts.markup.MarkupModel;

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
            return classifier.withMarkup(Markup.IGNORED);
        }
        Markup markup = model.length == 0 ? Markup.BUILT_IN : parse(model);
        return classifier.withMarkup(bodyOnly ? markup.bodyOnly() : markup);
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

    /** Selects a markup model that is in memory. */
    public static MarkupChoice of(MarkupModel trained) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try {
            trained.write(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new MarkupChoice(file.toByteArray(), false);
    }

    private static Markup parse(byte[] bytes) {
        try {
            return Markup.read(new ByteArrayInputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
