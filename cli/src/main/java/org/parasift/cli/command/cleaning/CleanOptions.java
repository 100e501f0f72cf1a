package org.parasift.cli.command.cleaning;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.common.options.MarkdownOption;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.cleaning.CleanOutputs;
import org.parasift.io.internal.cleaning.CleanSettings;
import org.parasift.io.internal.cleaning.Rejects;
import org.parasift.io.internal.write.OutputTarget;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options that only {@code clean} has. The command completes the format and the folder from {@code -o} and the input. */
final class CleanOptions {
    @Option(
            names = "--to",
            paramLabel = "OUT-FORMAT", // not FORMAT: completion looks up values by this name
            preprocessor = MarkdownOption.NotAFormat.class,
            description =
                    "text, csv, tsv, jsonl or json (default: from the suffix of -o). Without either, CSV, TSV and JSON"
                            + " keep their format, Excel and Parquet become csv, and other input becomes text.")
    OutputFormat to = OutputFormat.TEXT;

    @Mixin
    final MarkdownOption markdown = new MarkdownOption();

    @Option(
            names = "--out-dir",
            paramLabel = "FOLDER",
            description =
                    "Write each record to its own file in FOLDER, named after its id and keeping the input's subfolders."
                            + " Rows and JSON Lines become JSON, and other JSON files stay whole."
                            + " If FOLDER is the input, its files are cleaned in place. With --resume, files whose input is unchanged are skipped.")
    @Nullable
    Path folder;

    @Option(
            names = "--anyway",
            description =
                    "With --out-dir and --resume, also keep files that were written with another model or other options.")
    boolean anyway;

    @Option(
            names = "--removed",
            paramLabel = "FILE",
            description =
                    "Log the removed text as JSONL, with offsets, label, probability and reason, for 'restore' (default in place: NAME.parasift.removed, beside the input).")
    @Nullable
    Path removed;

    @Option(
            names = "--keep-at-least",
            converter = OptionValues.Share.class,
            paramLabel = "FRACTION",
            description =
                    "Leave an article unchanged if less than this fraction of its text would remain, such as 0.3.")
    @Nullable
    Double least;

    @Option(
            names = "--results",
            description =
                    "Add each article's outcome, topic, topic probability, number of removed paragraphs and segments, and"
                            + " language as columns of CSV and TSV output. JSON output always has them.")
    boolean results;

    @Option(
            names = "--mark-duplicates",
            description =
                    "Mark each article whose cleaned text nearly equals an earlier one's with that article's id, in"
                            + " the column parasift_duplicate_of or as duplicate_of in JSON. No article is removed. Cannot be"
                            + " combined with --out-dir or --resume.")
    boolean markDuplicates;

    @Option(
            names = "--skip-off-topic",
            description = "Leave off-topic articles out instead of writing them without text.")
    boolean skipOffTopic;

    @Option(
            names = "--rejects",
            paramLabel = "FILE",
            description =
                    "Write the dropped off-topic articles unchanged to FILE, in the input's format unless the suffix"
                            + " selects another. A folder such as rejects/ gets one file per article.")
    @Nullable
    String rejectsName;

    @Option(
            names = "--csv-safe",
            description = "Also escape formulas in the cells that are copied from a CSV or TSV file.")
    boolean csvSafe;

    @Option(
            names = "--learn-templates",
            description = "First find the boilerplate that recurs on each site of the input, as 'parasift templates'"
                    + " does, and remove it too. The rows of a --templates file take precedence.")
    boolean learnTemplates;

    @Mixin
    final ReportOption report = new ReportOption();

    /** Lets the Python package use one process for all its calls: this field holds a record's {@code ClientRequest}. */
    @Option(names = "--request-field", hidden = true)
    @Nullable
    String requestField;

    /** Refuses options that cannot be combined. */
    void check(ArticleCommand command, boolean hasOutputFile, boolean resume) {
        boolean writesFiles = folder != null || hasOutputFile;
        command.check(!(folder != null && hasOutputFile), "--out-dir and -o cannot be combined");
        command.check(!resume || writesFiles, "--resume requires -o FILE or --out-dir");
        command.check(!anyway || (resume && folder != null), "--anyway requires --out-dir and --resume");
        command.check(
                !anyway || (removed == null && rejectsName == null), "--anyway cannot continue --removed or --rejects");
        command.check(!OptionValues.isDash(removed) || writesFiles, "--removed - requires -o FILE or --out-dir");
        command.check(!OptionValues.isDash(removed) || !resume, "--resume cannot continue --removed -");
        command.check(
                !report.instead() || (writesFiles && !OptionValues.isDash(removed)),
                "--report - requires all other output to go to files");
        command.check(!learnTemplates || requestField == null, "--learn-templates cannot answer requests one by one");
        if (markDuplicates) {
            command.check(
                    folder == null,
                    "--mark-duplicates requires one output, not a folder (use -o FILE.csv or -o FILE.jsonl)");
            command.check(
                    to != OutputFormat.TEXT,
                    "--mark-duplicates requires a table or JSON (use -o FILE.csv or --to jsonl)");
            command.check(
                    !resume, "--resume cannot continue --mark-duplicates, which compares all articles (omit --resume)");
        }
    }

    CleanSettings settings(boolean resume) {
        return new CleanSettings(
                least, results, csvSafe, skipOffTopic, learnTemplates, markDuplicates, resume, anyway, requestField);
    }

    /** Returns the outputs, given the file of {@code -o}, if any. */
    CleanOutputs outputs(CommandSpec command, OutputTarget target, Optional<Path> file) {
        Rejects rejects = rejectsName == null ? null : rejects(command, rejectsName);
        return new CleanOutputs(target, file.orElse(null), folder, removed, rejects, report.file());
    }

    private Rejects rejects(CommandSpec command, String name) {
        Path path = Path.of(name);
        if (OptionValues.isFolder(name) || Files.isDirectory(path)) {
            return new Rejects(name, true, null, csvSafe);
        }
        String unsupported = "XLS[XM]?|ODS|PARQUET|X?HTML?|XML|RSS|ATOM|WARC|WET|MHT(ML)?|EML";
        Optional<OutputFormat> named =
                SingleOutputOption.format(command, path, List.of(OutputFormat.values()), unsupported);
        return new Rejects(name, false, named.orElse(null), csvSafe);
    }
}
