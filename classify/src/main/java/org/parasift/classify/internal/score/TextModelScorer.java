package org.parasift.classify.internal.score;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.UnitLayout;

/** Scores the paragraphs of a {@link PreparedText} with a text model. Scoring allocates nothing. Owned by one thread. */
public final class TextModelScorer implements UnitScorer {
    private final TextModel model;
    private final PreparedText text;
    private final Scorer.Worker worker;
    private final ScoreAdjustment[] adjustments;
    private final ScoredParagraph paragraph;

    /** Creates a scorer with its own text, which the caller opens. */
    public TextModelScorer(TextModel model) {
        this.model = model;
        this.text = new PreparedText(model.extractor().tokenizer());
        this.worker = model.scorer().worker(model.extractor(), text);
        this.adjustments = model.adjustments().toArray(ScoreAdjustment[]::new);
        this.paragraph =
                new ScoredParagraph(text, model.extractor(), model.scorer().outputs());
    }

    private TextModelScorer(TextModelScorer adjusted) {
        this.model = adjusted.model;
        this.text = adjusted.text;
        this.worker = adjusted.worker;
        this.adjustments = new ScoreAdjustment[0];
        this.paragraph = adjusted.paragraph;
    }

    /** Returns a view of the same text that leaves out any fine-tuning. */
    public TextModelScorer unadjusted() {
        return adjustments.length == 0 ? this : new TextModelScorer(this);
    }

    /** Creates a scorer that is faster if only a few paragraphs of each text are scored. */
    public static TextModelScorer forFewParagraphs(TextModel model) {
        TextModelScorer scorer = new TextModelScorer(model);
        scorer.worker.expectFewParagraphs();
        return scorer;
    }

    /** Returns the model. */
    public TextModel model() {
        return model;
    }

    /** Returns the text to score. Call {@link #start} after opening it. */
    public PreparedText text() {
        return text;
    }

    /** Starts scoring the text that is now open, as an article of the site with this key. */
    public void start(long site) {
        paragraph.site = site;
        worker.reset(text.layout());
    }

    @Override
    public boolean score(int unit, double[] into) {
        compute(unit);
        System.arraycopy(paragraph.scores, 0, into, 0, paragraph.scores.length);
        return worker.knowsFeatures();
    }

    private void compute(int unit) {
        paragraph.index = unit;
        worker.score(unit, paragraph.scores);
        for (ScoreAdjustment adjustment : adjustments) {
            adjustment.adjust(paragraph);
        }
    }

    @Override
    public boolean reliesOnVectors(int unit) {
        return worker.reliesOnVectors(unit);
    }

    @Override
    public int ownOutputs() {
        return model.ownOutputs();
    }

    @Override
    public OutputLayer outputLayer() {
        return model.outputLayer();
    }

    @Override
    public Basis basis(int unit) {
        if (text.isOtherLanguage()) {
            return Basis.LANGUAGE_NEUTRAL;
        }
        UnitLayout units = text.units();
        if (units != null && units.kind(unit) != Segment.Kind.LINE) {
            return Basis.SEGMENT;
        }
        Layout layout = text.layout();
        return layout != null && layout.linesIn(unit) > 1 ? Basis.JOINED_LINES : Basis.PARAGRAPH;
    }

    @Override
    public Optional<Output> kind(int unit) {
        return worker.kind(unit);
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        compute(unit);
        List<Reason> reasons = worker.reasons(unit, output);
        for (ScoreAdjustment adjustment : adjustments) {
            adjustment.explain(paragraph, output, reasons);
        }
        double score = paragraph.scores[output];
        addRunGain(score, reasons);
        int label = outputLayer().isBinary() ? 1 : output;
        return new Explanation(verdict, outputLayer().labels().get(label), output, score, reasons);
    }

    /** Attributes the part of a score that the features do not explain to the neighbouring paragraphs. */
    private void addRunGain(double score, List<Reason> reasons) {
        if (!model.scorer().smoothsRuns()) {
            return;
        }
        double gain = score;
        for (Reason reason : reasons) {
            gain -= reason.contribution();
        }
        if (gain > 0) {
            reasons.add(new Reason("run", 1, gain));
        }
    }

    /** Returns whether the scored text is an error, bot-check or region-block page. */
    public boolean isErrorPage() {
        return worker.isErrorPage();
    }

    /** Returns the story sentence of a scored paragraph that also has boilerplate wording, or an empty string. */
    public String storySentence(int unit) {
        return worker.storySentence(unit);
    }
}
