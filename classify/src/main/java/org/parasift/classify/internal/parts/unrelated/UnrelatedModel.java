package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;

/**
 * The part of a model that finds advertisements and paragraphs on another topic. Immutable and thread-safe.
 *
 * @param content scores what a paragraph says
 * @param english score whether an English paragraph is spam
 * @param otherLanguages do the same in the other languages; a model of format 8 has none
 * @param languages the languages besides English in whose articles the model applies
 * @param tuning what it has learned from a user's labels, for paragraphs in articles
 * @param wording finds pitches, and replaces the English regressions for single paragraphs; formats 8 and 9 have none
 * @param offTopic labels single paragraphs that are not about geopolitics; formats 8 to 10 have none
 * @param insertedStory scores an English paragraph directly below a teaser; formats 8 to 11 have none
 */
public record UnrelatedModel(
        ContentWeights content,
        Regressions english,
        Optional<Regressions> otherLanguages,
        List<String> languages,
        Optional<UnrelatedTuning> tuning,
        Optional<WordingModel> wording,
        Optional<OffTopicModel> offTopic,
        Optional<Regression> insertedStory) {

    public UnrelatedModel {
        languages = List.copyOf(languages);
    }

    /** Returns whether all weights fit a vocabulary and its vectors. */
    public boolean matches(SubwordVectors vectors) {
        return content.matches(vectors)
                && tuning.map(own -> own.matches(vectors)).orElse(true)
                && offTopic.map(own -> own.matches(vectors)).orElse(true);
    }

    /** Returns a copy that adds a correction to any that this model has. */
    public UnrelatedModel fineTuned(UnrelatedTuning further) {
        UnrelatedTuning sum = tuning.map(own -> own.plus(further)).orElse(further);
        return new UnrelatedModel(
                content, english, otherLanguages, languages, Optional.of(sum), wording, offTopic, insertedStory);
    }

    /** Returns what fine-tuning adds to the log-odds of each paragraph of a story. */
    public double[] changes(AnalyzedPage page, int[] story, ParagraphWords words, WordPairs pairs) {
        double[] changes = tuning.isPresent() ? tuning.get().changes(page, story, words) : new double[story.length];
        wording.ifPresent(own -> own.taught().addChanges(page, story, pairs, changes));
        return changes;
    }

    /** Returns the regression for a paragraph in an article. Those for English are weak evidence in another language. */
    public Regression inArticle(boolean isOtherLanguage, boolean hasWeakEvidence) {
        if (isOtherLanguage && otherLanguages.isEmpty()) {
            return english.cautious();
        }
        Regressions own = isOtherLanguage ? otherLanguages.orElseThrow() : english;
        return hasWeakEvidence ? own.cautious() : own.inArticle();
    }

    /** Returns the log-odds that a paragraph is out of place, before any allowance for weak evidence. */
    public double highestScore(Inputs inputs, boolean isOtherLanguage) {
        return (isOtherLanguage ? otherLanguages.orElse(english) : english)
                .inArticle()
                .score(inputs);
    }

    /** Returns a copy with a part that reads word pairs. */
    public UnrelatedModel withWording(WordingModel added) {
        return new UnrelatedModel(
                content, english, otherLanguages, languages, tuning, Optional.of(added), offTopic, insertedStory);
    }

    /** Returns a copy with another part for off-topic paragraphs, or with none. */
    public UnrelatedModel withOffTopic(Optional<OffTopicModel> other) {
        return new UnrelatedModel(content, english, otherLanguages, languages, tuning, wording, other, insertedStory);
    }

    /** Returns a copy with a regression for inserted stories. */
    public UnrelatedModel withInsertedStory(Regression added) {
        return new UnrelatedModel(
                content, english, otherLanguages, languages, tuning, wording, offTopic, Optional.of(added));
    }

    /** Splits the scores of the paragraph that was read last into its words and word pairs. */
    public Regression.WordTerms wordTerms(ParagraphWords words, WordPairs pairs, char[] chars) {
        return (input, weight, terms) -> {
            for (int i = 0; input.content != null && i < words.size(); i++) {
                terms.merge(words.feature(i, chars), weight * content.term(input.content, words, i), Double::sum);
            }
            for (int i = 0; input.wording != null && i < pairs.size(); i++) {
                double term = wording.orElseThrow().weights().term(input.wording, pairs, i);
                terms.merge(pairs.name(i, chars), weight * term, Double::sum);
            }
        };
    }

    /** Returns a copy that leaves the topic of single paragraphs to the topic filter. */
    public UnrelatedModel withoutSingleTopic() {
        return new UnrelatedModel(
                content,
                english.withoutTopic(),
                otherLanguages.map(Regressions::withoutTopic),
                languages,
                tuning,
                wording.map(WordingModel::withoutTopic),
                Optional.empty(),
                insertedStory);
    }

    /** Returns the oldest format version that has all of this model's sections. */
    public int formatVersion() {
        if (taughtRows().isPresent() || insertedStory.isPresent()) {
            return 12;
        }
        if (offTopic.isPresent()) {
            return 11;
        }
        if (wording.isPresent()) {
            return 10;
        }
        return otherLanguages.isPresent() ? 9 : 8;
    }

    private Optional<TaughtSpam> taughtRows() {
        return wording.map(WordingModel::taught).filter(TaughtSpam::hasRows);
    }

    /** Writes the model's sections. */
    public void write(ModelWriter out) throws IOException {
        out.section("UNRL", to -> {
            content.write(to);
            english.write(to);
            to.writeTexts(languages);
        });
        out.optional("UNRT", tuning, UnrelatedTuning::write);
        out.optional("UNRO", otherLanguages, Regressions::write);
        out.optional("WORD", wording, WordingModel::write);
        out.optional("TGHT", taughtRows(), TaughtSpam::write);
        out.optional("OFFT", offTopic, OffTopicModel::write);
        out.optional("INSR", insertedStory, Regression::write);
    }

    /** Reads the model's sections, if the file has any. */
    public static Optional<UnrelatedModel> read(ModelContainer file) {
        if (Stream.of("UNRL", "UNRT", "UNRO", "WORD", "OFFT", "INSR").noneMatch(file::has)) {
            return Optional.empty();
        }
        return Optional.of(file.required(
                "UNRL",
                from -> new UnrelatedModel(
                        ContentWeights.read(from),
                        Regressions.read(from),
                        file.optional("UNRO", Regressions::read),
                        from.readTexts("languages"),
                        file.optional("UNRT", UnrelatedTuning::read),
                        file.optional("WORD", words -> WordingModel.read(words, readTaughtRows(file))),
                        file.optional("OFFT", OffTopicModel::read),
                        file.optional("INSR", Regression::read))));
    }

    private static TaughtSpam readTaughtRows(ModelContainer file) {
        return file.optional("TGHT", TaughtSpam::read).orElse(TaughtSpam.NONE);
    }
}
