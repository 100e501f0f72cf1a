package org.parasift.cli.command.evaluation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ModelOutput;
import org.parasift.cli.output.MultiLabelText;
import org.parasift.cli.output.TrainingText;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.tuning.TopicSetting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Describes a model file. */
@Command(
        name = "inspect",
        header = "Describes a model file.",
        description = "Prints the labels, thresholds, feature recipe, provenance and the strongest words and features"
                + " of each label, ranked by their effect on the training texts. A terminal"
                + " shows a summary; redirect the output for everything.",
        footer = """

                Examples:
                  parasift inspect | less
                  parasift inspect articles.psm --features 50
                  cat articles.psm | parasift inspect -""")
public final class InspectCommand extends BaseCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "MODEL",
            description = "Model file, or - for standard input (default: built-in).")
    private @Nullable Path file;

    @Option(
            names = "--features",
            converter = OptionValues.Count.class,
            paramLabel = "N",
            description = "Number of words and features to list for each label, also on a terminal (default: 10).")
    private int features = 10;

    @Option(
            names = "--json",
            description = "Print the labels, thresholds, strongest words, recipe and manifest as JSON.")
    private boolean json;

    @Override
    protected void run() throws IOException {
        ModelOption option = new ModelOption(file).withoutOpeningEncoder();
        Optional<MultiLabelClassifier> multiLabel = option.readMultiLabel(console);
        if (multiLabel.isPresent()) {
            describe(option, MultiLabelModelImpl.of(multiLabel.get().model()));
        } else {
            describe(option, ModelImpl.of(option.read(console)));
        }
    }

    private void describe(ModelOption option, MultiLabelModelImpl model) throws IOException {
        if (json) {
            console.out().write(ModelJson.of(model).text(features));
            return;
        }
        console.out()
                .write("file         " + option.shown() + ", a multi-label model"
                        + "\nlabels       " + labels(model.labels())
                        + "\ndecisions    " + MultiLabelText.rule(model) + "\n"
                        + featureColumns(model.featureColumns())
                        + provenance(model.recipe(), model.manifest())
                        + strongest(model.labels(), model::strongestTerms)
                        + (isBrief() ? ModelSummary.MORE : ""));
    }

    /** On a terminal, the manifest would scroll the description off the screen. */
    private boolean isBrief() {
        return console.isOutputOnTerminal();
    }

    private String labels(List<String> labels) {
        return isBrief() ? ModelSummary.labels(labels) : String.join(", ", labels);
    }

    private static String featureColumns(List<String> names) {
        return names.isEmpty() ? "" : "columns      " + String.join(", ", names) + "\n";
    }

    private void describe(ModelOption option, ModelImpl model) throws IOException {
        if (json) {
            console.out().write(ModelJson.of(model).text(features));
            return;
        }
        String size = ModelDescription.trees(model.engine())
                .map(TreeStages::first)
                .map(trees -> trees.columns().size() + " columns under " + NumberFormats.count(trees.size(), "tree"))
                .orElseGet(() -> NetworkModel.find(model).isPresent()
                        ? "read by a network"
                        : Integer.toString(FeatureWeights.of(model).size()));
        StringBuilder text = new StringBuilder("file         " + option.shown() + ", "
                + ModelOutput.bytes(model).length + " bytes"
                + "\nlabels       " + labels(model.labels())
                + "\nfeatures     " + size
                + "\nlink         " + model.engine().common().link() + "\n"
                + featureColumns(model.engine().recipe().columnNames()));
        model.engine()
                .fineTuning()
                .ifPresent(tuning -> text.append("fine-tuning  "
                        + NumberFormats.count(FeatureWeights.of(model).size(), "feature")
                        + ", scale " + NumberFormats.score(tuning.scale()) + ", bias " + Figures.signed(tuning.bias())
                        + "\n"));
        ModelDescription.trees(model.engine())
                .flatMap(TreeStages::smoothing)
                .ifPresent(how -> text.append("runs         score " + how.output()
                        + " is smoothed over up to four paragraphs, with a bonus of " + NumberFormats.score(how.step())
                        + " for each further one\n"));
        text.append("calibration  " + calibration(model.metadata().calibration()) + "\n");
        if (ModelLabels.of(model).isCleaner()) {
            text.append("decisions    P(" + String.join(" or ", model.dropLabels()) + "): "
                    + Figures.thresholds(model.policy()) + "\n");
        }
        if (!ModelLabels.of(model).thresholds().isEmpty()
                || !model.labelThresholds().isEmpty()) {
            text.append("threshold    " + TrainingText.labelRule(model) + "\n");
        }
        NewsModel.topicOf(model)
                .ifPresent(topic -> text.append("topic        P(on-topic): drop below "
                        + NumberFormats.score(topic.threshold()) + ", review below "
                        + NumberFormats.score(topic.review())
                        + (model.judgesSubject() ? "\n" : "; filter disabled\n")));
        List<TopicCorrection.Example> labelled = TopicSetting.correction(model).examples();
        if (!labelled.isEmpty()) {
            long relevant = labelled.stream()
                    .filter(TopicCorrection.Example::isRelevant)
                    .count();
            text.append("             corrected by " + NumberFormats.count(labelled.size(), "labelled article") + ": "
                    + NumberFormats.grouped(relevant) + " relevant, "
                    + NumberFormats.grouped(labelled.size() - relevant) + " off-topic\n");
        }
        text.append(
                NetworkModel.find(model).filter(NetworkModel::removesUnrelated).isPresent()
                        ? "unrelated    removes advertisements and paragraphs on another topic\n"
                        : "");
        text.append(provenance(model.engine().recipe(), model.manifest()));
        text.append(ModelDescription.trees(model.engine())
                .map(TreeStages::first)
                .map(this::splits)
                .orElse(""));
        text.append(strongest(model.labels(), FeatureWeights.of(model)::strongestTerms));
        console.out().write(text.append(isBrief() ? ModelSummary.MORE : ""));
    }

    private String provenance(Recipe recipe, Map<String, String> manifest) {
        if (isBrief()) {
            return ModelSummary.training(manifest);
        }
        StringBuilder text = new StringBuilder();
        text.append("\nrecipe\n").append(recipe.toString().indent(2));
        text.append("\nmanifest\n");
        manifest.forEach((key, value) -> {
            if (!key.equals("recipe")) {
                long lines = value.strip().lines().count();
                text.append("  " + key + " = " + (lines > 1 ? lines + " lines" : value.strip()) + "\n");
            }
        });
        return text.toString();
    }

    private static String calibration(Calibration calibration) {
        return switch (calibration) {
            case Calibration.None _ -> "none";
            case Calibration.Platt(double slope, double intercept) ->
                "Platt, slope " + NumberFormats.score(slope) + ", intercept " + NumberFormats.score(intercept);
            case Calibration.Isotonic isotonic ->
                "isotonic, " + NumberFormats.count(isotonic.from().size(), "point");
            case Calibration.PerLabel(List<Calibration.Curve> curves) ->
                (curves.getFirst() instanceof Calibration.Platt ? "Platt" : "isotonic")
                        + ", one curve per label, normalized";
        };
    }

    /** Lists the terms that speak most for each label. A terminal gets only the first words. */
    private String strongest(List<String> labels, Function<String, List<Term>> terms) {
        if (isBrief() && !isListRequested()) {
            return ModelSummary.strongestWords(labels, terms);
        }
        StringBuilder text = new StringBuilder();
        for (String label : labels) {
            List<Term> own = terms.apply(label);
            text.append(own.isEmpty() ? "" : "\nstrongest for " + label + "\n");
            own.stream().limit(features).forEach(term -> text.append(line(term)));
        }
        return text.toString();
    }

    private static String line(Term term) {
        return Figures.line(Figures.signed(term.effect()), term.name());
    }

    private boolean isListRequested() {
        return spec.commandLine().getParseResult().hasMatchedOption("--features");
    }

    /** Lists the features that trees split on most often. The dimensions of a vector count as one. */
    private String splits(Trees trees) {
        if (isBrief() && !isListRequested()) {
            return "";
        }
        Map<String, Integer> splits = new TreeMap<>();
        trees.asked()
                .forEach((column, count) -> splits.merge(
                        column.startsWith(VectorColumns.PREFIX) ? TextTerms.WHOLE_VECTOR : column,
                        count,
                        Integer::sum));
        return "\nmost frequent splits in " + NumberFormats.count(trees.size(), "tree") + "\n"
                + splits.entrySet().stream()
                        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                        .limit(features)
                        .map(column -> Figures.line(NumberFormats.grouped(column.getValue()), column.getKey()))
                        .collect(Collectors.joining());
    }
}
