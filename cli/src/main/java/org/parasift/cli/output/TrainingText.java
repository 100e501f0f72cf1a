package org.parasift.cli.output;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.common.ShellWords;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.tuning.TopicSetting;

/** Describes a trained model in the words that several commands share. */
public final class TrainingText {
    /** Further thresholds are left out. */
    private static final int NAMED_LABELS = 6;

    private TrainingText() {}

    /** Describes what fine-tuning did to the topic filter, and which labels it left out. Empty for other models. */
    public static String fineTuning(Model model) {
        List<String> topic = TopicSetting.describe(model);
        return (topic.isEmpty() ? "" : "topic     " + String.join("\n          ", topic) + "\n")
                + leftOut(model).map(count -> "left out  " + count + "\n").orElse("");
    }

    /** Counts the labels that fine-tuning left out, if any. */
    public static Optional<String> leftOut(Model model) {
        int count = Integer.parseInt(model.manifest().getOrDefault(FineTuner.LEFT_OUT, "0"));
        return count == 0
                ? Optional.empty()
                : Optional.of(NumberFormats.count(count, model.policy().dropLabel() + " paragraph")
                        + " too similar to story text to be learned safely");
    }

    /** Returns the line that suggests how to use a model. */
    public static String nextCommand(String command, Path model) {
        return nextCommand(command, model, List.of());
    }

    /** Returns the line that suggests how to use a model, with the options for reading the input. */
    public static String nextCommand(String command, Path model, List<String> options) {
        List<String> words =
                new ArrayList<>(List.of(command, "FILE", "-m", near(model).toString()));
        words.addAll(options);
        return "use it    parasift " + ShellWords.line(words) + "\n";
    }

    /** Describes how a model selects a label. The thresholds that the user has set take precedence over the trained ones. */
    public static String labelRule(Model model) {
        Map<String, Double> set = ParagraphClassifier.of(model).thresholds();
        if (set.isEmpty()) {
            return trainedRule(model);
        }
        boolean leavesChoice = model.labels().size() > set.size() + 1;
        return setThresholds(set) + (leavesChoice ? "; otherwise " + trainedRule(model) : "");
    }

    /** Describes the thresholds that the user has set, of which there must be one or more. */
    static String setThresholds(Map<String, Double> thresholds) {
        return thresholds.entrySet().stream()
                        .limit(NAMED_LABELS)
                        .map(set -> "the label " + set.getKey() + " applies from a probability of "
                                + NumberFormats.score(set.getValue()))
                        .collect(Collectors.joining("; "))
                + (thresholds.size() > NAMED_LABELS ? "; ..." : "");
    }

    /** Describes the label thresholds, the lowest first. */
    private static String trainedRule(Model model) {
        List<Double> thresholds = model.labelThresholds();
        if (thresholds.isEmpty()) {
            return "the most probable label applies";
        }
        List<Integer> lowest = IntStream.range(0, thresholds.size())
                .boxed()
                .sorted(Comparator.comparing(thresholds::get))
                .limit(NAMED_LABELS)
                .toList();
        if (thresholds.size() == 2) {
            double from = thresholds.get(lowest.get(0)) / (thresholds.get(0) + thresholds.get(1));
            return setThresholds(Map.of(model.labels().get(lowest.get(0)), from));
        }
        return "the label with the highest ratio of probability to threshold applies ("
                + lowest.stream()
                        .map(label -> model.labels().get(label) + ": " + NumberFormats.score(thresholds.get(label)))
                        .collect(Collectors.joining(", "))
                + (thresholds.size() > NAMED_LABELS ? ", ...)" : ")");
    }

    /** Makes a path relative if it is inside the working directory. */
    public static Path near(Path path) {
        Path here = Path.of("").toAbsolutePath();
        return path.startsWith(here) ? here.relativize(path) : path;
    }
}
