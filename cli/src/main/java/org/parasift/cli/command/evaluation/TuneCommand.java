package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.NoModelException;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.internal.DropLabels;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.output.TuningText;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.eval.Tuning;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.tuning.CleaningLabels;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects a model's thresholds. */
@Command(
        name = "tune",
        header = "Selects the drop and review thresholds for a target.",
        description = "Finds the lowest drop threshold at which the mean recall or precision per article meets a target"
                + " with 95%% confidence, using labelled data that"
                + " the model was not trained on, and prints recall and precision before and after. If the data does"
                + " not support the target, it reports the best target that it does support; -o then writes nothing"
                + " and exits with 1.",
        footer = """

                With 100 articles, expect up to --min-kept 0.9 to 0.95 or --min-precision 0.8; --min-kept 0.99 takes about \
                500. If the data has a site column, sites count instead of articles unless you pass --by article.

                Examples:
                  parasift tune fresh.csv -m articles.psm --min-kept 0.9 -o careful.psm
                  parasift tune fresh.csv --min-precision 0.8
                  parasift tune fresh.csv --cost fp=20,fn=1 -o cheap.psm
                  parasift tune - --min-kept 0.95 --by article --json - < fresh.csv""")
public final class TuneCommand extends BaseCommand {
    @Parameters(paramLabel = "DATA", description = DataOptions.DATA)
    private @Nullable Path data;

    @Mixin
    private final ModelOption model = new ModelOption().forLabelledData();

    @ArgGroup(multiplicity = "1")
    private Goal goal = new Goal();

