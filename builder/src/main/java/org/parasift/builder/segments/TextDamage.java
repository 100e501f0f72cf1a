package org.parasift.builder.segments;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Imitates what happens to the text inside a paragraph. Each method chooses the habits of one scraper. */
final class TextDamage {
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final Pattern SPACE = Pattern.compile(" ");
    private static final Pattern SPACE_BEFORE_CAPITAL = Pattern.compile(" (?=\\p{Lu})");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\p{Ll}\\.) (?=\\p{Lu})");

    /** One to six words, without the punctuation that follows them. */
    private static final List<Pattern> PHRASES = List.of(0, 0, 1, 1, 2, 3, 5).stream()
            .map(more ->
                    Pattern.compile("(?<![^ “(])[\\p{L}\\d][\\p{L}\\d-]*+(?: [\\p{L}\\d][\\p{L}\\d-]*+){" + more + "}"))
            .toList();

    private static final Pattern AFTER_ABBREVIATION = Pattern.compile("(?<=(?U:\\b)\\p{Lu}\\p{Ll}{0,2}\\.) (?=\\p{L})");

    private static final List<String> MARKUP =
            List.of("%s", "%s", "%s", "[%s](https://example.org/page)", "**%s**", "*%s*");

    private TextDamage() {}

    /** Leaves most articles unchanged. In the others, spaces and case give no sign of a paragraph break. */
    static UnaryOperator<String> noise(SplittableRandom random) {
        return switch (random.nextInt(20)) {
            case 0, 1 -> text -> replaceSome(SPACE, text, "  ", 0.03, random);
            case 2, 3 -> text -> replaceSome(SPACE_BEFORE_CAPITAL, text, "", 0.05, random);
            case 4 -> text -> replaceSome(SENTENCE_END, text, "  ", 1, random);
            case 5 -> text -> text.toLowerCase(Locale.ROOT);
            default -> UnaryOperator.identity();
        };
    }

    private static String replaceSome(
            Pattern pattern, String text, String replacement, double fraction, SplittableRandom random) {
        return pattern.matcher(text).replaceAll(match -> random.nextDouble() < fraction ? replacement : "$0");
    }

    /** Wraps at a width of 25 to 120 characters. With a proportional font, it varies from line to line. */
    static UnaryOperator<String> wrapping(SplittableRandom random) {
        int width = random.nextBoolean() ? 70 + random.nextInt(11) : 25 + random.nextInt(96);
        int variation = random.nextInt(3) == 0 ? width / 8 : 0;
        return text -> {
            StringBuilder wrapped = new StringBuilder();
            int room = 0;
            for (Matcher word = WORD.matcher(text); word.find(); ) {
                boolean fits = word.group().length() < room;
                if (!wrapped.isEmpty()) {
                    wrapped.append(fits ? ' ' : '\n');
                }
                room = (fits ? room - 1 : width - random.nextInt(variation + 1))
                        - word.group().length();
                wrapped.append(word.group());
            }
            return wrapped.toString();
        };
    }

    /** Puts about one phrase in every 150 to 1,000 characters on its own line, with or without Markdown syntax. */
    static UnaryOperator<String> breakingAtLinks(SplittableRandom random) {
        int interval = 150 + random.nextInt(850);
        String markup = MARKUP.get(random.nextInt(MARKUP.size()));
        String lineBreak = random.nextInt(8) == 0 ? "\n\n" : "\n";
        return text -> {
            StringBuilder broken = new StringBuilder();
            int copied = 0;
            for (int at = random.nextInt(2 * interval);
                    at < text.length();
                    at = copied + 1 + random.nextInt(2 * interval)) {
                Matcher phrase = PHRASES.get(random.nextInt(PHRASES.size())).matcher(text);
                if (!phrase.find(at < 10 ? copied : at)) {
                    break;
                }
                broken.append(text, copied, phrase.start()).append(phrase.start() == 0 ? "" : lineBreak);
                broken.append(markup.replace("%s", phrase.group())).append(lineBreak);
                copied = phrase.end();
            }
            broken.append(text, copied, text.length());
            // These breaks look like the end of a sentence, and are too rare to learn otherwise.
            return replaceSome(AFTER_ABBREVIATION, broken.toString().strip(), lineBreak, 0.1, random);
        };
    }
}
