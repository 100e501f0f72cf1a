package org.parasift.classify.internal.parts.singletext;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.parts.singletext.SingleTextModel.Input;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.classify.internal.parts.unrelated.Regression;
import org.parasift.classify.internal.parts.unrelated.TuningFeatures;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;

/** Computes and explains the score that a {@link SingleTextModel} gives a text. Reusable; owned by one thread. */
@SuppressWarnings("EnumOrdinal") // the order of the inputs is that of the model file
public final class SingleTextScorer implements UnitScorer {

    /** Bounds the scores among the inputs, so that the words can overrule them. */
    private static final double MAX_LOG_ODDS = 6;

    private static final double TYPICAL_LENGTH = 100;

    private final SingleTextModel model;
    private final Extractor extractor;
    private final OutputLayer outputLayer;
    private final ParagraphWords subwords;
    private final AnalyzedPage page = new AnalyzedPage();
    private final FeatureBuffer words = new FeatureBuffer();
    private final double[] inputs = new double[Input.values().length];
    private final double[] wordScore = new double[1];
    private double subwordScore;
    private double logOdds;

    public SingleTextScorer(
            SingleTextModel model, Extractor extractor, SubwordVectors vectors, OutputLayer outputLayer) {
        this.model = model;
        this.extractor = extractor;
        this.outputLayer = outputLayer;
        this.subwords = new ParagraphWords(vectors);
    }

    public SingleTextModel model() {
        return model;
    }

    /** Scores a text that is not blank, given the spam probabilities of the whole model and of its network. */
    public void read(String text, double ofModel, double ofNetwork) {
        page.open(text, extractor.tokenizer());
        extractor.bags(page, 0, words);
        subwords.read(page, 0, 0);
        inputs[Input.MODEL_SCORE.ordinal()] = boundedLogOdds(ofModel);
        inputs[Input.NETWORK_SCORE.ordinal()] = boundedLogOdds(ofNetwork);
        inputs[Input.LENGTH.ordinal()] = StrictMath.log(text.length() / TYPICAL_LENGTH);
        inputs[Input.ENDS_SENTENCE.ordinal()] = SentenceBoundaries.isTerminated(text, text.length()) ? 0.5 : -0.5;

        model.words().score(words, wordScore);
        subwordScore = Regression.fixedPoint(model.subwords().score(subwords));
        logOdds = Regression.fixedPoint(wordScore[0]) + subwordScore;
        for (int i = 0; i < inputs.length; i++) {
            logOdds += term(i);
        }
    }

    private static double boundedLogOdds(double probability) {
        return Math.clamp(StrictMath.log(probability / (1 - probability)), -MAX_LOG_ODDS, MAX_LOG_ODDS);
    }

    private double term(int input) {
        return Regression.fixedPoint(inputs[input] * model.inputs().get(input));
    }

    /** Copies the features of the text that was read last. */
    public SingleTextRow row(boolean isOtherLanguage) {
        return new SingleTextRow(
                logOdds,
                inputs.clone(),
                IntStream.range(0, words.size()).mapToLong(words::key).toArray(),
                IntStream.range(0, words.size()).mapToDouble(words::value).toArray(),
                TuningFeatures.of(subwords),
                isOtherLanguage);
    }

    @Override
    public boolean score(int unit, double[] into) {
        into[0] = logOdds;
        return true;
    }

    @Override
    public OutputLayer outputLayer() {
        return outputLayer;
    }

    @Override
    public Basis basis(int unit) {
        return Basis.PARAGRAPH;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        KeyNames names = new KeyNames();
        extractor.extract(page, 0, names);
        Map<String, Double> terms = new LinkedHashMap<>();
        double rest = Regression.fixedPoint(wordScore[0]);
        for (Reason reason : model.words().reasons(words, names, 0)) {
            double term = Regression.fixedPoint(reason.contribution());
            terms.merge(reason.feature(), term, Double::sum);
            rest -= term;
        }
        model.subwords().explain(subwordScore + rest, subwords, page.chars(), terms);

        List<Reason> reasons = new ArrayList<>();
        terms.forEach((feature, term) -> reasons.add(new Reason(feature, 1, term)));
        for (Input input : Input.values()) {
            reasons.add(new Reason(input.feature(), 1, term(input.ordinal())));
        }
        return new Explanation(verdict, outputLayer.labels().get(1), output, logOdds, reasons);
    }
}
