package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.internal.cleaning.InPlaceLog;
import org.parasift.io.internal.cleaning.RestoreJob;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.stream.AtomicFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores original texts from cleaned ones and the log of {@code clean --removed}. */
@Command(
        name = "restore",
        header = "Rebuilds the input of a cleaning run.",
        description =
                "Combines the output of 'clean' with its --removed log. Text files, and tables or JSON that were written"
                        + " as csv, tsv, json or jsonl, are restored byte for byte. Each record is checked against the checksums in the log.",
        footer = """

                Examples:
                  parasift clean article.txt --removed removed.jsonl > clean.txt
                  parasift restore clean.txt --removed removed.jsonl | cmp - article.txt
                  parasift clean in.jsonl --to jsonl --removed removed.jsonl -o clean.jsonl
                  parasift restore clean.jsonl --removed removed.jsonl | cmp - in.jsonl
                  parasift clean articles/ --removed removed.jsonl --out-dir clean/
                  parasift restore clean/ --removed removed.jsonl --out-dir again/""")
public final class RestoreCommand extends BaseCommand {

    @Parameters(
            paramLabel = "CLEANED",
            description = "Output of clean: a file, a folder written with --out-dir, or - for standard input.")
    private String cleaned = "-";

    @Option(
            names = "--removed",
            required = true,
            paramLabel = "FILE",
            description = "Log written by clean, or - for standard input.")
    private Path removed = Path.of("");

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    @Option(
            names = "--out-dir",
            paramLabel = "FOLDER",
            description = "Restore the files of a cleaned folder into FOLDER (default: concatenate them).")
    private @Nullable Path folder;

    /** Returns the arguments that undo a run in place. */
    static List<String> undoing(InPlaceLog log) {
        String target = argument(log.target());
        String option = Files.isDirectory(log.target()) ? "--out-dir" : "-o";
        return List.of("restore", target, option, target, "--removed", argument(log.file()));
    }

    /** Keeps a path from being taken for an option or a file of arguments. */
    private static String argument(Path path) {
        String name = path.toString();
        return name.isEmpty() || name.startsWith("-") || name.startsWith("@") ? "./" + name : name;
    }

    @Override
    protected void run() throws IOException {
        boolean fromFolder = !cleaned.equals("-") && Files.isDirectory(Path.of(cleaned));
        check(folder == null || fromFolder, "--out-dir requires the folder that clean --out-dir wrote");
        check(folder == null || !output.toFile(), "--out-dir and -o cannot be combined");
        check(
                !(cleaned.equals("-") && OptionValues.isDash(removed)),
                "CLEANED and --removed cannot both be standard input");
        exitCode = ExitCode.of(
                new RestoreJob(console, cleaned, removed, guard).run(Optional.ofNullable(folder), output.prepare()));
    }

    @Override
    protected List<String> sourceOptions() {
        return List.of("--removed");
    }

    /** Restoring in place is allowed, since the result contains everything that the cleaned input did. */
    @Override
    protected ProtectedFiles checkFiles() throws IOException {
        Set<String> options = Set.of("--output");
        boolean toStream = output.file().filter(AtomicFile::isDevice).isPresent();
        boolean inPlace = folder != null || !(toStream || Files.isDirectory(Path.of(cleaned)));
        return protect(Set.of("--output", "--out-dir"), OverwriteGuard.outputs(spec, options), inPlace, false);
    }
}
