package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.network.SubwordVectors;

/**
 * The part of an {@link UnrelatedModel} that finds single English paragraphs that are plainly not about geopolitics. It suits
 * only the topic model that it was trained with. Immutable and thread-safe.
 *
 * @param otherNews separates news on other topics from geopolitics
 * @param everyday separates everyday talk and gibberish from a story, including its sentences that name no topic
 */
public record OffTopicModel(OffTopicWeights otherNews, OffTopicWeights everyday) {

    /** Returns the weights that give the higher score to the paragraph that was read last. */
    public OffTopicWeights likelier(ParagraphWords words, WordPairs pairs, double topicProbability) {
        return otherNews.score(words, pairs, topicProbability) >= everyday.score(words, pairs, topicProbability)
                ? otherNews
                : everyday;
    }

    boolean matches(SubwordVectors vectors) {
        return otherNews.matches(vectors) && everyday.matches(vectors);
    }

    /** Writes the contents of the section {@code OFFT}. */
    public void write(ModelWriter to) throws IOException {
        otherNews.write(to);
        everyday.write(to);
    }

    public static OffTopicModel read(ModelReader from) {
        return new OffTopicModel(OffTopicWeights.read(from), OffTopicWeights.read(from));
    }
}
