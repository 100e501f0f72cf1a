package org.parasift.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.output.TuningText;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.SamplingUnits;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.TrainedOn;
import org.parasift.train.eval.Tuning;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Chooses the thresholds of a model. */
@Command(
        name = "tune",
        description = {
            "Chooses from which probability on paragraphs are dropped or reviewed, by labelled data that the model has"
                    + " not seen. What is promised holds with 95 %% confidence, bounded by article, or by site where a"
                    + " column names them. If the data does not support it, it is said how much would, nothing is"
                    + " written, and with -o the exit code is 1."
        },
        footer = """

                Examples:
                  parasift tune fresh.csv -m articles.psm --min-kept 0.995 -o careful.psm
                  parasift tune fresh.csv --min-precision 0.95
                  parasift tune fresh.csv --cost fp=20,fn=1 -o cheap.psm
                  parasift tune - --min-kept 0.995 --json - < fresh.csv""")
final class TuneCommand extends Verb {
    @Parameters(paramLabel = "DATA", description = DataOptions.DATA)
    private @Nullable Path data;

    @Mixin
    private final ModelOption model = new ModelOption();

    @ArgGroup(multiplicity = "1")
    private Goal goal = new Goal();

    @Option(
            names = "--review",
            paramLabel = "P",
            converter = OptionValues.Probability.class,
            description = "Review begins at this probability of spam (default: where it begins for the model; 0.5"
                    + " if it reviews nothing).")
    private @Nullable Double review;

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.ModelPath.class,
            paramLabel = "OUT.psm",
            description = "Write the model with the thresholds chosen; - for standard output, the text goes to standard"
                    + " error then.")
    private @Nullable Path output;

    @Option(
            names = "--anyway",
            description = "Write thresholds that the data does not support, and take articles that the model was"
                    + " trained on; then nothing is promised.")
    private boolean anyway;

    @Mixin
    private final UnitOption unit = new UnitOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final DataOptions columns = new DataOptions();

    /** What is wanted; one of three. */
    static final class Goal {
        @Option(
                names = "--min-kept",
                paramLabel = "SHARE",
                converter = OptionValues.Share.class,
                description = "At least this share of what is not spam is not dropped.")
        private @Nullable Double minKept;

        @Option(
                names = "--min-precision",
                paramLabel = "SHARE",
                converter = OptionValues.Share.class,
                description = "At least this share of what is dropped is spam.")
        private @Nullable Double minPrecision;

        @Option(
                names = "--cost",
                paramLabel = "fp=A,fn=B",
                converter = OptionValues.Cost.class,
                description = "Least cost: A for a paragraph lost, B for spam that stays.")
        private Tuning.@Nullable LeastCost cost;

        Tuning.Goal goal() {
            if (minKept != null) {
                return new Tuning.MinKept(minKept);
            }
            return minPrecision != null ? new Tuning.MinPrecision(minPrecision) : Objects.requireNonNull(cost);
        }
    }

    @Override
    int run() throws IOException {
        boolean modelOut = OutputOptions.isDash(output);
        check(!(modelOut && json.instead()), "-o - and --json - exclude each other");
        Model old = model.read(console);
        if (old.labels().size() != 2 || !old.labels().contains("spam")) {
            throw new NoModelException(model.shown() + ": a model of the labels " + String.join(", ", old.labels())
                    + " (thresholds are for spam and one other)");
        }
        Corpus corpus = columns.read(console, data).spelledLike(old.labels());
        ParagraphClassifier classifier = ParagraphClassifier.of(old);
        Evaluation.Judged judged = Evaluation.judged(classifier, corpus, Intervals.NONE);
        Evaluation evaluation = judged.evaluation();
        List<Prediction> predictions = judged.predictions();
        List<String> found = predictions.stream()
                .map(row -> row.example().label())
                .distinct()
                .toList();
        if (found.size() < 2) {
            throw new InputException(
                    corpus.file(),
                    0,
                    "rows of " + (found.isEmpty() ? "no label" : String.join("", found) + " only"),
                    "rows of spam and of the other label that the model has not seen");
        }
        List<String> files = TrainedOn.files(old, corpus);
        boolean known = evaluation.onTrainingData() || !files.isEmpty();
        if (known && !anyway) {
            throw new InputException(
                    corpus.file(),
                    0,
                    "the model was trained on "
                            + (files.isEmpty() ? "all of these articles" : String.join(", ", files)),
                    "articles that it has not seen, or nothing can be promised; --anyway takes these");
        }
        SamplingUnits units = unit.of(corpus);
        Tuning chosen = Tuning.of(old.labels(), predictions, units, goal.goal(), reviewed(old.policy()), 1);
        Optional<Tuning> own = !known && !chosen.supported() && goal.goal() instanceof Tuning.MinKept kept
                ? Tuning.ofModel(old, predictions, units, kept, Optional.ofNullable(review))
                : Optional.empty();
        Tuning tuning = own.orElse(chosen);
        boolean promised = tuning.supported() && !known;
        String wrote = "nothing; give -o to write the model with these thresholds";
        if (!promised && !anyway) {
            wrote = "nothing; -o with --anyway writes these thresholds without a promise";
        } else if (output != null) {
            Model tuned = old.with(tuning.policy()).withManifest(manifest(old, corpus, tuning, promised));
            ModelOption.write(console, tuned, output);
            wrote = output.toString();
        }
        String text = TuningText.of(corpus, evaluation, tuning, own.isPresent(), known) + "wrote     " + wrote + "\n";
        if (modelOut) {
            console.say(text.stripTrailing());
        } else {
            json.write(console, text, () -> figures(corpus, old, tuning, evaluation));
        }
        if (promised || anyway || output == null) {
            return ExitCode.DONE;
        }
        console.complain(
                corpus.file() + ": too little to show: " + tuning.goal().text());
        return ExitCode.BAD_INPUT;
    }

    /** Where review begins if anything says so: the option, or a model that reviews something. */
    private Optional<Double> reviewed(DecisionPolicy policy) {
        return review == null && policy.review() < policy.drop()
                ? Optional.of(policy.review())
                : Optional.ofNullable(review);
    }

    private static ObjectNode figures(Corpus corpus, Model old, Tuning tuning, Evaluation evaluation) {
        ObjectNode figures = tuning.toJson();
        TrainedOn.files(old, corpus).forEach(figures.putArray("trainedOn")::add);
        evaluation.leaked().forEach(figures.putArray("leaked")::add);
        return figures;
    }

    private static Map<String, String> manifest(Model old, Corpus corpus, Tuning tuning, boolean promised) {
        TreeMap<String, String> manifest = new TreeMap<>(old.manifest());
        manifest.keySet().removeIf(key -> key.startsWith("policy."));
        manifest.put("policy.goal", tuning.goal().text());
        manifest.put("policy.bound95", String.format(Locale.ROOT, "%.6f", tuning.bound()));
        manifest.put("policy.supported", promised ? "yes" : "no");
        manifest.put(
                "policy.rows",
                Long.toString(tuning.decisions().spam() + tuning.decisions().rest()));
        manifest.put("policy.articles", Integer.toString(tuning.articles()));
        manifest.put(
                "policy.boundedBy", tuning.units().all() + " " + tuning.units().name() + "s");
        corpus.hashes().forEach((file, hash) -> manifest.put("policy.data.sha256." + file, hash));
        return manifest;
    }
}
