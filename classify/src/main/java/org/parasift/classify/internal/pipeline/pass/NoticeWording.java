package org.parasift.classify.internal.pipeline.pass;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.text.Resources;

/** Recognizes the stock phrases of error pages and prompts, as evidence that does not depend on a model. Thread-safe. */
final class NoticeWording {
    /** A shorter sentence beside an error message is probably a site's name or a button. */
    private static final int MIN_NEWS_LENGTH = 15;

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?…])\\s+|[。！？]");
    private static final Pattern CLAUSE_END = Pattern.compile("(?<=:)\\s+|" + SENTENCE_END.pattern());
    private static final Pattern TITLE_SEPARATOR = Pattern.compile(" [-–—|] ");
    private static final Pattern SITE_NAME =
            Pattern.compile("\\S+\\.\\w+|\\p{Lu}\\S*(?: (?:\\p{Lu}\\S*|of|the|&)){0,4}");
    private static final Pattern BROWSER_CODE = Pattern.compile("(?:NET::)?(?:ERR|DNS|SSL)_[A-Z\\d_]+");
    private static final Pattern FIRST_PERSON = Pattern.compile("\\b(?:we|our)\\b");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}']+");
    private static final String TABLE = Resources.text(NoticeWording.class, "stock-phrases.txt");
    private static final Pattern STATUS = Pattern.compile("(?:(?:" + group("status") + ")(?: |$)){1,4}");
    private static final Pattern SUBJECT = phrases("subject");
    private static final Pattern FAILURE = phrases("failure");
    private static final Pattern FILLER = phrases("filler");
    private static final Pattern ERROR = phrases("error");
    private static final Pattern PROMPT = phrases("prompt");
    private static final Pattern VOICE = phrases("voice");
    private static final Pattern TECHNICAL = phrases("technical");
    private static final Pattern SOURCE = phrases("source");

    private NoticeWording() {}

    /** Returns whether a paragraph is only a status, such as "403 Forbidden", and none cites a source. */
    static boolean hasStatusLine(List<String> paragraphs) {
        return paragraphs.stream().anyMatch(NoticeWording::isStatusLine)
                && paragraphs.stream().noneMatch(NoticeWording::citesSource);
    }

    /** Returns whether more of these paragraphs are error messages than could be news, and none cites a source. */
    static boolean isErrorPage(List<String> paragraphs) {
        // A title such as "403 Forbidden" counts twice.
        int balance = !paragraphs.isEmpty() && isStatusLine(paragraphs.get(0)) ? 1 : 0;
        for (String paragraph : paragraphs) {
            if (citesSource(paragraph)) {
                return false;
            }
            balance += Integer.signum(SENTENCE_END
                    .splitAsStream(paragraph)
                    .mapToInt(NoticeWording::sentenceVote)
                    .sum());
        }
        return balance > 0;
    }

    /** Returns whether a paragraph is an error message, or has only prompts. */
    static boolean isNotice(String paragraph) {
        boolean hasOnlyPrompts = CLAUSE_END
                .splitAsStream(paragraph)
                .map(NoticeWording::words)
                .allMatch(words -> words.isEmpty() || PROMPT.matcher(words).find());
        return (hasOnlyPrompts && !citesSource(paragraph)) || isErrorPage(List.of(paragraph));
    }

    private static boolean citesSource(String paragraph) {
        return SOURCE.matcher(words(paragraph)).find();
    }

    /** A title may add the site's name. One word, such as "Gone" or "512", is too little. */
    private static boolean isStatusLine(String line) {
        String words = words(TITLE_SEPARATOR
                .splitAsStream(line.strip())
                .filter(part ->
                        isStatus(words(part)) || !SITE_NAME.matcher(part).matches())
                .collect(Collectors.joining(" ")));
        return (words.contains(" ") && isStatus(words))
                || BROWSER_CODE.matcher(line.strip()).matches();
    }

    private static boolean isStatus(String words) {
        if (STATUS.matcher(words).matches()) {
            return true;
        }
        String rest = words;
        for (Pattern known : List.of(FAILURE, SUBJECT, FILLER)) {
            rest = known.matcher(rest).replaceAll("");
        }
        return rest.isEmpty()
                && SUBJECT.matcher(words).find()
                && FAILURE.matcher(words).find();
    }

    /** A status beside a colon does not count, since headlines use it as a label: "Access denied: Gaza". */
    private static int sentenceVote(String sentence) {
        if (isStatus(words(sentence)) || isStatusLine(sentence)) {
            return 1;
        }
        return CLAUSE_END
                .splitAsStream(sentence)
                .filter(clause -> !STATUS.matcher(words(clause)).matches())
                .mapToInt(NoticeWording::clauseVote)
                .sum();
    }

    /** Returns 1 for an error message, -1 for a clause that could be news, and otherwise 0. */
    private static int clauseVote(String clause) {
        String words = words(clause);
        boolean hasVoice = VOICE.matcher(words).find();
        // Headlines about websites have no full stop.
        boolean isTechnical = clause.endsWith(".") && TECHNICAL.matcher(words).find();
        if ((hasVoice && isTechnical) || ERROR.matcher(words).find()) {
            return 1;
        }
        boolean isShort = Letters.weightedLength(words.toCharArray(), 0, words.length()) < MIN_NEWS_LENGTH;
        return hasVoice || isTechnical || isShort || FIRST_PERSON.matcher(words).find() ? 0 : -1;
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
