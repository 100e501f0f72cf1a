package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.html.HtmlRun;
import org.parasift.bench.report.RunInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the markup model on held-out sites. */
@Command(
        name = "html",
        description =
                "Cross-validates the markup model by site on html-dev.jsonl.xz, in DIR or DIR/html, and compares it with the stored output of"
                        + " trafilatura and Readability. Prints and writes html.md and html.json.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  parasift bench html --data DIR",
            "  parasift bench html --data DIR --texts texts.jsonl"
        })
final class HtmlCommand implements Callable<Integer> {
    @Mixin
    private ScoreOptions options = new ScoreOptions();

    @Option(
            names = "--texts",
            paramLabel = "FILE",
            description = "Also write each page's id and extracted text as JSONL, for another scorer.")
    private @Nullable Path texts;

    @Override
    public Integer call() throws IOException {
        // The data folder that the other commands read keeps the pages in a subfolder.
        String folder = Files.isDirectory(options.data().resolve("html")) ? "html/" : "";
        Path data = options.data(HtmlRun.FILES.stream().map(folder::concat).toArray(String[]::new))
                .resolve(folder);
        RunInfo info = RunInfo.here("html", Reports.root(), "", "", "");
        HtmlRun run = new HtmlRun(data, options.quick(), options::say);
        if (texts != null) {
            run.writeTexts(texts);
        }
        options.write(run.report(), info, Map.of());
        return 0;
    }
}
