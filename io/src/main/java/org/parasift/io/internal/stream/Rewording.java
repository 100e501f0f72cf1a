package org.parasift.io.internal.stream;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces the phrases of a message that name command-line options, and leaves the user's text as it is: quoted values,
 * the items of lists, parts of longer words, and the file name that starts the message. Immutable.
 */
public final class Rewording {
    /** The end of a word. A full stop ends one only at the end of a sentence, unlike that of a file name. */
    private static final String END = "(?=[ ),;:?]|\\.(?: |$)|$)";

    /** Matches a value from {@link MalformedDataException#quote}, which may contain apostrophes. */
    public static final String QUOTED = "'.*?'" + END + "(?:[^']*(?<![ (])'" + END + ")*";

    /** An option starts a word. Labels are listed without quotes, so the item of a list is no option. */
    private static final String BEFORE_OPTION = "(?<![^ (])(?<!, |: |labelled |one of )";

    private final List<Rule> rules;
    private final Pattern quotedOrPhrase;

    /** A phrase, and what replaces it. */
    public record Rule(Pattern phrase, Function<MatchResult, String> replacement) {}

    /** Creates a table of replacements. Of the rules that match at the same place, the first applies. */
    public Rewording(Rule... rules) {
        this.rules = List.of(rules);
        this.quotedOrPhrase = Pattern.compile(this.rules.stream()
                .map(rule -> rule.phrase().pattern())
                .collect(Collectors.joining("|", "(?<![^ (])" + QUOTED + "|", "")));
    }

    /** Creates a rule that replaces a regular expression with a fixed text. */
    public static Rule rule(String phrase, String replacement) {
        return rule(phrase, match -> replacement);
    }

    /** Creates a rule that computes the replacement from the groups of a regular expression. */
    public static Rule rule(String phrase, Function<MatchResult, String> replacement) {
        String start = phrase.startsWith("--") ? BEFORE_OPTION : "";
        return new Rule(Pattern.compile(start + "(?:" + phrase + ")" + END), replacement);
    }

    /** Returns an option's value, with or without quotes, in double quotes. */
    public static String literal(String value) {
        return '"' + value.replaceAll("^['\"]|['\"]$", "") + '"';
    }

    /** Rewords a message that does not start with a file name. */
    public String of(String message) {
        return quotedOrPhrase
                .matcher(message)
                .replaceAll(found -> Matcher.quoteReplacement(replacement(message, found)));
    }

    /** Rewords a message of the form {@code file:line: problem}, where several places may precede the problem. */
    public String afterPlace(String message) {
        int problem = message.contains(": ") ? message.indexOf(": ") + 2 : 0;
        return message.substring(0, problem) + of(message.substring(problem));
    }

    private String replacement(String message, MatchResult found) {
        for (Rule rule : rules) {
            Matcher phrase = rule.phrase().matcher(message).useTransparentBounds(true);
            if (phrase.region(found.start(), message.length()).lookingAt()) {
                return rule.replacement().apply(phrase);
            }
        }
        return found.group(); // a quoted value
    }
}
