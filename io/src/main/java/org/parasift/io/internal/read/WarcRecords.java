package org.parasift.io.internal.read;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BoundedInputStream;
import org.jspecify.annotations.Nullable;
import org.netpreserve.jwarc.MessageHeaders;
import org.netpreserve.jwarc.WarcParser;
import org.parasift.io.internal.data.DamagedException;
import org.parasift.io.internal.data.IoMessages;
import org.parasift.io.internal.data.RecordOptions;

/*
 * This class uses jwarc's WarcParser instead of its WarcReader. In jwarc 0.37.0, WarcReader returns four records for a
 * file of two that ends with bare line feeds. It also returns a block before it has checked what follows, so a page
 * with a wrong length would be read in part, and it does not limit the size of a header.
 */

/** Reads the records of a WARC or ARC file in order. Damage to the file's structure ends it. Not thread-safe. */
final class WarcRecords {
    private static final byte[] VERSION = "WARC/".getBytes(StandardCharsets.US_ASCII);
    private static final MessageHeaders NO_HEADER = MessageHeaders.of();
    private static final int BUFFER = 1 << 16;
    private static final int MAX_HEADER = 1 << 20;
    private static final String NO_RECORD = "no valid record header at byte ";

    private final BoundedInputStream in;
    private final long largest;
    private final byte[] chunk = new byte[512];
    private boolean damaged;

    /** Damage that was found after an intact record and is reported next, or an empty string. */
    private String pending = "";

    /** A record's header and block, which must not be modified. {@code wrong} is empty unless the record is unusable. */
    @SuppressWarnings("ArrayRecordComponent") // entries are not compared
    record Entry(MessageHeaders header, byte[] block, String wrong) {
        /** Returns the first header field with this case-insensitive name, or an empty string. */
        String field(String name) {
            return header.first(name).orElse("");
        }

        /** Returns whether the crawler cut off the block. */
        boolean isTruncated() {
            return !field("WARC-Truncated").isEmpty();
        }

        /** Returns the approximate size of the header in chars plus that of the block in bytes. */
        long size() {
            return block.length + (long) header.toString().length();
        }
    }

    /** Creates a reader that skips blocks of more than {@code largest} bytes. */
    WarcRecords(InputStream in, long largest) throws IOException {
        this.in = BoundedInputStream.builder()
                .setInputStream(new BufferedInputStream(withoutReadAhead(in), BUFFER))
                .get();
        this.largest = Math.min(largest, Integer.MAX_VALUE - 8);
    }

