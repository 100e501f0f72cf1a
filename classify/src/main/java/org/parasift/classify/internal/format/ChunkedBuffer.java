package org.parasift.classify.internal.format;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** An in-memory output stream that never copies to grow, so a large model needs its size in memory only once. */
final class ChunkedBuffer extends OutputStream {
    private static final int MAX_CHUNK = 1 << 21;

    private final List<byte[]> full = new ArrayList<>();
    private byte[] current = new byte[256];
    private int used;

    @Override
    public void write(int b) {
        makeRoom();
        current[used++] = (byte) b;
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        for (int done = 0; done < length; ) {
            makeRoom();
            int count = Math.min(length - done, current.length - used);
            System.arraycopy(bytes, from + done, current, used, count);
            used += count;
            done += count;
        }
    }

    private void makeRoom() {
        if (used == current.length) {
            full.add(current);
            current = new byte[Math.min(MAX_CHUNK, 2 * used)];
            used = 0;
        }
    }

    int size() {
        return Math.toIntExact(full.stream().mapToLong(chunk -> chunk.length).sum() + used);
    }

    void writeTo(OutputStream out) throws IOException {
        for (byte[] chunk : full) {
            out.write(chunk);
        }
        out.write(current, 0, used);
    }
}
