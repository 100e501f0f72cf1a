package org.parasift.cli.common;

import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.parasift.classify.internal.file.DirectOutput;

/**
 * Wraps standard output or standard error. On a terminal, control characters other than colour codes are shown as symbols
 * ({@code ⎋}), so that input text cannot retitle or clear it or hide output. A closed pipe gives the same error in every locale.
 */
final class StandardStream extends DirectOutput {
    private static final int ESCAPE = 0x1B;
    private static final int DELETE = 0x7F;

    /** Matches colour and weight codes other than 8, which hides text. */
    private static final String COLOUR = "\\[([0-7]|[2-4][0-9])?(;([0-7]|[2-4][0-9]))*m";

    private static final int LONGEST_COLOUR = 16;

    private final boolean terminal;
    private final boolean returns;
    private final Path descriptor;

    /** @param descriptor a link that names what the stream writes to */
    StandardStream(OutputStream stream, boolean terminal, boolean returns, Path descriptor) {
        super(stream, descriptor);
        this.terminal = terminal;
        this.returns = returns;
        this.descriptor = descriptor;
    }

    /** Opens standard output directly, because {@link System#out} would hide a closed pipe. */
    static StandardStream output(boolean terminal) {
        return new StandardStream(new FileOutputStream(FileDescriptor.out), terminal, false, Path.of("/dev/fd/1"));
    }

    /** Opens standard error, where a carriage return may rewrite a line. */
    static StandardStream error(boolean terminal) {
        return new StandardStream(new FileOutputStream(FileDescriptor.err), terminal, true, Path.of("/dev/fd/2"));
    }

    /** Escapes UTF-8 bytes for a terminal. */
    static byte[] shown(byte[] bytes, int from, int length, boolean returns) {
        ByteArrayOutputStream shown = new ByteArrayOutputStream(length);
        int end = from + length;
        for (int i = from; i < end; i++) {
            int c = bytes[i] & 0xFF;
            int next = i + 1 < end ? bytes[i + 1] & 0xFF : 0;
            if (c == ESCAPE && colour(bytes, i + 1, end) > 0) {
                int behind = i + 1 + colour(bytes, i + 1, end);
                shown.write(bytes, i, behind - i);
                i = behind - 1;
            } else if (c == 0xC2 && next >= 0x80 && next < 0xA0) {
                shown.writeBytes("\uFFFD".getBytes(StandardCharsets.UTF_8));
                i++;
            } else if (c == DELETE || (c < ' ' && !isLayout(c, next, returns))) {
                shown.writeBytes(String.valueOf(symbol(c)).getBytes(StandardCharsets.UTF_8));
            } else {
                shown.write(c);
            }
        }
        return shown.toByteArray();
    }

    /** The usual symbol for escape ends in the byte 0x9B, which starts a control sequence on a terminal without UTF-8. */
    private static char symbol(int control) {
        return switch (control) {
            case ESCAPE -> '\u238B';
            case DELETE -> '\u2421';
            default -> (char) ('\u2400' + control);
        };
    }

    private static boolean isLayout(int c, int next, boolean returns) {
        return c == '\n' || c == '\t' || (c == '\r' && (returns || next == '\n'));
    }

    /** Returns the length of a colour sequence without its escape character, or 0 if there is none. */
    private static int colour(byte[] bytes, int from, int end) {
        for (int i = from; i < end && i < from + LONGEST_COLOUR; i++) {
            if (bytes[i] == 'm') {
                String sequence = new String(bytes, from, i + 1 - from, StandardCharsets.ISO_8859_1);
                return sequence.matches(COLOUR) ? sequence.length() : 0;
            }
        }
        return 0;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            if (terminal) {
                out.write(shown(bytes, from, length, returns));
            } else {
                out.write(bytes, from, length);
            }
        } catch (IOException e) {
            throw isPipe() ? new IOException("Broken pipe", e) : e;
        }
    }

    /** Asks the system where possible, because error messages are localized. */
    private boolean isPipe() throws IOException {
        return Files.isSymbolicLink(descriptor)
                && Files.readSymbolicLink(descriptor).toString().startsWith("pipe:");
    }
}
