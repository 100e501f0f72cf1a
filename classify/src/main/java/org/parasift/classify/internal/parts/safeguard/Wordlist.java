package org.parasift.classify.internal.parts.safeguard;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.Resources;

/**
 * The lists in the resource {@code words.txt}, which explains each. A list is compiled on first use, since most articles need few.
 * Thread-safe.
 */
enum Wordlist {
    BULLET,
    ANSWER_LABEL,
    QUOTED_NAME,
    TIME,
    ROUND_UP_TITLE,
    THIS_WEEK,
    HARD_SECTION,
    SECTION_START,
    PERSON,
    ADDRESS,

    NO_APPEAL,
    PLAIN_CLAUSE,
    REQUEST,
    CONTINUATION,

    PICTURE_FILE,
    ORDINARY_WORD,

    SITE_NAME,
    BROWSER_CODE,
    FIRST_PERSON,
    ONLY_STATUSES,
    SUBJECT(Match.WHOLE_WORDS),
    FAILURE(Match.WHOLE_WORDS),
    FILLER(Match.WHOLE_WORDS),
    ERROR(Match.WHOLE_WORDS),
    PROMPT(Match.WHOLE_WORDS),
    VOICE(Match.WHOLE_WORDS),
    TECHNICAL(Match.WHOLE_WORDS),
    SOURCE(Match.WHOLE_WORDS);

    private enum Match {
        AS_WRITTEN,
        WHOLE_WORDS
    }

    private static final Pattern REFERENCE = Pattern.compile("<([a-z-]+)>");
    private static final Map<String, String> EXPRESSIONS = read();

    private final Match match;

    @SuppressWarnings("ImmutableEnumChecker") // a cache
    private volatile @Nullable Pattern compiled;

    Wordlist() {
        this(Match.AS_WRITTEN);
    }

    Wordlist(Match match) {
        this.match = match;
    }

    /** Returns whether the whole text matches. */
    boolean matches(String text) {
        return matcher(text).matches();
    }

    /** Returns whether the start of a text matches. */
    boolean starts(String text) {
        return matcher(text).lookingAt();
    }

    /** Returns whether any part of a text matches. */
    boolean isIn(String text) {
        return matcher(text).find();
    }

    Matcher matcher(String text) {
        Pattern pattern = compiled;
        if (pattern == null) {
            String expression = expression(name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .replace("\\b", "(?U:\\b)");
            pattern =
                    Pattern.compile(match == Match.WHOLE_WORDS ? "(?:^| )(?:" + expression + ")(?![^ '])" : expression);
            compiled = pattern;
        }
        return pattern.matcher(text);
    }

    /** Returns the expression of a list, with the lists that it names inserted. */
    private static String expression(String name) {
        String written = EXPRESSIONS.get(name);
        if (written == null) {
            throw new IllegalStateException("words.txt has no list '" + name + "'");
        }
        StringBuilder expanded = new StringBuilder();
        Matcher reference = REFERENCE.matcher(written);
        while (reference.find()) {
            reference.appendReplacement(
                    expanded, Matcher.quoteReplacement("(?:" + expression(reference.group(1)) + ")"));
        }
        return reference.appendTail(expanded).toString();
    }

    private static Map<String, String> read() {
        Map<String, String> expressions = new HashMap<>();
        for (String line : Resources.text(Wordlist.class, "words.txt").lines().toList()) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                int space = line.indexOf(' ');
                String name = line.substring(0, space);
                String earlier = expressions.get(name);
                expressions.put(name, (earlier == null ? "" : earlier + "|") + line.substring(space + 1));
            }
        }
        return expressions;
    }
}
