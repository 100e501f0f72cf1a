package org.parasift.classify.internal.legacy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;

/** Reads the built-in markup model of release 0.3.0. The text models of that release refer to it instead of containing it. */
public final class LegacyMarkup {
    private static final String RESOURCE = "markup-0.3.0.psm";

    private LegacyMarkup() {}

    /** Opens the model's file. */
    public static ModelReader open() {
        try (InputStream in = LegacyMarkup.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new ModelFormatException("this parasift-classify was built without " + RESOURCE);
            }
            return ModelContainer.open(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + RESOURCE, e);
        }
    }
}
