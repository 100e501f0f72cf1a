package org.parasift.classify.internal.parts.topic;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.parts.language.LanguageGroup;
import org.parasift.classify.internal.parts.language.LanguageIdentifier;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/**
 * Estimates the probability that an article is about a topic, by logistic regression on its words and title. Models of format
 * version 4 add a second regression on pretrained vectors, which must agree before an article is dropped and which also covers
 * other languages. Immutable and thread-safe.
 */
public final class TopicModel {
    private static final String DEFAULT_NAME = "geopolitics";

    private final String name;
    private final TopicClassifier classifier;

    /** Identifies the language of a text for {@link #classify}. */
    private final BiFunction<String, List<LanguageGroup>, String> identifier;

    private TopicModel(String name, TopicClassifier classifier) {
        this(name, classifier, (text, groups) -> LanguageIdentifier.identify(text));
    }

    private TopicModel(
            String name, TopicClassifier classifier, BiFunction<String, List<LanguageGroup>, String> identifier) {
        this.identifier = identifier;
        this.name = name;
        this.classifier = classifier;
    }

    /**
     * Creates a model over the vectors of {@code ArticleWords}. Positive weights indicate the topic.
     *
     * @param bias the intercept
     * @param keys distinct feature keys, in any order
     * @param weights one weight per key
     * @param idf the inverse document frequencies
     * @param threshold the probability below which an article is off-topic
     * @param review the probability below which an article is marked for review
     * @return the model
     */
    public static TopicModel of(
            double bias, long[] keys, double[] weights, IdfTable idf, double threshold, double review) {
        return of(LinearWeights.sorted(new double[] {bias}, keys, weights), idf, threshold, review);
    }

    private static TopicModel of(LinearWeights weights, IdfTable idf, double threshold, double review) {
        return new TopicModel(
                DEFAULT_NAME,
                new TopicClassifier(weights.sharing(idf), idf, null, threshold, review, TopicCorrection.NONE));
    }

    /**
     * Classifies all paragraphs of an article, even if its language is not supported.
     *
     * @param article the article
     * @param title its title, or an empty string
     * @return the topic
     */
    public Topic classify(Article article, String title) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(article, Tokenizer.standard());
        SubwordModel subwords = classifier.subwords();
        String language = subwords == null
                ? ""
                : identifier.apply(
                        TopicScorer.languageSample(page, title, paragraph -> true), classifier.languageGroups());
        if (subwords != null && language.equals(LanguageIdentifier.UNDETERMINED)) {
            language = subwords.wordLanguage();
        }
        TopicScorer scorer = classifier.scorer();
        double logit = scorer.logit(page, title, paragraph -> true, language);
        return classifier.topic(
                correction().isEmpty()
                        ? logit
                        : correction()
                                .logit(new TopicEvidence(logit, scorer.terms(page, paragraph -> true, language))));
    }

    /** {@return the name of the topic; {@code geopolitics} unless the model was {@linkplain #named named}} */
    public String name() {
        return name;
    }

    /**
     * Names the topic.
     *
     * @param topic the name, for messages and reports
     * @return a copy with this name
     */
    public TopicModel named(String topic) {
        return new TopicModel(topic, classifier, identifier);
    }

    /**
     * Adds a model over pretrained vectors. Languages are ISO 639-1 codes.
     *
     * @param second the model
     * @param language the language of the word model; articles in it are scored by both models
     * @param margins the other languages to check, each with a number that is added to the log-odds of {@code second}
     * @return a copy that combines both models
     */
    public TopicModel withSubwords(FoldedSubwords second, String language, Map<String, Double> margins) {
        return new TopicModel(
                name, classifier.with(new SubwordModel(() -> second, language, new TreeMap<>(margins))), identifier);
    }

    /** {@return the sorted codes of the languages that the topic filter checks with this model, such as {@code en}} */
    public List<String> languages() {
        SubwordModel subwords = classifier.subwords();
        return subwords == null ? List.of(LanguageIdentifier.ENGLISH) : List.copyOf(subwords.languages());
    }

    /** {@return the probability of the topic below which an article is off-topic} */
    public double threshold() {
        return classifier.threshold();
    }

    /** {@return the probability of the topic below which an article is marked for review} */
    public double review() {
        return classifier.review();
    }

    /**
     * Changes the threshold. Lower values keep more articles.
     *
     * @param probability the probability of the topic below which an article is off-topic
     * @return a copy with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1
     */
    public TopicModel withThreshold(double probability) {
        return withThresholds(probability, review());
    }

    /**
     * Changes both thresholds.
     *
     * @param drop the probability below which an article is off-topic
     * @param uncertain the probability below which an article is marked for review
     * @return a copy with these thresholds
     * @throws IllegalArgumentException if a probability is not between 0 and 1
     */
    public TopicModel withThresholds(double drop, double uncertain) {
        return new TopicModel(name, classifier.withThresholds(drop, uncertain), identifier);
    }

    /** {@return what a user's labels change, which is empty for a newly trained model} */
    public TopicCorrection correction() {
        return classifier.correction();
    }

    TopicModel withCorrection(TopicCorrection other) {
        return new TopicModel(name, classifier.withCorrection(other), identifier);
    }

    /** Returns a copy that identifies languages as the model that contains it does. */
    public TopicModel with(LearnedDetector learned) {
        return new TopicModel(name, classifier, learned::identify);
    }

    /** Returns the weights and thresholds. */
    public TopicClassifier classifier() {
        return classifier;
    }

    /** Returns a copy that checks only the language of its word model. */
    public TopicModel inOneLanguage() {
        SubwordModel subwords = classifier.subwords();
        if (subwords == null) {
            return this;
        }
        return new TopicModel(
                name,
                classifier.with(new SubwordModel(subwords.source(), subwords.wordLanguage(), new TreeMap<>())),
                identifier);
    }

    /** Returns whether the model has parts that require format version 4. */
    public boolean hasExtension() {
        return classifier.subwords() != null || !name.equals(DEFAULT_NAME);
    }

    void writeExtension(ModelWriter to) throws IOException {
        SubwordModel subwords = classifier.subwords();
        to.writeText(name);
        to.writeBoolean(subwords != null);
        if (subwords != null) {
            subwords.write(to);
        }
    }

    TopicModel readExtension(ModelReader from) {
        String topic = from.readText("topic name");
        SubwordModel second = from.readChoice(2, "subword model") == 1 ? SubwordModel.read(from) : null;
        return new TopicModel(topic, classifier.with(second));
    }

    void write(ModelWriter to) throws IOException {
        to.writeDouble(threshold());
        to.writeDouble(review());
        WeightSections.writeIdf(classifier.idf(), to);
        WeightSections.writeWeights(classifier.weights(), Optional.of(classifier.idf()), true, to);
    }

    static TopicModel read(ModelReader from) {
        double threshold = from.readDouble("topic threshold");
        double review = from.readDouble("topic review threshold");
        IdfTable idf = WeightSections.readIdf(from);
        return of(WeightSections.readWeights(from, Optional.of(idf)), idf, threshold, review);
    }
}
