package org.parasift.io.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.parasift.io.internal.stream.Decompression;

/** The gzip reader returns everything that the JDK reads and reports all corruption. */
class GzipFuzzTest {
    @FuzzTest
    void decompress(byte[] input) throws IOException {
        byte[] bytes = new byte[input.length + 3];
        bytes[0] = 0x1F;
        bytes[1] = (byte) 0x8B;
        bytes[2] = 8;
        System.arraycopy(input, 0, bytes, 3, input.length);
        Content whole = read(new ByteArrayInputStream(bytes));
        Content pieces = read(Pieces.of(bytes, 1 + input.length % 7));
        if (!whole.equals(pieces)) {
            throw new AssertionError("at once: " + whole + ", in pieces: " + pieces);
        }
        if (whole.failed) {
            return;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            byte[] expected = in.readAllBytes();
            byte[] found = whole.bytes.toByteArray();
            // Java's reader passes over damage behind the first member.
            if (found.length < expected.length || !Arrays.equals(expected, Arrays.copyOf(found, expected.length))) {
                throw new AssertionError("not what GZIPInputStream reads: " + whole);
            }
        } catch (ZipException | EOFException e) {
            throw new AssertionError("damage passed for whole: " + whole, e);
        }
    }

    private static final class Content {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        boolean failed;

        @Override
        public boolean equals(Object other) {
            return other instanceof Content content
                    && Arrays.equals(bytes.toByteArray(), content.bytes.toByteArray())
                    && failed == content.failed;
        }

        @Override
        public int hashCode() {
            return bytes.size();
        }

        @Override
        public String toString() {
            return bytes.size() + (failed ? " bytes, then an error" : " bytes");
        }
    }

    private static Content read(InputStream raw) {
        Content content = new Content();
        try (InputStream in = Decompression.open(raw, "x", Decompression.USUAL_RATIO)) {
            in.transferTo(content.bytes);
        } catch (IOException e) {
            content.failed = true;
        }
        return content;
    }
}
