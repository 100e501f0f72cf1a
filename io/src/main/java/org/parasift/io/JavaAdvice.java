package org.parasift.io;

import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the messages of the readers, which name command-line options, for Java callers.
 *
 * <pre>
 * see --text-column          =>   see ReadOptions.withText
 * --article-column 'url'     =>   ReadOptions.withArticle("url")
 * </pre>
 */
final class JavaAdvice {
    /** An option after a space or parenthesis, so that a file name is never taken for one, and any value that follows it. */
    private static final Pattern OPTION = Pattern.compile(
            "(?<![^ (])--([a-z]+(?:-[a-z]+)?)" + "(?: ('.*?'|\"\"|\\d+|csv|text|jsonl|windows-1252))?(?=[ ),;]|$)");

    private static final Map<String, String> METHODS = Map.of(
            "text-column", "withText",
            "text-field", "withText",
            "id-column", "withId",
            "article-column", "withArticle",
            "paragraph-column", "withParagraph",
            "from", "withFormat",
            "encoding", "withEncoding",
            "lenient", "withLenient",
            "largest-record", "withLargestRecord",
            "largest-ratio", "withLargestRatio");

    private JavaAdvice() {}

    static String of(String message) {
        return OPTION.matcher(message)
                .replaceAll(option -> Matcher.quoteReplacement(inJava(option)))
                .replace("PARASIFT_JAVA_OPTS=", "java ");
    }

    private static String inJava(MatchResult option) {
        String name = option.group(1);
        String value = option.group(2);
        if (name.equals("to") && value != null) {
            return "OutputFormat." + value.toUpperCase(Locale.ROOT);
        }
        String method = METHODS.get(name);
        if (method == null) {
            return option.group();
        }
        return "ReadOptions." + method + (value == null ? "" : "(" + argument(name, value) + ")");
    }

    private static String argument(String option, String value) {
        String literal = '"' + value.replaceAll("^['\"]|['\"]$", "") + '"';
        return switch (option) {
            case "from" -> "Format." + value.toUpperCase(Locale.ROOT);
            case "encoding" -> "Charset.forName(" + literal + ")";
            default -> literal;
        };
    }
}
