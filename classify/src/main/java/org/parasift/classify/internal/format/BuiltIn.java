package org.parasift.classify.internal.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.parasift.classify.ModelFormatException;

/** Reads the models in this jar. */
public final class BuiltIn {
    /** The JDK copies each read through a native buffer of the same size. */
    private static final int CHUNK = 1 << 16;

    private static final String FOLDER = "/org/parasift/classify/";

    private BuiltIn() {}

    public interface Parser<T> {
        T read(InputStream in) throws IOException;
    }

    /** Opens the news model. Only its checksum needs verifying, because {@code DeferredPartsTest} validates the rest. */
    public static ModelReader newsModel() {
        return ModelContainer.open(read("news.psm", BuiltIn::readAll));
    }

    public static <T> T read(String resource, Parser<T> parser) {
        try (InputStream in = BuiltIn.class.getResourceAsStream(FOLDER + resource)) {
            if (in == null) {
                throw new ModelFormatException("no built-in model: this parasift-classify was built without " + resource
                        + " (load your own model)");
            }
            return parser.read(in);
        } catch (IOException e) {
            throw new UncheckedIOException("reading the built-in model", e);
        }
    }

    /** Reads a stream into one array. Unlike {@code readAllBytes}, it makes no copy if the stream knows its length. */
    public static byte[] readAll(InputStream in) throws IOException {
        byte[] bytes = new byte[in.available()];
        int length = 0;
        while (length < bytes.length) {
            int count = in.read(bytes, length, Math.min(CHUNK, bytes.length - length));
            if (count < 0) {
                return Arrays.copyOf(bytes, length);
            }
            length += count;
        }
        byte[] rest = in.readAllBytes();
        if (rest.length == 0) {
            return bytes;
        }
        return ByteBuffer.allocate(length + rest.length).put(bytes).put(rest).array();
    }
}
