package org.parasift.encoder.internal;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.parasift.features.internal.encoder.EncoderException;

/**
 * Finds the files in which an ONNX graph keeps its weights, such as {@code model.onnx_data}.
 *
 * <p>The runtime does not tell their names, so this class walks the graph's Protocol Buffers encoding to every tensor. It skips
 * all other fields, and with them any weights inside the graph's own file. The field numbers are those of {@code onnx.proto}.
 */
final class WeightFiles {
    private enum Message {
        MODEL,
        FUNCTION,
        GRAPH,
        NODE,
        ATTRIBUTE,
        SPARSE_TENSOR,
        TENSOR,
        EXTERNAL_DATA
    }

    /** For each message, the fields that lead to a tensor's external data. */
    private static final Map<Message, Map<Integer, Message>> FIELDS = Map.of(
            Message.MODEL, Map.of(7, Message.GRAPH, 25, Message.FUNCTION),
            Message.FUNCTION, Map.of(7, Message.NODE, 11, Message.ATTRIBUTE),
            Message.GRAPH, Map.of(1, Message.NODE, 5, Message.TENSOR, 15, Message.SPARSE_TENSOR),
            Message.NODE, Map.of(5, Message.ATTRIBUTE),
            Message.ATTRIBUTE,
                    Map.of(
                            5, Message.TENSOR,
                            6, Message.GRAPH,
                            10, Message.TENSOR,
                            11, Message.GRAPH,
                            22, Message.SPARSE_TENSOR,
                            23, Message.SPARSE_TENSOR),
            Message.SPARSE_TENSOR, Map.of(1, Message.TENSOR, 2, Message.TENSOR),
            Message.TENSOR, Map.of(13, Message.EXTERNAL_DATA));

    /** The fields of an entry of external data. */
    private static final int KEY = 1;

    private static final int VALUE = 2;

    /** The wire types, which are the low bits of a field's tag. */
    private static final int VARINT = 0;

    private static final int FIXED_64 = 1;
    private static final int LENGTH_PREFIXED = 2;
    private static final int FIXED_32 = 5;

    /** The nesting limit of the Protocol Buffers library. */
    private static final int MAX_DEPTH = 100;

    private static final int MAX_TEXT_BYTES = 4096;

    private final Path graph;
    private final InputStream in;
    private final SortedSet<String> names = new TreeSet<>();
    private long position;

    private WeightFiles(Path graph, InputStream in) {
        this.graph = graph;
        this.in = in;
    }

    /** Returns the files that a graph names, sorted. Throws {@link EncoderException} if one is missing. */
    static List<Path> of(Path graph) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(graph))) {
            WeightFiles reader = new WeightFiles(graph, in);
            reader.read(Message.MODEL, Files.size(graph), 0);
            return reader.names.stream().map(reader::locate).toList();
        } catch (EOFException e) {
            throw Failures.damaged(graph, "it ends too early", e);
        }
    }

    /** Reads the fields of a message up to an offset in the file. */
    private void read(Message message, long end, int depth) throws IOException {
        require(depth <= MAX_DEPTH);
        String key = "";
        String value = "";
        while (position < end) {
            long tag = varint();
            int field = (int) (tag >>> 3);
            int type = (int) (tag & 7);
            long length = length(type);
            require(length >= 0 && length <= end - position);
            Message inner = FIELDS.getOrDefault(message, Map.of()).get(field);
            if (inner != null && type == LENGTH_PREFIXED) {
                read(inner, position + length, depth + 1);
            } else if (message == Message.EXTERNAL_DATA && field == KEY) {
                key = text(length);
            } else if (message == Message.EXTERNAL_DATA && field == VALUE) {
                value = text(length);
            } else {
                in.skipNBytes(length);
                position += length;
            }
        }
        if (key.equals("location")) {
            names.add(value);
        }
    }

    /** Reads a field's length or number, if it has one, and returns how many of its bytes remain. */
    private long length(int type) throws IOException {
        return switch (type) {
            case VARINT -> {
                varint();
                yield 0;
            }
            case FIXED_64 -> Long.BYTES;
            case LENGTH_PREFIXED -> varint();
            case FIXED_32 -> Integer.BYTES;
            default -> throw malformed();
        };
    }

    private long varint() throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            position++;
            value |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw malformed();
    }

    private String text(long length) throws IOException {
        require(length <= MAX_TEXT_BYTES);
        position += length;
        return new String(in.readNBytes((int) length), StandardCharsets.UTF_8);
    }

    private void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw malformed();
        }
    }

    private EncoderException malformed() {
        return Failures.damaged(graph, "invalid or incomplete ONNX data at byte " + position, null);
    }

    private Path locate(String name) {
        Path relative;
        try {
            relative = graph.getFileSystem().getPath(name).normalize();
        } catch (InvalidPathException e) {
            throw Failures.unsupported(graph, "the name of its weights file is invalid: " + e.getReason());
        }
        if (relative.getRoot() != null || relative.startsWith("..")) {
            throw Failures.unsupported(graph, "its weights file " + name + " is outside its folder");
        }
        Path file = graph.resolveSibling(relative);
        if (!Files.isRegularFile(file)) {
            throw new EncoderException(
                    file + " is missing: " + graph.getFileName() + " keeps its weights there",
                    "download that file too");
        }
        return file;
    }
}
