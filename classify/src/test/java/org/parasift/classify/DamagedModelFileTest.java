package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.SelfChecks;

/** Truncated, corrupted or inconsistent files are rejected with a clear message or read with little memory. */
class DamagedModelFileTest {
    static Stream<Model> models() {
        return Models.ofAllKinds();
    }

    /** Ensures that the tests below damage every section and every variant of it. */
    @Test
    void theModelsHaveEverySection() {
        Set<String> tags = models().flatMap(model -> sectionTags(ModelSections.bytes(model)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(tags)
                .containsExactly(
                        "CALI", "CTXT", "GOLD", "IDFS", "LABL", "LEXI", "LINE", "LINR", "MANI", "NAME", "POLI", "RECP",
                        "RUNS", "TEXT", "TREE");
    }

    @ParameterizedTest
    @MethodSource("models")
    void truncatedAtEveryByte(Model model) {
        byte[] bytes = ModelSections.bytes(model);
        for (int size = 0; size < bytes.length; size++) {
            byte[] part = Arrays.copyOf(bytes, size);
            assertThatThrownBy(() -> ModelSections.parse(part)).isInstanceOf(ModelFormatException.class);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("models")
    void everyByteFlipped(Model model) {
        byte[] bytes = ModelSections.bytes(model);
        for (int i = 0; i < bytes.length; i++) {
            for (int flip : new int[] {1, 0x80, 0xFF}) {
                byte[] other = bytes.clone();
                other[i] ^= (byte) flip;
                assertThatThrownBy(() -> ModelSections.parse(other)).isInstanceOf(ModelFormatException.class);
            }
        }
    }

    /** Simulates deliberate corruption: parsing must be safe even if the checksum is valid. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("models")
    void flippedBytesWithAValidChecksumAreRejectedOrUseLittleMemory(Model model) throws Exception {
        byte[] bytes = ModelSections.bytes(model);
        for (int i = 12; i < bytes.length - 4; i++) {
            for (int flip : new int[] {1, 0x7F, 0x80, 0xFF}) {
                byte[] other = bytes.clone();
                other[i] ^= (byte) flip;
                seal(other);
                assertRefusedOrReadInLittleMemory(other, i);
            }
        }
    }

    /** Treats every four bytes as a size, which covers sections, texts, tables, trees, points and golden texts. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("models")
    void wrongSizesAreRejectedOrUseLittleMemory(Model model) throws Exception {
        byte[] bytes = ModelSections.bytes(model);
        for (int i = 12; i + 4 <= bytes.length - 4; i++) {
            for (int size : new int[] {Integer.MAX_VALUE, 1 << 30, 1 << 20, -1}) {
                assertRefusedOrReadInLittleMemory(put(bytes, i, size), i);
            }
        }
    }

    /** Truncates each section and repairs its size and the checksum. */
    @ParameterizedTest
    @MethodSource("models")
    @Tag("slow")
    @Tag("ci")
    void everySectionCutShort(Model model) throws Exception {
        byte[] bytes = ModelSections.bytes(model);
        for (int at = 12; at < bytes.length - 4; ) {
            int size = ByteBuffer.wrap(bytes).getInt(at + 4);
            String tag = new String(bytes, at, 4, StandardCharsets.ISO_8859_1);
            for (int left = 0; left < size; left++) {
                byte[] other = new byte[bytes.length - size + left];
                System.arraycopy(bytes, 0, other, 0, at + 8 + left);
                System.arraycopy(bytes, at + 8 + size, other, at + 8 + left, bytes.length - at - 8 - size);
                ByteBuffer.wrap(other).putInt(at + 4, left);
                seal(other);
                if (tag.equals("RECP")) { // a truncated recipe may still be valid
                    assertRefusedOrReadInLittleMemory(other, at);
                } else {
                    assertThatThrownBy(() -> ModelSections.parse(other))
                            .as("section %s of %d bytes cut to %d", tag, size, left)
                            .isInstanceOf(ModelFormatException.class);
                }
            }
            at += 8 + size;
        }
    }

    private static void assertRefusedOrReadInLittleMemory(byte[] bytes, int at) throws Exception {
        // A tokenizer with other tailorings allocates about 4 MB, regardless of the file.
        long allocated = Allocation.bytesOf(() -> {
            try {
                ModelSections.parse(bytes);
            } catch (ModelFormatException expected) {
                assertThat(expected).hasMessageNotContaining("null");
            }
        });
        assertThat(allocated).as("bytes, with byte %d damaged", at).isLessThan(8_000_000);
    }

    @Test
    void wrongSizesAreRejected() {
        byte[] bytes = ModelSections.bytes(Models.threeLabels());
        int weights = find(bytes, "LINR");
        int rows = weights + 8 + 1 + 4 + 3 * 8 + 1;
        assertRefused(put(bytes, rows, Integer.MAX_VALUE), "features: 2147483647 of 8 bytes each, but only");
        assertRefused(put(bytes, rows, -1), "features: -1 of 8 bytes each");
        assertRefused(put(bytes, rows, 1), "bytes too many");
        assertRefused(put(bytes, weights + 4, 1 << 30), "section LINR: 1073741824 of 1 bytes each, but only");
        assertRefused(put(bytes, find(bytes, "LABL") + 8, 1 << 30), "labels: 1073741824 of 4 bytes each");
    }

    @Test
    void unknownVersionsAndContentsAreRejected() {
        byte[] bytes = ModelSections.bytes(Models.threeLabels());
        assertRefused(put(bytes, 8, 13), "format version 13 (this program reads versions 1 to 12)");
        assertRefused(replace(bytes, "MANI", "XYZW"), "section 'XYZW' is unknown to this version");
        assertRefused(replace(bytes, "recipe 1", "recipe 2"), "recipe line 1: 'recipe 2' (expected 'recipe 1')");
        assertRefused(replace(bytes, "words orders", "swords rders"), "recipe line 3: 'swords rders=1,2' (expected");
        assertRefused(replace(bytes, "LABL", "RECP"), "section 'RECP' is repeated or out of order");
    }

    @Test
    void smoothingOfNoScoreIsRefused() {
        byte[] trees = ModelSections.bytes(Models.smoothed());
        int runs = find(trees, "RUNS");
        assertRefused(put(trees, runs + 8, 2), "of 2 scores");
        byte[] linear = ModelSections.bytes(Models.articles());
        int at = find(linear, "CALI");
        byte[] both = new byte[linear.length + 20];
        System.arraycopy(linear, 0, both, 0, at);
        System.arraycopy(trees, runs, both, at, 20);
        System.arraycopy(linear, at, both, at + 20, linear.length - at);
        seal(both);
        assertRefused(both, "section RUNS does not belong in this kind of model");
    }

    /** If a column has been renamed, the trees could read the wrong values. */
    @Test
    void treesOverColumnsOfAnotherVersion() {
        byte[] bytes = ModelSections.bytes(Models.trees());
        int column = find(bytes, "text:furniture-after");
        bytes[column + "text:furniture-".length()] = 'o';
        seal(bytes);
        assertRefused(bytes, "'text:furniture-ofter' for the trees, but here the recipe gives 'text:furniture-after'");
    }

    @Test
    void aScoreMismatchIsRejected() {
        byte[] bytes = ModelSections.bytes(SelfChecks.record(Models.articles(), List.of("read more")));
        byte[] other = bytes.clone();
        ByteBuffer.wrap(other).putDouble(bytes.length - 4 - 8, 0.123);
        seal(other);
        assertRefused(other, "golden text 'read more'");
    }

    private static void assertRefused(byte[] bytes, String message) {
        assertThatThrownBy(() -> ModelSections.parse(bytes))
                .isInstanceOf(ModelFormatException.class)
                .hasMessageContaining(message);
    }

    private static byte[] put(byte[] bytes, int at, int value) {
        byte[] other = bytes.clone();
        ByteBuffer.wrap(other).putInt(at, value);
        seal(other);
        return other;
    }

    private static byte[] replace(byte[] bytes, String what, String by) {
        byte[] other = bytes.clone();
        byte[] replacement = by.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(replacement, 0, other, find(bytes, what), replacement.length);
        seal(other);
        return other;
    }

    private static List<String> sectionTags(byte[] bytes) {
        List<String> tags = new ArrayList<>();
        for (int at = 12;
                at < bytes.length - 4;
                at += 8 + ByteBuffer.wrap(bytes).getInt(at + 4)) {
            tags.add(new String(bytes, at, 4, StandardCharsets.ISO_8859_1));
        }
        return tags;
    }

    private static int find(byte[] bytes, String what) {
        return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(what);
    }

    private static void seal(byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, bytes.length - 4);
        ByteBuffer.wrap(bytes).putInt(bytes.length - 4, (int) sum.getValue());
    }
}
