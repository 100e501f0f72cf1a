package org.parasift.train.news.internal.network;

import java.util.List;
import java.util.SplittableRandom;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.SyntheticParagraph;

/** Rewrites a text so that its words and their pretrained vectors mean nothing, but its layout and repetitions remain. */
final class UnknownLanguages {
    /** The first letters of runs of 26 in Latin, Ethiopic, Georgian, Arabic and Devanagari. */
    private static final List<Character> ALPHABETS = List.of('a', 'a', '\u1200', '\u10D0', '\u0679', '\u0915');

    /** What ends a sentence. Thai has no full stop, and some scripts have marks of their own. */
    private static final List<String> FULL_STOPS = List.of(".", ".", ".", "", "\u1361\u1361");

    private static final int LETTERS = 26;
    private static final int MAX_LINES = 50;

    private UnknownLanguages() {}

    static LabelledText imitate(LabelledText text, SplittableRandom random) {
        char alphabet = ALPHABETS.get(random.nextInt(ALPHABETS.size()));
        String fullStop = alphabet == 'a' ? "." : FULL_STOPS.get(random.nextInt(FULL_STOPS.size()));
        int shift = 1 + random.nextInt(LETTERS - 1);
        return text.with(text.lines().stream()
                .limit(MAX_LINES)
                // Without its words, the prose of another story or a notice cannot be told from the story.
                .filter(line -> !line.spam()
                        || (line.text().length() < 120 && !line.kind().equals(Kinds.BLURB)))
                .map(line -> rewritten(line, alphabet, shift, fullStop))
                .filter(line -> !line.text().isBlank())
                .toList());
    }

    private static SyntheticParagraph rewritten(SyntheticParagraph line, char alphabet, int shift, String fullStop) {
        StringBuilder text = new StringBuilder();
        for (char c : line.text().toCharArray()) {
            if (Character.isLetter(c)) {
                char letter = (char) (alphabet + (Character.toLowerCase(c) + shift) % LETTERS);
                text.append(alphabet == 'a' && Character.isUpperCase(c) ? Character.toUpperCase(letter) : letter);
            } else {
                text.append(c == '.' ? fullStop : String.valueOf(c));
            }
        }
        return line.withText(text.toString().strip());
    }
}
