package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.LabelledModelOption;
import org.parasift.cli.command.options.PredictionsOption;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.common.options.WholeLinesOption;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.MultiLabelText;
import org.parasift.cli.output.ScoreTable;
import org.parasift.cli.output.TopicText;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.HeldOutPredictions;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.metrics.Baselines;
import org.parasift.train.internal.report.Findings;
import org.parasift.train.internal.report.Report;
import org.parasift.train.internal.scoring.RemovedCharacters;
import org.parasift.train.internal.scoring.TopicJson;
import org.parasift.train.internal.scoring.UnknownLabels;
import org.parasift.train.internal.text.TextTable;
import org.parasift.train.internal.threshold.TestRows;
import org.parasift.train.internal.threshold.ThresholdTrial;
import org.parasift.train.internal.threshold.TopicTrial;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Scores a model on labelled data. */
@Command(
        name = "evaluate",
        header = "Scores a model on labelled data.",
        description = "Reports precision, recall, F1 and calibration for each label, compares them with baselines, and"
                + " lists the worst mistakes. Articles and texts that the model was trained on are excluded. For a"
                + " cleaner, it also scores what 'clean' removes. For whole articles labelled on-topic and off-topic,"
                + " it counts the relevant ones lost and the others kept, at several topic thresholds. A terminal shows"
                + " a summary; redirect the output for all scores.",
        footer = """

                Examples:
                  parasift evaluate test.csv -m my.psm --predictions errors.csv
                  parasift evaluate articles.csv --report report.html
                  parasift evaluate articles.csv -m articles.psm --json scores.json""")
public final class EvaluateCommand extends BaseCommand {
    private static final String MORE = "\nmore      add --report FILE.html, or redirect the output, for all scores\n";

    /** The number of labels of a multi-label model that fit on a screen. */
    private static final int BRIEF_LABELS = 4;

    @Parameters(paramLabel = "DATA", arity = "1..*", description = DataOptions.DATA)
    private List<Path> data = new ArrayList<>();

    @Mixin
    private final LabelledModelOption model = new LabelledModelOption().forLabelledData();

    @Mixin
    private final WholeLinesOption wholeLines = new WholeLinesOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final ReportOption report = new ReportOption();

    @Mixin
    private final DataOptions columns = new DataOptions();

    @Mixin
    private final PredictionsOption rows = new PredictionsOption();

    @Mixin
    private final SeparatorOption separator = new SeparatorOption();

    @Override
    protected void run() throws IOException {
        check(!(json.instead() && report.instead()), "--json - and --report - cannot both write to standard output");
        Optional<MultiLabelClassifier> multiLabel = model.readMultiLabel(console);
        if (multiLabel.isPresent()) {
            evaluate(multiLabel.get());
            return;
        }
        refuse("--label-separator", "requires a model from train --multi-label");
        Model read = model.read(console);
        Corpus all = columns.readForModel(console, data, read.manifest());
        model.checkTemplates(all, console);
        if (!model.hasDropLabels() && TopicTrial.appliesTo(read, all)) {
            evaluateTopic(model.withThresholds(read), all);
        } else {
            evaluate(ParagraphClassifier.of(model.forLabels(read, all, console)), all);
        }
    }

    private void evaluate(ParagraphClassifier classifier, Corpus all) throws IOException {
        List<String> labels = classifier.model().labels();
        Corpus corpus = UnknownLabels.skip(
                all.spelledLike(labels), classifier.model(), columns.lenient() && !columns.strict(), console);
        EncoderMessages.encode(
                console, ModelImpl.of(classifier.model()).engine().recipe(), corpus);
        Intervals intervals = json.isWanted() || report.isWanted() ? Intervals.ALL : Intervals.OF_COUNTS;
        Evaluation evaluation = Evaluation.of(classifier, corpus, intervals);
        // Counting characters classifies every row again, and the summary does not show them.
        boolean isCleaner = ModelLabels.of(classifier.model()).isCleaner();
        Optional<RemovedCharacters> removed = (isBrief() || !isCleaner) && !json.isWanted()
                ? Optional.empty()
                : evaluation.decided().map(any -> removedCharacters(classifier, evaluation));
        String mistakes = WorstMistakes.of(corpus, labels, evaluation.predictions(), isBrief());
        Evaluation shown = isCleaner ? evaluation : asClassifier(evaluation);
        String text = heading(classifier.model(), corpus, evaluation)
                + (isBrief()
                        ? ScoreTable.brief(shown) + mistakes + MORE
                        : ScoreTable.of(shown)
                                + averagePrecisions(labels, evaluation.predictions())
                                + removed.filter(_ -> isCleaner)
                                        .map(counts -> "\n" + counts.text())
                                        .orElse("")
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
            report.write(console, page(classifier.model(), corpus, shown).html());
        }
        rows.write(console, () -> HeldOutPredictions.of(evaluation, corpus));
    }

