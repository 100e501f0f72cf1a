package org.parasift.cli.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.result.Choice;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.TopicSetting;

/** Formats the summary of a training run. */
public final class TrainingText {
    /** The heading of the table of compared settings. */
    static final String TRIED = "How each of the tried settings scores on held-out rows\n";

    /** The line on the data only counts any further labels. */
    private static final int LISTED_LABELS = 30;

    private TrainingText() {}

    /** Describes a run from scratch without the {@linkplain #nextCommand next command}. */
    public static String details(Outcome.FromScratch result, TrainingOutput files, Path from, boolean toFile)
            throws IOException {
        return data(result, from)
                + (result.choice().tried().size() > 1 ? table(result.choice()) : "")
                + ScoreTable.of(result.evaluation()) + "\n"
                + result.unseenSites().map(TrainingText::unseenSites).orElse("")
                + TrainingMethodText.recipeLine(result.choice().best()) + written(result, files, toFile)
                + GainText.fromScratch(result.corpus(), result.evaluation());
    }

    /** Returns the line that compares held-out scores with the built-in model, or an empty string for other labels. */
    public static String gainOverBuiltIn(Corpus corpus, Scores heldOut) {
        return GainText.overBuiltIn(corpus, heldOut).orElse("");
    }

    /** Describes a run that compared a fine-tuned model with one from scratch, and briefly if asked to. */
    public static String of(Outcome.FineTuning result, TrainingOutput files, Path from, boolean toFile, boolean isBrief)
            throws IOException {
        FineTuningText text = new FineTuningText(result);
        return (isBrief ? rows(result.corpus(), from) : data(result, from) + text.scores())
                + text.candidates()
                + fineTuning(result.model())
                + text.leftOutRows()
                + (isBrief ? "more      add --report FILE.html, or redirect the output, for all scores\n" : "")
                + written(result, files, toFile)
                + text.gain();
    }

    /** Describes a run that only corrected the topic filter. */
    public static String of(Outcome.CorrectedFilter result, TrainingOutput files, Path from, boolean toFile)
            throws IOException {
        Corpus corpus = result.corpus();
        return "data      " + from + ": "
                + NumberFormats.count(corpus.articles().size(), "article") + "; labels "
                + String.join(", ", corpus.labels()) + "\n"
                + fineTuning(result.model())
                + written(result.model(), result.warnings(), files, toFile)
                + (toFile ? nextCommand("clean", files.model()) : "");
    }

    /** Describes a fine-tuning run whose model is not saved. */
    public static String unsaved(Outcome.FineTuning result, Path from) {
        CandidateTable table = new CandidateTable(
                result.selection(),
                result.removals(),
                result.corpus().standalone(),
                CleaningLabels.of(result.base().model()).story());
        return data(result, from) + table.text() + "\nwrote     nothing\n";
    }

    /** Describes what fine-tuning did to the topic filter, and which labels it left out. Empty for other models. */
    public static String fineTuning(Model model) {
        List<String> topic = TopicSetting.describe(model);
        int leftOut = Integer.parseInt(model.manifest().getOrDefault(FineTuner.LEFT_OUT, "0"));
        return (topic.isEmpty() ? "" : "topic     " + String.join("\n          ", topic) + "\n")
                + (leftOut == 0
                        ? ""
                        : "left out  " + NumberFormats.count(leftOut, "spam paragraph")
                                + " too similar to story text to be learned safely\n");
    }

    private static String data(Outcome.SingleLabel result, Path from) {
        return rows(result.corpus(), from) + heldOut(result.split());
    }

    /** Returns the line that describes the folds, and a blank line. It mentions groups only if any were formed. */
    public static String heldOut(Split split) {
        String unit = split.name();
        long members = split.parts().stream()
                .flatMap(List::stream)
                .map(row -> row.article().id())
                .distinct()
                .count();
        String groups = NumberFormats.count(split.groups(), "group");
        String distributed;
        if (unit.equals("site")) {
            distributed = groups + " of sites";
        } else if (members == split.groups()) {
            distributed = NumberFormats.count(members, unit);
        } else {
            String related = unit.equals("text") ? "near-duplicates" : "those that share sentences";
            distributed = NumberFormats.count(members, unit) + " in " + groups + " (" + related + " stay together)";
        }
        return "held out  by " + unit + ": " + distributed + ", " + NumberFormats.count(split.folds(), "fold") + "\n\n";
    }

