package org.parasift.io.internal.stream;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.parasift.io.internal.problem.Problem;

/*
 * The available gzip readers lose data or stall. GzipCompressorInputStream of Commons Compress 1.28.0 returns only when
 * the caller's buffer is full, and drops the buffer on an error:
 *
 * - On a pipe that has delivered a complete member, or a flushed part of one, it returns nothing until more arrives.
 * - Given a member of 1,000 bytes followed by zero padding or by a damaged member, it throws without returning a byte.
 * - It holds a member's file name in memory without a limit. A name of 80 MB exhausted a heap of 128 MB.
 *
 * The JDK's GZIPInputStream ends without an error if the header of the next member is damaged.
 */

/** Decompresses all members of a gzip stream (RFC 1952) as they arrive, and skips zeros between and after them. */
final class GzipMembers extends BulkFilter {
    private static final int MAGIC_1 = 0x1F;
    private static final int MAGIC_2 = 0x8B;
    private static final int DEFLATE = 8;
    private static final int HEADER_CRC = 2;
    private static final int EXTRA = 4;
    private static final int NAME = 8;
    private static final int COMMENT = 16;
    private static final int RESERVED = 0xE0;

    /** The number of boundaries that are kept, which covers what the readers buffer. */
    private static final int MAX_BOUNDARIES = 1 << 12;

    private final NavigableSet<Long> boundaries = new TreeSet<>(List.of(0L));
    private final Inflater inflater = new Inflater(true);
    private final CRC32 check = new CRC32();
    private final byte[] buffer = new byte[1 << 16];
    private int next;
    private int held;
    private long unpacked;

    /** The total for the completed members. */
    private long unpackedBefore;

    private boolean inMember;

    GzipMembers(InputStream in) {
        super(in);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        try {
            while (inMember || nextMember()) {
                int read = inflate(into, from, length);
                if (read > 0) {
                    check.update(into, from, read);
                    unpacked += read;
                    return read;
                }
                if (inflater.finished()) {
                    next = held - inflater.getRemaining();
                    inMember = false;
                    checkEnd();
                    unpackedBefore = unpacked;
                    boundaries.add(unpacked);
                    if (boundaries.size() > MAX_BOUNDARIES) {
                        boundaries.pollFirst();
                    }
                } else if (inflater.needsDictionary()) {
                    throw damage();
                } else if (fill()) {
                    inflater.setInput(buffer, 0, held);
                } else {
                    throw truncated();
                }
            }
            return -1;
        } catch (DataFormatException e) {
            DamagedException damage = damage();
            damage.initCause(e);
            throw damage;
        }
    }

    @Override
    public boolean hasMemberBoundary(long from, long to) {
        return !boundaries.subSet(from, true, to, true).isEmpty();
    }

    /** Returns the data before any damage first; the next call reports the damage. */
    private int inflate(byte[] into, int from, int length) throws DataFormatException {
        long before = inflater.getBytesWritten();
        try {
            return inflater.inflate(into, from, length);
        } catch (DataFormatException e) {
            int read = (int) (inflater.getBytesWritten() - before);
            if (read > 0) {
                return read;
            }
            throw e;
        }
    }

    /** Replaces the buffer's content with more input, and returns false at the end. */
    private boolean fill() throws IOException {
        next = 0;
        held = Math.max(0, in.read(buffer));
        return held > 0;
    }

    private int readPacked() throws IOException {
        return next < held || fill() ? buffer[next++] & 0xFF : -1;
    }

    private int needPacked() throws IOException {
        int b = readPacked();
        if (b < 0) {
            throw truncated();
        }
        check.update(b);
        return b;
    }

    /** Reads the header of the next member; false at the end. */
    private boolean nextMember() throws IOException {
        int first = readPacked();
        while (first == 0) {
            first = readPacked();
        }
        if (first < 0) {
            return false;
        }
        check.reset();
        check.update(first);
        if (first != MAGIC_1 || needPacked() != MAGIC_2 || needPacked() != DEFLATE) {
            throw damage();
        }
        int flags = needPacked();
        skipPacked(6); // time, level, system
        if ((flags & RESERVED) != 0) {
            throw damage();
        }
        if ((flags & EXTRA) != 0) {
            skipPacked(needPacked() | needPacked() << 8);
        }
        for (int text = (flags & NAME) / NAME + (flags & COMMENT) / COMMENT; text > 0; text--) {
            while (needPacked() != 0) {
                // A name or a comment, ended by zero.
            }
        }
        long sum = check.getValue() & 0xFFFF;
        if ((flags & HEADER_CRC) != 0 && sum != (needPacked() | needPacked() << 8)) {
            throw damage();
        }
        inflater.reset();
        inflater.setInput(buffer, next, held - next);
        check.reset();
        inMember = true;
        return true;
    }

    private void checkEnd() throws IOException {
        int crc = (int) check.getValue();
        boolean same = needInt() == crc;
        if (needInt() != (int) inflater.getBytesWritten() || !same) {
            throw damage();
        }
    }

    private int needInt() throws IOException {
        return needPacked() | needPacked() << 8 | needPacked() << 16 | needPacked() << 24;
    }

    private void skipPacked(int bytes) throws IOException {
        for (int i = 0; i < bytes; i++) {
            needPacked();
        }
    }

    private DamagedException damage() {
        return failure("damaged");
    }

    private DamagedException truncated() {
        return failure("truncated");
    }

    private DamagedException failure(String kind) {
        return new DamagedException(
                Problem.of(kind + " gzip").because("after " + unpacked + " decompressed bytes"), unpackedBefore);
    }

    @Override
    public int available() {
        return inMember && !inflater.needsInput() ? 1 : 0;
    }

    @Override
    public void close() throws IOException {
        inflater.end();
        in.close();
    }
}
