package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.parts.language.LanguageIdModelImpl;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.topic.TopicFilter;
import org.parasift.classify.internal.parts.topic.TopicModel;

/**
 * The optional parts that news models have in common.
 *
 * @param topic null if the model has no topic model
 * @param otherLanguages null unless separate trees score text in other languages, as only stored models have
 * @param languageId null if languages are identified by hand-written rules
 * @param segments null if lines are joined by hand-written rules and never divided
 */
public record NewsParts(
        @Nullable TopicFilter topic,
        @Nullable Supplier<MarkupModel> otherLanguages,
        @Nullable LearnedDetector languageId,
        @Nullable Segmenter segments) {
    public static final NewsParts NONE = new NewsParts(null, null, null, null);

    public static NewsParts read(ModelContainer file) {
        return new NewsParts(
                TopicFilter.read(file).orElse(null),
                file.optional("LANG", from -> from.defer(ModelReader::skipRest, MarkupModel::readSections))
                        .orElse(null),
                file.optional("LGID", LearnedDetector::read).orElse(null),
                file.optional("SEGM", Segmenter::read).orElse(null));
    }

    /** Writes the sections, and among them that of any fine-tuning, as the format's order requires. */
    public void write(Optional<FineTuning> tuning, ModelWriter out) throws IOException {
        if (topic != null) {
            topic.write(out);
        }
        out.optional("FINE", tuning, FineTuning::write);
        out.optional("LANG", Optional.ofNullable(otherLanguages).map(Supplier::get), MarkupModel::writeSections);
        out.optional("LGID", Optional.ofNullable(languageId), LearnedDetector::write);
        out.optional("SEGM", segmenter(), Segmenter::write);
    }

    /** Returns the oldest format version that has these parts. */
    public int formatVersion() {
        if (topic != null && !topic.model().correction().isEmpty()) {
            return 11;
        }
        if (languageId != null || segments != null) {
            return 5;
        }
        if (otherLanguages != null) {
            return Math.max(4, otherLanguages.get().formatVersion());
        }
        if (topic != null) {
            return topic.model().hasExtension() ? 4 : 3;
        }
        return 1;
    }

    /** Returns the topic model, which identifies languages as the whole model does. */
    public Optional<TopicModel> topicModel() {
        if (topic == null) {
            return Optional.empty();
        }
        return Optional.of(languageId == null ? topic.model() : topic.model().with(languageId));
    }

    public Optional<LanguageIdModel> languageIdModel() {
        return Optional.ofNullable(languageId).map(LanguageIdModelImpl::new);
    }

    public Optional<Segmenter> segmenter() {
        return Optional.ofNullable(segments);
    }

    public NewsParts withTopic(@Nullable TopicFilter other) {
        return new NewsParts(other, otherLanguages, languageId, segments);
    }

    public NewsParts withOtherLanguages(@Nullable Supplier<MarkupModel> other) {
        return new NewsParts(topic, other, languageId, segments);
    }

    public NewsParts withLanguageId(LanguageIdModel other) {
        return new NewsParts(topic, otherLanguages, LanguageIdModelImpl.detectorOf(other), segments);
    }

    public NewsParts withSegments(Segmenter other) {
        return new NewsParts(topic, otherLanguages, languageId, other);
    }

    /** Removes what cleans text in other languages, or checks its topic. */
    NewsParts inOneLanguage() {
        TopicFilter english =
                topic == null ? null : new TopicFilter(topic.model().inOneLanguage(), topic.enabled());
        return new NewsParts(english, null, languageId, segments);
    }
}
