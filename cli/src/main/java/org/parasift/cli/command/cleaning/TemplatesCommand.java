package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.options.JobCommand;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.LearningSummary;
import org.parasift.cli.common.options.MarkupOptions;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.io.internal.job.InputReadings;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.job.TemplateLearning;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the lines that recur on each site as a template file. */
@Command(
        name = "templates",
        header = "Finds the boilerplate that recurs on each site.",
        description = "Counts the lines of each site's articles and decides which recurring lines are boilerplate. The"
                + " result is a CSV table that you can edit, and apply with --templates.",
        footer = """

                An article's site comes from a site or URL field, the URL that a web page declares, or its subfolder. \
                Articles without one count as a single site. In the decision column, drop removes a line, keep protects it, \
                and auto leaves it to the model.

                Examples:
                  parasift templates articles.csv -o templates.csv
                  parasift clean articles.csv -o clean.csv --templates templates.csv
                  parasift templates crawl.warc.gz""")
public final class TemplatesCommand extends JobCommand {
    private static final Pattern OTHER_FORMAT = Pattern.compile(
            "(?i).*\\.(tsv|tab|jsonl?|ndjson|xls[xm]?|ods|parquet|psm|zip|bz2|br|lz4|7z)(\\.(gz|zst|xz))?");

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    @Option(
            names = {"-m", "--model"},
            paramLabel = "MODEL",
            description = "Model that scores the recurring lines; use the one that you clean with (default: built-in).")
    private @Nullable Path modelFile;

    @Mixin
    private final MarkupOptions markup = new MarkupOptions();

    @Override
    protected void run() throws IOException {
        String name = output.file().map(Path::toString).orElse("");
        check(!OTHER_FORMAT.matcher(name).matches(), name + ": templates writes CSV; use a name that ends in .csv");
        ModelOption option = new ModelOption(modelFile);
        Model model = option.read(console);
        option.requireTemplateSupport(model);
        ParagraphClassifier classifier = markup.read(option, model).applyTo(ParagraphClassifier.of(model));
        input.readFor(model.manifest());
        input.selectColumns();
        input.readEmptyRows();
        try (InputReadings readings = InputReadings.repeated(input)) {
            output.run(input, job -> {
                JobResult result = new TemplateLearning(readings)
                        .write(job, classifier, learned -> LearningSummary.print(learned, console));
                exitCode = ExitCode.of(result.isSuccess());
            });
        }
    }
}
