package org.parasift.classify.internal.pass;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.classify.internal.language.Letters;
import org.parasift.classify.internal.text.Resources;

/** Recognizes the stock phrases of error pages and prompts, as evidence that does not depend on a model. Thread-safe. */
final class NoticeWording {
    /** A shorter sentence beside an error message is probably a site's name or a button. */
    private static final int MIN_NEWS_LENGTH = 15;

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?…:])\\s+|[。！？]");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}']+");
    private static final String TABLE = Resources.text(NoticeWording.class, "stock-phrases.txt");
    private static final Pattern STATUS = Pattern.compile("(?:(?:" + group("status") + ")(?: |$)){1,4}");
    private static final Pattern ERROR = phrases("error");
    private static final Pattern PROMPT = phrases("prompt");
    private static final Pattern VOICE = phrases("voice");
    private static final Pattern TECHNICAL = phrases("technical");
    private static final Pattern SOURCE = phrases("source");

    private NoticeWording() {}

    /** Returns whether more of these paragraphs are error messages than could be news, and none cites a source. */
    static boolean isErrorPage(List<String> paragraphs) {
        // A title such as "403 Forbidden" counts twice.
        String title = paragraphs.isEmpty() ? "" : words(paragraphs.get(0));
        int balance = title.contains(" ") && STATUS.matcher(title).matches() ? 1 : 0;
        for (String paragraph : paragraphs) {
            if (SOURCE.matcher(words(paragraph)).find()) {
                return false;
            }
            balance += Integer.signum(SENTENCE_END
                    .splitAsStream(paragraph)
                    .mapToInt(NoticeWording::errorVote)
                    .sum());
        }
        return balance > 0;
    }

    /** Returns whether a paragraph is an error message, or has only prompts. */
    static boolean isNotice(String paragraph) {
        return SENTENCE_END
                        .splitAsStream(paragraph)
                        .map(NoticeWording::words)
                        .allMatch(words ->
                                words.isEmpty() || PROMPT.matcher(words).find())
                || isErrorPage(List.of(paragraph));
    }

    /** Returns 1 for an error message, -1 for a sentence that could be news, and otherwise 0. */
    private static int errorVote(String sentence) {
        String words = words(sentence);
        boolean hasVoice = VOICE.matcher(words).find();
        // Headlines about websites have no full stop.
        boolean isTechnical = sentence.endsWith(".") && TECHNICAL.matcher(words).find();
        if ((hasVoice && isTechnical)
                || STATUS.matcher(words).matches()
                || ERROR.matcher(words).find()) {
            return 1;
        }
        boolean isShort = Letters.weightedLength(words.toCharArray(), 0, words.length()) < MIN_NEWS_LENGTH;
        return hasVoice || isTechnical || isShort ? 0 : -1;
    }

    private static String words(String text) {
        return SEPARATORS
                .matcher(text.toLowerCase(Locale.ROOT).replace('’', '\''))
                .replaceAll(" ")
                .strip();
    }

    private static Pattern phrases(String name) {
        return Pattern.compile("(?:^| )(?:" + group(name) + ")(?![^ '])");
    }

    private static String group(String name) {
        return TABLE.lines()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .collect(Collectors.joining("|"));
    }
}
