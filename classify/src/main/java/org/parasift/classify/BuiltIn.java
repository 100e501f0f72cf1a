package org.parasift.classify;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the models in this jar. */
final class BuiltIn {
    private BuiltIn() {}

    interface Parser<T> {
        T read(InputStream in) throws IOException;
    }

    static <T> T read(String resource, Parser<T> parser) {
        try (InputStream in = BuiltIn.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new ModelFormatException("no built-in model: this parasift-classify was built without " + resource
                        + " (load your own model)");
            }
            return parser.read(in);
        } catch (IOException e) {
            throw new UncheckedIOException("reading the built-in model", e);
        }
    }
}
