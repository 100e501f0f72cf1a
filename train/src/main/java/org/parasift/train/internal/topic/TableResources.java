package org.parasift.train.internal.topic;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.parasift.features.internal.vectors.VectorTable;

/** Reads the files that accompany a built-in vector table. {@code builder/vectors/README.md} describes their formats. */
final class TableResources {
    private TableResources() {}

    /** Returns the contents of {@code TABLE-KIND.bin}. */
    static ByteBuffer read(String table, String kind) {
        String name = "META-INF/parasift/vectors/" + table + "-" + kind + ".bin";
        try (InputStream stream = VectorTable.class.getClassLoader().getResourceAsStream(name)) {
            return ByteBuffer.wrap(Objects.requireNonNull(stream, name).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + name, e);
        }
    }

    /** Reads a size and that many bytes. */
    static byte[] block(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
