package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * The part of an {@link UnrelatedModel} that reads English word pairs. Immutable and thread-safe.
 *
 * <p>The last three regressions score a paragraph without an article. Each gives the odds of one kind of spam against
 * story text, so the odds of spam are their sum.
 *
 * @param inArticle scores whether a paragraph of an article is a pitch; it ignores how well the paragraph fits
 * @param softNews suits only the topic model that it was trained with
 * @param taught the spam rows of the tables that the model was fine-tuned on, in any language
 */
public record WordingModel(
        WordingWeights weights,
        Regression inArticle,
        Regression boilerplate,
        Regression pitch,
        Optional<Regression> softNews,
        TaughtSpam taught) {

    /** Returns a copy that also finds the spam rows of a table. */
    public WordingModel taught(List<String> spam, List<String> story) {
        return new WordingModel(weights, inArticle, boilerplate, pitch, softNews, taught.plus(spam, story));
    }

    WordingModel withoutTopic() {
        return new WordingModel(weights, inArticle, boilerplate, pitch, Optional.empty(), taught);
    }

    /** Writes the contents of the section {@code WORD}. */
    public void write(ModelWriter to) throws IOException {
        weights.write(to);
        inArticle.write(to, Evidence.WITHOUT_HEADLINE);
        boilerplate.write(to, Evidence.WITHOUT_HEADLINE);
        pitch.write(to, Evidence.WITHOUT_HEADLINE);
        to.writeBoolean(softNews.isPresent());
        if (softNews.isPresent()) {
            softNews.get().write(to, Evidence.WITHOUT_HEADLINE);
        }
        taught.writeOlder(to);
    }

    /** Reads the contents of the section {@code WORD}, given those of {@code TGHT}. */
    public static WordingModel read(ModelReader from, TaughtSpam taught) {
        int inputs = Evidence.WITHOUT_HEADLINE;
        return new WordingModel(
                WordingWeights.read(from),
                Regression.read(from, inputs),
                Regression.read(from, inputs),
                Regression.read(from, inputs),
                from.readChoice(2, "regression for soft news") == 1
                        ? Optional.of(Regression.read(from, inputs))
                        : Optional.empty(),
                taught.withOlder(from));
    }
}
