package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.internal.WholeLinesOption;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.MultiLabelText;
import org.parasift.cli.output.ScoreTable;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.report.Findings;
import org.parasift.train.internal.report.Report;
import org.parasift.train.internal.text.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Scores a model on labelled data. */
@Command(
        name = "evaluate",
        header = "Scores a model on labelled data.",
        description = "Reports precision, recall, F1 and calibration for a model and for rule-based baselines, and the"
                + " fraction of each label's characters that 'clean' removes, and lists the worst mistakes. Articles and texts that the model was trained on are excluded. For a multi-label model, reports micro and macro F1 and"
                + " the scores of each label. A terminal shows a summary; redirect the output for all scores.",
        footer = """

                Examples:
                  parasift evaluate articles.csv --report report.html
                  parasift evaluate articles.csv -m articles.psm --json scores.json""")
public final class EvaluateCommand extends BaseCommand {
    private static final String MORE = "\nmore      add --report FILE.html, or redirect the output, for all scores\n";

    /** The number of labels of a multi-label model that fit on a screen. */
    private static final int BRIEF_LABELS = 4;

    @Parameters(paramLabel = "DATA", description = DataOptions.DATA)
    private @Nullable Path data;

    @Mixin
    private final ModelOption model = new ModelOption().forLabelledData();

    @Mixin
    private final WholeLinesOption wholeLines = new WholeLinesOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final ReportOption report = new ReportOption();

    @Mixin
    private final DataOptions columns = new DataOptions();

    @Option(
            names = "--label-separator",
            paramLabel = "TEXT",
            converter = OptionValues.Separator.class,
            description = "Separates the labels in a cell, for a multi-label model (default: ;).")
    private @Nullable String separator;

    @Override
    protected void run() throws IOException {
        check(!(json.instead() && report.instead()), "--json - and --report - cannot both write to standard output");
        Optional<MultiLabelClassifier> multiLabel = model.readMultiLabel(console);
        if (multiLabel.isPresent()) {
            evaluate(multiLabel.get());
            return;
        }
        check(separator == null, "--label-separator requires a model from train --multi-label");
        Model read = model.readForDecisions(console);
        Corpus all = columns.readForModel(console, data, read.manifest());
        ParagraphClassifier classifier = ParagraphClassifier.of(model.forLabels(read, all, console));
        List<String> labels = classifier.model().labels();
        Corpus corpus = UnknownLabels.skip(
                all.spelledLike(labels), classifier.model(), columns.lenient() && !columns.strict(), console);
        model.templateCoverage().check(corpus, console);
        EncoderMessages.encode(console, ModelImpl.of(classifier.model()).recipe(), corpus);
        Intervals intervals = json.isWanted() || report.isWanted() ? Intervals.ALL : Intervals.OF_COUNTS;
        Evaluation evaluation = Evaluation.of(classifier, corpus, intervals);
        // Counting characters classifies every row again, and the summary does not show them.
        Optional<RemovedCharacters> removed = isBrief() && !json.isWanted()
                ? Optional.empty()
                : evaluation.decided().map(any -> removedCharacters(classifier, evaluation));
        String mistakes = WorstMistakes.of(corpus, labels, evaluation.predictions(), isBrief());
        String text = heading(classifier.model(), corpus, evaluation)
                + (isBrief()
                        ? ScoreTable.brief(evaluation) + mistakes + MORE
                        : ScoreTable.of(evaluation)
                                + averagePrecisions(labels, evaluation.predictions())
                                + removed.map(counts -> "\n" + counts.text()).orElse("")
                                + mistakes);
        if (report.instead()) {
            console.say(text.stripTrailing());
        } else {
            json.write(console, text, () -> {
                ObjectNode figures = ScoresJson.of(evaluation);
                removed.ifPresent(counts -> counts.addTo(figures));
                return figures;
            });
        }
        if (report.isWanted()) {
            report.write(console, page(classifier.model(), corpus, evaluation).html());
        }
    }

    /** On a terminal, the details would scroll the main scores off the screen. */
    private boolean isBrief() {
        return report.instead() ? console.isTalkOnTerminal() : console.isOutputOnTerminal();
    }

    private RemovedCharacters removedCharacters(ParagraphClassifier classifier, Evaluation evaluation) {
        return RemovedCharacters.of(
                wholeLines.applyTo(ArticleCleaner.of(classifier)),
                evaluation.predictions().stream().map(Prediction::example).toList());
    }

