package org.parasift.classify.internal.parts.topic;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * A topic model as part of a news model.
 *
 * @param enabled false if the topic is only reported
 */
public record TopicFilter(TopicModel model, boolean enabled) {
    /** Reads the filter's sections, if the file has any. */
    public static Optional<TopicFilter> read(ModelContainer file) {
        if (Stream.of("TOPC", "TOPV", "TOPX").noneMatch(file::has)) {
            return Optional.empty();
        }
        TopicFilter words = file.required("TOPC", from -> {
            boolean enabled = from.readChoice(2, "topic filter") == 1;
            return new TopicFilter(TopicModel.read(from), enabled);
        });
        TopicModel model = file.optional("TOPV", words.model::readExtension).orElse(words.model);
        TopicModel corrected = file.optional("TOPX", TopicCorrection::read)
                .map(model::withCorrection)
                .orElse(model);
        return Optional.of(new TopicFilter(corrected, words.enabled));
    }

    /** Writes the filter's sections. */
    public void write(ModelWriter out) throws IOException {
        out.section("TOPC", to -> {
            to.writeBoolean(enabled);
            model.write(to);
        });
        if (model.hasExtension()) {
            out.section("TOPV", model::writeExtension);
        }
        if (!model.correction().isEmpty()) {
            out.section("TOPX", model.correction()::write);
        }
    }

    /** Replaces the correction, whose terms must come from this topic model. */
    public TopicFilter withCorrection(TopicCorrection correction) {
        return new TopicFilter(model.withCorrection(correction), enabled);
    }
}
