package org.parasift.train.internal.finetune;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.singletext.SingleTextModel.Input;
import org.parasift.classify.internal.parts.singletext.SingleTextRow;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.fit.CommonFeatures;

/**
 * The rows of a {@link SingleTextFit}, as the starting model scores them: a user's table, and public samples that stand for
 * what it lacks.
 *
 * @param rows those of the table, without any that the regression does not score, and then those of the samples
 * @param maxLength the most characters of a text that the regression scores
 */
record SingleTexts(List<Row> rows, int maxLength) {

    /** The lowest length limit, which is that of the built-in check of single paragraphs. */
    private static final int PARAGRAPH_LENGTH = 600;

    /** The fraction of the story rows that must be in other languages before such a text can be removed. */
    private static final double OTHER_LANGUAGES = 0.2;

    /** A table with more spam rows than this per story row is filled up with sample story. */
    private static final int MOST_SPAM = 2;

    enum Source {
        TABLE,
        /** Story for a table that is mostly spam, which would otherwise teach that any unfamiliar text is spam. */
        STORY_SAMPLE,
        /** Common spam that the starting model removes. */
        SPAM_ANCHORS
    }

    /** A text, and the log-odds of spam that the starting model gives it. */
    record Row(Example text, Source source, SingleTextRow features, double startingLogOdds) {
        boolean isSpam() {
            return TrainingRow.isSpam(text);
        }
    }

    /** Scores at least one text with a model that has a network, and that was not fitted to these texts. */
    static SingleTexts of(NetworkModel start, List<Example> texts) {
        int maxLength = maxLength(texts);
        int dimensions = start.network().vectors().size();
        ArticleClassifier classifier = ArticleClassifier.of(
                start.withParts(parts -> parts.plus(SingleTextModel.untrained(dimensions, maxLength)))
                        .withTemplates(SiteTemplates.NONE));
        boolean hasRegression = start.singleTexts().isPresent();
        double threshold = dropLogOdds(start.model());
        List<Row> rows = Stream.of(Source.values())
                .flatMap(source -> scored(classifier, textsOf(source, texts), source, hasRegression).stream())
                .filter(row -> row.source != Source.SPAM_ANCHORS || row.startingLogOdds >= threshold)
                .toList();
        return new SingleTexts(rows, maxLength);
    }

    /** Allows twice the 95th percentile, so that a few whole articles in the table do not extend the limit. */
    private static int maxLength(List<Example> texts) {
        int[] lengths =
                texts.stream().mapToInt(text -> text.text().length()).sorted().toArray();
        return Math.max(PARAGRAPH_LENGTH, 2 * lengths[(int) (0.95 * lengths.length)]);
    }

    /** Returns the log-odds from which a model removes a text. */
    static double dropLogOdds(Model model) {
        double drop = model.policy().drop();
        return StrictMath.log(drop / (1 - drop));
    }

    private static List<Example> textsOf(Source source, List<Example> table) {
        return switch (source) {
            case TABLE -> table;
            case STORY_SAMPLE -> labelled(sampleStory(table), "on-topic");
            case SPAM_ANCHORS -> labelled(SampleParagraphs.SPAM, "spam");
        };
    }

    private static List<String> sampleStory(List<Example> table) {
        long spam = table.stream().filter(TrainingRow::isSpam).count();
        long story = table.size() - spam;
        List<String> sample = SampleParagraphs.STORY;
        int count = Math.clamp(spam / MOST_SPAM - story, 0, sample.size());
        return IntStream.range(0, count)
                .mapToObj(i -> sample.get(i * sample.size() / count))
                .toList();
    }

    private static List<Example> labelled(List<String> sample, String label) {
        return sample.stream()
                .map(text -> Example.ofText("sample", text, label, ""))
                .toList();
    }

    @SuppressWarnings("EnumOrdinal") // the order of the inputs is that of the model file
    private static List<Row> scored(
            ArticleClassifier classifier, List<Example> texts, Source source, boolean hasRegression) {
        return texts.parallelStream()
                .map(text -> classifier
                        .score(text.input())
                        .singleTextRow()
                        .map(features -> new Row(
                                text,
                                source,
                                features,
                                hasRegression ? features.logOdds() : features.inputs()[Input.MODEL_SCORE.ordinal()])))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns which features may be stored. The samples are counted apart, so they cannot make a user's rare pair common. */
    LongPredicate storable() {
        return commonIn(ofTable())
                .or(commonIn(
                        rows.stream().filter(row -> row.source != Source.TABLE).toList()));
    }

    private static LongPredicate commonIn(List<Row> rows) {
        return CommonFeatures.in(
                rows.stream().map(Row::text).toList(),
                row -> Arrays.stream(rows.get(row).features.keys()));
    }

    List<Row> ofTable() {
        return rows.stream().filter(row -> row.source == Source.TABLE).toList();
    }

    /** Returns whether the table has enough story in other languages to remove texts in them. */
    boolean knowsOtherLanguages() {
        List<Row> story = ofTable().stream().filter(row -> !row.isSpam()).toList();
        return story.stream().filter(row -> row.features.isOtherLanguage()).count() > OTHER_LANGUAGES * story.size();
    }
}