    private void evaluate(MultiLabelClassifier classifier) throws IOException {
        check(!report.isWanted(), "--report does not support multi-label models; use --json");
        MultiLabelCorpus all = columns.readMultiLabel(
                        console,
                        Objects.requireNonNull(data),
                        Objects.requireNonNullElse(separator, MultiLabelCorpus.SEPARATOR),
                        Optional.of(classifier.model().manifest()))
                .spelledLike(classifier.labels());
        List<String> leaked = TrainedOn.texts(classifier.model().manifest(), all.texts());
        MultiLabelCorpus unseen = all.without(Set.copyOf(leaked));
        MultiLabelCorpus corpus = unseen.size() == 0 ? all : unseen;
        if (!TrainedOn.files(classifier.model().manifest(), all.texts()).isEmpty()) {
            console.complain(corpus.texts().name()
                    + ": the model was trained on this file, so the scores are optimistically biased");
        }
        String excluded =
                corpus.size() < all.size() ? "\nexcluded: " + Figures.trainedOn("the model", all.texts(), leaked) : "";
        List<String> unknown = new ArrayList<>(corpus.labels());
        unknown.removeAll(Set.copyOf(classifier.labels()));
        if (!unknown.isEmpty()) {
            console.complain(corpus.texts().name() + ": " + NumberFormats.count(unknown.size(), "label")
                    + " that the model does not know, such as " + MalformedDataException.quote(unknown.get(0))
                    + ", counted as missed");
        }
        EncoderMessages.encode(
                console, MultiLabelModelImpl.of(classifier.model()).recipe(), corpus.texts());
        List<MultiLabelPrediction> predictions = IntStream.range(0, corpus.size())
                .parallel()
                .mapToObj(i -> classifier.predict(corpus.input(i)))
                .toList();
        MultiLabelScores scores = MultiLabelScores.of(
                IntStream.range(0, corpus.size()).mapToObj(corpus::labels).toList(),
                predictions.stream().map(MultiLabelPrediction::labels).toList());
        String text = corpus.texts().name() + ": " + NumberFormats.count(scores.texts(), "text") + " scored" + excluded
                + "\n\n"
                + MultiLabelText.scores(scores, isBrief() ? BRIEF_LABELS : Integer.MAX_VALUE)
                + WorstMistakes.of(corpus, predictions, isBrief())
                + (isBrief() ? "\nmore      redirect the output for all labels and more mistakes\n" : "");
        json.write(console, text, () -> ScoresJson.addLeaked(ScoresJson.of(scores), leaked));
    }

    private Report page(Model scored, Corpus corpus, Evaluation evaluation) {
        Findings findings = new Findings();
        findings.add(Optional.of(scored), evaluation.predictions());
        return new Report(
                corpus,
                Optional.empty(),
                evaluation,
                evaluation.predictions(),
                scored,
                findings,
                Optional.empty(),
                List.of(),
                ReportOption.command(spec));
    }

    private static String heading(Model model, Corpus corpus, Evaluation evaluation) {
        int unsure = corpus.examples().size() - corpus.counted().size();
        return corpus.name() + ": "
                + (corpus.standalone() ? "" : NumberFormats.count(evaluation.articles(), "article") + ", ")
                + NumberFormats.count(evaluation.scored(), corpus.standalone() ? "text" : "paragraph")
                + " scored"
                + (unsure > 0 ? ", " + unsure + " unsure or unlabelled rows excluded" : "")
                + leaks(model, corpus, evaluation)
                + "\n\n";
    }

    /** Lists the values behind a macro average precision, which hides the low one of a rare label. */
    private static String averagePrecisions(List<String> labels, List<Prediction> predictions) {
        SortedMap<String, Double> byLabel = Predictions.averagePrecisions(labels, predictions);
        if (byLabel.size() < 2) {
            return "";
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("label", "average precision"));
        byLabel.forEach((label, value) -> rows.add(List.of(label, NumberFormats.score(value))));
        StringBuilder text = new StringBuilder("\nHow well the probabilities rank each label, at any threshold\n");
        TextTable.append(text, rows);
        return text.toString();
    }

    private static String leaks(Model model, Corpus corpus, Evaluation evaluation) {
        if (evaluation.leaked().isEmpty() || (corpus.standalone() && evaluation.onTrainingData())) {
            return TrainedOn.files(model, corpus).isEmpty()
                    ? ""
                    : "\nwarning: the model was trained on these texts; the scores are optimistically biased."
                            + " Evaluate it on other texts.";
        }
        return evaluation.onTrainingData()
                ? "\nwarning: the model was trained on all of these articles; the scores are optimistically biased"
                : "\nexcluded: " + Figures.trainedOn("the model", corpus, evaluation.leaked());
    }
}
