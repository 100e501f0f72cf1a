package org.parasift.cli.command.cleaning;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.internal.folder.FolderTarget;
import org.parasift.cli.internal.folder.ReplacementPlan;
import org.parasift.cli.internal.folder.ResultMarks;
import org.parasift.cli.internal.folder.StagedFiles;
import org.parasift.cli.output.OutputFolder;
import org.parasift.io.internal.log.Restorer;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.IoMessages;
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

    @Override
    protected void run() throws IOException {
        boolean fromFolder = !cleaned.equals("-") && Files.isDirectory(Path.of(cleaned));
        check(folder == null || fromFolder, "--out-dir requires the folder that clean --out-dir wrote");
        check(folder == null || !output.toFile(), "--out-dir and -o cannot be combined");
        check(
                !(cleaned.equals("-") && OptionValues.isDash(removed)),
                "CLEANED and --removed cannot both be standard input");
        try (BufferedReader log = open(removed.toString())) {
            Restorer restorer = new Restorer(log, removed.toString(), cleaned, this::lost);
            if (folder != null) {
                toFolder(restorer, folder);
            } else if (fromFolder) {
                output.write(
                        console,
                        out -> restorer.fromFolder(false, (name, text) -> out.write(text), RestoreCommand::stop));
            } else {
                try (BufferedReader kept = open(cleaned)) {
                    output.write(console, out -> restorer.fromFile(kept, (name, text) -> out.write(text)));
                }
            }
            console.counts().add(restorer.records());
        }
    }

    /**
     * Restores every file before it writes any. In place, a file that does not match the log leaves the folder unchanged. Another
     * folder gets the files that match.
     */
    @SuppressWarnings("try") // the output folder is opened for its lock
    private void toFolder(Restorer restorer, Path path) throws IOException {
        boolean inPlace = OverwriteGuard.same(path, Path.of(cleaned));
        String command = "restore " + Path.of(cleaned).toRealPath() + " "
                + removed.toAbsolutePath().normalize();
        try (OutputFolder locked = OutputFolder.open(path, "")) {
            Optional<ReplacementPlan> own = ReplacementPlan.interrupted(path)
                    .filter(plan -> inPlace && plan.command().equals(command));
            if (own.isPresent()) {
                own.get().apply();
                console.complain(path + ": replaced the remaining files of the interrupted run");
                return;
            }
            if (FolderTarget.isPartlyReplaced(path)) {
                // Opening the staged files discards the plan.
                console.complain(path + ": cancelled an interrupted run, which had replaced only some of the files");
            }
            StagedFiles staged = StagedFiles.open(path, command, false);
            ResultMarks results = new ResultMarks(path);
            Restorer.Sink sink = (name, original) -> {
                Path file = path.resolve(name);
                if (!inPlace && !results.mayWrite(name, original)) {
                    throw new IOException(file + ": --out-dir would overwrite " + ResultMarks.FOREIGN);
                }
                boolean keepsPermissions = inPlace && Files.exists(file);
                stage(staged, file, name, original, keepsPermissions ? InputPermissions.EVERYONE : console.readers());
            };
            ReplacementPlan plan;
            try {
                restorer.fromFolder(inPlace, sink, inPlace ? RestoreCommand::stop : this::leaveOut);
                plan = staged.prepare();
            } catch (IOException | RuntimeException e) {
                staged.discard();
                throw e;
            }
            plan.apply();
        }
    }

    private void stage(StagedFiles staged, Path file, String name, byte[] original, InputPermissions readers)
            throws IOException {
        Optional<String> conflict = guard.conflict(file);
        if (conflict.isPresent()) {
            throw new IOException(name + ": --out-dir would overwrite " + conflict.get());
        }
        if (!staged.add(name, original, readers)) {
            throw new IOException(file + ": the log has two different originals for this file");
        }
    }

    private static void stop(String mismatch) throws IOException {
        throw new IOException(mismatch + "; --out-dir with another folder restores the rest");
    }

    private void leaveOut(String mismatch) {
        console.counts().fail("missing, unreadable or changed", 1);
        console.complain("not restored: " + mismatch);
        exitCode = ExitCode.BAD_INPUT;
    }

    private void lost(String reason) {
        console.counts().fail(reason);
        console.complain("not restored, because clean could not read it: " + reason);
        exitCode = ExitCode.BAD_INPUT;
    }

    @Override
    protected List<String> sourceOptions() {
        return List.of("--removed");
    }

    /** Restoring in place is allowed, since the result contains everything that the cleaned input did. */
    @Override
    protected OverwriteGuard checkFiles() throws IOException {
        Set<String> options = Set.of("--output");
        boolean toStream = output.file().filter(AtomicFile::isDevice).isPresent();
        boolean inPlace = folder != null || !(toStream || Files.isDirectory(Path.of(cleaned)));
        return new OverwriteGuard(
                spec, Set.of("--output", "--out-dir"), OverwriteGuard.outputs(spec, options), inPlace, false);
    }

    private BufferedReader open(String name) throws IOException {
        try {
            InputStream in = name.equals("-") ? console.in() : Files.newInputStream(Path.of(name));
            return new BufferedReader(
                    new InputStreamReader(Decompression.open(in, "", Integer.MAX_VALUE), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IOException(IoMessages.of(name, e), e);
        }
    }
}
