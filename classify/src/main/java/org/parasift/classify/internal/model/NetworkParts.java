package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;

/**
 * The parts of the passes that follow a network.
 *
 * @param unrelated null if advertisements and unrelated paragraphs are left to the network
 * @param singleTexts null unless the model was fine-tuned on texts without an article
 * @param pageTuning null unless fine-tuning also corrects the markup model
 * @param settings the hand-set numbers of the passes
 */
public record NetworkParts(
        @Nullable UnrelatedModel unrelated,
        @Nullable SingleTextModel singleTexts,
        @Nullable PageTuning pageTuning,
        PassSettings settings) {
    public static final NetworkParts NONE = new NetworkParts(null, null, null, PassSettings.DEFAULT);

    static NetworkParts read(ModelContainer file) {
        return new NetworkParts(
                UnrelatedModel.read(file).orElse(null),
                file.optional("SNGL", SingleTextModel::read).orElse(null),
                file.optional("PAGE", PageTuning::read).orElse(null),
                file.optional("PASS", PassSettings::read).orElse(PassSettings.DEFAULT));
    }

    void write(ModelWriter out) throws IOException {
        if (unrelated != null) {
            unrelated.write(out);
        }
        out.optional("SNGL", Optional.ofNullable(singleTexts), SingleTextModel::write);
        out.optional("PAGE", Optional.ofNullable(pageTuning), PageTuning::write);
        if (!settings.isDefault()) {
            out.section("PASS", settings::write);
        }
    }

    /** Returns the oldest format version that has a network with these parts. */
    int formatVersion() {
        if ((pageTuning != null && pageTuning.isOneWay()) || settings.get(PassSetting.TABLE_LINES) > 0) {
            return 12;
        }
        int version = singleTexts != null || pageTuning != null || !settings.isDefault() ? 9 : 7;
        return unrelated == null ? version : Math.max(version, unrelated.formatVersion());
    }

    /** Throws {@link IllegalArgumentException} unless the parts have the vocabulary of a network. */
    void requireMatch(Network network) {
        if (unrelated != null && !unrelated.matches(network.vectors())) {
            throw new IllegalArgumentException(
                    "a model for unrelated paragraphs requires a network with the same vocabulary");
        }
        if (singleTexts != null && !singleTexts.subwords().matches(network.vectors())) {
            throw new IllegalArgumentException("a model for single texts requires a network with the same vocabulary");
        }
    }

    /** Returns the model for unrelated paragraphs, if its scores change predictions. */
    Optional<UnrelatedModel> removingUnrelated() {
        return Optional.ofNullable(unrelated).filter(_ -> settings.removesUnrelated());
    }

    /** Returns whether there is a score that labels off-topic paragraphs without removing them. */
    public boolean hasOffTopic() {
        return unrelated != null && unrelated.offTopic().isPresent();
    }

    public NetworkParts withoutOffTopic() {
        return unrelated == null ? this : withUnrelated(unrelated.withOffTopic(Optional.empty()));
    }

    public NetworkParts withUnrelated(@Nullable UnrelatedModel other) {
        return new NetworkParts(other, singleTexts, pageTuning, settings);
    }

    public NetworkParts withSettings(PassSettings other) {
        return new NetworkParts(unrelated, singleTexts, pageTuning, other);
    }

    /** Corrects the pass for unrelated paragraphs, which must be present. */
    public NetworkParts plus(UnrelatedTuning tuning) {
        return withUnrelated(Objects.requireNonNull(unrelated, "unrelated").fineTuned(tuning));
    }

    /** Adds a regression for single texts to any earlier one. The user's labels then replace the score for off-topic paragraphs. */
    public NetworkParts plus(SingleTextModel further) {
        return new NetworkParts(
                        unrelated, singleTexts == null ? further : singleTexts.plus(further), pageTuning, settings)
                .withoutOffTopic();
    }

    /** Adds the lines that the model was fine-tuned on to any earlier ones. */
    public NetworkParts plus(PageTuning lines) {
        return new NetworkParts(unrelated, singleTexts, pageTuning == null ? lines : pageTuning.plus(lines), settings);
    }

    /** Switches the pass for unrelated paragraphs off. Its weights stay if they keep the topic filter from reading spam. */
    NetworkParts keepingUnrelated() {
        return settings.rereadsTopic()
                ? withSettings(settings.with(PassSetting.REMOVES_UNRELATED, 0))
                : withUnrelated(null);
    }

    /** Leaves the topic of single paragraphs to the topic filter alone. */
    NetworkParts withoutSingleTopic() {
        return unrelated == null ? this : withUnrelated(unrelated.withoutSingleTopic());
    }
}
