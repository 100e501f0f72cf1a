package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelModel;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.cli.command.evaluation.TuningGoal.OfLabel;
import org.parasift.cli.command.evaluation.TuningReport.ModelWriter;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.LabelledModelOption;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.NoModelException;
import org.parasift.cli.common.ShellWords;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ModelOutput;
import org.parasift.cli.output.TuningText;
import org.parasift.io.internal.labels.LabelSpelling;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.eval.RemovalNames;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.scoring.UnknownLabels;
import org.parasift.train.internal.threshold.DropTuning;
import org.parasift.train.internal.threshold.LabelTrials;
import org.parasift.train.internal.threshold.ThresholdTrial;
import org.parasift.train.internal.threshold.TopicTrial;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects a model's thresholds. */
@Command(
        name = "tune",
        header = "Selects a threshold that reaches a precision or recall.",
        description =
                "Finds the threshold at which a label meets a target with 95%% confidence, using labelled data that"
                        + " the model was not trained on. A target without a label selects the drop threshold of a cleaner,"
                        + " and labels on whole articles select the topic threshold. If the data does not support the target,"
                        + " it reports the best one that it does; -o then writes nothing and exits with 1.",
        footer = """

                With 100 articles, expect up to --min-kept 0.9 to 0.95 or --min-precision 0.8; --min-kept 0.99 takes about \
                500. If the data has a site column, sites count instead of articles unless you pass --by article.

                Examples:
                  parasift tune test.csv -m my.psm --min-recall sport=0.9 -o tuned.psm
                  parasift tune fresh.csv -m articles.psm --min-kept 0.9 -o careful.psm
                  parasift tune relevance.csv --min-recall on-topic=0.95 -o careful.psm
                  parasift tune -m my.psm --threshold sport=0.8 -o tuned.psm
                  parasift tune fresh.csv --min-precision 0.8
                  parasift tune fresh.csv --cost fp=20,fn=1 -o cheap.psm
                  parasift tune - --min-kept 0.95 --by article --json - < fresh.csv""")
public final class TuneCommand extends BaseCommand {
    @Parameters(paramLabel = "DATA", arity = "0..*", description = DataOptions.DATA)
    private List<Path> data = new ArrayList<>();

    @Mixin
    private final LabelledModelOption model = new LabelledModelOption();

    @ArgGroup(multiplicity = "0..*")
    private List<TuningGoal> goals = new ArrayList<>();

    private @Nullable TuningGoal goal;

