package org.parasift.classify.internal.unrelated;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * The part of a model that finds advertisements and paragraphs on another topic. Immutable and thread-safe.
 *
 * @param content scores what a paragraph says
 * @param inArticle scores whether it is out of place in its article
 * @param cautious does the same where the evidence is weaker, as in other languages and short paragraphs
 * @param singleNotice scores whether a paragraph without an article is a notice
 * @param singleTopic scores whether such a paragraph is anything but geopolitics; it suits only the topic model that it was trained with
 * @param languages the languages besides English in whose articles the model applies
 */
@SuppressWarnings("exports") // exported only for Parasift's other jars
public record UnrelatedModel(
        ContentWeights content,
        Regression inArticle,
        Regression cautious,
        Regression singleNotice,
        Optional<Regression> singleTopic,
        List<String> languages) {

    public UnrelatedModel {
        languages = List.copyOf(languages);
    }

    /** Returns a copy that leaves the topic of single paragraphs to the topic filter. */
    public UnrelatedModel withoutSingleTopic() {
        return new UnrelatedModel(content, inArticle, cautious, singleNotice, Optional.empty(), languages);
    }

    public void write(ModelWriter to) throws IOException {
        content.write(to);
        inArticle.write(to);
        cautious.write(to);
        singleNotice.write(to);
        to.writeBoolean(singleTopic.isPresent());
        if (singleTopic.isPresent()) {
            singleTopic.get().write(to);
        }
        to.writeTexts(languages);
    }

    public static UnrelatedModel read(ModelReader from) {
        return new UnrelatedModel(
                ContentWeights.read(from),
                Regression.read(from),
                Regression.read(from),
                Regression.read(from),
                from.readChoice(2, "regression for single paragraphs") == 1
                        ? Optional.of(Regression.read(from))
                        : Optional.empty(),
                from.readTexts("languages"));
    }
}
