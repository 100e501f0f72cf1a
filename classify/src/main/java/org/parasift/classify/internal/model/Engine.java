package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.DecisionPass;
import org.parasift.classify.internal.pipeline.DecisionRules;
import org.parasift.classify.internal.pipeline.LinePass;
import org.parasift.classify.internal.pipeline.PageReading;
import org.parasift.classify.internal.pipeline.Passes;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.TextModel;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;

/**
 * One kind of model: its trained parts, the checks that they match, their sections in a file and the passes that apply
 * them. The defaults here are those of a general text classifier. Immutable and thread-safe.
 */
public abstract sealed class Engine permits LinearEngine, BoostedEngine, LabelTreeEngine, NewsEngine {
    private final CommonParts common;
    private final Scorer scorer;
    private final Extractor extractor;

    /** Throws {@link IllegalArgumentException} if the parts do not match, as every subclass does for its own. */
    Engine(CommonParts common, Scorer scorer) {
        common.requireMatch(scorer);
        this.common = common;
        this.scorer = scorer;
        this.extractor = common.recipe().compile(common.knowledge());
        scorer.requireColumns(extractor.columns());
    }

    // Parts

    public final CommonParts common() {
        return common;
    }

    public final Recipe recipe() {
        return common.recipe();
    }

    public final Extractor extractor() {
        return extractor;
    }

    public final Scorer scorer() {
        return scorer;
    }

    public final Optional<FineTuning> fineTuning() {
        return Optional.ofNullable(common.tuning());
    }

    /** Returns the weights per feature: those of a linear model, or of the fine-tuning stage. */
    public Optional<LinearWeights> featureWeights() {
        return fineTuning().map(FineTuning::weights);
    }

    public boolean canBeFineTuned() {
        return false;
    }

    /** Returns whether the model separates story from spam in a way that nothing trains any more. */
    public boolean isObsolete() {
        return false;
    }

    // Changes

    abstract Engine with(CommonParts other);

    /** Keeps the highest of the {@link #featureWeights}, with 8 bits each. */
    Engine compact(int mostFeatures) {
        FineTuning tuning = common.tuning();
        return tuning == null ? this : with(common.withTuning(tuning.compact(mostFeatures)));
    }

    // Prediction

    /** Assembles the passes for one thread. A general text classifier reads each line as it is. */
    Analyzer analyzer(TextModel text, DecisionRules rules) {
        TextModelScorer units = new TextModelScorer(text);
        Passes passes = new Passes(
                new LinePass(units.text()),
                Pass.SKIP,
                Passes.scoringWith(units),
                Pass.SKIP,
                List.of(),
                DecisionPass.forLabels(rules),
                rules.templatePass(units),
                Pass.SKIP);
        PageReading pages = new PageReading(rules.policy(), _ -> true, this::readable, false, Pass.SKIP);
        return new Analyzer(units, passes, false, Optional.empty(), Optional.empty(), pages);
    }

    /** Returns a text with the letters that the model reads. */
    public String readable(String text) {
        return text;
    }

    /** Returns whether the model has learned that a headline on its own is a story, but only as an article. */
    public boolean readsOneLineAsArticle() {
        return false;
    }

    /** Returns the scorer with the hand-set rules that apply to it. */
    Scorer scorerWithRules() {
        return scorer;
    }

    /** Returns the number of scores that describe the paragraph itself; any others describe its article's topic. */
    int paragraphOutputs() {
        return scorer.outputs();
    }

    /** Returns the kind's own adjustments of the scores, which precede fine-tuning. */
    List<ScoreAdjustment> adjustments() {
        return List.of();
    }

    /** Returns the thresholds that select the label of a paragraph, given the model's. */
    LabelThresholds paragraphThresholds(LabelThresholds stored) {
        return stored;
    }

    // File

    /** Returns the oldest format version that has all parts. */
    public int formatVersion() {
        return common.formatVersion();
    }

    /** Writes the sections from the recipe to the omitted rules. */
    final void write(ModelWriter out) throws IOException {
        common.writeFeatures(out);
        writeScorer(out);
        writeParts(out);
        FixedRule.writeOmitted(common.omitted(), out);
    }

    abstract void writeScorer(ModelWriter out) throws IOException;

    /** Writes the optional sections that follow the scorer. */
    void writeParts(ModelWriter out) throws IOException {
        out.optional("FINE", fineTuning(), FineTuning::write);
    }
}
