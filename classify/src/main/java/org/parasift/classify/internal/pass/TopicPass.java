package org.parasift.classify.internal.pass;

import java.util.BitSet;
import java.util.function.IntPredicate;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.classify.internal.language.Letters;
import org.parasift.classify.internal.score.LanguageNeutralScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.topic.TopicClassifier;
import org.parasift.classify.internal.topic.TopicScorer;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.Page;

/** Estimates the topic of an article from its title and its story, which is the units that their own scores keep. */
public final class TopicPass implements Pass {
    /** A shorter text in another language may be identified, but says too little about its topic. */
    private static final int MIN_LENGTH = 100;

    private final TopicClassifier classifier;
    private final LanguageDetector detector;
    private final DecisionPolicy policy;
    private final Page page;
    private final ScoredTopic topic;
    private final UnitPrediction ownPrediction;
    private final BitSet story = new BitSet();
    private final IntPredicate isStory = story::get;

    public TopicPass(
            TextModelScorer textScorer, TopicClassifier classifier, LanguageDetector detector, DecisionPolicy policy) {
        this.detector = detector;
        this.classifier = classifier;
        this.policy = policy;
        this.page = textScorer.text().page();
        this.topic = new ScoredTopic(classifier, page, isStory);
        this.ownPrediction = new UnitPrediction(new UnitScores(textScorer));
    }

    @Override
    public void run(UnitTable table) {
        selectStory(table);
        String title = table.settings().title();
        String language = language(table, title);
        if (classifier.supports(language)) {
            topic.estimate(title, language);
            table.setTopic(topic);
        } else {
            table.setTopic(ArticleTopic.NONE);
        }
    }

    /** Selects all units if none is kept. Topic models without a multilingual part were trained on whole texts. */
    private void selectStory(UnitTable table) {
        story.clear();
        if (classifier.isMultilingual() && !table.isAllStory()) {
            for (int i = 0; i < table.size(); i++) {
                story.set(i, isKept(table.get(i)));
            }
        }
        if (story.isEmpty()) {
            story.set(0, table.size());
        }
    }

    private boolean isKept(Unit unit) {
        ownPrediction.set(unit.scores, ArticleTopic.NONE);
        // A threshold below 0.5 does not take text away from the topic model, except in the language-neutral model.
        boolean looksLikeSpam = ownPrediction.isSpam() || unit.scores.scorer() instanceof LanguageNeutralScorer;
        return !looksLikeSpam || policy.decide(ownPrediction.spamProbability()) != Decision.DROP;
    }

    private String language(UnitTable table, String title) {
        if (!table.isOtherLanguage()) {
            return LanguageDetector.ENGLISH;
        }
        if (!classifier.isMultilingual()) {
            return LanguageDetector.UNKNOWN;
        }
        String sample = TopicScorer.languageSample(page, title, isStory);
        boolean tooShort = Letters.weightedLength(sample.toCharArray(), 0, sample.length()) < MIN_LENGTH;
        return tooShort ? LanguageDetector.UNKNOWN : detector.identify(sample);
    }
}
