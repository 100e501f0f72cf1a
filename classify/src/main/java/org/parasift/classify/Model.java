package org.parasift.classify;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A trained model with its labels, thresholds and provenance. Read one with {@link ModelFile}, or take it from {@link
 * ParagraphClassifier#model()}. To apply it, pass it to {@link ParagraphClassifier#of(Model)}.
 *
 * <p>Models are immutable and thread-safe. A method that changes a setting returns a copy, so use its result:
 *
 * <pre>{@code
 * Model cautious = ParagraphClassifier.builtIn().model().withDropThreshold(0.9);
 * ModelFile.write(cautious.withBuiltInMarkup(), Path.of("cautious.psm"));
 * }</pre>
 *
 * <p>A <em>news model</em>, such as the built-in one, scores each paragraph in the context of its article. A model that
 * was trained from scratch scores each text on its own. Every method works on both kinds. Disabling a part that the
 * model lacks has no effect. In method names, "subject" means topic.
 */
public abstract class Model {
    /** Creates a model. Only Parasift may extend this class. */
    protected Model() {}

    /** {@return the labels, sorted} */
    public abstract List<String> labels();

    /** {@return the model's features in the syntax of a recipe; a network uses them only for fine-tuning} */
    public abstract String recipeText();

    /** {@return the provenance: data, settings, versions and metrics} */
    public abstract SortedMap<String, String> manifest();

    /**
     * Replaces the manifest. Five of its entries record options that affect predictions: {@code dropLabel}, {@code markup},
     * {@code markup.release}, {@code templates.thresholds} and {@code topicFilter.dropThreshold}. They are kept unless the new
     * manifest has other values for them.
     *
     * @param manifest the new entries
     * @return a copy
     */
    public abstract Model withManifest(Map<String, String> manifest);

    /** {@return the review and drop thresholds} */
    public abstract DecisionPolicy policy();

    /**
     * Replaces the review and drop thresholds.
     *
     * @param policy the new thresholds; another label is applied as by {@link #withDropLabels}
     * @return a copy
     * @throws IllegalArgumentException if the model cannot drop the policy's label
     */
    public abstract Model withPolicy(DecisionPolicy policy);

    /**
     * Moves the threshold at which a paragraph is dropped. Lower values remove more boilerplate, and more story text. Unlike
     * {@link #withPolicy}, this does not change which articles the topic filter removes.
     *
     * @param probability the spam probability at or above which a paragraph is dropped
     * @return a copy, whose review threshold is at most the new one
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or there are no {@link #dropLabels}
     */
    public abstract Model withDropThreshold(double probability);

    /** {@return the labels of the paragraphs that cleaning removes; empty if the model has no label to remove} */
    public abstract List<String> dropLabels();

    /**
     * Names the labels that cleaning removes. The {@link #policy} applies to the sum of their probabilities. If the model
     * removed other labels before, its drop and review thresholds are reset to 0.5. With two labels, the drop threshold is at
     * least the {@linkplain #labelThresholds label's own}. A single label's threshold from {@link
     * ParagraphClassifier#withThreshold} becomes the drop threshold.
     *
     * <p>A model trained from scratch on single texts can clean only after this call or {@code Training.dropLabels}.
     *
     * @param labels some of the model's labels
     * @return a copy, or this model if it already cleans by removing these labels
     * @throws IllegalArgumentException for an unknown label, for none or all of them, or for the label that marks the story
     *     in a news model
     */
    public abstract Model withDropLabels(Collection<String> labels);

    /**
     * Returns the relative thresholds that training selected. Unless {@link ParagraphClassifier#thresholds} decide,
     * {@link Verdict#label()} is the label whose probability, divided by its relative threshold, is highest.
     *
     * <p>They change neither probabilities nor decisions. A news model applies them only to single texts, and only
     * if it was fine-tuned on such texts.
     *
     * @return one threshold per label, or none if the model predicts the most probable label
     */
    public abstract List<Double> labelThresholds();

    /**
     * Replaces the {@linkplain #labelThresholds label thresholds}. A label with a lower threshold is predicted more often.
     * This discards the thresholds that were set with {@link ParagraphClassifier#withThreshold}.
     *
     * @param thresholds one threshold per label, between 0 and 1; or none, to predict the most probable label
     * @return a copy
     * @throws IllegalArgumentException if their number or a value is wrong
     */
    public abstract Model withLabelThresholds(List<Double> thresholds);

    /** {@return the site templates that override the model's decisions} */
    public abstract SiteTemplates templates();

    /**
     * Replaces the site templates. They are stored in the model file with their example lines.
     *
     * @param templates the templates, or {@link SiteTemplates#NONE}
     * @return a copy
     * @throws IllegalArgumentException unless the model has two labels, one of which it drops
     */
    public abstract Model withTemplates(SiteTemplates templates);

    /** {@return whether the model drops off-topic articles} */
    public abstract boolean judgesSubject();

    /**
     * Disables the topic filter, so that only boilerplate is removed. The copy's manifest has {@code subject = any}.
     *
     * @return a copy, or this model if it has no topic filter
     */
    public abstract Model anySubject();

    /** {@return a model that keeps plain text in other languages whole, and does not check the topic in them} */
    public abstract Model keepOtherLanguages();

    /** {@return a model that skips the check for advertisements and paragraphs that are unrelated to their article} */
    public abstract Model keepUnrelated();

    /** {@return a copy that classifies web pages with the built-in markup model, recorded as {@code markup = built-in}} */
    public abstract Model withBuiltInMarkup();

    /** {@return the trained language identifier, if the model has one, as the built-in model does} */
    public abstract Optional<LanguageIdModel> languageIdModel();

    /** {@return a description in one line, such as {@code Model[linear, 5120 features; labels: business, sport]}} */
    @Override
    public abstract String toString();
}
