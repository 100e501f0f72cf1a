package org.parasift.classify.internal.parts.language;

import org.parasift.token.Tokens;

/**
 * Identifies languages by hand-written rules, for models without a {@link LearnedDetector}.
 *
 * @param rules tells English from other languages in a text that has only one
 */
public record RuleBasedDetector(LanguageCheck rules) implements LanguageDetector {
    @Override
    public String identify(String text) {
        return LanguageIdentifier.identify(text);
    }

    @Override
    public EnglishCheck englishCheck() {
        return new Check(rules);
    }

    /** A few English sentences satisfy the rules, so they are applied again to the samples without English words. */
    private static final class Check implements EnglishCheck {
        /** The rest is checked if it has at least one of this many letters. */
        private static final int MIN_REST_RATIO = 5;

        private final LanguageCheck rules;
        private final Tokens tokens = new Tokens();
        private final Samples samples = new Samples();
        private final Letters letters = new Letters();
        private final LanguageMix mix = new LanguageMix();

        /** The samples of Latin-script prose that have no English word, joined by spaces. */
        private final char[] rest = new char[Samples.MAX_COUNT * (2 * Samples.LENGTH + Samples.MAX_SHIFT)];

        private int restLength;
        private int restLetters;

        Check(LanguageCheck rules) {
            this.rules = rules;
        }

        @Override
        public LanguageMix measure(char[] text, int from, int to) {
            mix.clear();
            if (rules.isUnknown(text, from, to, tokens)) {
                mix.other = to - from;
                return mix;
            }
            restLength = 0;
            restLetters = 0;
            samples.select(text, from, to);
            for (int i = 0; i < samples.count(); i++) {
                add(text, samples.start(i), samples.end(i));
            }
            if (MIN_REST_RATIO * restLetters >= mix.english && rules.isUnknown(rest, 0, restLength, tokens)) {
                mix.other += restLetters;
                mix.unclear -= restLetters;
            }
            return mix;
        }

        private void add(char[] text, int from, int to) {
            letters.count(text, from, to);
            mix.other += letters.nonLatin;
            if (hasWord(text, from, to, "the") || hasWord(text, from, to, "and")) {
                mix.english += letters.latin;
                return;
            }
            mix.unclear += letters.latin;
            if (letters.formLatinProse() && !letters.areMostlyNonLatin()) {
                restLetters += letters.latin;
                System.arraycopy(text, from, rest, restLength, to - from);
                restLength += to - from;
                rest[restLength++] = ' ';
            }
        }

        /** Looks for a word of three letters between spaces. */
        private static boolean hasWord(char[] text, int from, int to, String word) {
            for (int i = from; i + 3 < to; i++) {
                if ((text[i] | 0x20) == word.charAt(0)
                        && text[i + 1] == word.charAt(1)
                        && text[i + 2] == word.charAt(2)
                        && text[i + 3] == ' '
                        && (i == from || text[i - 1] <= ' ')) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public boolean isProbablyOther(char[] text, int from, int to) {
            letters.count(text, from, to);
            return letters.areMostlyNonLatin() || rules.hasFewKnownWords(text, from, to, tokens);
        }
    }
}
