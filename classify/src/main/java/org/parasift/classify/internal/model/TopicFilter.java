package org.parasift.classify.internal.model;

import java.io.IOException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.parts.topic.TopicCorrection;

/**
 * A topic model as part of a news model.
 *
 * @param enabled false if the topic is only reported
 */
public record TopicFilter(TopicModel model, boolean enabled) {
    public void write(ModelWriter to) throws IOException {
        to.writeByte(enabled ? 1 : 0);
        model.write(to);
    }

    public static TopicFilter read(ModelReader from) {
        boolean enabled = from.readChoice(2, "topic filter") == 1;
        return new TopicFilter(TopicModel.read(from), enabled);
    }

    /** Replaces the correction, whose terms must come from this topic model. */
    public TopicFilter withCorrection(TopicCorrection correction) {
        return new TopicFilter(model.withCorrection(correction), enabled);
    }

    public TopicFilter readExtension(ModelReader from) {
        return new TopicFilter(model.readExtension(from), enabled);
    }
}
