package org.parasift.classify.internal.parts.safeguard;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.classify.internal.parts.language.Letters;

/** Recognizes the stock phrases of error pages and prompts, as evidence that does not depend on a model. Thread-safe. */
public final class NoticeWording {
    /** A shorter sentence beside an error message is probably a site's name or a button. */
    private static final int MIN_NEWS_LENGTH = 15;

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?…])\\s+|[。！？]");
    private static final Pattern CLAUSE_END = Pattern.compile("(?<=:)\\s+|" + SENTENCE_END.pattern());
    private static final Pattern TITLE_SEPARATOR = Pattern.compile(" [-–—|] ");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}']+");

    private NoticeWording() {}

    /** Returns whether a paragraph is only a status, such as "403 Forbidden", and none cites a source. */
    public static boolean hasStatusLine(List<String> paragraphs) {
        return paragraphs.stream().anyMatch(NoticeWording::isStatusLine)
                && paragraphs.stream().noneMatch(NoticeWording::citesSource);
    }

    /** Returns whether more of these paragraphs are error messages than could be news, and none cites a source. */
    public static boolean isErrorPage(List<String> paragraphs) {
        // A title such as "403 Forbidden" counts twice.
        int balance = !paragraphs.isEmpty() && isStatusLine(paragraphs.getFirst()) ? 1 : 0;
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
    public static boolean isNotice(String paragraph) {
        boolean hasOnlyPrompts = CLAUSE_END
                .splitAsStream(paragraph)
                .map(NoticeWording::words)
                .allMatch(words -> words.isEmpty() || Wordlist.PROMPT.isIn(words));
        return (hasOnlyPrompts && !citesSource(paragraph)) || isErrorPage(List.of(paragraph));
    }

    private static boolean citesSource(String paragraph) {
        return Wordlist.SOURCE.isIn(words(paragraph));
    }

    /** A title may add the site's name. One word, such as "Gone" or "512", is too little. */
    private static boolean isStatusLine(String line) {
        String words = words(TITLE_SEPARATOR
                .splitAsStream(line.strip())
                .filter(part -> isStatus(words(part)) || !Wordlist.SITE_NAME.matches(part))
                .collect(Collectors.joining(" ")));
        return (words.contains(" ") && isStatus(words)) || Wordlist.BROWSER_CODE.matches(line.strip());
    }

    private static boolean isStatus(String words) {
        if (Wordlist.ONLY_STATUSES.matches(words)) {
            return true;
        }
        String rest = words;
        for (Wordlist known : List.of(Wordlist.FAILURE, Wordlist.SUBJECT, Wordlist.FILLER)) {
            rest = known.matcher(rest).replaceAll("");
        }
        return rest.isEmpty() && Wordlist.SUBJECT.isIn(words) && Wordlist.FAILURE.isIn(words);
    }

    /** A status beside a colon does not count, since headlines use it as a label: "Access denied: Gaza". */
    private static int sentenceVote(String sentence) {
        if (isStatus(words(sentence)) || isStatusLine(sentence)) {
            return 1;
        }
        return CLAUSE_END
                .splitAsStream(sentence)
                .filter(clause -> !Wordlist.ONLY_STATUSES.matches(words(clause)))
                .mapToInt(NoticeWording::clauseVote)
                .sum();
    }

    /** Returns 1 for an error message, -1 for a clause that could be news, and otherwise 0. */
    private static int clauseVote(String clause) {
        String words = words(clause);
        boolean hasVoice = Wordlist.VOICE.isIn(words);
        // Headlines about websites have no full stop.
        boolean isTechnical = clause.endsWith(".") && Wordlist.TECHNICAL.isIn(words);
        if ((hasVoice && isTechnical) || Wordlist.ERROR.isIn(words)) {
            return 1;
        }
        boolean isShort = Letters.weightedLength(words.toCharArray(), 0, words.length()) < MIN_NEWS_LENGTH;
        return hasVoice || isTechnical || isShort || Wordlist.FIRST_PERSON.isIn(words) ? 0 : -1;
    }

    private static String words(String text) {
        return SEPARATORS
                .matcher(text.toLowerCase(Locale.ROOT).replace('’', '\''))
                .replaceAll(" ")
                .strip();
    }
}
