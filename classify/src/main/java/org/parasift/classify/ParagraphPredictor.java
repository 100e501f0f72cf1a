package org.parasift.classify;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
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
    /** The spam score of the last paragraph before fine-tuning. */
    private double untuned;

    private long site = LineMemory.siteKey("");
    private Map<Integer, LineForm> forms = Map.of();

    private final TopicFilter.@Nullable State topic;
    private final boolean ownsTopic;
    private String title = "";

    ParagraphPredictor(Pipeline pipeline) {
        this(pipeline, null);
    }

    private ParagraphPredictor(Pipeline pipeline, TopicFilter.@Nullable State shared) {
        this.pipeline = pipeline;
        this.ownsTopic = shared == null;
        this.topic =
                shared == null && pipeline.topic() != null ? new TopicFilter.State(pipeline.topic(), page) : shared;
        this.scores = new double[pipeline.outputs()];
        this.scratch =
                new Scorer.Scratch(pipeline.extractor(), pipeline.scorer().outputs());
        this.probabilities = new double[pipeline.labels()];
    }

    /** Creates a predictor for parts of this predictor's article, such as sentences. They share the article's topic. */
    ParagraphPredictor forParts() {
        return new ParagraphPredictor(pipeline, topic);
    }

    /** Sets the title of the articles that are opened next. */
    void title(String next) {
        title = next;
    }

    /** Returns the topic of the open article, or null without a topic model. */
    TopicFilter.@Nullable State topic() {
        return topic;
    }

    /** Sets the site of the articles that are opened next; see {@link LineMemory#siteKey}. */
    void at(long site) {
        this.site = site;
    }

    void open(Article article) {
        open(article, Map.of());
    }

    /** Opens an article along with the recognized forms of its lines. */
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

    /** Opens a range of characters as an article of one paragraph. */
    void open(char[] text, int from, int to) {
        forget();
        page.open(text, from, to, pipeline.extractor().tokenizer());
    }

    private void forget() {
        scratch.trees().forget();
        if (topic != null && ownsTopic) {
            topic.reset(title);
        }
        forms = Map.of();
    }

    /** Returns the state of tree scoring for the open text. */
    ContextScorer trees() {
        return scratch.trees();
    }

    /** Returns {@link LayoutColumns#storySentence} for a paragraph that was scored. */
    String storySentence(int paragraph) {
        return scratch.trees().storySentence(pipeline.extractor(), paragraph);
    }

    /** Returns the open text. */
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
        if (pipeline.tuning() != null) {
            untuned = pipeline.tuning().apply(pipeline.extractor(), page, paragraph, scratch.vector(), scores);
        }
        if (topic != null && scores.length > Pipeline.SUBJECT) {
            scores[Pipeline.SUBJECT] = topic.score();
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

    /** Returns the index of the last paragraph in {@link #page}. */
    int paragraph() {
        return last;
    }

    /** Returns the probabilities of the last paragraph, by label. */
    double[] probabilities() {
        return probabilities;
    }

    /** Returns the scores of the last paragraph, before the link function. */
    double[] scores() {
        return scores;
    }

    /** Returns the index of the greatest score. */
    int greatestOutput() {
        int greatest = 0;
        for (int i = 1; i < scores.length; i++) {
            greatest = scores[i] >= scores[greatest] ? i : greatest;
        }
        return greatest;
    }

    /** Returns the probability that the second label would have without the last score. */
    double probabilityWithoutLast() {
        double greatest = Arrays.stream(scores, 0, scores.length - 1).max().orElseThrow();
        double[] rest = {1 - Link.logistic(greatest), Link.logistic(greatest)};
        pipeline.calibration().apply(rest);
        return rest[1];
    }

    /** Returns whether the last score depends on more than a linear model's bias. */
    boolean knowsFeatures() {
        return !(pipeline.scorer() instanceof LinearWeights weights) || weights.knowsAny(scratch.vector());
    }

    /** Returns the terms that add up to one score of the last paragraph. */
    List<Reason> reasons(int output) {
        if (topic != null && output == Pipeline.SUBJECT) {
            return topic.reasons();
        }
        List<Reason> reasons = pipeline.scorer().reasons(pipeline.extractor(), page, last, scratch, output);
        RecurringLines recurring = pipeline.recurring();
        if (output == 0 && recurring != null && recurring.evidence(page, last, site) > 0) {
            reasons.add(recurring.reason(page, last, site));
        }
        LineForm form = LineForm.at(last, forms);
        if (form != null && form.evidence(output) != 0) {
            reasons.add(new Reason(form.feature(), 1, form.evidence(output)));
        }
        if (pipeline.tuning() != null && output < Pipeline.SUBJECT) {
            pipeline.tuning().explain(pipeline.extractor(), page, last, scratch.vector(), untuned, reasons);
        }
        return reasons;
    }
}
