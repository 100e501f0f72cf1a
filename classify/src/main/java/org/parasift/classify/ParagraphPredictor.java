package org.parasift.classify;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;
import org.parasift.text.Article;

/**
 * Computes the probabilities of paragraphs: extracts features, scores them, applies the link function, then the calibration.
 * Open a text or an article first. Allocates nothing in use; owned by one thread.
 */
final class ParagraphPredictor {
    private final Pipeline pipeline;
    private final Page page = new Page();
    private final Scorer.Scratch scratch;
    private final double[] scores;
    private final double[] probabilities;
    private int last;
    private long site = LineMemory.siteKey("");
    private Map<Integer, LineForm> forms = Map.of();

    ParagraphPredictor(Pipeline pipeline) {
        this.pipeline = pipeline;
        this.scores = new double[pipeline.scorer().outputs()];
        this.scratch = new Scorer.Scratch(pipeline.extractor(), scores.length);
        this.probabilities = new double[pipeline.labels()];
    }

    /** Says of which site the articles are that are opened next; see {@link LineMemory#siteKey}. */
    void at(long site) {
        this.site = site;
    }

    void open(Article article) {
        open(article, Map.of());
    }

    /** Opens an article of which some lines have a form that counts. */
    void open(Article article, Map<Integer, LineForm> itsForms) {
        forget();
        forms = itsForms;
        page.open(article, pipeline.extractor().tokenizer());
    }

    /** Opens a text as an article of one paragraph. */
    void open(String text) {
        forget();
        page.open(text, pipeline.extractor().tokenizer());
    }

    /** Opens chars as an article of one paragraph. */
    void open(char[] text, int from, int to) {
        forget();
        page.open(text, from, to, pipeline.extractor().tokenizer());
    }

    private void forget() {
        scratch.trees().forget();
        forms = Map.of();
    }

    /** What is open. */
    Page page() {
        return page;
    }

    /** Computes the scores and probabilities of a paragraph; returns the number of its most probable label. */
    int predict(int paragraph) {
        last = paragraph;
        pipeline.scorer().score(pipeline.extractor(), page, paragraph, scratch, scores);
        if (pipeline.recurring() != null) {
            scores[0] += pipeline.recurring().evidence(page, paragraph, site);
        }
        LineForm form = LineForm.at(paragraph, forms);
        if (form != null) {
            for (int output = 0; output < scores.length; output++) {
                scores[output] += form.evidence(output);
            }
        }
        if (scores.length == 1 || pipeline.link() == Link.EITHER) {
            probabilities[1] = Link.logistic(scores[greatestOutput()]);
            probabilities[0] = 1 - probabilities[1];
        } else {
            System.arraycopy(scores, 0, probabilities, 0, scores.length);
            pipeline.link().apply(probabilities);
        }
        pipeline.calibration().apply(probabilities);
        int best = 0;
        for (int i = 1; i < probabilities.length; i++) {
            if (probabilities[i] > probabilities[best]) {
                best = i;
            }
        }
        return best;
    }

    /** The probabilities of the last paragraph, label by label. */
    double[] probabilities() {
        return probabilities;
    }

    /** Its scores, before the link function. */
    double[] scores() {
        return scores;
    }

    /** The number of the greatest of them. */
    int greatestOutput() {
        int greatest = 0;
        for (int i = 1; i < scores.length; i++) {
            greatest = scores[i] >= scores[greatest] ? i : greatest;
        }
        return greatest;
    }

    /** The probability that the second label would have without the last score. */
    double probabilityWithoutLast() {
        double greatest = Arrays.stream(scores, 0, scores.length - 1).max().orElseThrow();
        double[] rest = {1 - Link.logistic(greatest), Link.logistic(greatest)};
        pipeline.calibration().apply(rest);
        return rest[1];
    }

    /** Whether the score of the last paragraph rests on anything but a linear model's bias. */
    boolean knowsFeatures() {
        return !(pipeline.scorer() instanceof LinearWeights weights) || weights.knowsAny(scratch.vector());
    }

    /** What a score of the last paragraph is the sum of. */
    List<Reason> reasons(int output) {
        List<Reason> reasons = pipeline.scorer().reasons(pipeline.extractor(), page, last, scratch, output);
        RecurringLines recurring = pipeline.recurring();
        if (output == 0 && recurring != null && recurring.evidence(page, last, site) > 0) {
            reasons.add(recurring.reason(page, last, site));
        }
        LineForm form = LineForm.at(last, forms);
        if (form != null && form.evidence(output) != 0) {
            reasons.add(new Reason(form.feature(), 1, form.evidence(output)));
        }
        return reasons;
    }
}
