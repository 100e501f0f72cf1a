package org.parasift.classify.internal.format;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Writes what {@link ModelReader} reads. */
public final class ModelWriter extends DataOutputStream {
    /** Writes a value, or with a writer as the value, the contents of a file or section. */
    public interface Output<T> {
        void write(T value) throws IOException;
    }

    public interface PartWriter<T> {
        void write(T part, ModelWriter to) throws IOException;
    }

    public ModelWriter(OutputStream out) {
        super(out);
    }

    /** Writes a tag, the size of the contents, and the contents. */
    public void section(String tag, Output<ModelWriter> contents) throws IOException {
        ChunkedBuffer bytes = new ChunkedBuffer();
        contents.write(new ModelWriter(bytes));
        writeBytes(tag);
        writeInt(bytes.size());
        bytes.writeTo(this);
    }

    public <T> void optional(String tag, Optional<T> part, PartWriter<T> writer) throws IOException {
        if (part.isPresent()) {
            section(tag, to -> writer.write(part.get(), to));
        }
    }

    /** Writes the number of bytes, then the bytes. */
    public void writeBlock(byte[] bytes) throws IOException {
        writeInt(bytes.length);
        write(bytes);
    }

    public void writeText(String text) throws IOException {
        writeBlock(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the items with indices below {@code count}, but not their number. */
    public void writeEach(int count, Output<Integer> item) throws IOException {
        for (int i = 0; i < count; i++) {
            item.write(i);
        }
    }

    public void writeTexts(List<String> texts) throws IOException {
        writeAll(texts, this::writeText);
    }

    /** Writes the number of items, then each item. */
    public <T> void writeAll(Collection<T> items, Output<T> output) throws IOException {
        writeInt(items.size());
        for (T item : items) {
            output.write(item);
        }
    }

    public <K, V> void writeMap(SortedMap<K, V> map, Output<K> keys, Output<V> values) throws IOException {
        writeAll(map.entrySet(), entry -> {
            keys.write(entry.getKey());
            values.write(entry.getValue());
        });
    }

    /** Writes a varint: seven bits per byte, low bits first. */
    public void writeVarint(long number) throws IOException {
        long left = number;
        while (left >>> 7 != 0) {
            writeByte((int) (left & 0x7F) | 0x80);
            left >>>= 7;
        }
        writeByte((int) left);
    }
}
