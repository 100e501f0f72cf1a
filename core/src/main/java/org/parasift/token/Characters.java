package org.parasift.token;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/**
 * Looks up the {@link WordClass}, {@link KindFlags} and folded form of each character. The tables are loaded from
 * {@code unicode-17.bin}, which {@code UnicodeTableTest} compares with ICU4J and can regenerate:
 *
 * <pre>{@code ./mvnw -pl core test -Dtest=UnicodeTableTest -Dparasift.writeUnicodeTable=true}</pre>
 *
 * <p>The file is a sequence of 7-bit varints, low bits first, in four parts:
 *
 * <ol>
 *   <li>the number of distinct properties, then the class and content of each;
 *   <li>runs of code points with equal properties up to U+10FFFF, as length and property index;
 *   <li>the number of code points with a simple lower-case mapping, then for each the distance from the previous one and the
 *       zigzag-encoded difference to its mapping;
 *   <li>the number of composable pairs, then for each, in ascending order, the distance of its first character from the
 *       previous pair's, its second character, and the composition.
 * </ol>
 *
 * <p>This class is initialized at start-up, mostly before JIT compilation. It therefore works on runs instead of single code
 * points, and its loops use local variables, because static field access is slow during class initialization.
 */
final class Characters {
    static final String FILE = "unicode-17.bin";

    /** Marks a surrogate in {@link #BMP}; the properties depend on the whole pair. */
    static final int SURROGATE = 1 << 15;

    /** Pairs with a higher first surrogate, which include emoji and ideographs, never fold. */
    static final char LAST_FOLDING_SURROGATE = '\uD83A';

    static final int CLASS_MASK = 31;
    static final int CONTENT_SHIFT = 5;

    /** Marks characters that the block scanner leaves to the state machine. */
    static final int COMPLEX = 1 << (CONTENT_SHIFT + KindFlags.BITS);

    /** {@code content << 5 | class} of every char, with {@link #COMPLEX}, or {@link #SURROGATE}. */
    static final char[] BMP = new char[0x10000];

    /** The {@link ScanCode} of every char. */
    static final long[] SCAN = new long[0x10000];

    /** The folded form of every char. */
    static final char[] FOLD = new char[0x10000];

    /** Indexes the properties of the other planes in blocks of 256 code points. Uniform blocks are stored once. */
    private static final char[] BLOCK_OF = new char[0x1000];

    private static final char[] BLOCKS;

    /** A hash table from {@code first << 16 | second} to the composed character, excluding Hangul. */
    static final int[] PAIRS = new int[1 << 12];

    private static final char[] COMPOSED = new char[PAIRS.length];

    /** The sorted supplementary code points that fold, and their folded forms. */
    private static final int[] HIGH_FOLD_FROM;

    private static final int[] HIGH_FOLD_TO;

    /** These fold to one character, so don't, don´t and don’t are equal. Ukrainian uses U+02BC as a letter. */
    private static final char[] APOSTROPHES = {'\'', '`', '\u00B4', '\u02BC', '\u2018', '\u2019', '\uFF07'};

