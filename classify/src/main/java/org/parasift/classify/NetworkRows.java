package org.parasift.classify;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelMetadata;
import org.parasift.classify.internal.model.ModelParts;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.parts.layout.SourceRange;
import org.parasift.classify.internal.parts.layout.UnitLayout;
import org.parasift.classify.internal.parts.layout.UnitReader;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.network.NetworkInputs;
import org.parasift.classify.internal.parts.network.UnitRow;
import org.parasift.classify.internal.parts.network.Window;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.unrelated.SingleTextModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.classify.internal.pipeline.score.NetworkScorer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.text.Article;

/**
 * Extracts the training rows of a network, and puts the result into a model. Only training and the benchmarks need it;
 * its rows and networks are internal, and may change in any release. Not thread-safe.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on types
public final class NetworkRows {
    private final ModelImpl parts;
    private final EnglishCheck english;
    private final UnitReader reader;
    private final NetworkInputs inputs;

    /**
     * Creates an extractor.
     *
     * @param parts a model with the language identifier and the segment model that the network is to work with
     * @param vectors the pretrained vectors
     */
    public NetworkRows(Model parts, SubwordVectors vectors) {
        this.parts = ModelImpl.of(parts);
        this.english = this.parts.languageDetector().orElseThrow().englishCheck();
        this.reader = new UnitReader(this.parts.segmentModel().orElseThrow().segmenter(), english, false, true);
        this.inputs = new NetworkInputs(vectors);
    }

    /**
     * {@return the network of a model, if it has one}
     *
     * @param model any model
     */
    public static Optional<Network> networkOf(Model model) {
        return ModelImpl.of(model).scorer() instanceof NetworkScorer scorer
                ? Optional.of(scorer.network())
                : Optional.empty();
    }

    /**
     * {@return a model with a pass for unrelated paragraphs}
     *
     * @param model a model with the network and the topic model that the pass was trained with
     * @param unrelated the weights of the pass
     */
    public static Model withUnrelated(Model model, UnrelatedModel unrelated) {
        return ModelImpl.of(model).withUnrelated(unrelated);
    }

    /**
     * {@return what a model calls the labels {@code on-topic} and {@code spam}}
     *
     * @param model any model
     */
    public static LabelNames labelNames(Model model) {
        return ModelImpl.of(model).labelNames();
    }

    /**
     * {@return a model whose results have other names for the labels {@code on-topic} and {@code spam}}
     *
     * @param model a model with these labels, under any names
     * @param names the new names
     */
    public static Model withLabelNames(Model model, LabelNames names) {
        return ModelImpl.of(model).withLabelNames(names);
    }

    /**
     * {@return a model with other numbers for the passes after its network}
     *
     * @param model a model with a network
     * @param settings the numbers
     */
    public static Model withPassSettings(Model model, PassSettings settings) {
        return ModelImpl.of(model).withPassSettings(settings);
    }

    /**
     * {@return a model whose pass for unrelated paragraphs is corrected}
     *
     * @param model a model with that pass
     * @param tuning a correction that was fitted to the model's tunable paragraphs
     */
    public static Model fineTuned(Model model, UnrelatedTuning tuning) {
        return ModelImpl.of(model)
                .withUnrelated(ModelImpl.of(model).unrelated().orElseThrow().fineTuned(tuning));
    }

    /**
     * {@return a model that also removes the spam rows of a table from articles, or the same one if it has no word pairs}
     *
     * @param model any model
     * @param spam the spam rows
     * @param story the other rows, whose close variants stay
     */
    public static Model withTaughtSpam(Model model, List<String> spam, List<String> story) {
        return ModelImpl.of(model)
                .unrelated()
                .flatMap(own -> own.wording().map(wording -> own.withWording(wording.taught(spam, story))))
                .<Model>map(ModelImpl.of(model)::withUnrelated)
                .orElse(model);
    }

    /**
     * {@return a model that adds a regression for single texts to any that it has}
     *
     * @param model a model with a network
     * @param further a regression that was fitted to the model's rows
     */
    public static Model withSingleTexts(Model model, SingleTextModel further) {
        return ModelImpl.of(model)
                .withSingleTexts(ModelImpl.of(model)
                        .singleTexts()
                        .map(own -> own.plus(further))
                        .orElse(further));
    }

    /**
     * {@return whether a model has a regression for single texts}
     *
     * @param model any model
     */
    public static boolean hasSingleTexts(Model model) {
        return ModelImpl.of(model).singleTexts().isPresent();
    }

    /**
     * {@return a model whose fine-tuning also corrects the markup model}
     *
     * @param model a model with a network
     * @param lines the lines that it was fine-tuned on, which are added to any earlier ones
     */
    public static Model withPageTuning(Model model, PageTuning lines) {
        return ModelImpl.of(model)
                .withPageTuning(ModelImpl.of(model)
                        .pageTuning()
                        .map(own -> own.plus(lines))
                        .orElse(lines));
    }

    /**
     * Divides and encodes an article as a classifier does, but scores the gaps of every paragraph.
     *
     * @param article the article
     * @return the rows of each window
     */
    public List<List<UnitRow>> extract(Article article) {
        UnitLayout units = reader.read(article, true);
        char[] chars = units.layout().article().text().toCharArray();
        int size = units.layout().article().paragraphs().size();
        boolean otherLanguage = english.measure(chars, 0, chars.length).isOther();
        long prose = NetworkInputs.prose(units);
        int[] starts = new int[size];
        int[] ends = new int[size];
        for (SourceRange range : units.ranges()) {
            if (range.role() == SourceRange.Role.CONTENT) {
                starts[range.unit()] = ends[range.unit()] == 0 ? range.start() : starts[range.unit()];
                ends[range.unit()] = range.end();
            }
        }
        List<List<UnitRow>> windows = new ArrayList<>();
        for (int next = 0; next < size; next = Window.of(next, size).scoredEnd()) {
            Window window = Window.of(next, size);
            inputs.encode(units, chars, window, otherLanguage, prose);
            List<UnitRow> rows = new ArrayList<>();
            for (int i = window.start(); i < window.end(); i++) {
                rows.add(new UnitRow(inputs.unit(i - window.start()).copy(), starts[i], ends[i], window.scores(i)));
            }
            windows.add(rows);
        }
        return windows;
    }

    /**
     * Creates a model without calibration.
     *
     * @param network a network that was trained on this extractor's rows
     * @param recipe the features that fine-tuning may use
     * @return a model with the network, the language identifier, the line repair and any topic model
     */
    public Model model(Network network, FeatureRecipe recipe) {
        ModelParts own = new ModelParts(
                recipe,
                parts.labels(),
                Link.EITHER,
                new NetworkScorer(network, true, NetworkScorer.LATEST_GENERATION),
                Knowledge.NONE,
                parts.topicFilter().orElse(null),
                null,
                null,
                Set.of(),
                SiteTemplates.NONE,
                parts.languageDetector().orElseThrow(),
                parts.segmentModel().orElseThrow(),
                null,
                null,
                null,
                PassSettings.DEFAULT);
        return new ModelImpl(own, ModelMetadata.NONE);
    }
}
