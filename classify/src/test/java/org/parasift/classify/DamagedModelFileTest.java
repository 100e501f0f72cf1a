package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.parts.network.NetworkSection;
import org.parasift.text.Article;

/** Truncated, corrupted or inconsistent files are rejected with a clear message or give a usable model in little memory. */
class DamagedModelFileTest {

    private static final int HEADER = 12;

    /** A tokenizer with other tailorings allocates about 4 MB, regardless of the file. */
    private static final int MAX_ALLOCATION = 8_000_000;

    /** Zeros that are further than this from any other byte are the inside of a table, and are not damaged. */
    private static final int EDGE_OF_TABLE = 16;

    private static final byte[] ZEROS = new byte[2 * EDGE_OF_TABLE];

    private static final Path SEEDS = Path.of("src/test/resources/org/parasift/classify/ModelFileFuzzTestInputs/load");

    private static final Article ARTICLE = Article.of(
            "x", List.of("Troops leave Iraq", "Read more", "The talks went on in Geneva on Tuesday, officials said."));

    /** A section of a file, from its tag at {@code start} to {@code end}, exclusive. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Section(String model, byte[] file, int start, int end) {
        static List<Section> of(String model, byte[] file) {
            List<Section> sections = new ArrayList<>();
            for (int at = HEADER; at < file.length - 4; at = sections.getLast().end) {
                sections.add(new Section(
                        model, file, at, at + 8 + ByteBuffer.wrap(file).getInt(at + 4)));
            }
            return sections;
        }

        String tag() {
            return new String(file, start, 4, StandardCharsets.ISO_8859_1);
        }

        /** Returns the offsets of the bytes to damage. */
        int[] offsets() {
            return IntStream.range(start, end).filter(at -> !isInsideTable(at)).toArray();
        }

        /** Returns the same with the header before the first section, and the checksum after the last. */
        int[] offsetsWithFrame() {
            return IntStream.range(start == HEADER ? 0 : start, end == file.length - 4 ? file.length : end)
                    .filter(at -> !isInsideTable(at))
                    .toArray();
        }

        private boolean isInsideTable(int at) {
            int from = at - EDGE_OF_TABLE;
            int to = at + EDGE_OF_TABLE;
            return from >= start && to <= end && Arrays.equals(file, from, to, ZEROS, 0, ZEROS.length);
        }

