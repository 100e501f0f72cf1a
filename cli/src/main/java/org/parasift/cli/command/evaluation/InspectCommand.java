package org.parasift.cli.command.evaluation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.MultiLabelText;
import org.parasift.cli.output.TrainingText;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.tuning.TopicSetting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Describes a model file. */
@Command(
        name = "inspect",
        header = "Describes a model file.",
        description = "Prints the labels, thresholds, feature recipe, provenance and highest-weighted features. Only"
                + " features that occur in at least three training texts have a name. A terminal"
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
            description = "Number of features to list, also on a terminal (default: 10).")
    private int features = 10;

    @Option(names = "--json", description = "Print the labels, recipe and manifest as JSON.")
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
            writeJson(model.labels(), true, model.recipe(), model.manifest());
            return;
        }
        console.out()
                .write("file         " + option.shown() + ", a multi-label model"
                        + "\nlabels       " + labels(model.labels())
                        + "\ndecisions    " + MultiLabelText.rule(model) + "\n"
                        + (isBrief()
                                ? ModelSummary.training(model.manifest()) + ModelSummary.MORE
                                : provenance(model.recipe(), model.manifest())));
    }

    /** On a terminal, the manifest would scroll the description off the screen. */
    private boolean isBrief() {
        return console.isOutputOnTerminal();
    }

    private String labels(List<String> labels) {
        return isBrief() ? ModelSummary.labels(labels) : String.join(", ", labels);
    }

    private void writeJson(List<String> labels, boolean multiLabel, Recipe recipe, Map<String, String> manifest)
            throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("labels", labels);
        fields.put("multiLabel", multiLabel);
        fields.put("recipe", recipe.toString());
        fields.put("manifest", manifest);
        recipe.encoder()
                .flatMap(SentenceEncoder::locate)
                .ifPresent(folder -> fields.put("encoderFolder", folder.toString()));
        console.out().write(JsonWriter.indented(fields));
    }

    private void describe(ModelOption option, ModelImpl model) throws IOException {
        if (json) {
            writeJson(model.labels(), false, model.recipe(), model.manifest());
            return;
        }
        String size = model.trees()
                .map(trees -> trees.columns().size() + " columns under " + NumberFormats.count(trees.size(), "tree"))
                .orElseGet(() -> model.network().isPresent() ? "read by a network" : Integer.toString(model.size()));
        String spam = model.policy().dropLabel();
        StringBuilder text = new StringBuilder("file         " + option.shown() + ", "
                + ModelOption.bytes(model).length + " bytes"
                + "\nlabels       " + labels(model.labels())
                + "\nfeatures     " + size
                + "\nlink         " + model.link() + "\n");
        model.fineTuning()
                .ifPresent(tuning -> text.append("fine-tuning  "
                        + NumberFormats.count(model.size(), "feature")
                        + ", scale " + NumberFormats.score(tuning.scale()) + ", bias " + Figures.signed(tuning.bias())
                        + "\n"));
        model.engine()
                .trees()
                .flatMap(TreeStages::smoothing)
                .ifPresent(how -> text.append("runs         score " + how.output()
                        + " is smoothed over up to four paragraphs, with a bonus of " + NumberFormats.score(how.step())
                        + " for each further one\n"));
        text.append("calibration  " + calibration(model.calibration()) + "\ndecisions    "
                + (model.labels().contains(spam)
                        ? "P(" + String.join(" or ", model.dropLabels()) + "): " + Figures.thresholds(model.policy())
                        : "none: there is no label " + spam)
                + "\n");
        if (!model.labelThresholds().isEmpty()) {
            text.append("threshold    " + TrainingText.labelRule(model) + "\n");
        }
        model.topicModel()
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
                model.removesUnrelated()
                        ? "unrelated    removes advertisements and paragraphs on another topic\n"
                        : "");
        text.append(isBrief() ? ModelSummary.training(model.manifest()) : provenance(model.recipe(), model.manifest()));
        if (isBrief() && !spec.commandLine().getParseResult().hasMatchedOption("--features")) {
            text.append(ModelSummary.strongestWords(model));
        } else {
            strongest(text, model);
        }
        console.out().write(text.append(isBrief() ? ModelSummary.MORE : ""));
    }

    private static String provenance(Recipe recipe, Map<String, String> manifest) {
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
        if (calibration instanceof Calibration.Platt platt) {
            return "Platt, slope " + NumberFormats.score(platt.slope()) + ", intercept "
                    + NumberFormats.score(platt.intercept());
        }
        if (calibration instanceof Calibration.PerLabel perLabel) {
            boolean platt = perLabel.curves().get(0) instanceof Calibration.Platt;
            return (platt ? "Platt" : "isotonic") + ", one curve per label, normalized";
        }
        return calibration instanceof Calibration.Isotonic isotonic
                ? "isotonic, " + NumberFormats.count(isotonic.from().size(), "point")
                : "none";
    }

    private void strongest(StringBuilder text, ModelImpl model) {
        model.trees().ifPresent(trees -> columns(text, trees));
        if (model.engine().featureWeights().isEmpty()) {
            return;
        }
        Map<Long, Integer> rowOf = new TreeMap<>();
        for (int row = 0; row < model.size(); row++) {
            if (model.names().containsKey(model.key(row))) {
                rowOf.put(model.key(row), row);
            }
        }
        if (rowOf.isEmpty()) {
            text.append("\nno feature is named, because none occurs in three training texts\n");
            return;
        }
        boolean binary = model.labels().size() == 2;
        for (int label = binary ? 1 : 0; label < model.labels().size(); label++) {
            int of = label;
            List<Integer> rows = new ArrayList<>(rowOf.values());
            rows.sort(Comparator.comparingDouble(row -> -model.weight(row, of)));
            weights(text, model, rows, label);
            if (binary) {
                Collections.reverse(rows);
                weights(text, model, rows, 0);
            }
        }
    }

    private void columns(StringBuilder text, Trees trees) {
        text.append("\nmost frequent splits in " + NumberFormats.count(trees.size(), "tree") + "\n");
        trees.asked().entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(features)
                .forEach(
                        column -> text.append(Figures.line(NumberFormats.grouped(column.getValue()), column.getKey())));
    }

    private void weights(StringBuilder text, ModelImpl model, List<Integer> rows, int label) {
        text.append("\nstrongest for " + model.labels().get(label) + "\n");
        List<Integer> inFavour = rows.stream()
                .filter(row -> model.weight(row, label) > 0)
                .limit(features)
                .toList();
        text.append(inFavour.isEmpty() ? "  no named feature\n" : "");
        for (int row : inFavour) {
            String name = String.valueOf(model.names().get(model.key(row)));
            text.append(Figures.line(Figures.signed(model.weight(row, label)), name));
        }
    }
}
