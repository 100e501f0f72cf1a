package org.parasift.cli.command.evaluation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ScoreTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.report.Findings;
import org.parasift.train.report.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Scores a model on labelled data. */
@Command(
        name = "evaluate",
        header = "Scores a model on labelled data.",
        description = "Reports precision, recall, F1 and calibration for a model and for rule-based baselines. Articles"
                + " that the model was trained on are excluded.",
        footer = """

                Examples:
                  parasift evaluate articles.csv --report report.html
                  parasift evaluate articles.csv -m articles.psm --json scores.json""")
public final class EvaluateCommand extends BaseCommand {
    @Parameters(paramLabel = "DATA", description = DataOptions.DATA)
    private @Nullable Path data;

    @Mixin
    private final ModelOption model = new ModelOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final ReportOption report = new ReportOption();

    @Mixin
    private final DataOptions columns = new DataOptions();

    @Override
    protected void run() throws IOException {
        check(!(json.instead() && report.instead()), "--json - and --report - cannot both write to standard output");
        ParagraphClassifier classifier = ParagraphClassifier.of(model.read(console));
        Corpus corpus =
                columns.read(console, data).spelledLike(classifier.model().labels());
        Intervals intervals = json.isWanted() || report.isWanted() ? Intervals.ALL : Intervals.OF_COUNTS;
        Evaluation.Judged result = Evaluation.judged(classifier, corpus, intervals);
        Evaluation evaluation = result.evaluation();
        if (report.instead()) {
            console.say(text(corpus, evaluation).stripTrailing());
        } else {
            json.write(console, text(corpus, evaluation), evaluation::toJson);
        }
        if (report.isWanted()) {
            report.write(console, page(classifier.model(), corpus, result).html());
        }
    }

    private Report page(Model scored, Corpus corpus, Evaluation.Judged result) {
        Findings findings = new Findings();
        findings.add(Optional.of(scored), result.predictions());
        return new Report(
                corpus,
                Optional.empty(),
                result.evaluation(),
                result.predictions(),
                scored,
                findings,
                Optional.empty(),
                List.of(),
                ReportOption.command(spec));
    }

    private static String text(Corpus corpus, Evaluation evaluation) {
        int unsure = corpus.examples().size() - corpus.counted().size();
        return corpus.name() + ": "
                + (corpus.plain() ? "" : Figures.count(evaluation.articles(), "article") + ", ")
                + Figures.count(evaluation.scored(), corpus.plain() ? "text" : "paragraph")
                + " scored"
                + (unsure > 0 ? ", " + unsure + " unsure or unlabelled rows excluded" : "")
                + leaks(evaluation)
                + "\n\n" + ScoreTable.of(evaluation);
    }

    private static String leaks(Evaluation evaluation) {
        if (evaluation.leaked().isEmpty()) {
            return "";
        }
        return evaluation.onTrainingData()
                ? "\nwarning: the model was trained on all of these articles; the scores are optimistically biased"
                : "\nexcluded: " + Figures.trainedOn(evaluation.leaked());
    }
}
