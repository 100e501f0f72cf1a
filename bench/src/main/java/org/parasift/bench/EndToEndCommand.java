package org.parasift.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.process.EndToEnd;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.text.LabelledText;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures whole programs. */
@Command(
        name = "endtoend",
        description =
                "Runs whole programs, same file in, labels out: parasift classify, fasttext predict (if installed),"
                        + " and Tribuo's text pipeline. They take turns; medians and ranges of time, peak memory, share of right"
                        + " labels.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  parasift bench endtoend",
            "  parasift bench endtoend --data newsgroups-train.csv --test newsgroups-test.csv --pieces 1200 --mb 10 --systems parasift,fasttext",
            "  parasift bench endtoend --data agnews-train.csv --test agnews-test.csv --trainer liblinear --mb 200"
        })
final class EndToEndCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--data",
            paramLabel = "TRAIN.csv",
            description = "Labelled rows to train on. Default: generated from the seeds.")
    private @Nullable Path data;

    @Option(names = "--test", paramLabel = "TEST.csv", description = "Rows to label. Default: those trained on.")
    private @Nullable Path test;

    @Option(names = "--label-column", paramLabel = "NAME", description = "Default: label.")
    private String labelColumn = "label";

    @Option(names = "--text-column", paramLabel = "NAME", description = "Default: text.")
    private String textColumn = "text";

    @Option(
            names = "--pieces",
            paramLabel = "N",
            description = "Cut the texts of these files into pieces of at most N characters. Default: whole texts.")
    private int pieces = Integer.MAX_VALUE;

    @Option(names = "--trainer", paramLabel = "TRAINER", description = "Of parasift train. Default: ${DEFAULT-VALUE}.")
    private String trainer = "logistic";

    @Option(
            names = "--fasttext",
            paramLabel = "SETTINGS",
            description = "One more system, fasttext-own: fasttext supervised with these, as '-lr 1 -epoch 25'.")
    private @Nullable String fastText;

    @Option(
            names = "--systems",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Only these: parasift, parasift2, fasttext, fasttext-default, fasttext-small, fasttext-quantized,"
                            + " fasttext-own, tribuo, tribuo-words."
                            + " Default: all that are installed.")
    private List<String> systems = List.of();

    @Option(
            names = "--mb",
            paramLabel = "N",
            description = "The texts are repeated until the file has N MB. Default: ${DEFAULT-VALUE}.")
    private int megabytes = 50;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "How often each program labels the file. Default: ${DEFAULT-VALUE}.")
    private int runs = 5;

    @Option(
            names = "--train-mb",
            paramLabel = "N",
            description = "The rows to train on are repeated until they have N MB. Default: each row once.")
    private int trainMegabytes;

    @Option(
            names = "--trainings",
            paramLabel = "N",
            description = "How often each program trains. Default: ${DEFAULT-VALUE}.")
    private int trainings = 1;

    @Mixin
    private ComparisonOptions comparison = new ComparisonOptions();

    @Option(names = "--out", paramLabel = "DIR", description = "Where reports go. Default: bench/reports.")
    private @Nullable Path out;

    @Override
    public Integer call() throws IOException {
        PrintWriter terminal = spec.commandLine().getOut();
        comparison.requireFactorOfOne();
        if (megabytes < 1 || runs < 1 || trainings < 1 || pieces < 1) {
            throw new ParameterException(
                    spec.commandLine(), "--mb, --runs, --trainings and --pieces: expected at least 1");
        }
        Report before = comparison.earlier();
        List<LabelledText> rows = data == null ? LabelledText.generated(10_000_000) : read(data);
        List<LabelledText> train = LabelledText.repeated(rows, trainMegabytes * 1_000_000L);
        List<LabelledText> texts = test == null ? rows : read(test);
        String input = String.format(
                Locale.ROOT,
                "trained on %s (%d rows in random order, %.0f MB%s); labelled %s, repeated to %d MB",
                data == null ? "texts generated from the seeds" : name(data),
                train.size(),
                LabelledText.utf8Bytes(train) / 1e6,
                pieces < Integer.MAX_VALUE ? ", pieces of at most " + pieces + " characters" : "",
                test == null ? "the same rows" : name(test),
                megabytes);
        RunInfo info = RunInfo.here(
                "whole programs" + (data == null ? "" : ", " + name(data)),
                Reports.root(),
                "as the launcher sets them; PARASIFT_JAVA_OPTS="
                        + System.getenv().getOrDefault("PARASIFT_JAVA_OPTS", ""),
                "whole processes in turn, " + trainings + " of training and " + runs + " of labelling each; trainer "
                        + trainer,
                input);
        EndToEnd all = EndToEnd.here(train, texts, megabytes * 1_000_000L, runs, Reports.root(), trainer);
        Report report = (fastText == null ? all : all.andFastText(fastText))
                .only(systems)
                .run(info, trainings, spec.commandLine().getErr()::println);
        String stem = "endtoend" + (data == null ? "" : "-" + name(data).replaceFirst("\\.csv$", ""));
        Reports.in(out, true).write(stem + "-jdk" + Runtime.version().feature(), report, terminal);
        return comparison.compare(before, report, terminal);
    }

    private List<LabelledText> read(Path file) throws IOException {
        CsvColumns columns = CsvColumns.USUAL.withLabel(labelColumn).withText(textColumn);
        return CorpusReader.readCsv(file, columns).counted().stream()
                .map(example -> new LabelledText(example.label(), example.text()))
                .flatMap(text -> text.pieces(pieces).stream())
                .toList();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
