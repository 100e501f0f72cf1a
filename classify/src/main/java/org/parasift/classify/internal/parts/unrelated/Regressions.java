package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * The regressions for English, or for the other languages. Immutable and thread-safe.
 *
 * @param inArticle scores whether a paragraph is out of place in its article
 * @param cautious does the same where the evidence is weaker, as in a short paragraph
 * @param notice scores whether a paragraph without an article is a notice
 * @param topic scores whether such a paragraph is anything but geopolitics; it suits only the topic model that it was trained with
 */
public record Regressions(Regression inArticle, Regression cautious, Regression notice, Optional<Regression> topic) {

    private static final int INPUTS = Evidence.WITHOUT_WORDING;

    Regressions withoutTopic() {
        return new Regressions(inArticle, cautious, notice, Optional.empty());
    }

    public void write(ModelWriter to) throws IOException {
        inArticle.write(to, INPUTS);
        cautious.write(to, INPUTS);
        notice.write(to, INPUTS);
        to.writeBoolean(topic.isPresent());
        if (topic.isPresent()) {
            topic.get().write(to, INPUTS);
        }
    }

    public static Regressions read(ModelReader from) {
        Regression inArticle = Regression.read(from, INPUTS);
        Regression cautious = Regression.read(from, INPUTS);
        Regression notice = Regression.read(from, INPUTS);
        boolean hasTopic = from.readChoice(2, "regression for single paragraphs") == 1;
        return new Regressions(
                inArticle, cautious, notice, hasTopic ? Optional.of(Regression.read(from, INPUTS)) : Optional.empty());
    }
}
