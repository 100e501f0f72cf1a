package org.parasift.train.internal.tuning;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.Engine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Prediction;

/**
 * Says which of two labels marks the story, and which the spam. Fine-tuning runs on the <em>standard</em> labels {@code
 * on-topic} and {@code spam}, and its results get the user's names back, so that the names cannot change the model.
 */
public record CleaningLabels(LabelNames names) {
    public static final CleaningLabels STANDARD = new CleaningLabels(LabelNames.STANDARD);

    /** The names that say that the story is about geopolitics. */
    private static final List<String> GEOPOLITICS = List.of("on-topic", "geopolitics");

    /** Finds the roles of two labels: one is to be dropped, or one is {@code spam} and the other names geopolitics. */
    public static Optional<CleaningLabels> of(List<String> labels, List<String> dropLabels) {
        String spam = dropLabels.isEmpty() ? LabelNames.STANDARD.spam() : dropLabels.getFirst();
        if (labels.size() != 2 || !labels.contains(spam)) {
            return Optional.empty();
        }
        return Optional.of(new CleaningLabels(new LabelNames(labels.get(1 - labels.indexOf(spam)), spam)))
                .filter(found -> !dropLabels.isEmpty() || found.isAboutGeopolitics());
    }

    /** Returns whether the labels of some data are exactly {@code on-topic} and {@code spam}. */
    public static boolean areStandard(Corpus corpus) {
        return corpus.labels().equals(STANDARD.sorted());
    }

    /** Returns whether a model is one of news, whose two labels are story and spam under any names. */
    public static boolean applyTo(Model model) {
        Engine engine = ModelImpl.of(model).engine();
        boolean hasOneScore = engine.canBeFineTuned() || engine.isObsolete();
        return hasOneScore && STANDARD.named(model).labels().get(1).equals(STANDARD.spam());
    }

    /** Returns the names that a model has for the standard labels. */
    public static CleaningLabels of(Model model) {
        return new CleaningLabels(ModelImpl.of(model).metadata().labelNames());
    }

    /** Returns whether the story's label allows the topic filter. */
    public boolean isAboutGeopolitics() {
        return namesStory(story());
    }

    /** Returns whether a label says that its rows are the story of articles. */
    public static boolean namesStory(String label) {
        return GEOPOLITICS.stream().anyMatch(label::equalsIgnoreCase);
    }

    public String story() {
        return names.story();
    }

    public String spam() {
        return names.spam();
    }

    /** Returns both labels, sorted. */
    public List<String> sorted() {
        return names.reordered(List.of(story(), spam()));
    }

    /** Returns a news model as it applies to data with these labels: it has the topic filter only if they allow it. */
    public Model fitting(Model model) {
        return named(isAboutGeopolitics() ? model : model.anySubject());
    }

    /** Gives these names to a model that has the standard labels, under any names. */
    public Model named(Model model) {
        return ModelLabels.of(model).withNames(names);
    }

    public Prediction named(Prediction row) {
        return renamed(row, names::named);
    }

    public Split named(Split split) {
        return new Split(
                split.name(),
                split.parts().stream().map(part -> renamed(part, names::named)).toList(),
                split.groups());
    }

    public Prediction standard(Prediction row) {
        return renamed(row, names::standard);
    }

    public List<Example> standard(List<Example> rows) {
        return renamed(rows, names::standard);
    }

    public Corpus standard(Corpus corpus) {
        return new Corpus(
                corpus.name(),
                corpus.file(),
                corpus.standalone(),
                corpus.articles(),
                standard(corpus.examples()),
                corpus.sha256ByFile(),
                corpus.replaced(),
                corpus.warnings());
    }

    private Prediction renamed(Prediction row, UnaryOperator<String> label) {
        return new Prediction(
                renamed(row.example(), label),
                label.apply(row.label()),
                names.reordered(row.probabilities()),
                row.mildestAllowed(),
                row.harshestAllowed());
    }

    private static List<Example> renamed(List<Example> rows, UnaryOperator<String> label) {
        return rows.stream().map(row -> renamed(row, label)).toList();
    }

    private static Example renamed(Example row, UnaryOperator<String> label) {
        return row.withLabel(label.apply(row.label()), row.kind(), row.sure());
    }
}
