package org.parasift.io.internal.stream;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;
import org.apache.commons.compress.compressors.lzma.LZMACompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.apache.commons.compress.compressors.z.ZCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;
import org.apache.commons.io.input.BoundedInputStream;
import org.brotli.dec.BrotliInputStream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.XZInputStream;

/**
 * Decompresses files and HTTP bodies. The format is detected from the first bytes, except for Brotli, which requires
 * the suffix {@code .br}. A stream that expands too much is rejected.
 */
public final class Decompression {
    /** The default maximum decompression ratio. */
    public static final int USUAL_RATIO = 200;

    /** The ratio is not checked up to this decompressed size. */
    private static final long HARMLESS = 16L << 20;

    /** The memory limit for xz in kB: half the heap, but always enough for {@code xz -9}, which needs 65 MB. */
    private static final int XZ_MEMORY =
            Math.clamp(Runtime.getRuntime().maxMemory() / 2 / 1024, 100 << 10, Integer.MAX_VALUE);

    private static final int HEAD = 6;

    private static final int TEXT_HEAD = 256;

    private static final Pattern BZIP2_START = Pattern.compile("BZh[1-9]1");

    private static final List<String> SUFFIXES = List.of(".gz", ".zst", ".xz", ".br");

    private Decompression() {}

    /** Returns the error for data that decompresses to more than a limit, such as {@code 100 bytes}. */
    public static IOException bomb(String limit) {
        Phrase remedy =
                Phrase.clauses("; ", Phrase.of("possible decompression bomb"), Phrase.see(Setting.LARGEST_RATIO));
        return new ProblemException(
                Problem.of("decompresses to more than " + limit).withRemedy(remedy));
    }

    /** Removes the suffix of a supported compression format from a file name. */
    public static String withoutSuffix(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return SUFFIXES.stream()
                .filter(lower::endsWith)
                .findFirst()
                .map(suffix -> name.substring(0, name.length() - suffix.length()))
                .orElse(name);
    }

    /** Compression formats that are detected from the first bytes. */
    private enum Kind {
        GZIP,
        ZSTD,
        XZ,
        BZIP2,
        LZ4,
        LZMA,
        COMPRESS;

        static Optional<Kind> of(byte[] head) {
            return Arrays.stream(values()).filter(kind -> kind.begins(head)).findFirst();
        }

        private boolean begins(byte[] head) {
            return switch (this) {
                case GZIP -> GzipCompressorInputStream.matches(head, head.length);
                case ZSTD -> ZstdUtils.matches(head, head.length);
                case XZ -> XZCompressorInputStream.matches(head, head.length);
                // Commons Compress tests only for "BZh", with which a text may begin.
                case BZIP2 ->
                    BZIP2_START
                            .matcher(new String(head, StandardCharsets.ISO_8859_1))
                            .lookingAt();
                case LZ4 -> FramedLZ4CompressorInputStream.matches(head, head.length);
                case LZMA -> LZMACompressorInputStream.matches(head, head.length);
                case COMPRESS -> ZCompressorInputStream.matches(head, head.length);
            };
        }

        InputStream unpacked(InputStream in) throws IOException {
            return switch (this) {
                case GZIP -> new GzipMembers(in);
                case ZSTD -> Zstandard.decompress(in);
                case XZ -> new XZInputStream(in, XZ_MEMORY);
                case BZIP2 -> throw unsupported("bunzip2");
                case LZ4 -> throw unsupported("lz4 -d");
                case LZMA -> throw unsupported("unlzma");
                case COMPRESS -> throw unsupported("gunzip");
            };
        }

        private IOException unsupported(String program) {
            return new IOException(
                    "compressed with " + name().toLowerCase(Locale.ROOT) + "; decompress it with " + program);
        }
    }

    /** Returns whether these first bytes are those of a compression format. */
    public static boolean isCompressed(byte[] head) {
        return Kind.of(head).isPresent();
    }

    /** Decompresses a file, repeatedly if necessary. Throws {@link IOException} if its compression is unsupported. */
    public static InputStream open(InputStream raw, String name, int largestRatio) throws IOException {
        BoundedInputStream packed = counted(raw);
        LookAhead in = new LookAhead(new BufferedInputStream(packed, 1 << 16), HEAD, true);
        boolean unpacks = name.toLowerCase(Locale.ROOT).endsWith(".br");
        if (unpacks) {
            in = new LookAhead(new BrotliInputStream(in), HEAD, false);
        }
        for (Optional<Kind> kind = Kind.of(in.head()); kind.isPresent(); kind = Kind.of(in.head())) {
            in = new LookAhead(kind.get().unpacked(in), HEAD, false);
            unpacks = true;
        }
        return unpacks ? new RatioLimit(in, packed, largestRatio) : in;
    }

