package org.parasift.classify.internal.pass;

import java.util.BitSet;
import java.util.function.IntPredicate;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.classify.internal.language.Letters;
import org.parasift.classify.internal.score.LanguageNeutralScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.segment.ArticleTopic;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentPrediction;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.topic.TopicClassifier;
import org.parasift.classify.internal.topic.TopicScorer;
import org.parasift.features.Page;

/** Estimates the topic of an article from its title and its story, which is the segments that their own scores keep. */
public final class TopicPass implements Pass {
    /** A shorter text in another language may be identified, but says too little about its topic. */
    private static final int MIN_LENGTH = 100;

    private final TopicClassifier classifier;
    private final LanguageDetector detector;
    private final DecisionPolicy policy;
    private final Page page;
    private final ScoredTopic topic;
    private final SegmentPrediction ownPrediction;
    private final BitSet story = new BitSet();
    private final IntPredicate isStory = story::get;

    public TopicPass(
            TextModelScorer textScorer, TopicClassifier classifier, LanguageDetector detector, DecisionPolicy policy) {
        this.detector = detector;
        this.classifier = classifier;
        this.policy = policy;
        this.page = textScorer.text().page();
        this.topic = new ScoredTopic(classifier, page, isStory);
        this.ownPrediction = new SegmentPrediction(new SegmentScores(textScorer));
    }

    @Override
    public void run(SegmentTable table) {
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

    /** Selects all segments if none is kept. Topic models without a multilingual part were trained on whole texts. */
    private void selectStory(SegmentTable table) {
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

    private boolean isKept(Segment segment) {
        ownPrediction.set(segment.scores, ArticleTopic.NONE);
        // A threshold below 0.5 does not take text away from the topic model, except in the language-neutral model.
        boolean looksLikeSpam = ownPrediction.isSpam() || segment.scores.scorer() instanceof LanguageNeutralScorer;
        return !looksLikeSpam || policy.decide(ownPrediction.spamProbability()) != Decision.DROP;
    }

    private String language(SegmentTable table, String title) {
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
