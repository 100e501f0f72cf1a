package org.parasift.train.internal.finetune;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.unrelated.SingleTextModel;
import org.parasift.classify.internal.parts.unrelated.SingleTextModel.Input;
import org.parasift.classify.internal.parts.unrelated.SingleTextRow;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.finetune.SpamAnchors.Neighbour;
import org.parasift.train.internal.fit.KeyNumbers;
import org.parasift.train.internal.fit.LogisticRegression;
import org.parasift.train.internal.fit.SparseRow;

/**
 * Fits the regression for texts without an article. It starts from the model's own score, of which it keeps less as the
 * rows increase: a table often follows other conventions than the model, for example for headlines. {@link
 * SpamAnchors} keeps it from forgetting common spam. The texts are scored once, for fits to any part of them. Thread-safe.
 *
 * <p>The regression reads the model's scores, and the text's shape, words and vectors. If the model was already
 * fine-tuned on a table, the new regression adds to the earlier one.
 *
 * <p>Anchors are used only with fewer than 1,000 spam rows. That choice, the length limit and any added sample story
 * depend on the whole table, so all folds of a cross-validation share them.
 */
final class SingleTextFit {

    private static final double COST = 10;

    /** The examples that pin the offset dominate the first gradient, to which LibLinear's tolerance is relative. */
    private static final double TOLERANCE = 1e-6;

    // The weight from which the model's score starts falls from 1 by this much per row of the rarer label, down to the
    // minimum.
    private static final double TRUST_LOST_PER_ROW = 0.1;
    private static final double MIN_TRUST = 0.3;

    // The scales of the features, relative to words. A larger scale regularizes less.
    private static final double SCORE_SCALE = 0.1;
    private static final double SHAPE_SCALE = 0.5;
    private static final double SUBWORD_SCALE = 2;

    /** The lowest length limit, which is that of the built-in check of single paragraphs. */
    private static final int PARAGRAPH_LENGTH = 600;

    /** The fraction of the story rows that must be in other languages before such a text can be removed. */
    private static final double OTHER_LANGUAGES = 0.2;

    /** A table with more spam rows than this per story row is filled up with sample story. */
    private static final int MOST_SPAM = 2;

    /** A table with this many spam rows defines spam by itself, and is spared the time of a second fit. */
    private static final int MANY_SPAM_ROWS = 1000;

    private static final String SAMPLE = "story sample";

    // The columns are the offset, the intercept, the inputs, the words, and then the subwords.
    private static final int OFFSET = 0;
    private static final int INTERCEPT = 1;
    private static final int FIRST_INPUT = 2;
    private static final List<Input> INPUTS = List.of(Input.values());
    private static final int FIRST_WORD = FIRST_INPUT + INPUTS.size();

    private final Model start;
    private final List<Example> texts;
    private final int dimensions;
    private final int maxLength;
    private final List<Row> rows;
    private final List<SingleTextRow> anchors;

    private record Row(Example text, SingleTextRow features, boolean isSample) {
        boolean isSpam() {
            return TrainingRow.isSpam(text);
        }
    }

    /** Scores at least one text with a model that has a network, and that was not fitted to these texts. */
    SingleTextFit(Model start, List<Example> texts) {
        this.start = start;
        this.texts = texts;
        this.dimensions = ModelImpl.of(start).network().orElseThrow().vectors().size();
        this.maxLength = maxLength(texts);
        long spam = texts.stream().filter(TrainingRow::isSpam).count();
        long story = texts.size() - spam;
        Model general = start.withTemplates(SiteTemplates.NONE);
        ArticleClassifier classifier = ArticleClassifier.of(ModelImpl.of(general)
                .withNetworkParts(parts -> parts.plus(SingleTextModel.untrained(dimensions, maxLength))));
        this.rows = Stream.concat(
                        rows(classifier, texts, false).stream(),
                        rows(classifier, sampleStory(spam, story).toList(), true).stream())
                .toList();
        this.anchors = spam < MANY_SPAM_ROWS ? anchors(general, classifier) : List.of();
    }

