package org.parasift.train.report;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;

/** The data that the sections of the page show; {@link Report} describes each part. */
interface ReportData {
    /** The label whose recall and precision are shown, where it is one of two. */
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

    /** How many articles were scored. */
    default long articles() {
        return Example.byArticle(predictions().stream().map(Prediction::example).toList())
                .size();
    }

    /** What the data consists of: {@code text} or {@code article}. */
    default String noun() {
        return corpus().plain() ? "text" : "article";
    }

    /** A count of what is scored: {@code 5 paragraphs}. */
    default String rows(long count) {
        return Figures.count(count, corpus().plain() ? "text" : "paragraph");
    }
}
