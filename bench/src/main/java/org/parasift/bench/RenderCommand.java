package org.parasift.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.parasift.bench.report.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Renders or compares stored reports without measuring anything. */
@Command(
        name = "render",
        description = "Renders stored reports as Markdown and HTML, or compares two speed reports.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  parasift bench render bench/reports",
            "  parasift bench render new.json --against old.json"
        })
final class RenderCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "REPORT.json|DIR",
            description = "A stored report, or a folder of them. A folder also gets index.html and index.md.")
    private Path file = Path.of("");

    @Mixin
    private ComparisonOptions comparison = new ComparisonOptions();

    @Override
    public Integer call() throws IOException {
        PrintWriter terminal = spec.commandLine().getOut();
        Report before = comparison.earlier();
        if (Files.isDirectory(file)) {
            if (before != null) {
                throw new ParameterException(
                        spec.commandLine(), "--against requires a report, but " + file + " is a folder");
            }
            int count = new Reports(file).renderAll();
            terminal.println(
                    "rendered " + count + (count == 1 ? " report: " : " reports: ") + file.resolve("index.html"));
            return 0;
        }
        new Reports(file.toAbsolutePath().resolveSibling("")).render(file);
        return before == null ? 0 : comparison.compare(before, Report.read(file), terminal);
    }
}