    static {
        try (InputStream in = Characters.class.getResourceAsStream(FILE)) {
            if (in == null) {
                throw new IOException("resource " + FILE + " is missing from the package of " + Characters.class);
            }
            Varints data = new Varints(in.readAllBytes());
            BLOCKS = readProperties(data);
            Arrays.fill(BMP, Character.MIN_SURROGATE, Character.MAX_SURROGATE + 1, (char) SURROGATE);
            Arrays.fill(SCAN, Character.MIN_SURROGATE, Character.MAX_SURROGATE + 1, ScanCode.COMPLEX);
            int[][] folds = readFolds(data);
            HIGH_FOLD_FROM = folds[0];
            HIGH_FOLD_TO = folds[1];
            readPairs(data);
            leaveToMachine('\u034F', '\u034F'); // the grapheme joiner
            leaveToMachine('\u200B', '\u200C'); // zero width space and non-joiner
            leaveToMachine('\u1100', '\u11FF'); // parts of Hangul syllables
            for (char apostrophe : APOSTROPHES) {
                FOLD[apostrophe] = '\'';
            }
            FOLD['\u03C2'] = '\u03C3'; // final sigma
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Characters() {}

    /** Marks characters that {@link TextNormalizer} may remove or compose as complex. */
    private static void leaveToMachine(int first, int last) {
        for (int c = first; c <= last; c++) {
            BMP[c] = (char) (BMP[c] | COMPLEX);
            SCAN[c] = ScanCode.COMPLEX;
        }
    }

    /** Returns {@code content << 5 | class} with {@link #COMPLEX}. An unpaired surrogate is OTHER without content. */
    static int properties(int codePoint) {
        if (codePoint < 0x10000) {
            int properties = BMP[codePoint];
            return properties == SURROGATE ? WordClass.OTHER.ordinal() : properties;
        }
        int rest = codePoint - 0x10000;
        return BLOCKS[BLOCK_OF[rest >>> 8] << 8 | (rest & 0xFF)];
    }

    /** Folds a text without changing its length; see {@link Tokenizer#fold}. */
    static String fold(String text) {
        StringBuilder folded = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            folded.appendCodePoint(fold(codePoint));
            i += Character.charCount(codePoint);
        }
        return folded.toString();
    }

    /** Folds a code point without changing its length in UTF-16. */
    static int fold(int codePoint) {
        if (codePoint < 0x10000) {
            return FOLD[codePoint];
        }
        int at = Arrays.binarySearch(HIGH_FOLD_FROM, codePoint);
        return at < 0 ? codePoint : HIGH_FOLD_TO[at];
    }

    /** Returns the composition of two characters, or 0 if there is none. */
    static char composed(char first, char second) {
        int at = place(first << 16 | second);
        return PAIRS[at] == 0 ? 0 : COMPOSED[at];
    }

    /** Returns the slot that holds a pair, or the empty slot where it belongs. */
    private static int place(int pair) {
        int[] pairs = PAIRS;
        int at = (pair * 0x9E3779B1) >>> 20;
        while (pairs[at] != 0 && pairs[at] != pair) {
            at = (at + 1) & (pairs.length - 1);
        }
        return at;
    }

    private static void readPairs(Varints in) {
        int first = 0;
        for (int count = in.next(); count > 0; count--) {
            first += in.next();
            int pair = first << 16 | in.next();
            int at = place(pair);
            PAIRS[at] = pair;
            COMPOSED[at] = (char) in.next();
            leaveToMachine(pair & 0xFFFF, pair & 0xFFFF);
        }
    }

    /** Tests for whitespace followed by a word character, which is a boundary in any context. */
    static boolean isWordAfterBlank(char before, char behind) {
        return SCAN[before] == ScanCode.BLANK && ScanCode.isWord(SCAN[behind]);
    }

    /** Fills the property tables and returns the blocks. */
    private static char[] readProperties(Varints in) {
        char[] palette = new char[in.next()];
        long[] codes = new long[palette.length];
        for (int i = 0; i < palette.length; i++) {
            int wordClass = in.next();
            int content = in.next();
            codes[i] = ScanCode.of(WordClass.of(wordClass), content);
            int complex = codes[i] == ScanCode.COMPLEX ? COMPLEX : 0;
            palette[i] = (char) (complex | content << CONTENT_SHIFT | wordClass);
        }
        char[] bmp = BMP;
        long[] scan = SCAN;
        int from = 0;
        int to = 0;
        int index = 0;
        while (from < bmp.length) {
            to = from + in.next();
            index = in.next();
            int end = Math.min(to, bmp.length);
            bmp[from] = palette[index];
            repeat(bmp, from, end);
            scan[from] = codes[index];
            repeat(scan, from, end);
            from = to;
        }
        char[] blockOf = BLOCK_OF;
        char[] blocks = new char[blockOf.length << 8];
        int count = 0;
        int[] uniform = new int[palette.length]; // for each index, its uniform block plus 1
        for (int block = 0; block < blockOf.length; block++) {
            int start = bmp.length + (block << 8);
            int end = start + 256;
            if (to >= end && uniform[index] > 0) {
                blockOf[block] = (char) (uniform[index] - 1);
                continue;
            }
            blockOf[block] = (char) count;
            uniform[index] = to >= end ? count + 1 : uniform[index];
            for (int at = start; at < end; ) {
                if (to <= at) {
                    to += in.next();
                    index = in.next();
                }
                int stop = Math.min(to, end);
                int first = (count << 8) + at - start;
                blocks[first] = palette[index];
                repeat(blocks, first, first + stop - at);
                at = stop;
            }
            count++;
        }
        return Arrays.copyOf(blocks, count << 8);
    }

    /** Fills a range with its first element by repeated doubling, which is fast even before JIT compilation. */
    private static void repeat(Object array, int from, int to) {
        for (int done = 1; done < to - from; done *= 2) {
            System.arraycopy(array, from, array, from + done, Math.min(done, to - from - done));
        }
    }

    private static int[][] readFolds(Varints in) {
        char[] fold = FOLD;
        for (int c = 0; c < fold.length; c++) {
            fold[c] = (char) c;
        }
        int count = in.next();
        int[] from = new int[count];
        int[] to = new int[count];
        int high = 0;
        int codePoint = 0;
        for (int i = 0; i < count; i++) {
            codePoint += in.next();
            int zigzag = in.next();
            int folded = codePoint + ((zigzag >>> 1) ^ -(zigzag & 1));
            if (codePoint < 0x10000) {
                fold[codePoint] = (char) folded;
            } else {
                from[high] = codePoint;
                to[high++] = folded;
            }
        }
        return new int[][] {Arrays.copyOf(from, high), Arrays.copyOf(to, high)};
    }

    /** Reads the varints of the data file. */
    private static final class Varints {
        private final byte[] bytes;
        private int at;

        Varints(byte[] bytes) {
            this.bytes = bytes;
        }

        int next() {
            int value = 0;
            for (int shift = 0; ; shift += 7) {
                int b = bytes[at++];
                value |= (b & 0x7F) << shift;
                if (b >= 0) {
                    return value;
                }
            }
        }
    }
}
