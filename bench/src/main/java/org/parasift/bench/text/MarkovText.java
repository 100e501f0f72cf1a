package org.parasift.bench.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Generates paragraphs that resemble a sample. A first-order Markov chain over space-separated pieces preserves
 * punctuation and paragraph lengths. One long word in four is respelled by a second-order chain over letters, so that
 * the vocabulary keeps growing as in real text and the branch predictor cannot memorize it.
 *
 * <p>Immutable. The same sample and generator state give the same paragraphs.
 */
final class MarkovText {
    private static final int MAX_PARAGRAPH = 120;
    private static final int MIN_INVENTED = 4;
    private static final int MAX_INVENTED = 17;
    private static final char END = '\0';

    private final String joint;
    private final List<String> openings = new ArrayList<>();
    private final Map<String, List<String>> followers = new HashMap<>();
    private final Map<String, StringBuilder> letters = new HashMap<>();

    /**
     * Learns a sample.
     *
     * @param paragraphs the sample: at least one paragraph, none blank
     * @param spaced whether the language puts spaces between words; without them each code point is a piece
     */
    MarkovText(List<String> paragraphs, boolean spaced) {
        joint = spaced ? " " : "";
        for (String paragraph : paragraphs) {
            List<String> pieces = (spaced
                            ? Stream.of(paragraph.split(" ", -1))
                            : paragraph.codePoints().mapToObj(Character::toString))
                    .filter(piece -> !piece.isEmpty())
                    .toList();
            openings.add(pieces.getFirst());
            for (int i = 0; i < pieces.size(); i++) {
                String next = i + 1 < pieces.size() ? pieces.get(i + 1) : "";
                followers.computeIfAbsent(pieces.get(i), k -> new ArrayList<>()).add(next);
                if (spaced && isAllLetters(pieces.get(i))) {
                    learnSpelling(pieces.get(i));
                }
            }
        }
    }

    String paragraph(RandomGenerator random) {
        StringBuilder text = new StringBuilder();
        String piece = pick(openings, random);
        for (int n = 0; !piece.isEmpty() && n < MAX_PARAGRAPH; n++) {
            text.append(n > 0 ? joint : "");
            boolean invent = piece.length() >= MIN_INVENTED && isAllLetters(piece) && random.nextInt(4) == 0;
            if (invent && !joint.isEmpty()) {
                invent(piece, random, text);
            } else {
                text.append(piece);
            }
            piece = pick(followers.get(piece), random);
        }
        return text.toString();
    }

    /** Generates a word that begins like {@code word}. */
    private void invent(String word, RandomGenerator random, StringBuilder into) {
        int from = into.length();
        into.append(word, 0, 2);
        while (into.length() - from < MAX_INVENTED) {
            StringBuilder next = letters.get(into.substring(into.length() - 2));
            char c = next == null ? END : next.charAt(random.nextInt(next.length()));
            if (c == END) {
                return;
            }
            into.append(c);
        }
    }

    private void learnSpelling(String word) {
        for (int i = 2; i <= word.length(); i++) {
            char next = i < word.length() ? word.charAt(i) : END;
            letters.computeIfAbsent(word.substring(i - 2, i), k -> new StringBuilder())
                    .append(next);
        }
    }

    private static String pick(@org.jspecify.annotations.Nullable List<String> choices, RandomGenerator random) {
        return choices == null ? "" : choices.get(random.nextInt(choices.size()));
    }

    private static boolean isAllLetters(String piece) {
        return piece.length() >= 2 && piece.chars().allMatch(Character::isLetter);
    }
}
