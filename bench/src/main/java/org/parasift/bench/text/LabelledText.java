package org.parasift.bench.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * A text and its label. {@link #generated} makes texts with two labels whose words come from different seed articles,
 * so that they can be learned.
 */
public record LabelledText(String label, String text) {
    /** The typical length of a film review. */
    private static final int CHARS = 1300;

    private static final List<String> LABELS = List.of("early", "late");

    /** Generates about {@code bytes} bytes of texts, deterministically. */
    public static List<LabelledText> generated(int bytes) {
        List<MarkovText> chains = List.of(
                new MarkovText(BenchText.someSeeds(0, 2), true), new MarkovText(BenchText.someSeeds(2, 5), true));
        SplittableRandom random = new SplittableRandom(BenchText.SEED);
        List<LabelledText> texts = new ArrayList<>();
        for (long size = 0; size < bytes; ) {
            int label = random.nextInt(LABELS.size());
            StringBuilder text = new StringBuilder();
            while (text.length() < CHARS) {
                text.append(text.isEmpty() ? "" : " ").append(chains.get(label).paragraph(random));
            }
            texts.add(new LabelledText(LABELS.get(label), text.toString()));
            size += text.length();
        }
        return texts;
    }

    /** Splits a text into pieces of a maximum length, at whitespace if possible. */
    public List<LabelledText> pieces(int most) {
        List<LabelledText> pieces = new ArrayList<>();
        int end;
        for (int from = 0; from < text.length(); from = end) {
            end = Math.min(text.length(), from + most);
            int blank = end < text.length() ? text.lastIndexOf(' ', end) : -1;
            end = blank > from ? blank : end;
            pieces.add(new LabelledText(label, text.substring(from, end)));
        }
        return pieces;
    }

    /** Shuffles with a fixed seed. fastText trains in file order and performs badly on sorted labels. */
    public static List<LabelledText> shuffled(List<LabelledText> texts) {
        List<LabelledText> shuffled = new ArrayList<>(texts);
        Collections.shuffle(shuffled, new Random(BenchText.SEED));
        return shuffled;
    }

    /** Returns all texts, repeated until they reach the given size. */
    public static List<LabelledText> repeated(List<LabelledText> texts, long bytes) {
        List<LabelledText> all = new ArrayList<>(texts);
        for (long size = utf8Bytes(texts); size > 0 && size < bytes; ) {
            LabelledText next = texts.get(all.size() % texts.size());
            all.add(next);
            size += BenchText.utf8Bytes(next.text());
        }
        return all;
    }

    public static long utf8Bytes(List<LabelledText> texts) {
        return BenchText.utf8Bytes(texts.stream().map(LabelledText::text).toList());
    }

    /** Returns {@code -Dbench.bytes}, capped at {@code most} because baselines train slowly. */
    public static List<LabelledText> generatedUpTo(int most) {
        return generated(Math.min(most, Integer.getInteger("bench.bytes", most)));
    }
}
