package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.process.EndToEnd;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.Reports;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.report.Sizes;
import org.parasift.bench.text.LabelledText;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the speed of whole programs. */
@Command(
        name = "endtoend",
        description = "Times training and prediction as whole programs: Parasift, fastText (if installed) and "
                + "Tribuo. Also reports peak memory and accuracy.",
        footer = {
            "  parasift bench endtoend",
            "  parasift bench endtoend --data train.csv --test test.csv --systems parasift,fasttext",
            "  parasift bench endtoend --data train.csv --trainer liblinear --mb 200"
        })
final class EndToEndCommand extends BaseCommand {
    @Option(
            names = "--data",
            paramLabel = "TRAIN.csv",
            description = "Training data. Default: text generated from the seed articles.")
    private @Nullable Path data;

    @Option(names = "--test", paramLabel = "TEST.csv", description = "Texts to classify. Default: the training data.")
    private @Nullable Path test;

    @Option(
            names = "--systems",
            paramLabel = "NAME",
            split = ",",
            description = "Systems to run: parasift, parasift2, fasttext, fasttext-default, fasttext-small, "
                    + "fasttext-quantized, fasttext-own, tribuo, tribuo-words. Default: all that are installed.")
    private List<String> systems = List.of();

    @Option(names = "--out", paramLabel = "DIR", description = "Output folder. Default: bench/reports.")
    private @Nullable Path out;

    @Mixin
    private ComparisonOptions comparison = new ComparisonOptions();

    @ArgGroup(validate = false, heading = "%nWorkload:%n")
    private Workload workload = new Workload();

    @ArgGroup(validate = false, heading = "%nInput format:%n")
    private Layout layout = new Layout();

    @ArgGroup(validate = false, heading = "%nTraining:%n")
    private Training training = new Training();

    private static final class Workload {
        @Option(
                names = "--mb",
                paramLabel = "N",
                description = "Repeat the texts to classify until they reach N MB. Default: ${DEFAULT-VALUE}.")
        private int megabytes = 50;

        @Option(
                names = "--runs",
                paramLabel = "N",
                description = "Prediction runs per system. Default: ${DEFAULT-VALUE}.")
        private int runs = 5;

        @Option(
                names = "--train-mb",
                paramLabel = "N",
                description = "Repeat the training rows until they reach N MB. Default: no repetition.")
        private int trainMegabytes;

        @Option(
                names = "--trainings",
                paramLabel = "N",
                description = "Training runs per system. Default: ${DEFAULT-VALUE}.")
        private int trainings = 1;
    }

    private static final class Layout {
        @Option(names = "--label-column", paramLabel = "NAME", description = "Label column. Default: ${DEFAULT-VALUE}.")
        private String labelColumn = "label";

        @Option(names = "--text-column", paramLabel = "NAME", description = "Text column. Default: ${DEFAULT-VALUE}.")
        private String textColumn = "text";

        @Option(
                names = "--pieces",
                paramLabel = "N",
                description = "Split texts into pieces of at most N characters. Default: whole texts.")
        private int pieces = Integer.MAX_VALUE;
    }

    private static final class Training {
        @Option(
                names = "--trainer",
                paramLabel = "TRAINER",
                description = "Trainer for parasift train, with the recipe texts. Default: the default options.")
        private @Nullable String trainer;

        @Option(
                names = "--fasttext",
                paramLabel = "SETTINGS",
                description = "Add the system fasttext-own with these settings, such as '-lr 1 -epoch 25'.")
        private @Nullable String fastText;
    }

    @Override
    public Integer call() throws IOException {
        comparison.requireFactorOfOne(this);
        check(
                workload.megabytes > 0 && workload.runs > 0 && workload.trainings > 0 && layout.pieces > 0,
                "--mb, --runs, --trainings and --pieces: expected at least 1");
        Report before = comparison.earlier();
        List<LabelledText> rows = data == null ? LabelledText.generated(10_000_000) : read(data);
        List<LabelledText> train = LabelledText.repeated(rows, workload.trainMegabytes * 1_000_000L);
        List<LabelledText> texts = test == null ? rows : read(test);
        String input = String.format(
                Locale.ROOT,
                "trained on %s (%d rows in random order, %s%s); classified %s, repeated to %d MB",
                data == null ? "texts generated from the seed articles" : name(data),
                train.size(),
                Sizes.rounded(LabelledText.utf8Bytes(train)),
                layout.pieces < Integer.MAX_VALUE ? ", pieces of at most " + layout.pieces + " characters" : "",
                test == null ? "the same rows" : name(test),
                workload.megabytes);
        RunInfo info = RunInfo.here(
                "whole programs" + (data == null ? "" : ", " + name(data)),
                Reports.root(),
                "launcher defaults; PARASIFT_JAVA_OPTS=" + System.getenv().getOrDefault("PARASIFT_JAVA_OPTS", ""),
                "interleaved processes; runs per system: " + workload.trainings + " training, " + workload.runs
                        + " prediction; "
                        + (training.trainer == null
                                ? "parasift train with its default options"
                                : "trainer " + training.trainer),
                input);
        EndToEnd all = EndToEnd.here(
                train,
                texts,
                workload.megabytes * 1_000_000L,
                workload.runs,
                Reports.root(),
                Optional.ofNullable(training.trainer));
        Report report = (training.fastText == null ? all : all.andFastText(training.fastText))
                .only(systems)
                .run(checkLoad(info), workload.trainings, this::say);
        String stem = "endtoend" + (data == null ? "" : "-" + name(data).replaceFirst("\\.csv$", ""));
        Reports.in(out, true).write(stem + "-jdk" + Runtime.version().feature(), report, terminal(), this::warn);
        return comparison.compare(before, report, terminal());
    }

    private List<LabelledText> read(Path file) throws IOException {
        CsvColumns columns = CsvColumns.USUAL.withLabel(layout.labelColumn).withText(layout.textColumn);
        return CorpusReader.readCsv(file, columns).counted().stream()
                .map(example -> new LabelledText(example.label(), example.text()))
                .flatMap(text -> text.pieces(layout.pieces).stream())
                .toList();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
