package org.parasift.cli.command.options;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.ShellWords;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.train.internal.report.CleaningReport;
import org.parasift.train.internal.report.RerunCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The option that writes an HTML report. */
public final class ReportOption {
    @Option(
            names = "--report",
            converter = OptionValues.ReportPath.class,
            paramLabel = "FILE.html",
            description =
                    "Write a self-contained HTML report, which quotes the input text. With -, it goes to standard output and any scores go to standard error.")
    private @Nullable Path file;

    public boolean isWanted() {
        return file != null;
    }

    /** Returns the file, or null if no report is wanted. */
    public @Nullable Path file() {
        return file;
    }

    /** Returns whether the report goes to standard output. */
    public boolean instead() {
        return OptionValues.isDash(file);
    }

    /** Writes the report and prints its name. */
    public void write(Console console, String html) throws IOException {
        if (instead()) {
            console.describe(html, false); // a closed pipe must not hide the exit code of the run
        } else if (file != null) {
            console.readers().createFolderAndRestrict(file);
            AtomicFile.write(file, html);
            console.say("report    " + file);
        }
    }

    /** Like {@link #write(Console, String)}, and streams the page if it goes to a file. */
    public void write(Console console, CleaningReport page, Model model, RerunCommand command) throws IOException {
        if (file == null || instead()) {
            write(console, page.html(model, command));
            return;
        }
        console.readers().createFolderAndRestrict(file);
        AtomicFile.write(file, out -> {
            Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
            page.write(text, model, command);
            text.flush();
        });
        console.say("report    " + file);
    }

    /** Returns the command line in shell syntax, without machine-specific folders. */
    public static String command(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of("parasift"));
        command.root().commandLine().getParseResult().originalArgs().forEach(word -> words.add(withoutFolders(word)));
        return ShellWords.line(words);
    }

    /** Makes an absolute path, or one in an option value, relative to the working directory; other paths become file names. */
    private static String withoutFolders(String word) {
        int value = word.startsWith("--") ? word.indexOf('=') + 1 : 0;
        if (!word.startsWith("/", value)) {
            return word;
        }
        Path here = Path.of("").toAbsolutePath();
        Path path = Path.of(word.substring(value));
        Path shown = path.startsWith(here) ? here.relativize(path) : path.getFileName();
        return word.substring(0, value) + (shown == null ? path : shown);
    }
}
