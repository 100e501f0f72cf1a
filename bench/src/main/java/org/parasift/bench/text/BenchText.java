package org.parasift.bench.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Resources;
import org.parasift.io.internal.stream.TextDecoder;

/**
 * The benchmark texts. A seeded generator creates them from the five seed articles and two small
 * samples, so the same kind and size give the same characters everywhere; a test pins their digests.
 *
 * <p>{@code -Dbench.corpus=FILE} replaces {@link #ENGLISH} with a text file, and {@code -Dbench.bytes=N} changes the
 * size from the default of 10 MB.
 */
public enum BenchText {
    /** News like the seed articles, including spam lines. */
    ENGLISH {
        @Override
        List<String> make(int bytes, RandomGenerator random) {
            MarkovText chain = new MarkovText(seeds(), true);
            return collect(bytes, () -> chain.paragraph(random));
        }
    },

    /** Russian news, with long words and two bytes per letter in UTF-8. */
    RUSSIAN {
        @Override
        List<String> make(int bytes, RandomGenerator random) {
            MarkovText chain = new MarkovText(lines("samples/russian.txt"), true);
            return collect(bytes, () -> chain.paragraph(random));
        }
    },

    /**
     * Half English, half eleven other languages and social media text (emoji, flags, handles). It excludes scripts such
     * as Thai, which ICU4J and java.text segment with dictionaries rather than rules.
     */
    MIXED {
        @Override
        List<String> make(int bytes, RandomGenerator random) {
            MarkovText english = new MarkovText(seeds(), true);
            List<MarkovText> others = mixedSample();
            return collect(
                    bytes,
                    () -> (random.nextBoolean() ? english : others.get(random.nextInt(others.size())))
                            .paragraph(random));
        }
    },

    /** Pathological text that forces tokenizers off their fast paths. */
    PATHOLOGICAL {
        @Override
        List<String> make(int bytes, RandomGenerator random) {
            return collect(bytes, () -> pathological(random));
        }
    };

    /** The default size in bytes. */
    public static final int STANDARD_BYTES = 10_000_000;

    /** Limits a file so that its paragraphs fit in a fork's 2 GB heap. */
    private static final long MAX_FILE_BYTES = 200_000_000;

    static final long SEED = 0x9A7A51F7L;

    private static final List<String> SEEDS = List.of(
            "000_e9ef81e98f718a95",
            "001_2224c2a5299d7cdb",
            "002_9a3ecba5e6e5a41a",
            "003_bd0859deabb9f25c",
            "004_75c9cd5cad82818f");

    /** Generates at least {@code bytes} bytes of UTF-8, exceeding that by at most one paragraph. */
    public List<String> paragraphs(int bytes) {
        return make(bytes, new SplittableRandom(SEED));
    }

    /** Returns the benchmark input: {@link #paragraphs(int)}, adjusted by the two system properties. */
    public List<String> paragraphs() {
        String own = System.getProperty("bench.corpus", "");
        if (this == ENGLISH && !own.isEmpty()) {
            try {
                return read(Path.of(own));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return paragraphs(Integer.getInteger("bench.bytes", STANDARD_BYTES));
    }

    public static long utf8Bytes(List<String> paragraphs) {
        return paragraphs.stream().mapToLong(BenchText::utf8Bytes).sum();
    }

    abstract List<String> make(int bytes, RandomGenerator random);

    private static List<String> collect(int bytes, Supplier<String> source) {
        List<String> paragraphs = new ArrayList<>();
        for (long size = 0; size < bytes; ) {
            String paragraph = source.get();
            paragraphs.add(paragraph);
            size += utf8Bytes(paragraph);
        }
        return paragraphs;
    }

    static long utf8Bytes(String paragraph) {
        return paragraph.getBytes(StandardCharsets.UTF_8).length;
    }

    /**
     * Reads a text file with one paragraph per line. The charset is detected, and blank lines are skipped.
     *
     * @throws IOException if the file is unreadable, is not text, has no text or exceeds 200 MB
     */
    public static List<String> read(Path file) throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()
                || Files.size(file) > MAX_FILE_BYTES) {
            throw new IOException(file + ": expected a text file of at most 200 MB");
        }
        String text;
        try {
            text = new TextDecoder(Optional.empty(), false).decodeFile(Files.readAllBytes(file), Optional.empty());
        } catch (MalformedDataException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        List<String> paragraphs = stripped(text.lines());
        if (paragraphs.isEmpty()) {
            throw new IOException(file + ": contains no text");
        }
        return paragraphs;
    }

    static List<String> seeds() {
        return someSeeds(0, SEEDS.size());
    }

    static List<String> someSeeds(int from, int to) {
        return SEEDS.subList(from, to).stream()
                .flatMap(seed -> lines("seeds/" + seed + ".txt").stream())
                .toList();
    }

    private static List<MarkovText> mixedSample() {
        String sample = String.join("\n", lines("samples/mixed.txt")).replaceAll("(?m)^# .*\n?", "");
        return Stream.of(sample.split("(?m)^(?== )"))
                .map(block -> block.lines().toList()) // a heading and its paragraphs
                .map(block -> new MarkovText(
                        block.subList(1, block.size()), !block.getFirst().endsWith(" unspaced")))
                .toList();
    }

    private static String pathological(RandomGenerator random) {
        String[] units = {
            "\uD83D\uDC68\u200D\uD83D\uDC69\u200D\uD83D\uDC67 ", // a family joined by ZWJ
            "\uD83C\uDDEB\uD83C\uDDF7", // flags without spaces
            "e\u0301\u0302\u0303", // stacked combining marks
            "a.b.c.d", // periods inside words
            "1,234,567.89 ", // numbers with separators
            "can't'won't ", // apostrophes that join and one that does not
            "x_1_y_2 ", // underscores
            "\u05D0\"\u05D1'", // Hebrew with both quotes
            "\uD800", // a lone surrogate
            "\u00AD\u200E\u2060", // format characters
            "\u30AB\u30FC\u30BF\u30AB\u30CA", // Katakana with the long mark
            "\uFE0F\u200D", // joiners without anything to join
            "\uD835\uDD38\uD835\uDD39 ", // supplementary letters
            "http://a-b.example/?q=%20&r=1#x ",
            "!?!?...---",
            "          ",
        };
        String unit = units[random.nextInt(units.length)];
        StringBuilder text = new StringBuilder();
        int repeats = 1 + random.nextInt(60);
        for (int i = 0; i < repeats; i++) {
            text.append(random.nextInt(8) == 0 ? units[random.nextInt(units.length)] : unit);
        }
        return text.toString();
    }

    /** Returns the stripped, non-blank lines of a resource. */
    private static List<String> lines(String name) {
        return stripped(
                Resources.text(BenchText.class, "/org/parasift/bench/" + name).lines());
    }

    private static List<String> stripped(Stream<String> lines) {
        return lines.map(String::strip).filter(line -> !line.isEmpty()).toList();
    }
}
