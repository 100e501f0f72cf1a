package org.parasift.io.internal.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.parasift.testing.ZstdAssumption.assumeZstd;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

class DecompressionTest {
    private static final byte[] PAGE =
            "<p>The envoys met in Muscat on Tuesday.</p>\n".repeat(20).getBytes(StandardCharsets.UTF_8);

    /** Members of random sizes, some empty, that arrive in random pieces; {@code available()} is 0 as on a slow pipe. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void allMembersOfAGzipStreamAreReadHoweverTheyArrive(long seed) throws IOException {
        Random random = new Random(seed);
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        for (int member = 0; member < 40; member++) {
            byte[] part = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(20_000)];
            for (int i = 0; i < part.length; i++) {
                part[i] = (byte) ('a' + random.nextInt(8));
            }
            plain.writeBytes(part);
            packed.writeBytes(gzip(part));
            packed.writeBytes(new byte[random.nextInt(3) == 0 ? random.nextInt(600) : 0]);
        }
        InputStream slow = new ByteArrayInputStream(packed.toByteArray()) {
            @Override
            public synchronized int read(byte[] into, int from, int length) {
                return super.read(into, from, Math.min(length, 1 + random.nextInt(5_000)));
            }

            @Override
            public synchronized int available() {
                return 0;
            }
        };
        assertThat(read(slow, "x.txt")).isEqualTo(plain.toByteArray());
    }

    @Test
    void everyCompressionIsRecognisedByItsContent() throws IOException {
        for (byte[] packed : new byte[][] {gzip(PAGE), zstd(PAGE), xz(PAGE), gzip(gzip(PAGE)), gzip(xz(PAGE)), PAGE}) {
            assertThat(read(packed, "page")).isEqualTo(PAGE);
            assertThat(read(packed, "page.gz")).isEqualTo(PAGE);
        }
        assertThat(read(concat(zstd(PAGE), zstd(PAGE)), "p")).isEqualTo(concat(PAGE, PAGE));
        assertThat(read(concat(xz(PAGE), xz(PAGE)), "p")).isEqualTo(concat(PAGE, PAGE));
        assertThat(read(brotli(PAGE), "page.html.br")).isEqualTo(PAGE);
        assertThat(read(new byte[0], "empty.gz")).isEmpty();
        assertThatThrownBy(() -> read("BZh91AY&SY...".getBytes(StandardCharsets.US_ASCII), "x.bz2"))
                .hasMessage("compressed with bzip2; decompress it with bunzip2");
        assertThatThrownBy(() -> read(new byte[] {']', 0, 0, 4, 0}, "x.lzma"))
                .hasMessage("compressed with lzma; decompress it with unlzma");
        assertThat(read("BZh is a sound".getBytes(StandardCharsets.US_ASCII), "x"))
                .hasSize(14);
    }

    /** Wherever a stream is cut or a byte is wrong, it never just ends. */
    @Test
    void damageNeverEndsAStreamInSilence() throws IOException {
        Random random = new Random(7);
        byte[] last = gzip("The last member.".getBytes(StandardCharsets.UTF_8));
        for (byte[] packed : new byte[][] {gzip(PAGE), zstd(PAGE), xz(PAGE)}) {
            for (int cut = 7; cut < packed.length; cut++) {
                byte[] head = Arrays.copyOf(packed, cut);
                assertThatThrownBy(() -> read(head, "x")).isInstanceOf(IOException.class);
            }
        }
        byte[] packed = concat(gzip(PAGE), last);
        byte[] whole = read(packed, "x");
        for (int i = 0; i < 500; i++) {
            byte[] wrong = packed.clone();
            wrong[random.nextInt(wrong.length - 2) + 2] ^= (byte) (1 << random.nextInt(8));
            try {
                assertThat(read(wrong, "x")).isEqualTo(whole); // the time of a file, for one, does not matter
            } catch (IOException e) {
                assertThat(e).hasMessageMatching("(damaged|truncated) .*");
            }
        }
    }

    /** What stands before the damage is read, and as much of it in whatever pieces the bytes arrive. */
    @Test
    void damageCostsNothingBeforeIt() throws IOException {
        Random random = new Random(11);
        byte[] plain = new byte[3_000];
        for (int i = 0; i < plain.length; i++) {
            plain[i] = (byte) ('a' + random.nextInt(20));
        }
        for (int i = 0; i < 200; i++) {
            byte[] wrong = gzip(plain);
            int at = 12 + random.nextInt(wrong.length - 20);
            wrong[at] ^= (byte) (1 << random.nextInt(8));
            String whole = untilDamage(new ByteArrayInputStream(wrong), 5_000);
            String pieces = untilDamage(
                    new ByteArrayInputStream(wrong) {
                        @Override
                        public synchronized int read(byte[] into, int from, int length) {
                            return super.read(into, from, Math.min(length, 1 + random.nextInt(9)));
                        }
                    },
                    7);
            assertThat(whole).as("damage at byte %d", at).isEqualTo(pieces);
        }
    }

