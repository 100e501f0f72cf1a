package org.parasift.train.internal.wording;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Rewords a message for a Java program. Each message is written once, with the options of the command line, and passes
 * through here on its way out of the library: {@code see --label-column} becomes {@code see CsvColumns.withLabel}.
 */
public final class JavaWording {
    /** The rules apply in order, so a phrase precedes the option that it contains. */
    private static final List<Rule> RULES = List.of(
            // Options that Java has.
            new Rule("train with --drop-label (.+?)(?= and omit |\\.$)", "call Training.dropLabels(\"$1\")"),
            new Rule("--drop-label", "Training.dropLabels"),
            new Rule("train with --from-scratch", "call Training.fromScratch()"),
            new Rule("--anyway", "Training.anyway()"),
            new Rule("--multi-label", "Training.ofMultiLabel"),
            new Rule(
                    "--text-column ([0-9]+) --label-column ([0-9]+|N)",
                    "CsvColumns.USUAL.withText(\"$1\").withLabel(\"$2\")"),
            new Rule("--text-(column|field)", "CsvColumns.withText"),
            new Rule("--article-column (?:'([^']*)'|\"\")", "CsvColumns.withArticle(\"$1\")"),
            new Rule("--article-column", "CsvColumns.withArticle"),
            new Rule("--paragraph-column", "CsvColumns.withParagraph"),
            new Rule("--kind-column", "CsvColumns.withKind"),
            new Rule("--sure-column", "CsvColumns.withSure"),
            new Rule("--site-column", "CsvColumns.withSite"),
            new Rule("--encoding windows-1252", "CorpusOptions.withEncoding(Charset.forName(\"windows-1252\"))"),
            new Rule("--encoding", "CorpusOptions.withEncoding"),
            new Rule("--lenient", "CorpusOptions.withLenient"),
            new Rule("--na-is-label", "CorpusOptions.withNaAsLabel"),
            new Rule("--largest-record", "CorpusOptions.largest"),
            new Rule("--label-column", "CsvColumns.withLabel"),
            // Advice that a program cannot follow.
            new Rule(" \\(--strict refuses such (rows|files)\\)|, --strict refuses such rows", ""),
            new Rule("; see --largest-ratio", ""),
            new Rule(", and see --label-separator", ""),
            new Rule(
                    ", so use --label-separator or JSON output with predict",
                    ", which parasift predict writes between labels"),
            // An argument in Java.
            new Rule("that --label-separator names", "given to MultiLabelCorpus.read"),
            new Rule("--label-separator", "the separator of MultiLabelCorpus.read"));

    private JavaWording() {}

    private record Rule(Pattern phrase, String replacement) {
        Rule(String phrase, String replacement) {
            this(Pattern.compile(phrase), replacement);
        }
    }

    /** Returns the message with Java's methods in place of the options. */
    public static String of(String message) {
        String reworded = message;
        for (Rule rule : RULES) {
            reworded = rule.phrase.matcher(reworded).replaceAll(rule.replacement);
        }
        return reworded;
    }
}
