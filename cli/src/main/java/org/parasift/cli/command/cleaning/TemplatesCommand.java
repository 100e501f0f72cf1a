package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.cli.command.MarkupOptions;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.internal.run.InputReadings;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.TemplateFile;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.write.Csv;
import org.parasift.io.internal.write.Rescue;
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
public final class TemplatesCommand extends BaseCommand {
    private static final Pattern OTHER_FORMAT = Pattern.compile(
            "(?i).*\\.(tsv|tab|jsonl?|ndjson|xls[xm]?|ods|parquet|psm|zip|bz2|br|lz4|7z)(\\.(gz|zst|xz))?");

    @Mixin
    private final InputOptions input = new InputOptions();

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
        input.readFor(model);
        input.selectColumns(spec, console);
        input.emptyRows = true;
        try (InputReadings readings = InputReadings.repeated(console, input)) {
            TemplateLearning learning = new TemplateLearning(console, readings, input.threads());
            output.write(console, out -> {
                SiteTemplates templates = learning.learn(classifier, action -> readAndReport(readings, action));
                if (output.file().isPresent()) { // programs that read a pipe do not expect the mark
                    Csv.writeByteOrderMark(asStream(out));
                }
                TemplateFile.write(templates, asStream(out));
            });
        }
    }

    private void readAndReport(InputReadings readings, Consumer<InputDocument.Text> action) throws IOException {
        DocumentRun run = new DocumentRun(console, input, Rescue.NONE, null, false).from(readings);
        exitCode = run.run(
                document -> {
                    if (document instanceof InputDocument.Text text) {
                        action.accept(text);
                    }
                    return true;
                },
                (document, done) -> {});
    }

    private static OutputStream asStream(RecordOutput out) {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                out.write(new byte[] {(byte) b});
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                out.write(Arrays.copyOfRange(bytes, from, from + length));
            }
        };
    }
}