    private static String rows(Corpus corpus, Path from) {
        int counted = corpus.counted().size();
        int left = corpus.examples().size() - counted;
        return "data      " + from + ": "
                + (corpus.standalone()
                        ? ""
                        : NumberFormats.count(corpus.articles().size(), "article") + ", ")
                + NumberFormats.count(counted, corpus.standalone() ? "text" : "paragraph")
                + (left > 0 ? " and " + left + " skipped as unsure" : "")
                + "; labels " + labels(corpus.labels()) + "\n";
    }

    private static String labels(List<String> labels) {
        int listed = Math.min(LISTED_LABELS, labels.size());
        return String.join(", ", labels.subList(0, listed))
                + (listed < labels.size() ? " and " + NumberFormats.grouped(labels.size() - listed) + " more" : "");
    }

    private static String unseenSites(Scores scores) {
        return "unseen sites: accuracy " + NumberFormats.score(scores.accuracy()) + ", macro F1 "
                + NumberFormats.score(scores.macroF1())
                + (scores.labels().contains("spam")
                        ? ", label F1 "
                                + NumberFormats.score(scores.label("spam").f1())
                        : "")
                + "\n\n";
    }

    private static String written(Outcome.SingleLabel result, TrainingOutput files, boolean toFile) throws IOException {
        return written(result.model(), result.warnings(), files, toFile);
    }

    private static String written(Model model, List<String> warnings, TrainingOutput files, boolean toFile)
            throws IOException {
        StringBuilder text = new StringBuilder(TrainingMethodText.of(model));
        warnings.forEach(warning -> text.append("warning   " + warning + "\n"));
        text.append("wrote     " + (toFile ? files.model() : "standard output") + " ("
                + size(model) + ", " + Files.size(files.model())
                + " bytes)\n");
        if (toFile) {
            text.append("          " + near(files.manifest()) + "\n");
            text.append("          " + near(files.metrics()) + "\n");
        }
        return text.toString();
    }

    /** A model of single texts labels rows. One of articles labels paragraphs, and removes those labelled spam. */
    private static String commandFor(Outcome.SingleLabel result) {
        Model model = result.model();
        boolean cleans = !model.dropLabels().isEmpty() && !DropLabelRequirement.isIn(model.manifest());
        boolean readsTexts = result instanceof Outcome.FromScratch
                && !ModelImpl.of(model).recipe().readsLayout();
        if (result.corpus().standalone() || (readsTexts && !cleans)) {
            return "predict";
        }

        return cleans ? "clean" : "classify";
    }

    /** Returns the line that suggests how to use the model of a run, with the options for reading the input. */
    public static String nextCommand(Outcome.SingleLabel result, Path file, List<String> options) {
        String first = nextCommand(commandFor(result), file, options);
        boolean alsoCleans =
                result.corpus().standalone() && ModelImpl.of(result.model()).isNews();
        return alsoCleans ? first + nextCommand("clean", file) : first;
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

    /** Describes how a model selects a label. */
    public static String labelRule(Model model) {
        return TrainingMethodText.labelRule(model);
    }

    private static String size(Model model) {
        String features = NumberFormats.count(ModelImpl.of(model).size(), "feature");
        String tuned = ModelImpl.of(model).fineTuning().isPresent() ? ", " + features + " fine-tuned" : "";
        return ModelImpl.of(model)
                .trees()
                .map(trees -> NumberFormats.count(trees.size(), "tree") + tuned)
                .orElse(ModelImpl.of(model).network().isPresent() ? "a network" + tuned : features);
    }

    /** Lists the compared settings and marks the chosen ones. */
    private static String table(Choice choice) {
        StringBuilder text = new StringBuilder(TRIED + "tried     accuracy  macro F1  (before calibration)\n");
        for (Choice.Tried one : choice.tried()) {
            text.append(String.format(
                    Locale.ROOT,
                    "%-12s%.4f    %.4f  %s\n",
                    one.candidate().equals(choice.best()) ? "chosen" : "",
                    one.accuracy(),
                    one.macroF1(),
                    one.candidate().description()));
        }
        Choice.Tried best = choice.tried().stream()
                .filter(one -> one.candidate().equals(choice.best()))
                .findFirst()
                .orElseThrow();
        if (choice.tried().stream().anyMatch(other -> other.accuracy() > best.accuracy())) {
            text.append(
                    "          The chosen settings are preferred, and the lead of the others is within the noise.\n");
        }

        return text.append('\n').toString();
    }

    /** Makes a path relative if it is inside the working directory. */
    public static Path near(Path path) {
        Path here = Path.of("").toAbsolutePath();
        return path.startsWith(here) ? here.relativize(path) : path;
    }
}