    @Option(
            names = "--review",
            paramLabel = "P",
            converter = OptionValues.Probability.class,
            description = "For cleaning: the probability from which paragraphs are marked for review (default:"
                    + " the model's, or 0.5 if it has none).")
    private @Nullable Double review;

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.ModelPath.class,
            paramLabel = "OUT.psm",
            description =
                    "Write the tuned model. With -, it goes to standard output and the summary to standard error.")
    private @Nullable Path output;

    @Option(
            names = "--anyway",
            description = "Write the thresholds without a guarantee if the data does not support the target or was"
                    + " used in training.")
    private boolean anyway;

    @Mixin
    private final SeparatorOption separator = new SeparatorOption();

    @Mixin
    private final UnitOption unit = new UnitOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final DataOptions columns = new DataOptions();

    @Override
    protected void run() throws IOException {
        check(goals.size() < 2, "name one target per run; for another label, tune the tuned model");
        goal = goals.isEmpty() ? null : goals.getFirst();
        checkOptions();
        Optional<MultiLabelClassifier> multiLabel = model.readMultiLabel(console);
        if (multiLabel.isPresent()) {
            finish(goal == null ? store(multiLabel.get().model()) : tune(multiLabel.get(), goal));
        } else {
            refuse("--label-separator", "requires a model from train --multi-label");
            finish(goal == null ? store(model.read(console)) : tune(goal));
        }
    }

    private void checkOptions() throws IOException {
        boolean modelOut = OptionValues.isDash(output);
        check(!(modelOut && json.instead()), "-o - and --json - cannot both write to standard output");
        refuse("--drop-threshold", "cannot be combined with tune, which selects that threshold");
        if (goal == null) {
            check(
                    model.hasThresholds(),
                    "name a target, such as --min-precision LABEL=0.9, --min-recall LABEL=0.9 or --min-kept 0.9, or"
                            + " store a threshold with --threshold LABEL=P");
            check(output != null, "storing a threshold requires -o; 'parasift evaluate' shows its effect");
            refuse("--review", "requires a target");
        } else {
            check(!data.isEmpty(), "a target requires DATA, labelled rows that the model was not trained on");
        }
        if (output != null && !modelOut) {
            TrainingOutput.requireWritable(output);
        }
    }

    private TuningReport store(Model changed) {
        OptionalDouble topic = NewsModel.topicOf(changed).stream()
                .mapToDouble(TopicModel::threshold)
                .findFirst();
        TuningReport report = stored(ModelLabels.of(changed).thresholds(), topic, writer(changed));
        String cleaning =
                ModelLabels.of(changed).isCleaner() ? "cleaning  " + Figures.thresholds(changed.policy()) + "\n" : "";
        return new TuningReport(report.text() + cleaning, report.json(), report.tuned(), report.objection());
    }

    private TuningReport store(MultiLabelModel changed) {
        return stored(MultiLabelModelImpl.of(changed).thresholds(), OptionalDouble.empty(), writer(changed));
    }

    /** Reports the thresholds of a model that the options have changed. */
    private TuningReport stored(Map<String, Double> thresholds, OptionalDouble topic, ModelWriter writer) {
        if (!data.isEmpty()) {
            console.complain("without a target, the data is not read; 'parasift evaluate' scores the new model on it");
        }
        StringBuilder text = new StringBuilder();
        ObjectNode figures = JsonNodeFactory.instance.objectNode();
        ObjectNode byLabel = figures.putObject("thresholds");
        thresholds.forEach((label, threshold) -> {
            text.append("threshold " + NumberFormats.plain(threshold) + " for " + label + "\n");
            byLabel.put(label, threshold);
        });
        topic.ifPresent(threshold -> {
            text.append("threshold " + NumberFormats.plain(threshold) + " for the topic filter\n");
            figures.put("topicThreshold", threshold);
        });
        return new TuningReport(text.toString(), () -> figures, Optional.of(writer), Optional.empty());
    }

    private TuningReport tune(MultiLabelClassifier classifier, TuningGoal given) throws IOException {
        MultiLabelModel old = classifier.model();
        OfLabel target = resolved(given.ofLabel().orElseThrow(() -> withoutLabel(old.labels(), "")), old.labels());
        MultiLabelCorpus corpus = columns.readMultiLabel(console, data, separator.value(), Optional.of(old.manifest()));
        EncoderMessages.encode(console, MultiLabelModelImpl.of(old).recipe(), corpus.texts());
        return search(LabelTrials.of(classifier, corpus, target.label()), target)
                .ofLabel(threshold -> writer(
                        classifier.withThreshold(target.label(), threshold).model()));
    }

    private TuningReport tune(TuningGoal given) throws IOException {
        Model read = model.forLabelledData().readForLearning(console);
        if (given.ofLabel().isEmpty() && read.dropLabels().isEmpty()) {
            throw withoutLabel(
                    read.labels(), given.isForCleaning() ? "; for cleaning, " + ModelOption.DROP_LABEL_ADVICE : "");
        }
        Corpus all = columns.readForModel(console, data, read.manifest());
        model.checkTemplates(all, console);
        if (!model.hasDropLabels() && TopicTrial.appliesTo(read, all)) {
            return tuneTopic(model.withThresholds(read), all, resolved(given.ofTopic(), TopicTrial.LABELS));
        }
        Model old = model.forLabels(read, all, console);
        Corpus corpus =
                UnknownLabels.skip(all.spelledLike(old.labels()), old, columns.lenient() && !columns.strict(), console);
        EncoderMessages.encode(console, ModelImpl.of(old).engine().recipe(), corpus);
        if (given.ofLabel().isEmpty()) {
            return report(
                    DropTuning.of(old, corpus, given.ofRemovals(), Optional.ofNullable(review), unit.isSite(), anyway));
        }
        OfLabel target = resolved(given.ofLabel().get(), old.labels());
        ParagraphClassifier classifier = ParagraphClassifier.of(old);
        return search(LabelTrials.of(classifier, corpus, target.label()), target)
                .ofLabel(threshold -> writer(
                        classifier.withThreshold(target.label(), threshold).model()));
    }

    private TuningReport report(DropTuning found) {
        TuningText wording = new TuningText(RemovalNames.of(found.before()));
        String text = wording.of(found.corpus(), found.evaluation(), found.tuning(), found.keepsOwn(), found.isKnown())
                + wording.alternatives(found.best(), found.isSupportedByArticle());
        return new TuningReport(
                text,
                () -> found.toJson(TuningText::option),
                Optional.of(writer(found.tuned())),
                found.isGuaranteed() || found.keepsOwn()
                        ? Optional.empty()
                        : Optional.of(found.corpus().file() + ": the data does not support "
                                + TuningText.option(found.target())));
    }

    private TuningReport tuneTopic(Model old, Corpus articles, OfLabel target) {
        ParagraphClassifier classifier = ParagraphClassifier.of(old);
        TopicTrial topic =
                new TopicTrial(old, ArticleCleaner.of(classifier), TopicTrial.articles(articles, List.of(old)));
        if (topic.relevant().ownThreshold().isEmpty()) {
            throw new NoModelException(model.shown()
                    + ": the labels are on whole articles, but the topic filter is off (expected a model with one)");
        }
        return search(target.label().equals(TopicTrial.ON_TOPIC) ? topic.relevant() : topic.others(), target)
                .ofTopic(
                        topic,
                        threshold -> writer(classifier.topicThreshold(threshold).model()));
    }

    private NoModelException withoutLabel(List<String> labels, String advice) {
        return new NoModelException(model.shown() + ": the target must name a label, as in --min-precision "
                + ShellWords.line(List.of(labels.getLast() + "=0.9"))
                + ", or the same with --min-recall (the model has "
                + LabelSpelling.list(labels) + advice + ")");
    }

    private OfLabel resolved(OfLabel target, List<String> labels) {
        refuse("--review", "applies only to a target for the drop threshold");
        try {
            return new OfLabel(LabelSpelling.find(target.option(), target.label(), labels, ""), target.target());
        } catch (IllegalArgumentException e) {
            throw new NoModelException(model.shown() + ": " + e.getMessage(), e);
        }
    }

    private LabelTuningRun search(ThresholdTrial trial, OfLabel target) {
        return new LabelTuningRun(trial, target.target(), unit.isSite());
    }

    private ModelWriter writer(Model tuned) {
        return file -> ModelOutput.write(console, model.keepingMarkup(tuned), file);
    }

    private ModelWriter writer(MultiLabelModel tuned) {
        return file -> ModelOutput.write(console, file, tuned::write);
    }

    /** Writes the model if it may be, and then the summary. */
    private void finish(TuningReport report) throws IOException {
        Optional<ModelWriter> writer =
                report.tuned().filter(_ -> anyway || report.objection().isEmpty());
        String wrote = "nothing; pass -o to save the tuned model";
        if (writer.isEmpty()) {
            wrote = report.tuned().isEmpty()
                    ? "nothing"
                    : Phrase.of("nothing; ")
                            .plus(Phrase.clauses(" with ", Phrase.of(Setting.OUTPUT_FILE), Phrase.of(Setting.ANYWAY)))
                            .plus(" saves these thresholds without a guarantee")
                            .text(console.wording());
        } else if (output != null) {
            writer.get().write(output);
            wrote = output.toString();
        }
        String text = report.text() + "wrote     " + wrote + "\n";
        if (OptionValues.isDash(output)) {
            console.say(text.stripTrailing());
        } else {
            json.write(console, text, report.json());
        }
        if (writer.isEmpty() && output != null) {
            report.objection().ifPresent(console::complain);
            exitCode = ExitCode.BAD_INPUT;
        }
    }
}