    /** Hides what is available, or a buffered read would go on to later damage and fail an intact record. */
    private static InputStream withoutReadAhead(InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public int available() {
                return 0;
            }
        };
    }

    /** Returns the next record or error, or null at the end. */
    @Nullable
    Entry next() throws IOException {
        if (damaged) {
            return null;
        }
        if (!pending.isEmpty()) {
            return end(NO_HEADER, pending + IoMessages.REST_UNREAD);
        }
        MessageHeaders header = NO_HEADER;
        try {
            skipPadding();
            if (peek() < 0) {
                return null;
            }
            long start = in.getCount();
            WarcParser parser = newParser();
            if (!parseHeader(parser)) {
                return end(parser.headers(), NO_RECORD + start + IoMessages.REST_UNREAD);
            }
            boolean isArc = parser.version().getProtocol().equals("ARC");
            header = isArc ? withUtf8Address(parser.headers()) : parser.headers();
            return entry(header, isArc);
        } catch (DamagedException e) {
            return end(header, e.getMessage() + IoMessages.REST_UNREAD);
        }
    }

    /** Returns whether the last entry was an error that damaged the file. */
    boolean isDamaged() {
        return damaged;
    }

    private static WarcParser newParser() {
        WarcParser parser = new WarcParser();
        parser.setLenient(true); // accepts bare line feeds, and control characters in values
        return parser;
    }

    private boolean parseHeader(WarcParser parser) throws IOException {
        while (!parser.isFinished()) {
            in.mark(chunk.length);
            int read = in.read(chunk);
            if (read < 0 || parser.isError() || parser.position() > MAX_HEADER) {
                return false;
            }
            ByteBuffer bytes = ByteBuffer.wrap(chunk, 0, read);
            parser.parse(bytes);
            in.reset();
            in.skipNBytes(bytes.position());
        }
        return true;
    }

    /** jwarc decodes the URL of an ARC record as Latin-1. */
    private static MessageHeaders withUtf8Address(MessageHeaders header) {
        byte[] address = header.first("WARC-Target-URI").orElse("").getBytes(StandardCharsets.ISO_8859_1);
        return MessageHeaders.of(
                "WARC-Type", header.first("WARC-Type").orElse(""),
                "WARC-Target-URI", new String(address, StandardCharsets.UTF_8),
                "Content-Length", header.first("Content-Length").orElse(""));
    }

    private Entry entry(MessageHeaders header, boolean isArc) throws IOException {
        String promised = header.first("Content-Length").orElse("");
        if (!promised.matches("\\d{1,18}")) {
            return end(header, "no length (found '" + promised + "')" + IoMessages.REST_UNREAD);
        }
        long length = Long.parseLong(promised);
        boolean oversized = length > largest;
        // The first bytes of an oversized block show whether it is a page.
        byte[] block = in.readNBytes((int) (oversized ? Math.min(length, BUFFER) : length));
        long found = block.length + IOUtils.skip(in, length - block.length);
        if (found < length) {
            return end(header, "cut off (" + found + " of " + length + " promised bytes)");
        }
        if (!isAtRecordEnd(isArc, block)) {
            String cause = "a wrong length or a damaged next record (no record begins after the " + length
                    + " promised bytes)";
            return end(header, cause + IoMessages.REST_UNREAD);
        }
        return new Entry(header, block, oversized ? RecordOptions.tooLarge(largest) : "");
    }

    /**
     * Returns whether the framing confirms the end of a block: after any padding, the file or a gzip member ends, or another
     * record begins. A blank line is no evidence, because pages have them too. Reading on also verifies the checksum of a
     * member that ends here.
     */
    private boolean isAtRecordEnd(boolean isArc, byte[] block) throws IOException {
        long end = in.getCount();
        long stray = Long.MAX_VALUE; // the first byte that belongs to no record
        try {
            boolean beginsLine = skipPadding() > 0 || block.length == 0 || block[block.length - 1] == '\n';
            // Only the line break shows where the URL of an ARC header begins.
            if (isAtVersionOrEnd() || (isArc && beginsLine && isAtArcHeader())) {
                return true;
            }
            stray = in.getCount();
            // A damaged member may decompress to anything, and only its checksum further on shows that.
            IOUtils.skip(in, MAX_HEADER);
            return false;
        } catch (DamagedException e) {
            if (e.intact() < end) {
                throw e;
            }
            pending = String.valueOf(e.getMessage());
            return e.intact() <= stray;
        }
    }

    private Entry end(MessageHeaders header, String reason) {
        damaged = true;
        return new Entry(header, new byte[0], reason);
    }

    /** Skips the padding between records, and counts its line ends. */
    private int skipPadding() throws IOException {
        int lines = 0;
        for (int b = peek(); b == '\n' || b == '\r' || b == ' ' || b == 0; b = peek()) {
            lines += in.read() == '\n' ? 1 : 0;
        }
        return lines;
    }

    /** Returns the next byte without consuming it, or -1 at the end. */
    private int peek() throws IOException {
        in.mark(1);
        int next = in.read();
        in.reset();
        return next;
    }

    /** Returns whether a WARC header follows, as far as the file goes. */
    private boolean isAtVersionOrEnd() throws IOException {
        in.mark(VERSION.length);
        byte[] next = in.readNBytes(VERSION.length);
        in.reset();
        return Arrays.equals(next, Arrays.copyOf(VERSION, next.length));
    }

    /** Returns whether the next line is an ARC header. It waits for no input beyond that line. */
    private boolean isAtArcHeader() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        in.mark(MAX_HEADER);
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n' || line.size() == MAX_HEADER) {
                break;
            }
        }
        in.reset();
        WarcParser parser = newParser();
        parser.parse(ByteBuffer.wrap(line.toByteArray()));
        return parser.isFinished();
    }
}