    private static String untilDamage(InputStream raw, int size) throws IOException {
        StringBuilder text = new StringBuilder();
        try (InputStream in = Decompression.open(raw, "x", 200)) {
            byte[] buffer = new byte[size];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                text.append(new String(buffer, 0, read, StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            text.append(e.getMessage());
        }
        return text.toString();
    }

    /** As RFC 1952 has them; no usual program writes more than the name. */
    @Test
    void everyFieldOfAGzipHeaderIsPassedAndItsSumChecked() throws IOException {
        byte[] plain = gzip(PAGE);
        byte[] fields = "\4\0ab\0\0name\0comment\0".getBytes(StandardCharsets.ISO_8859_1);
        byte[] header = concat(Arrays.copyOf(plain, 10), fields);
        header[3] = 2 + 4 + 8 + 16;
        CRC32 sum = new CRC32();
        sum.update(header);
        byte[] low = {(byte) sum.getValue(), (byte) (sum.getValue() >> 8)};
        byte[] rest = Arrays.copyOfRange(plain, 10, plain.length);
        assertThat(read(concat(header, concat(low, rest)), "x")).isEqualTo(PAGE);
        low[0]++;
        assertThatThrownBy(() -> read(concat(header, concat(low, rest)), "x")).hasMessageStartingWith("damaged gzip");
    }

    @Test
    void aDamagedMemberEndsTheStreamAfterTheIntactOnes() throws IOException {
        byte[] damaged = gzip(PAGE);
        damaged[2] = 0;
        byte[] packed = concat(gzip(PAGE), damaged, gzip(PAGE));
        try (InputStream in = Decompression.open(new ByteArrayInputStream(packed), "x", 200)) {
            assertThat(in.readNBytes(PAGE.length)).isEqualTo(PAGE);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(in::read).hasMessage("damaged gzip (after " + PAGE.length + " decompressed bytes)");
            }
        }
    }

    @Test
    void aTruncatedLaterFrameAndTrailingGarbageAreErrors() throws IOException {
        for (byte[] packed : new byte[][] {gzip(PAGE), zstd(PAGE), xz(PAGE)}) {
            for (int cut = 1; cut < packed.length; cut++) {
                byte[] truncated = concat(packed, Arrays.copyOf(packed, cut));
                assertThatThrownBy(() -> read(truncated, "x")).hasMessageMatching("(damaged|truncated) .*");
            }
            assertThatThrownBy(() -> read(concat(packed, PAGE), "x")).hasMessageStartingWith("damaged ");
        }
    }

    @Test
    void whatHasArrivedIsReadWithoutWaitingForMore() throws IOException {
        InputStream stalled = new BulkInput() {
            @Override
            public int read(byte[] into, int from, int length) {
                throw new AssertionError("this read would block");
            }
        };
        ByteArrayOutputStream flushed = new ByteArrayOutputStream();
        try (OutputStream open = new GZIPOutputStream(flushed, true)) {
            open.write(PAGE);
            open.flush();
            for (byte[] packed : new byte[][] {gzip(PAGE), flushed.toByteArray(), zstd(PAGE)}) {
                InputStream pipe = new SequenceInputStream(new ByteArrayInputStream(packed), stalled);
                try (InputStream in = Decompression.open(pipe, "x", 200)) {
                    byte[] buffer = new byte[10 * PAGE.length];
                    int read = 0;
                    while (read < PAGE.length) {
                        read += in.read(buffer, read, buffer.length - read);
                    }
                    assertThat(buffer).startsWith(PAGE);
                }
            }
        }
    }

    @Test
    void aZstdWindowOverTheMemoryLimitIsRefused() throws IOException {
        byte[] packed = zstd(PAGE);
        packed[5] = (byte) ((27 - 10) << 3); // the window descriptor (RFC 8878, section 3.1.1.1.2)
        assertThat(read(packed, "x")).isEqualTo(PAGE);
        packed[5] = (byte) ((28 - 10) << 3);
        assertThatThrownBy(() -> read(packed, "x"))
                .hasMessage("unsupported zstd window over 128 MB (decompress the file with zstd -d --long=31)");
    }

    @Test
    void anXzDictionaryMayFillHalfTheHeap() throws IOException {
        assumeTrue(Runtime.getRuntime().maxMemory() > 512 << 20);
        assertThat(read(xzWithDictionary(27), "x")).isEqualTo(PAGE);
    }

    @Test
    void aLargerXzDictionaryIsRefusedWithItsSize() {
        assumeTrue(Runtime.getRuntime().maxMemory() <= 2L << 30);
        assertThatThrownBy(() -> read(xzWithDictionary(30), "x"))
                .hasMessageStartingWith("an xz dictionary of 1024 MB, more than half the heap");
    }

    /** Declares a dictionary in the block header, which spares the encoder's memory. */
    private static byte[] xzWithDictionary(int log2) throws IOException {
        byte[] packed = xz(PAGE);
        packed[16] = (byte) ((log2 - 12) * 2);
        CRC32 sum = new CRC32();
        sum.update(packed, 12, 8);
        ByteBuffer.wrap(packed).order(ByteOrder.LITTLE_ENDIAN).putInt(20, (int) sum.getValue());
        return packed;
    }

    @Test
    void bodiesAreUnpackedAsTheirBytesSay() throws IOException {
        assertThat(body(PAGE, "gzip")).isEqualTo(PAGE);
        assertThat(body(PAGE, "br")).isEqualTo(PAGE);
        assertThat(body(PAGE, "deflate")).isEqualTo(PAGE);
        assertThat(body(PAGE, "UTF-8")).isEqualTo(PAGE);
        assertThat(body(gzip(PAGE), "")).isEqualTo(PAGE);
        assertThat(body(gzip(PAGE), "x-gzip")).isEqualTo(PAGE);
        assertThat(body(deflate(PAGE, false), "deflate")).isEqualTo(PAGE);
        assertThat(body(deflate(PAGE, true), "Deflate")).isEqualTo(PAGE);
        assertThat(body(brotli(PAGE), "br")).isEqualTo(PAGE);
        assertThat(body(zstd(PAGE), "zstd")).isEqualTo(PAGE);
        assertThat(body(gzip(brotli(PAGE)), "br, gzip")).isEqualTo(PAGE);
        for (boolean bare : new boolean[] {false, true}) {
            byte[] packed = deflate(PAGE, bare);
            assertThatThrownBy(() -> body(Arrays.copyOf(packed, packed.length / 2), "deflate"))
                    .hasMessageContaining("truncated");
        }
    }

    @Test
    void bombsAreRefused() throws IOException {
        byte[] zeros = new byte[20 << 20];
        for (byte[] bomb : new byte[][] {gzip(zeros), zstd(zeros), xz(zeros)}) {
            assertThatThrownBy(() -> read(bomb, "x"))
                    .hasMessage(
                            "decompresses to more than 200 times its size (possible decompression bomb; see --largest-ratio)");
        }
    }

    private static byte[] read(byte[] bytes, String name) throws IOException {
        return read(new ByteArrayInputStream(bytes), name);
    }

    private static byte[] read(InputStream raw, String name) throws IOException {
        try (InputStream in = Decompression.open(raw, name, Decompression.USUAL_RATIO)) {
            return in.readAllBytes();
        }
    }

    private static byte[] body(byte[] bytes, String codings) throws IOException {
        return Decompression.openBody(bytes, codings, Decompression.USUAL_RATIO).readAllBytes();
    }

    /** Makes a stream that compresses what it is given. */
    private interface Packing {
        OutputStream into(OutputStream out) throws IOException;
    }

    private static byte[] packed(byte[] bytes, Packing packing) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = packing.into(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        return packed(bytes, GZIPOutputStream::new);
    }

    private static byte[] zstd(byte[] bytes) throws IOException {
        assumeZstd();
        return packed(bytes, Zstandard::compress);
    }

    private static byte[] xz(byte[] bytes) throws IOException {
        return packed(bytes, out -> new XZOutputStream(out, new LZMA2Options(1)));
    }

    private static byte[] deflate(byte[] bytes, boolean bare) throws IOException {
        return packed(bytes, out -> new DeflaterOutputStream(out, new Deflater(6, bare)));
    }

    /** A Brotli stream of one block that is stored as it is (RFC 7932, section 9). */
    private static byte[] brotli(byte[] bytes) {
        int header = (1 << 20) + ((bytes.length - 1) << 4);
        return concat(new byte[] {(byte) header, (byte) (header >> 8), (byte) (header >> 16)}, bytes, new byte[] {3});
    }

    private static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