        @Override
        public String toString() {
            return tag() + " of " + model;
        }
    }

    /** Lists the sections of all samples. A section that several tiny models share is listed once. */
    static Stream<Section> sections() {
        List<Section> samples = new ArrayList<>();
        Models.ofAllKinds().forEach(model -> samples.addAll(Section.of(model.toString(), ModelSections.bytes(model))));
        Set<ByteBuffer> seen = new HashSet<>();
        TinyModels.all()
                .forEach((name, model) -> Section.of(name, ModelSections.bytes(model)).stream()
                        .filter(section ->
                                seen.add(ByteBuffer.wrap(section.file, section.start, section.end - section.start)))
                        .forEach(samples::add));
        return samples.stream();
    }

    /** A new section needs a model in {@link TinyModels}. */
    @Test
    void everySectionThatTheReaderKnowsHasASample() {
        assertThat(sections().map(Section::tag)).hasSameElementsAs(ModelSections.TAGS);
    }

    @Test
    void theTinyModelsAreReadBackAndPredict() {
        TinyModels.all().forEach((name, model) -> {
            ModelImpl read = ModelSections.parse(ModelSections.bytes(model));
            assertThat(ModelSections.bytes(read)).as(name).isEqualTo(ModelSections.bytes(model));
            predict(read);
        });
    }

    /** A seed is the file of a tiny model. {@code WORD}, which {@code TGHT} requires, has a table that is too large for one. */
    @Test
    void theFuzzSeedsHaveTheOtherSections() throws IOException {
        List<String> tags = new ArrayList<>(List.of("WORD", "TGHT"));
        try (DirectoryStream<Path> seeds = Files.newDirectoryStream(SEEDS, "*.psm")) {
            for (Path seed : seeds) {
                Section.of(seed.toString(), Files.readAllBytes(seed)).forEach(section -> tags.add(section.tag()));
            }
        }
        assertThat(tags).containsAll(ModelSections.TAGS);
    }

    @ParameterizedTest
    @MethodSource("sections")
    void truncatedAtEveryByte(Section section) {
        for (int size : section.offsetsWithFrame()) {
            byte[] part = Arrays.copyOf(section.file, size);
            assertThatThrownBy(() -> ModelSections.parse(part)).isInstanceOf(ModelFormatException.class);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("sections")
    void everyByteFlipped(Section section) {
        for (int at : section.offsetsWithFrame()) {
            for (int flip : new int[] {1, 0x80, 0xFF}) {
                byte[] other = section.file.clone();
                other[at] ^= (byte) flip;
                assertThatThrownBy(() -> ModelSections.parse(other)).isInstanceOf(ModelFormatException.class);
            }
        }
    }

    /** Simulates deliberate corruption: parsing must be safe even if the checksum is valid. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("sections")
    void flippedBytesWithAValidChecksumAreRejectedOrHarmless(Section section) throws Exception {
        for (int at : section.offsets()) {
            for (int flip : new int[] {1, 0x7F, 0x80, 0xFF}) {
                byte[] other = section.file.clone();
                other[at] ^= (byte) flip;
                seal(other);
                assertRefusedOrHarmless(other, section, at);
            }
        }
    }

    /** Treats every four bytes as a size, which covers sections, texts, tables, trees, points and golden texts. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("sections")
    void wrongSizesAreRejectedOrHarmless(Section section) throws Exception {
        for (int at : section.offsets()) {
            for (int size : new int[] {Integer.MAX_VALUE, 1 << 30, 1 << 20, -1}) {
                assertRefusedOrHarmless(put(section.file, at, size), section, at);
            }
        }
    }

    /** Truncates each section and repairs its size and the checksum. */
    @ParameterizedTest
    @MethodSource("sections")
    @Tag("slow")
    @Tag("ci")
    void everySectionCutShort(Section section) throws Exception {
        byte[] bytes = section.file;
        int contents = section.start + 8;
        for (int cut :
                Arrays.stream(section.offsets()).filter(at -> at >= contents).toArray()) {
            byte[] other = ByteBuffer.allocate(bytes.length - section.end + cut)
                    .put(bytes, 0, cut)
                    .put(bytes, section.end, bytes.length - section.end)
                    .putInt(section.start + 4, cut - contents)
                    .array();
            seal(other);
            if (section.tag().equals("RECP")) { // a truncated recipe may still be valid
                assertRefusedOrHarmless(other, section, cut);
            } else {
                assertThatThrownBy(() -> ModelSections.parse(other))
                        .as("%s cut to %d bytes", section, cut - contents)
                        .isInstanceOf(ModelFormatException.class);
            }
        }
    }

    @Test
    void aNetworkIsNotAllocatedBeforeItsWeightsAreFound() throws Exception {
        byte[] bytes = ModelSections.bytes(TinyModels.bareNetwork());
        int widthAndDepth = find(bytes, "\0\0\0\2\0\0\0\1\0\0\0\0\0\0\0\0");
        byte[] wide =
                put(put(bytes, widthAndDepth, NetworkSection.MAX_WIDTH), widthAndDepth + 4, NetworkSection.MAX_DEPTH);

        assertRefused(wide, "network weights");
        assertThat(Allocation.bytesOf(() -> assertRefused(wide, "network weights")))
                .isLessThan(MAX_ALLOCATION);
    }

    /** Reading must take little memory, and a model that is accepted must predict. */
    private static void assertRefusedOrHarmless(byte[] bytes, Section section, int at) throws Exception {
        String damage = section + ", damaged at byte " + (at - section.start);
        List<ModelImpl> accepted = new ArrayList<>();
        long allocated = Allocation.bytesOf(() -> {
            try {
                accepted.add(ModelSections.parse(bytes));
            } catch (ModelFormatException expected) {
                assertThat(expected).as(damage).hasMessageNotContaining("null");
            }
        });
        assertThat(allocated).as("bytes for %s", damage).isLessThan(MAX_ALLOCATION);
        assertThatCode(() -> accepted.forEach(DamagedModelFileTest::predict))
                .as(damage)
                .doesNotThrowAnyException();
    }

    /** A sentence encoder cannot run in this module. */
    private static void predict(ModelImpl model) {
        if (model.engine().recipe().encoder().isEmpty()) {
            ParagraphClassifier classifier = ParagraphClassifier.of(model);
            assertThat(classifier.explain(ARTICLE)).hasSameSizeAs(ARTICLE.paragraphs());
            assertThat(classifier.explainText(ARTICLE.text(2)).verdict().probability())
                    .isBetween(0.0, 1.0);
        }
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

    private static int find(byte[] bytes, String what) {
        return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(what);
    }

    private static void seal(byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, bytes.length - 4);
        ByteBuffer.wrap(bytes).putInt(bytes.length - 4, (int) sum.getValue());
    }
}
