package org.parasift.train.internal.report;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.tuning.LabelOptions;

/** The data that the sections of the page show; {@link Report} describes each part. */
interface ReportData {
    /** The label whose recall and precision are shown for binary data. */
    String SPAM = "spam";

    Corpus corpus();

    Optional<Split> split();

    Evaluation evaluation();

    List<Prediction> predictions();

    Model model();

    Findings findings();

    /** All labels, sorted. */
    default List<String> labels() {
        return evaluation().scores().labels();
    }

    /** Returns whether the labels are spam and one other. */
    default boolean ofSpam() {
        return labels().size() == 2 && labels().contains(SPAM);
    }

    /** Returns whether a report scores the predicted labels, as its training run did, instead of what cleaning removes. */
    static boolean scoresLabels(Model model, Optional<Split> split) {
        if (!ModelLabels.of(model).isCleaner()) {
            return true;
        }
        return split.isPresent()
                && (LabelOptions.hasSelectedThresholds(model.manifest())
                        || split.get().name().equals("text"));
    }

    default boolean scoresLabels() {
        return scoresLabels(model(), split());
    }

    /** Returns the name of the F1 of spam that the report's scores have. */
    default String f1Name() {
        return scoresLabels() ? "label F1" : model().policy().dropLabel() + " F1";
    }

    /** Counts what cleaning does with the rows, if the model removes one of two labels. */
    default Optional<Decisions> removals() {
        return ModelLabels.of(model()).isCleaner()
                ? Decisions.of(labels(), predictions(), model().policy())
                : Optional.empty();
    }

    /** Returns the number of scored articles. */
    default long articles() {
        return Example.byArticle(predictions().stream().map(Prediction::example).toList())
                .size();
    }

    /** Returns the unit of the data: {@code text} or {@code article}. */
    default String noun() {
        return corpus().standalone() ? "text" : "article";
    }

    /** Formats a number of rows: {@code 5 paragraphs}. */
    default String rows(long count) {
        return NumberFormats.count(count, corpus().standalone() ? "text" : "paragraph");
    }
}