    private void evaluateTopic(Model scored, Corpus all) throws IOException {
        check(!report.isWanted(), "--report does not support labels on whole articles; use --json or --predictions");
        TestRows articles = TopicTrial.articles(all, List.of(scored));
        TopicTrial topic =
                new TopicTrial(scored, wholeLines.applyTo(ArticleCleaner.of(ParagraphClassifier.of(scored))), articles);
        ThresholdTrial relevant = topic.relevant();
        SortedMap<Double, ConfusionCounts> counts = topic.byThreshold(List.of());
        List<Prediction> predictions = topic.predictions();
        Map<Double, String> notes = new HashMap<>();
        relevant.ownThreshold().ifPresent(threshold -> notes.put(threshold, "in use"));
        String text = TopicText.data(relevant, "the model")
                + TopicText.current(relevant)
                + TopicText.table(counts, notes)
                + WorstMistakes.of(articles.corpus(), TopicTrial.LABELS, predictions, isBrief());
        json.write(console, text, () -> {
            ObjectNode figures = JsonNodeFactory.instance.objectNode();
            figures.set("topic", TopicJson.of(relevant, counts));
            return ScoresJson.addLeaked(figures.put("onTrainingData", articles.isKnown()), articles.excluded());
        });
        rows.write(
                console,
                () -> HeldOutPredictions.of(
                        Evaluation.of(TopicTrial.LABELS, articles.corpus(), predictions), articles.corpus()));
    }

    /** On a terminal, the details would scroll the main scores off the screen. */
    private boolean isBrief() {
        return report.instead() ? console.isTalkOnTerminal() : console.isOutputOnTerminal();
    }

    private RemovedCharacters removedCharacters(ParagraphClassifier classifier, Evaluation evaluation) {
        Model scored = classifier.model();
        return RemovedCharacters.of(
                wholeLines.applyTo(
                        ArticleCleaner.of(ParagraphClassifier.of(scored.withDropLabels(scored.dropLabels())))),
                evaluation.predictions().stream().map(Prediction::example).toList());
    }

    private void evaluate(MultiLabelClassifier classifier) throws IOException {
        check(!report.isWanted(), "--report does not support multi-label models; use --json");
        MultiLabelCorpus all = columns.readMultiLabel(
                        console,
                        data,
                        separator.value(),
                        Optional.of(classifier.model().manifest()))
                .spelledLike(classifier.labels());
        List<String> leaked = TrainedOn.texts(classifier.model().manifest(), all.texts());
        MultiLabelCorpus unseen = all.without(Set.copyOf(leaked));
        MultiLabelCorpus corpus = unseen.size() == 0 ? all : unseen;
        if (corpus.size() == all.size()
                && !TrainedOn.files(classifier.model().manifest(), all.texts()).isEmpty()) {
            console.complain(corpus.texts().name()
                    + ": the model was trained on this file, so the scores are optimistically biased");
        }
        String excluded =
                corpus.size() < all.size() ? "\nexcluded: " + Figures.trainedOn("the model", all.texts(), leaked) : "";
        List<String> unknown = new ArrayList<>(corpus.labels());
        unknown.removeAll(Set.copyOf(classifier.labels()));
        if (!unknown.isEmpty()) {
            console.complain(corpus.texts().name() + ": " + NumberFormats.count(unknown.size(), "label")
                    + " that the model does not know, such as " + Quoting.quote(unknown.getFirst())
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
        rows.write(console, () -> HeldOutPredictions.of(classifier, corpus));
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

    /** Leaves out the decisions and the rules for boilerplate, which a label called {@code spam} brings with it. */
    private static Evaluation asClassifier(Evaluation all) {
        if (all.decided().isEmpty()) {
            return all;
        }
        List<String> labels = all.scores().labels();
        List<Example> rows = all.predictions().stream().map(Prediction::example).toList();
        SortedMap<String, Scores> baselines = new TreeMap<>();
        Baselines.mostFrequent(labels, rows)
                .forEach((name, rule) -> baselines.put(
                        name, Scores.of(labels, Prediction.ofRule(labels, rows, rule), 1, Intervals.NONE)));
        return new Evaluation(
                all.scores(),
                all.articles(),
                all.paragraphs(),
                all.predictions(),
                all.leaked(),
                baselines,
                Optional.empty());
    }
}
