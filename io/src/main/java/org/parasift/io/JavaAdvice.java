package org.parasift.io;

import static org.parasift.io.internal.stream.Rewording.literal;
import static org.parasift.io.internal.stream.Rewording.rule;

import java.util.Locale;
import org.parasift.io.internal.stream.Rewording;

/**
 * Rewrites the messages of the readers, which name command-line options, for Java callers.
 *
 * <pre>
 * see --text-column          =>   see ReadOptions.withText
 * --article-column 'url'     =>   ReadOptions.withArticle("url")
 * </pre>
 */
final class JavaAdvice {
    private static final String FORMAT = " (csv|text|jsonl)";

    private static final Rewording RULES = new Rewording(
            rule("numbers: --text-column (\\d+)", it -> "numbers: ReadOptions.withText(" + literal(it.group(1)) + ")"),
            method("--text-(?:column|field)", "withText"),
            method("--id-column", "withId"),
            method("--article-column", "withArticle"),
            method("--paragraph-column", "withParagraph"),
            rule("--from" + FORMAT, it -> "ReadOptions.withFormat(Format." + constant(it.group(1)) + ")"),
            method("--from", "withFormat"),
            rule("--to" + FORMAT, it -> "OutputFormat." + constant(it.group(1))),
            rule("--encoding windows-1252", "ReadOptions.withEncoding(Charset.forName(\"windows-1252\"))"),
            method("--encoding", "withEncoding"),
            method("--lenient", "withLenient"),
            method("--largest-record", "withLargestRecord"),
            method("--largest-ratio", "withLargestRatio"),
            rule("PARASIFT_JAVA_OPTS=(-\\w+)", it -> "java " + it.group(1)));

    private JavaAdvice() {}

    /** Rewords a message that does not start with a file name. */
    static String of(String message) {
        return RULES.of(message);
    }

    /** Rewords a message that starts with a file name. */
    static String afterPlace(String message) {
        return RULES.afterPlace(message);
    }

    /** Replaces an option with a method, and any value that follows it with the argument. */
    private static Rewording.Rule method(String option, String name) {
        return rule(
                option + "(?: (" + Rewording.QUOTED + "|\"\"|\\d+))?",
                it -> "ReadOptions." + name + (it.group(1) == null ? "" : "(" + literal(it.group(1)) + ")"));
    }

    private static String constant(String format) {
        return format.toUpperCase(Locale.ROOT);
    }
}
