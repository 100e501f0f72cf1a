package org.parasift.train.internal.wording;

import static org.parasift.io.internal.stream.Rewording.literal;
import static org.parasift.io.internal.stream.Rewording.rule;

import org.parasift.io.internal.stream.Rewording;

/**
 * Rewords a message for a Java program. Each message is written once, with the options of the command line, and passes
 * through here on its way out of the library: {@code see --label-column} becomes {@code see CsvColumns.withLabel}.
 */
public final class JavaWording {
    /** A phrase precedes the option that it starts with. */
    private static final Rewording RULES = new Rewording(
            // Options that Java has.
            rule(
                    "train with --drop-label (.+?)(?= and omit |\\.$)",
                    it -> "call Training.dropLabels(\"" + it.group(1) + "\")"),
            rule("--drop-label", "Training.dropLabels"),
            rule("train with --from-scratch", "call Training.fromScratch()"),
            rule("pass -m built-in", "call Training.startFrom"),
            rule("--anyway", "Training.anyway()"),
            rule("--multi-label", "Training.ofMultiLabel"),
            rule(
                    "numbers: --text-column (\\d+)(?: --label-column (\\d+|N))?",
                    it -> "numbers: CsvColumns.USUAL.withText(" + literal(it.group(1)) + ")"
                            + (it.group(2) == null ? "" : ".withLabel(" + literal(it.group(2)) + ")")),
            column("--text-(?:column|field)", "withText"),
            column("--label-column", "withLabel"),
            column("--article-column", "withArticle"),
            column("--paragraph-column", "withParagraph"),
            column("--kind-column", "withKind"),
            column("--sure-column", "withSure"),
            column("--site-column", "withSite"),
            rule("--encoding windows-1252", "CorpusOptions.withEncoding(Charset.forName(\"windows-1252\"))"),
            rule("--encoding", "CorpusOptions.withEncoding"),
            rule("--lenient", "CorpusOptions.withLenient"),
            rule("--na-is-label", "CorpusOptions.withNaAsLabel"),
            rule("--largest-record", "CorpusOptions.withLargestRecord"),
            // Advice that a program cannot follow.
            rule(" \\(--strict refuses such (?:rows|files)\\)|, --strict refuses such rows", ""),
            rule("; see --largest-ratio", ""),
            rule(", and see --label-separator", ""),
            rule(
                    ", so use --label-separator or JSON output with predict",
                    ", which parasift predict writes between labels"),
            // An argument in Java.
            rule("that --label-separator names", "given to MultiLabelCorpus.read"),
            rule("--label-separator", "the separator of MultiLabelCorpus.read"));

    private static final String COLUMNS = "--(?:text|label)-column(?: and --(?:text|label)-column)?";

    /** Lists of texts and labels have no columns or cells. */
    private static final Rewording FOR_LISTS = new Rewording(
            rule(
                    "that " + COLUMNS + " name the right columns, that each label is in the row of its text",
                    "that each label is at the index of its text"),
            rule("text and label columns may be swapped; see " + COLUMNS, "texts and labels may be swapped"),
            rule("; see " + COLUMNS + ", or", "; see"),
            rule("; see (?:" + COLUMNS + "|--label-separator)", ""));

    private JavaWording() {}

    /** Returns the message, which does not start with a file name, with Java's methods in place of the options. */
    public static String of(String message) {
        return RULES.of(message);
    }

    /** Does the same for a message that starts with a file name. */
    public static String afterPlace(String message) {
        return RULES.afterPlace(message);
    }

    /** Removes the advice on columns from a message about lists. Other options stay, for {@link #of} to replace. */
    public static String withoutColumns(String message) {
        return FOR_LISTS.of(message);
    }

    /** Replaces an option with a method, and any value that follows it with the argument. */
    private static Rewording.Rule column(String option, String method) {
        return rule(
                option + "(?: (" + Rewording.QUOTED + "|\"\"|\\d+))?",
                it -> "CsvColumns." + method + (it.group(1) == null ? "" : "(" + literal(it.group(1)) + ")"));
    }
}
