package org.parasift.classify.internal.unrelated;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.Page;
import org.parasift.features.internal.network.SubwordVectors;

/**
 * The part of a model that finds advertisements and paragraphs on another topic. Immutable and thread-safe.
 *
 * @param content scores what a paragraph says
 * @param inArticle scores whether it is out of place in its article
 * @param cautious does the same where the evidence is weaker, as in other languages and short paragraphs
 * @param singleNotice scores whether a paragraph without an article is a notice
 * @param singleTopic scores whether such a paragraph is anything but geopolitics; it suits only the topic model that it was trained with
 * @param languages the languages besides English in whose articles the model applies
 * @param tuning what it has learned from a user's labels, for paragraphs in articles
 */
@SuppressWarnings("exports") // exported only for Parasift's other jars
public record UnrelatedModel(
        ContentWeights content,
        Regression inArticle,
        Regression cautious,
        Regression singleNotice,
        Optional<Regression> singleTopic,
        List<String> languages,
        Optional<UnrelatedTuning> tuning) {

    public UnrelatedModel {
        languages = List.copyOf(languages);
    }

    /** Creates a model that is not fine-tuned. */
    public UnrelatedModel(
            ContentWeights content,
            Regression inArticle,
            Regression cautious,
            Regression singleNotice,
            Optional<Regression> singleTopic,
            List<String> languages) {
        this(content, inArticle, cautious, singleNotice, singleTopic, languages, Optional.empty());
    }

    /** Returns whether all weights fit a vocabulary and its vectors. */
    public boolean matches(SubwordVectors vectors) {
        return content.matches(vectors)
                && tuning.map(own -> own.matches(vectors)).orElse(true);
    }

    /** Returns a copy that adds a correction to any that this model has. */
    public UnrelatedModel fineTuned(UnrelatedTuning further) {
        UnrelatedTuning sum = tuning.map(own -> own.plus(further)).orElse(further);
        return new UnrelatedModel(content, inArticle, cautious, singleNotice, singleTopic, languages, Optional.of(sum));
    }

    /** Returns what fine-tuning adds to the log-odds of each paragraph of a story. */
    public double[] changes(Page page, int[] story, ParagraphWords words) {
        return tuning.isPresent() ? tuning.get().changes(page, story, words) : new double[story.length];
    }

    /** Returns a copy that leaves the topic of single paragraphs to the topic filter. */
    public UnrelatedModel withoutSingleTopic() {
        return new UnrelatedModel(content, inArticle, cautious, singleNotice, Optional.empty(), languages, tuning);
    }

    /** Writes everything but the fine-tuning, which has its own section. */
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
