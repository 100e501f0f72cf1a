package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.MultiLabelText;
import org.parasift.cli.output.ProgressBar;
import org.parasift.cli.output.TrainingText;
import org.parasift.train.Choice;
import org.parasift.train.MultiLabelRun;
import org.parasift.train.corpus.MultiLabelCorpus;
import picocli.CommandLine.Option;

/** The options and the implementation of {@code train --multi-label}. */
final class MultiLabelTraining {
    /** The options of {@code train} that do not apply. */
    static final List<String> CONFLICTS = List.of(
            "--model",
            "--any-topic",
            "--keep-unrelated",
            "--topic-threshold",
            "--drop-threshold",
            "--drop-label",
            "--most-probable",
            "--held-out",
            "--report",
            "--compact",
            "--calibration",
            "--preset",
            "--unlabelled",
            "--shipped");

    @Option(
            names = "--multi-label",
            description = "Allow any number of labels per text, written as a JSON list or separated by ';'.")
    private boolean selected;

    @Option(
            names = "--label-separator",
            paramLabel = "TEXT",
            converter = OptionValues.Separator.class,
            description = "Separates the labels in a cell, with --multi-label (default: ;).")
    private String separator = MultiLabelCorpus.SEPARATOR;

    boolean isSelected() {
        return selected;
    }

    String separator() {
        return separator;
    }

    /** Trains a model, writes it to a file or, as -, to standard output, and prints the summary. */
    void run(
            Console console,
            MultiLabelCorpus corpus,
            List<Choice.Candidate> candidates,
            EncoderTraining encoder,
            long seed,
            Path output,
            List<String> reading)
            throws IOException {
        if (!OptionValues.isDash(output)) {
            MultiLabelRun.Result result = train(console, corpus, candidates, seed, output);
            List<String> options = new ArrayList<>(reading);
            options.addAll(
                    separator.equals(MultiLabelCorpus.SEPARATOR) ? List.of() : List.of("--label-separator", separator));
            describe(
                    console,
                    result,
                    corpus,
                    encoder,
                    TrainingText.nextCommand("predict", result.files().get(0), options));
            return;
        }
        try (TemporaryModel file = TemporaryModel.create()) {
            MultiLabelRun.Result result = train(console, corpus, candidates, seed, file.path());
            describe(console, result, corpus, encoder, "");
            console.out().write(Files.readAllBytes(file.path()));
            console.out().flush();
        }
    }

    private static MultiLabelRun.Result train(
            Console console, MultiLabelCorpus corpus, List<Choice.Candidate> candidates, long seed, Path output)
            throws IOException {
        try (ProgressBar bar = new ProgressBar(console, false)) {
            return MultiLabelRun.run(corpus, candidates, seed, output, (what, done, of) -> {
                if (done < of) {
                    bar.step((double) done / of, what);
                }
            });
        }
    }

    private static void describe(
            Console console, MultiLabelRun.Result result, MultiLabelCorpus corpus, EncoderTraining encoder, String next)
            throws IOException {
        boolean toFile = !next.isEmpty();
        String details = MultiLabelText.details(result, corpus, toFile)
                + encoder.summary(result.classifier().recipe());
        new Headline(Headline.scores(result.chosen().scores()), result.warnings(), next)
                .print(console, details + next, !toFile);
    }
}
