package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.pipeline.GeneralPasses;
import org.parasift.classify.internal.pipeline.PassFactory;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.features.internal.recipe.Extractor;

/**
 * One kind of model: its trained parts, the checks that they match, their sections in a file and the passes that apply
 * them. The defaults here are those of a general text classifier. Immutable and thread-safe.
 */
public abstract class Engine {
    private final CommonParts common;
    private final Scorer scorer;

    /** Throws {@link IllegalArgumentException} if the parts do not match, as every subclass does for its own. */
    protected Engine(CommonParts common, Scorer scorer) {
        common.requireMatch(scorer);
        this.common = common;
        this.scorer = scorer;
    }

    // Parts

    public final CommonParts common() {
        return common;
    }

    public final Scorer scorer() {
        return scorer;
    }

    public NewsParts newsParts() {
        return NewsParts.NONE;
    }

    public NetworkParts networkParts() {
        return NetworkParts.NONE;
    }

    /** Returns the weights per feature: those of a linear model, or of the fine-tuning stage. */
    public Optional<LinearWeights> featureWeights() {
        return Optional.ofNullable(common.tuning()).map(FineTuning::weights);
    }

    /** Returns the number of rows of the {@link #featureWeights}. */
    final int size() {
        return featureWeights().map(LinearWeights::rows).orElse(0);
    }

    final long key(int row) {
        return weightsWith(row).key(row);
    }

    /** Returns a weight. One column serves two labels, with opposite signs. */
    final double weight(int row, int label) {
        LinearWeights weights = weightsWith(row);
        Objects.checkIndex(label, common.labels().size());
        if (weights.outputs() == 1) {
            double weight = weights.weight(row, 0);
            return label == 0 ? -weight : weight;
        }
        return weights.weight(row, label);
    }

    private LinearWeights weightsWith(int row) {
        Objects.checkIndex(row, size());
        return featureWeights().orElseThrow();
    }

    public Optional<Network> network() {
        return Optional.empty();
    }

    public Optional<TreeStages> trees() {
        return Optional.empty();
    }

    /** Names the kind in a few words, such as {@code linear, 5120 features}. */
    public abstract String description();

    // Capabilities

    public boolean canBeFineTuned() {
        return false;
    }

    /** Returns whether the model separates story from spam in a way that nothing trains any more. */
    public boolean isObsolete() {
        return false;
    }

    /** Returns whether the model drops off-topic articles. */
    public boolean filtersTopic() {
        return false;
    }

    public boolean cleansOtherLanguages() {
        return false;
    }

    /** Returns whether the model has learned that a headline on its own is a story, but only as an article. */
    protected boolean readsOneLineAsArticle() {
        return false;
    }

    // Changes. One that concerns a missing part returns this engine.

    public abstract Engine with(CommonParts other);

    /** Keeps the highest of the {@link #featureWeights}, with 8 bits each. */
    public Engine compact(int mostFeatures) {
        FineTuning tuning = common.tuning();
        return tuning == null ? this : with(common.withTuning(tuning.compact(mostFeatures)));
    }

    public Engine withoutTopicFilter() {
        return this;
    }

    public Engine keepingOtherLanguages() {
        return this;
    }

    // Prediction

    protected PassFactory passes() {
        return new GeneralPasses();
    }

    /** Returns the scorer with the hand-set rules that apply to it. */
    protected Scorer scorerWithRules() {
        return scorer;
    }

    /** Returns the number of scores that describe the paragraph itself; any others describe its article's topic. */
    protected int paragraphOutputs() {
        return scorer.outputs();
    }

    /** Returns the kind's own adjustments of the scores, which precede fine-tuning. */
    protected List<ScoreAdjustment> adjustments() {
        return List.of();
    }

    /** Returns the thresholds that select the label of a paragraph, given the model's. */
    protected LabelThresholds paragraphThresholds(LabelThresholds stored) {
        return stored;
    }

    protected Optional<LanguageDetector> languageDetector(Extractor extractor) {
        return Optional.empty();
    }

    // File

    /** Returns the oldest format version that has all parts. */
    public final int formatVersion() {
        return Math.max(
                kindVersion(), Math.max(common.formatVersion(), newsParts().formatVersion()));
    }

    /** Returns the oldest format version that has the kind's own parts. */
    protected int kindVersion() {
        return 1;
    }

    /** Writes the sections from the recipe to the omitted rules. */
    public final void write(ModelWriter out) throws IOException {
        common.writeFeatures(out);
        writeScorer(out);
        newsParts().write(Optional.ofNullable(common.tuning()), out);
        networkParts().write(out);
        FixedRule.writeOmitted(common.omitted(), out);
    }

    protected abstract void writeScorer(ModelWriter out) throws IOException;
}