    @Option(
            names = "--review",
            paramLabel = "P",
            converter = OptionValues.Probability.class,
            description = "Review threshold: the spam probability from which paragraphs are marked REVIEW (default:"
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
    private final UnitOption unit = new UnitOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final DataOptions columns = new DataOptions();

    /** The target; exactly one is required. */
    static final class Goal {
        @Option(
                names = "--min-kept",
                paramLabel = "FRACTION",
                converter = OptionValues.Share.class,
                description = "Minimum on-topic recall: the fraction of on-topic paragraphs to keep.")
        private @Nullable Double minKept;

        @Option(
                names = "--min-precision",
                paramLabel = "FRACTION",
                converter = OptionValues.Share.class,
                description = "Minimum precision: the fraction of dropped paragraphs that are spam.")
        private @Nullable Double minPrecision;

        @Option(
                names = "--cost",
                paramLabel = "fp=A,fn=B",
                converter = OptionValues.Cost.class,
                description = "Minimize cost: A per on-topic paragraph dropped, B per spam paragraph kept.")
        private Tuning.@Nullable LeastCost cost;

        Tuning.Goal goal() {
            if (minKept != null) {
                return new Tuning.MinKept(minKept);
            }
            return minPrecision != null ? new Tuning.MinPrecision(minPrecision) : Objects.requireNonNull(cost);
        }
    }

    @Override
    protected void run() throws IOException {
        boolean modelOut = OptionValues.isDash(output);
        check(!(modelOut && json.instead()), "-o - and --json - cannot both write to standard output");
        refuse("--drop-threshold", "cannot be combined with tune, which selects that threshold");
        if (output != null && !modelOut) {
            TrainingOutput.requireWritable(output);
        }
        Model read = model.readForLearning(console);
        if (read.dropLabels().isEmpty()) {
            throw new NoModelException(model.shown() + ": the model has the labels " + String.join(", ", read.labels())
                    + " (thresholds require spam; " + DropLabels.ADVICE + ")");
        }
        Corpus given = columns.readForModel(console, data, read.manifest());
        Model old = model.forLabels(read, given, console);
        Corpus corpus = given.spelledLike(old.labels());
        model.templateCoverage().check(corpus, console);
        EncoderMessages.encode(console, ModelImpl.of(old).recipe(), corpus);
        Evaluation evaluation = Evaluation.of(ParagraphClassifier.of(old), corpus, Intervals.NONE);
        List<Prediction> predictions = Predictions.forAnyThreshold(old, evaluation.predictions());
        List<Prediction> removals = RemovalPredictions.of(old, predictions);
        List<String> found = predictions.stream()
                .map(row -> row.example().label())
                .distinct()
                .toList();
        if (removals.stream().map(row -> row.example().label()).distinct().count() < 2) {
            throw CorpusChecks.invalid(
                    corpus,
                    found.isEmpty() ? "no labelled rows" : "only " + String.join(" and ", found) + " rows",
                    "rows to keep and rows to remove that the model was not trained on");
        }
        List<String> files = TrainedOn.files(old, corpus);
        boolean known = evaluation.onTrainingData() || !files.isEmpty();
        if (known && !anyway) {
            String seen = files.isEmpty() ? "all of these articles" : String.join(", ", files);
            throw CorpusChecks.invalid(
                    corpus,
                    "the model was trained on " + seen,
                    "unseen articles; --anyway tunes on these without a guarantee");
        }
        SamplingUnits units = unit.of(corpus);
        Tuning.Goal target = goal.goal();
        Function<Tuning.Goal, Tuning> fromData =
                other -> Tuning.of(RemovalPredictions.LABELS, removals, units, other, reviewed(old.policy()), 1);
        Tuning chosen = fromData.apply(target);
        boolean isOfSpam = old.labels().size() == 2 && old.dropLabels().equals(List.of("spam"));
        Optional<Tuning> own = isOfSpam && !chosen.supported() && !known && target instanceof Tuning.MinKept kept
                ? Tuning.ofModel(old, predictions, units, kept, Optional.ofNullable(review))
                : Optional.empty();
        Tuning tuning = recounted(own.orElse(chosen), old, predictions);
        Optional<Tuning> best = known || tuning.supported()
                ? Optional.empty()
                : Tuning.bestSupported(target, fromData).map(other -> recounted(other, old, predictions));
        boolean byArticle = !known
                && !tuning.supported()
                && units.name().equals("site")
                && Tuning.of(
                                RemovalPredictions.LABELS,
                                removals,
                                SamplingUnits.of(corpus, false),
                                target,
                                Optional.empty(),
                                1)
                        .supported();
        boolean promised = tuning.supported() && !known;
        boolean writable = promised || anyway || own.isPresent();
        String wrote = "nothing; pass -o to save the tuned model";
        if (!writable) {
            wrote = "nothing; -o with --anyway saves these thresholds without a guarantee";
        } else if (output != null) {
            Model tuned = RemovalPredictions.withThresholds(old, tuning.policy())
                    .withManifest(manifest(old, corpus, tuning, promised));
            ModelOption.write(console, model.keepingMarkup(tuned), output);
            wrote = output.toString();
        }
        String text = CleaningLabels.of(old)
                        .inReport(TuningText.of(corpus, evaluation, tuning, own.isPresent(), known)
                                + TuningText.alternatives(best, byArticle))
                + "wrote     " + wrote + "\n";
        if (modelOut) {
            console.say(text.stripTrailing());
        } else {
            json.write(console, text, () -> figures(corpus, old, tuning, evaluation, best));
        }
        if (!writable && output != null) {
            console.complain(corpus.file() + ": the data does not support " + TuningText.option(tuning.goal()));
            exitCode = ExitCode.BAD_INPUT;
        }
    }

    private static Tuning recounted(Tuning tuning, Model old, List<Prediction> predictions) {
        return tuning.with(
                RemovalPredictions.counts(RemovalPredictions.withThresholds(old, tuning.policy()), predictions));
    }

    /** Returns the review threshold from the option, or else the model's if it has one. */
    private Optional<Double> reviewed(DecisionPolicy policy) {
        return review == null && policy.review() < policy.drop()
                ? Optional.of(policy.review())
                : Optional.ofNullable(review);
    }

    private static ObjectNode figures(
            Corpus corpus, Model old, Tuning tuning, Evaluation evaluation, Optional<Tuning> best) {
        ObjectNode figures = tuning.toJson();
        TrainedOn.files(old, corpus).forEach(figures.putArray("trainedOn")::add);
        ScoresJson.addLeaked(figures, evaluation.leaked());
        evaluation
                .decided()
                .ifPresent(before -> figures.putObject("before")
                        .put("review", before.policy().review())
                        .put("drop", before.policy().drop())
                        .put("kept", before.counts().kept())
                        .put("recall", before.counts().recall())
                        .put("precision", before.counts().precision()));
        best.ifPresent(other ->
                figures.set("bestSupported", other.toJson().put("option", TuningText.option(other.goal()))));
        return figures;
    }

    private static Map<String, String> manifest(Model old, Corpus corpus, Tuning tuning, boolean promised) {
        TreeMap<String, String> manifest = new TreeMap<>(old.manifest());
        manifest.keySet().removeIf(key -> key.startsWith("policy."));
        manifest.put("policy.goal", tuning.goal().text());
        manifest.put("policy.bound95", String.format(Locale.ROOT, "%.6f", tuning.bound()));
        manifest.put("policy.boundedMetric", tuning.boundedMetric());
        manifest.put("policy.supported", promised ? "yes" : "no");
        manifest.put(
                "policy.rows",
                Long.toString(tuning.decisions().spam() + tuning.decisions().rest()));
        manifest.put("policy.articles", Integer.toString(tuning.articles()));
        manifest.put(
                "policy.boundedBy", tuning.units().all() + " " + tuning.units().name() + "s");
        corpus.sha256ByFile().forEach((file, hash) -> manifest.put("policy.data.sha256." + file, hash));
        return manifest;
    }
}
