package org.parasift.io.internal.read;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BoundedInputStream;
import org.jspecify.annotations.Nullable;
import org.netpreserve.jwarc.MessageHeaders;
import org.netpreserve.jwarc.WarcParser;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.BulkFilter;
import org.parasift.io.internal.stream.DamagedException;
import org.parasift.io.internal.stream.IoMessages;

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
    private static final Problem NO_RECORD = Problem.of("no valid record header");
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    /** Ends a file that was copied as text on Windows. */
    private static final int CONTROL_Z = 0x1A;

    /** The start of the URLs that crawlers write to ARC files. */
    private static final Pattern SCHEME = Pattern.compile("(?i)(https?|ftp|filedesc)://|dns:");

    /** The IP address and the date in an ARC header. */
    private static final Pattern AFTER_URL = Pattern.compile(" \\d{1,3}(\\.\\d{1,3}){3} \\d{8,14} ");

    private final InputStream source;
    private final BoundedInputStream in;
    private final long largest;
    private final byte[] chunk = new byte[512];
    private boolean damaged;

    /** Damage that was found after an intact record and is reported next, or an empty string. */
    private @Nullable Problem pending;

    /** A record's header and block, which must not be modified. A record with a problem is unusable. */
    @SuppressWarnings("ArrayRecordComponent") // entries are not compared
    record Entry(MessageHeaders header, byte[] block, Optional<Problem> problem) {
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
        this.source = in;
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
        if (pending != null) {
            return end(NO_HEADER, pending.endingFile());
        }
        MessageHeaders header = NO_HEADER;
        try {
            skipPadding();
            if (peek() < 0) {
                return null;
            }
            long start = in.getCount();
            WarcParser parser = readHeader();
            if (!parser.isFinished()) {
                return end(
                        parser.headers(),
                        NO_RECORD.withDetail(" at byte " + start).endingFile());
            }
            boolean isArc = parser.version().getProtocol().equals("ARC");
            header = isArc ? withUtf8Address(parser.headers()) : parser.headers();
            return entry(header, isArc, start);
        } catch (DamagedException e) {
            return end(header, IoMessages.problemOf(e).endingFile());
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

    /** Reads a header. The parser is not finished if the header is malformed. */
    private WarcParser readHeader() throws IOException {
        if (!isAtVersionOrEnd()) {
            String line = peekLine();
            in.skipNBytes(line.length());
            return parseArcHeader(line);
        }
        WarcParser parser = newParser();
        while (!parser.isFinished()) {
            in.mark(chunk.length);
            int read = in.read(chunk);
            if (read < 0 || parser.isError() || parser.position() > MAX_HEADER) {
                break;
            }
            ByteBuffer bytes = ByteBuffer.wrap(chunk, 0, read);
            parser.parse(bytes);
            in.reset();
            in.skipNBytes(bytes.position());
        }
        return parser;
    }

    /** jwarc decodes the URL of an ARC record as Latin-1. */
    private static MessageHeaders withUtf8Address(MessageHeaders header) {
        byte[] address = header.first("WARC-Target-URI").orElse("").getBytes(StandardCharsets.ISO_8859_1);
        return MessageHeaders.of(
                "WARC-Type", header.first("WARC-Type").orElse(""),
                "WARC-Target-URI", new String(address, StandardCharsets.UTF_8),
                "Content-Length", header.first("Content-Length").orElse(""));
    }

    private Entry entry(MessageHeaders header, boolean isArc, long start) throws IOException {
        String promised = header.first("Content-Length").orElse("");
        if (!promised.matches("\\d{1,18}")) {
            return end(
                    header,
                    Problem.of("no length").because("found '" + promised + "'").endingFile());
        }
        long length = Long.parseLong(promised);
        boolean oversized = length > largest;
        // The first bytes of an oversized block show whether it is a page.
        byte[] block = in.readNBytes((int) (oversized ? Math.min(length, BUFFER) : length));
        long found = block.length + IOUtils.skip(in, length - block.length);
        if (found < length) {
            return end(header, Problem.of("cut off").because(found + " of " + length + " promised bytes"));
        }
        if (!isAtRecordEnd(isArc, start, block)) {
            Problem problem = Problem.of("a wrong length or a damaged next record")
                    .because("no record begins after the " + length + " promised bytes");
            return end(header, problem.endingFile());
        }
        return new Entry(header, block, oversized ? Optional.of(RecordOptions.tooLarge(largest)) : Optional.empty());
    }

    /**
     * Returns whether the framing confirms the end of a block: after any padding, the file ends, another record begins, or a
     * gzip member ends and the record began with one. A blank line is no evidence, because pages have them too. Reading on
     * also verifies the checksum of a member that ends here.
     */
    private boolean isAtRecordEnd(boolean isArc, long start, byte[] block) throws IOException {
        long end = in.getCount();
        long stray = Long.MAX_VALUE; // the first byte that belongs to no record
        boolean fillsMembers = false;
        try {
            boolean beginsLine = skipPadding() > 0 || block.length == 0 || block[block.length - 1] == '\n';
            if (isAtVersionOrEnd() || (isArc && isAtArcHeader(beginsLine))) {
                return true;
            }
            stray = in.getCount();
            fillsMembers = source instanceof BulkFilter filter
                    && filter.hasMemberBoundary(start, start)
                    && filter.hasMemberBoundary(end, stray);
            pending = NO_RECORD.withDetail(" at byte " + stray);
            // A damaged member may decompress to anything, and only its checksum further on shows that.
            IOUtils.skip(in, MAX_HEADER);
            return fillsMembers;
        } catch (DamagedException e) {
            if (e.intact() < end) {
                throw e;
            }
            pending = IoMessages.problemOf(e);
            return fillsMembers || e.intact() <= stray;
        }
    }

    private Entry end(MessageHeaders header, Problem problem) {
        damaged = true;
        return new Entry(header, new byte[0], Optional.of(problem));
    }

    /** Skips the padding between records, and counts its line ends. */
    private int skipPadding() throws IOException {
        int lines = 0;
        do {
            for (int b = peek(); b == '\n' || b == '\r' || b == ' ' || b == 0 || b == CONTROL_Z; b = peek()) {
                lines += in.read() == '\n' ? 1 : 0;
            }
        } while (skipByteOrderMark());
        return lines;
    }

    /** Concatenated files may have one each. */
    private boolean skipByteOrderMark() throws IOException {
        in.mark(BYTE_ORDER_MARK.length);
        for (byte b : BYTE_ORDER_MARK) {
            if (in.read() != Byte.toUnsignedInt(b)) {
                in.reset();
                return false;
            }
        }
        return true;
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

    /** Returns whether the next line is an ARC header, as far as the file goes. It waits for no input beyond that line. */
    private boolean isAtArcHeader(boolean beginsLine) throws IOException {
        String line = peekLine();
        boolean hasScheme = SCHEME.matcher(line).lookingAt();
        if (!beginsLine) {
            // After a length that is 3 too large, jwarc would accept the URL tp://example.org/.
            return hasScheme && parse(line).isFinished();
        }
        boolean isCutOff = !line.endsWith("\n") && line.length() < MAX_HEADER;
        return (hasScheme && isCutOff) || parseArcHeader(line).isFinished();
    }

    /** Returns the next line with its terminator, as ISO 8859-1, without consuming it. */
    private String peekLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        in.mark(MAX_HEADER);
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n' || line.size() == MAX_HEADER) {
                break;
            }
        }
        in.reset();
        return line.toString(StandardCharsets.ISO_8859_1);
    }

    /** Old crawlers left spaces in URLs, which jwarc 0.37.0 rejects. They become {@code %20}. */
    private static WarcParser parseArcHeader(String line) {
        WarcParser parser = parse(line);
        Matcher rest = AFTER_URL.matcher(line);
        if (parser.isFinished() || !SCHEME.matcher(line).lookingAt() || !rest.find()) {
            return parser;
        }
        return parse(line.substring(0, rest.start()).replace(" ", "%20") + line.substring(rest.start()));
    }

    private static WarcParser parse(String line) {
        WarcParser parser = newParser();
        parser.parse(ByteBuffer.wrap(line.getBytes(StandardCharsets.ISO_8859_1)));
        return parser;
    }
}
