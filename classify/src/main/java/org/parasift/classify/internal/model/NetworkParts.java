package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.unrelated.OffTopicModel;
import org.parasift.classify.internal.parts.unrelated.Regression;
import org.parasift.classify.internal.parts.unrelated.Regressions;
import org.parasift.classify.internal.parts.unrelated.TaughtSpam;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.classify.internal.parts.unrelated.WordingModel;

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
                readUnrelated(file),
                file.optional("SNGL", SingleTextModel::read).orElse(null),
                file.optional("PAGE", PageTuning::read).orElse(null),
                file.optional("PASS", PassSettings::read).orElse(PassSettings.DEFAULT));
    }

    private static @Nullable UnrelatedModel readUnrelated(ModelContainer file) {
        if (Stream.of("UNRL", "UNRT", "UNRO", "WORD", "OFFT", "INSR").noneMatch(file::has)) {
            return null;
        }
        Optional<Regressions> otherLanguages = file.optional("UNRO", Regressions::read);
        Optional<UnrelatedTuning> tuning = file.optional("UNRT", UnrelatedTuning::read);
        Optional<WordingModel> wording = readWording(file);
        Optional<OffTopicModel> offTopic = file.optional("OFFT", OffTopicModel::read);
        Optional<Regression> inserted = file.optional("INSR", Regression::read);
        return file.required(
                "UNRL", from -> UnrelatedModel.read(from, otherLanguages, tuning, wording, offTopic, inserted));
    }

    private static Optional<WordingModel> readWording(ModelContainer file) {
        if (!file.has("WORD")) {
            return Optional.empty();
        }
        TaughtSpam taught = file.optional("TGHT", TaughtSpam::read).orElse(TaughtSpam.NONE);
        return file.optional("WORD", from -> WordingModel.read(from, taught));
    }

    private Optional<TaughtSpam> taughtRows() {
        return Optional.ofNullable(unrelated)
                .flatMap(UnrelatedModel::wording)
                .map(WordingModel::taught)
                .filter(TaughtSpam::hasRows);
    }

    void write(ModelWriter out) throws IOException {
        if (unrelated != null) {
            out.section("UNRL", unrelated::write);
            out.optional("UNRT", unrelated.tuning(), UnrelatedTuning::write);
            out.optional("UNRO", unrelated.otherLanguages(), Regressions::write);
            out.optional("WORD", unrelated.wording(), WordingModel::write);
            out.optional("TGHT", taughtRows(), TaughtSpam::write);
            out.optional("OFFT", unrelated.offTopic(), OffTopicModel::write);
            out.optional("INSR", unrelated.insertedStory(), Regression::write);
        }
        out.optional("SNGL", Optional.ofNullable(singleTexts), SingleTextModel::write);
        out.optional("PAGE", Optional.ofNullable(pageTuning), PageTuning::write);
        if (!settings.isDefault()) {
            out.section("PASS", settings::write);
        }
    }

    /** Returns the oldest format version that has a network with these parts. */
    int formatVersion() {
        if (taughtRows().isPresent()
                || (pageTuning != null && pageTuning.isOneWay())
                || (unrelated != null && unrelated.insertedStory().isPresent())
                || settings.get(PassSetting.TABLE_LINES) > 0) {
            return 12;
        }
        if (hasOffTopic()) {
            return 11;
        }
        if (unrelated != null && unrelated.wording().isPresent()) {
            return 10;
        }
        if (singleTexts != null
                || pageTuning != null
                || !settings.isDefault()
                || (unrelated != null && unrelated.otherLanguages().isPresent())) {
            return 9;
        }
        return unrelated == null ? 7 : 8;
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

    boolean removesUnrelated() {
        return unrelated != null && settings.removesUnrelated();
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
