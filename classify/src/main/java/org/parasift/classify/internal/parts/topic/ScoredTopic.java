package org.parasift.classify.internal.parts.topic;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.features.internal.page.AnalyzedPage;

/** The result of a topic model for the open article. Reusable; owned by one thread. */
public final class ScoredTopic implements ArticleTopic {
    /** The spam score of an article just below the threshold: a probability of 0.9. */
    private static final double OFF_TOPIC = 2.2;

    /** The log-odds of a probability of 0.9. */
    private static final double CLEARLY_ON_TOPIC = 2.2;

    /** Bounds log-odds, which are infinite for probabilities of 0 and 1. */
    private static final double LIMIT = 30;

    private final TopicClassifier classifier;
    private final TopicScorer scorer;
    private final AnalyzedPage page;
    private final BitSet story;
    private final IntPredicate isStory;
    private final double bias;

    /** The story before any revision, so that the terms do not depend on the title. */
    private final BitSet firstStory = new BitSet();

    private String title = "";
    private String language = "";
    private double logit;
    private double uncorrected;
    private double forParagraphs;
    private Topic.Status status = Topic.Status.NOT_CHECKED;

    /** Creates the result for the texts that are opened in a page; {@code story} selects the paragraphs to read. */
    ScoredTopic(TopicClassifier classifier, AnalyzedPage page, BitSet story) {
        this.classifier = classifier;
        this.scorer = classifier.scorer();
        this.page = page;
        this.story = story;
        this.isStory = story::get;
        double threshold = classifier.threshold();
        this.bias = OFF_TOPIC + Math.clamp(StrictMath.log(threshold / (1 - threshold)), -LIMIT, LIMIT);
    }

    /** Scores the open article, whose language the model must support. */
    void estimate(String newTitle, String newLanguage) {
        title = newTitle;
        language = newLanguage;
        firstStory.clear();
        firstStory.or(story);
        set(scorer.logit(page, title, isStory, language));
    }

    /** Returns whether the probability is below 0.5. */
    boolean isUnlikely() {
        return logit < 0;
    }

    void addUpToEvenOdds(double logOdds) {
        set(Math.max(logit, Math.min(0, logit + logOdds)));
    }

    void setEvenOdds() {
        set(0);
    }

    /** Scores the story that is selected now, and returns whether that has raised the estimate. */
    boolean raiseUpTo(double maxLogit) {
        double other = Math.min(maxLogit, scorer.logit(page, title, isStory, language));
        boolean isHigher = other > logit;
        if (isHigher) {
            set(other);
        }
        return isHigher;
    }

    /** Sets even odds, and returns true, if the story that is selected now is clearly on-topic. */
    boolean raiseIfClearlyOnTopic() {
        boolean isClear = scorer.logit(page, title, isStory, language) >= CLEARLY_ON_TOPIC;
        if (isClear) {
            setEvenOdds();
        }
        return isClear;
    }

    /**
     * Applies the user's correction, as the last step. It does not change how the paragraphs of an article are scored: a
     * sports report that is labelled relevant would otherwise lose its story as soft news.
     */
    void correct(boolean isSingleParagraph) {
        uncorrected = logit;
        if (!classifier.correction().isEmpty()) {
            set(classifier.correction().logit(new TopicEvidence(uncorrected, terms())));
        }
        forParagraphs = isSingleParagraph ? Math.max(logit, uncorrected) : uncorrected;
    }

    private TopicTerms terms() {
        return scorer.terms(page, firstStory::get, language);
    }

    private void set(double newLogit) {
        logit = newLogit;
        forParagraphs = newLogit;
        status = classifier.status(logit);
    }

    @Override
    public double minimumScore(UnitScores unit) {
        return status == Topic.Status.OFF_TOPIC ? bias - logit : -LIMIT;
    }

    @Override
    public Explanation explain(Verdict verdict, UnitScores unit) {
        List<Reason> reasons = status == Topic.Status.OFF_TOPIC
                ? List.of(new Reason("bias", 1, bias), new Reason("topic", Logistic.of(logit), -logit))
                : List.of(new Reason("bias", 1, -LIMIT));
        String spam = unit.scorer().outputLayer().labels().get(1);
        return new Explanation(verdict, spam, UnitScorer.TOPIC, minimumScore(unit), reasons);
    }

    @Override
    public Topic.Status status() {
        return status;
    }

    @Override
    public double probability() {
        return Logistic.of(forParagraphs);
    }

    @Override
    public Topic result() {
        return classifier.topic(logit);
    }

    /** Returns the input of a correction of the topic model. */
    public TopicEvidence evidence() {
        return new TopicEvidence(uncorrected, terms());
    }

    @Override
    public List<Reason> words() {
        List<Reason> reasons = new ArrayList<>(scorer.explain(page, title, isStory, language));
        if (logit != uncorrected) {
            boolean isCopy = classifier.correction().original(terms()).isPresent();
            reasons.add(new Reason(
                    isCopy ? "your label on this article" : "your labels on other articles", 1, logit - uncorrected));
            reasons.sort(Comparator.comparingDouble(reason -> -Math.abs(reason.contribution())));
        }
        return reasons;
    }
}