    /**
     * Decompresses an HTTP body. The bytes take precedence over {@code codings}, the {@code Content-Encoding} header,
     * which is often wrong in crawls. Throws {@link IOException} if the body is damaged.
     */
    public static InputStream openBody(byte[] body, String codings, int largestRatio) throws IOException {
        BoundedInputStream packed = counted(new ByteArrayInputStream(body));
        InputStream in = packed;
        String[] names = codings.toLowerCase(Locale.ROOT).split(",", -1);
        for (int i = names.length - 1; i >= 0; i--) {
            in = decoded(new LookAhead(in, TEXT_HEAD, false), names[i].strip());
        }
        return new RatioLimit(in, packed, largestRatio);
    }

    private static BoundedInputStream counted(InputStream in) throws IOException {
        return BoundedInputStream.builder().setInputStream(in).get();
    }

    private static InputStream decoded(LookAhead in, String coding) throws IOException {
        byte[] head = in.head();
        Optional<Kind> kind = Kind.of(head);
        if (kind.isPresent()) {
            return kind.get().unpacked(in);
        }
        if (coding.equals("br") && !isText(head)) {
            return new BrotliInputStream(in);
        }
        if (coding.equals("deflate") && !isText(head)) {
            // HTTP specifies the zlib format, but some servers send raw deflate data.
            boolean zlib =
                    head.length > 1 && (head[0] & 0x0F) == 8 && (((head[0] & 0xFF) << 8) + (head[1] & 0xFF)) % 31 == 0;
            return new InflaterInputStream(in, new Inflater(!zlib));
        }
        return in;
    }

    /** Compressed data never goes long without a control character. */
    private static boolean isText(byte[] head) {
        for (byte b : head) {
            if (b >= 0 && b < ' ' && b != '\n' && b != '\r' && b != '\t' && b != '\f') {
                return false;
            }
        }
        return true;
    }

    /** Enforces the ratio limit on a decompressed stream, and normalizes its errors. Every read after an error repeats it. */
    private static final class RatioLimit extends BulkFilter {
        private final BoundedInputStream packed;
        private final int largestRatio;
        private long unpacked;
        private @Nullable IOException failure;

        RatioLimit(InputStream in, BoundedInputStream packed, int largestRatio) {
            super(in);
            this.packed = packed;
            this.largestRatio = largestRatio;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (failure != null) {
                throw failure;
            }
            int read;
            try {
                read = in.read(into, from, length);
            } catch (IOException | IllegalStateException e) {
                failure = told(e);
                throw failure;
            }
            unpacked += Math.max(0, read);
            if (unpacked > HARMLESS && unpacked / largestRatio > packed.getCount()) {
                throw bomb(largestRatio + " times its size");
            }
            return read;
        }

        private IOException told(Exception trouble) {
            if (trouble instanceof DamagedException described) {
                return described;
            }
            if (Zstandard.isWindowTooLarge(trouble)) {
                return new IOException(
                        "unsupported zstd window over 128 MB (decompress the file with zstd -d --long=31)", trouble);
            }
            if (trouble instanceof MemoryLimitException xz) {
                Phrase remedy =
                        Phrase.clauses(", or ", Phrase.of("decompress the file with xz -d"), Phrase.LARGER_HEAP);
                String cause = "an xz dictionary of " + xz.getMemoryNeeded() / 1024 + " MB, more than half the heap";
                return new ProblemException(Problem.of(cause).withRemedy(remedy), trouble);
            }
            boolean truncated = trouble instanceof EOFException || Zstandard.isTruncation(trouble);
            String what = truncated ? "truncated" : "damaged";
            Problem problem = trouble instanceof DamagedException known
                    ? known.problem()
                    : Problem.of(what + " data")
                            .because("after " + unpacked + " decompressed bytes: " + trouble.getMessage());
            DamagedException damage = new DamagedException(problem, truncated ? unpacked : 0);
            damage.initCause(trouble);
            return damage;
        }
    }
}