    private static List<Row> rows(ArticleClassifier classifier, List<Example> texts, boolean areSample) {
        return texts.parallelStream()
                .map(text -> classifier
                        .score(text.input())
                        .singleTextRow()
                        .map(features -> new Row(text, features, areSample)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<SingleTextRow> anchors(Model start, ArticleClassifier extractor) {
        return SpamAnchors.removedBy(ParagraphClassifier.of(start)).parallelStream()
                .map(text -> extractor
                        .score(Example.ofText(SAMPLE, text, "spam", "").article())
                        .singleTextRow())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the anchors that some rows do not overrule. */
    private List<SingleTextRow> anchorsOf(List<Row> own) {
        double threshold = threshold(start);
        List<Neighbour> table = own.stream()
                .map(row -> new Neighbour(row.features, !row.isSpam() && startingLogOdds(row) >= threshold))
                .toList();
        return anchors.stream()
                .filter(anchor -> !SpamAnchors.isOverruled(anchor, table))
                .toList();
    }

    /** Returns the weight from which the model's score starts. */
    private double trust(List<Example> own) {
        long spam = own.stream().filter(TrainingRow::isSpam).count();
        // An earlier regression already reads the model's score, and is the offset of this one.
        return ModelImpl.of(start).singleTexts().isPresent()
                ? 0
                : Math.max(MIN_TRUST, 1 - TRUST_LOST_PER_ROW * Math.min(spam, own.size() - spam));
    }

    private double startingLogOdds(Row row) {
        return ModelImpl.of(start).singleTexts().isPresent()
                ? row.features.logOdds()
                : row.features.inputs()[INPUTS.indexOf(Input.MODEL_SCORE)];
    }

    /** Returns the log-odds from which a model removes a text. */
    private static double threshold(Model model) {
        double drop = model.policy().drop();
        return StrictMath.log(drop / (1 - drop));
    }

    /** Fills up a table that is mostly spam, which would otherwise teach that any unfamiliar text is spam. */
    private static Stream<Example> sampleStory(long spam, long story) {
        List<String> sample = StorySample.PARAGRAPHS;
        int count = (int) Math.max(0, Math.min(sample.size(), spam / MOST_SPAM - story));
        return IntStream.range(0, count)
                .mapToObj(i -> Example.ofText(SAMPLE, sample.get(i * sample.size() / count), "on-topic", ""));
    }

    /** Allows twice the 95th percentile, so that a few whole articles in the table do not extend the limit. */
    private static int maxLength(List<Example> texts) {
        int[] lengths =
                texts.stream().mapToInt(text -> text.text().length()).sorted().toArray();
        return Math.max(PARAGRAPH_LENGTH, 2 * lengths[(int) (0.95 * lengths.length)]);
    }

    /** Fits the regression to some of the texts, and adds it to a model with the same network. */
    Model addTo(Model model, Predicate<Example> isIncluded) {
        List<Row> own = rows.stream()
                .filter(row -> row.isSample() || isIncluded.test(row.text))
                .toList();
        List<SingleTextRow> ownAnchors = anchorsOf(own);
        double trust = trust(texts.stream().filter(isIncluded).toList());
        KeyNumbers words = new KeyNumbers();
        Stream.concat(own.stream().map(Row::features), ownAnchors.stream())
                .forEach(features -> Arrays.stream(features.keys()).forEach(words::number));
        SubwordColumns subwords =
                new SubwordColumns(FIRST_WORD + words.size(), dimensions, SUBWORD_SCALE, SUBWORD_SCALE);
        LogisticRegression regression = new LogisticRegression();
        regression.pinOffset(OFFSET, LogisticRegression.FIRMLY);
        own.forEach(row -> regression.add(row.isSpam(), values(row.features, trust, words, subwords)));
        List<SparseRow> ofAnchors = ownAnchors.stream()
                .map(anchor -> values(anchor, trust, words, subwords))
                .toList();
        double[] weights = SpamAnchors.weights(ofAnchors, threshold(model), fit(regression, subwords.end()), () -> {
            ofAnchors.forEach(anchor -> regression.add(true, anchor));
            return fit(regression, subwords.end());
        });

        List<Double> inputs = IntStream.range(0, INPUTS.size())
                .mapToObj(i -> start(INPUTS.get(i), trust) + scale(INPUTS.get(i)) * weights[FIRST_INPUT + i])
                .toList();
        SortedMap<Long, Double> byKey = new TreeMap<>();
        for (long key : words.sorted()) {
            byKey.put(key, weights[FIRST_WORD + words.number(key)]);
        }
        return ModelImpl.of(model)
                .withNetworkParts(parts -> parts.plus(new SingleTextModel(
                        inputs,
                        SingleTextModel.wordWeights(weights[INTERCEPT], byKey),
                        subwords.tuning(weights),
                        maxLength,
                        knowsOtherLanguages(own))));
    }

    /** Returns the weights as the model applies them: the offset counts fully, and the intercept includes the bias. */
    private static double[] fit(LogisticRegression regression, int columns) {
        LogisticRegression.Fit fit = regression.fit(columns, COST, TOLERANCE);
        double[] weights = fit.weights();
        weights[OFFSET] = 1;
        weights[INTERCEPT] += fit.bias();
        return weights;
    }

    private static SparseRow values(SingleTextRow features, double trust, KeyNumbers words, SubwordColumns subwords) {
        SparseRow values = new SparseRow().put(INTERCEPT, 1);
        double offset = features.logOdds();
        for (int i = 0; i < INPUTS.size(); i++) {
            offset += start(INPUTS.get(i), trust) * features.inputs()[i];
            values.put(FIRST_INPUT + i, scale(INPUTS.get(i)) * features.inputs()[i]);
        }
        values.put(OFFSET, offset);
        for (int i = 0; i < features.keys().length; i++) {
            values.put(FIRST_WORD + words.number(features.keys()[i]), features.values()[i]);
        }
        subwords.put(features.subwords(), values);
        return values;
    }

    /** Returns the weight that an input has before the fit. */
    private static double start(Input input, double trust) {
        return input == Input.MODEL_SCORE ? trust : 0;
    }

    private static double scale(Input input) {
        return switch (input) {
            case MODEL_SCORE, NETWORK_SCORE -> SCORE_SCALE;
            case LENGTH, ENDS_SENTENCE -> SHAPE_SCALE;
        };
    }

    private static boolean knowsOtherLanguages(List<Row> rows) {
        List<Row> story =
                rows.stream().filter(row -> !row.isSpam() && !row.isSample()).toList();
        return story.stream().filter(row -> row.features.isOtherLanguage()).count() > OTHER_LANGUAGES * story.size();
    }
}
