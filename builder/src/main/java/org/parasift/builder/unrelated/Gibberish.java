package org.parasift.builder.unrelated;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates text without meaning: keyboard noise, invented words, repeats and shuffled everyday words. Seeded. */
final class Gibberish {
    private static final List<String> KEY_ROWS = List.of("qwertyuiop", "asdfghjkl", "zxcvbnm");
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz";
    private static final String VOWELS = "aeiou";
    private static final List<String> ONSETS =
            List.of("b bl br d dr f fl fr g gl gr j k l m n p pl r sk sn spl t v w y z".split(" ", -1));
    private static final List<String> ENDINGS =
            List.of("b bble ck dle ff g gle h mp nk p pt rf rg rp sh x zz".split(" ", -1));
    private static final Pattern WORD = Pattern.compile("[a-z]+");
    private static final int MAX_WORDS = 9;

    private final List<String> words;
    private final SplittableRandom random;

    /** Creates a generator that takes its real words from sentences. */
    Gibberish(List<String> sentences, long seed) {
        this.words = sentences.stream()
                .flatMap(text -> WORD.matcher(text.toLowerCase(Locale.ROOT)).results())
                .map(MatchResult::group)
                .toList();
        this.random = new SplittableRandom(seed);
    }

    boolean hasWords() {
        return !words.isEmpty();
    }

    /** Returns the next text. The generator must {@linkplain #hasWords have words}. */
    String next() {
        String repeated = random.nextBoolean() ? pick(words) : invented();
        List<Supplier<String>> kinds = List.of(
                this::keyRun,
                () -> characters(pick(KEY_ROWS), 3 + random.nextInt(7)),
                () -> characters(random.nextBoolean() ? LETTERS : LETTERS + "0123456789", 2 + random.nextInt(8)),
                () -> characters(LETTERS, 1).repeat(2 + random.nextInt(9)),
                () -> random.nextInt(3) == 0 ? pick(words) : invented(),
                () -> repeated,
                () -> pick(words));
        String text = Stream.generate(pick(kinds))
                .limit(1 + random.nextInt(MAX_WORDS))
                .collect(Collectors.joining(" "));
        return random.nextBoolean() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    /** Returns neighbouring keys, such as "sdfg". */
    private String keyRun() {
        String row = pick(KEY_ROWS);
        int start = random.nextInt(row.length() - 2);
        return row.substring(start, random.nextInt(start + 3, row.length() + 1));
    }

    /** Returns a word that can be pronounced, such as "snorp". */
    private String invented() {
        String start = random.nextInt(3) == 0 ? pick(ONSETS) + characters(VOWELS, 1) : "";
        return start + pick(ONSETS) + characters(VOWELS, 1) + pick(ENDINGS);
    }

    private String characters(String alphabet, int count) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        return text.toString();
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
