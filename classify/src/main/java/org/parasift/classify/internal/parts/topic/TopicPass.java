package org.parasift.classify.internal.parts.topic;

import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.unrelated.SingleParagraphPass;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.page.AnalyzedPage;

/**
 * Estimates the topic of an article from its title and its story, which is the units that their own scores keep. An article
 * whose story cannot be told from its surroundings gets up to even odds, which the default thresholds mark for review. A user's
 * correction applies last.
 */
public final class TopicPass implements Pass {
    /** A shorter text in another language may be identified, but says too little about its topic. */
    private static final int MIN_LENGTH = 100;

    /** A unit is clearly story text if it has this length, and a lower spam probability than {@link #CLEAR_PROBABILITY}. */
    private static final int CLEAR_LENGTH = 80;

    private static final double CLEAR_PROBABILITY = 0.2;

    /** The story stands out if clear units make up this fraction of it. */
    private static final double DISTINCT = 0.75;

    /** The characters at the end of a story that get a topic estimate of their own. */
    private static final int ENDING = 800;

    /** The default threshold of the built-in filter. */
    private static final double ENDING_LIMIT = 0.25;

    private final TopicClassifier classifier;
    private final boolean readsEnding;
    private final PassSettings settings;
    private final Optional<SpamFreeStory> spamFree;
    private final UnaryOperator<String> identifier;
    private final DecisionPolicy policy;
    private final TextModelScorer textScorer;
    private final TextModelScorer storyScorer;
    private final UnitScores storyScores;
    private final AnalyzedPage page;
    private final ScoredTopic topic;
    private final UnitPrediction ownPrediction;
    private final BitSet story = new BitSet();
    private final IntPredicate isStory = story::get;

    /**
     * Creates the pass. If {@code forNetwork}, a story that starts off-topic but ends clearly on-topic gets even odds, and
     * fine-tuning does not change which units are read.
     */
    public TopicPass(
            TextModelScorer textScorer,
            TopicClassifier classifier,
            LanguageDetector detector,
            DecisionPolicy policy,
            boolean forNetwork,
            PassSettings settings,
            Optional<SpamFreeStory> spamFree) {
        this.settings = settings;
        this.spamFree = spamFree;
        this.readsEnding = forNetwork;
        this.textScorer = textScorer;
        this.storyScorer = forNetwork ? textScorer.unadjusted() : textScorer;
        this.storyScores = new UnitScores(textScorer);
        this.identifier = detector.identifier(classifier.languageGroups());
        this.classifier = classifier;
        this.policy = policy;
        this.page = textScorer.text().page();
        this.topic = new ScoredTopic(classifier, page, story);
        this.ownPrediction = new UnitPrediction(new UnitScores(textScorer));
    }

    @Override
    public void run(UnitTable table) {
        selectStory(table);
        String title = table.settings().title();
        String language = language(table, title);
        if (classifier.supports(language)) {
            topic.estimate(title, language);
            if (topic.isUnlikely() && table.layout() != null && !table.isAllStory()) {
                reviseIfIndistinct(table);
            }
            if (readsEnding && topic.probability() < endingLimit()) {
                reviseByEnding(table);
            }
            if (spamFree.isPresent() && table.size() > 1 && mayBeHiddenBySpam()) {
                reviseWithoutSpam(table, spamFree.get());
            }
            boolean isSingleParagraph = SingleParagraphPass.isSingleParagraph(table, textScorer.text());
            if (isSingleParagraph) {
                topic.addUpToEvenOdds(settings.get(PassSetting.TOPIC_SINGLE_BONUS) + bonusForHardNews(table));
            }
            topic.correct(isSingleParagraph);
            table.setTopic(topic);
        } else {
            table.setTopic(ArticleTopic.NONE);
        }
    }

    /**
     * Returns the probability below which the ending is read. It does not follow the threshold, so that another threshold
     * leaves every probability as it is, and drops exactly the articles below it.
     */
    private double endingLimit() {
        return classifier.review() > 0.5 ? ENDING_LIMIT : classifier.review();
    }

    private double bonusForHardNews(UnitTable table) {
        double bonus = settings.get(PassSetting.TOPIC_ENGLISH_SINGLE_BONUS);
        boolean applies = bonus != 0
                && topic.isUnlikely()
                && !table.isOtherLanguage()
                && spamFree.filter(SpamFreeStory::isHardNews).isPresent();
        return applies ? bonus : 0;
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
        ownPrediction.set(scores(unit), ArticleTopic.NONE);
        // A threshold below 0.5 does not take text away from the topic model, except in the language-neutral model.
        boolean looksLikeSpam = ownPrediction.isSpam() || unit.scores.scorer().hasLanguageNeutralTrees();
        return !looksLikeSpam || policy.decide(ownPrediction.spamProbability()) != Decision.DROP;
    }

    @SuppressWarnings("ReferenceEquality") // scorers have no other equality
    private UnitScores scores(Unit unit) {
        if (storyScorer == textScorer || unit.ownScores().scorer() != textScorer) {
            return unit.ownScores();
        }
        storyScores.compute(storyScorer, unit.ownScores().index());
        return storyScores;
    }

    /** Menus and teasers that were kept may have decided the topic, so the clear story gets a second estimate. */
    private void reviseIfIndistinct(UnitTable table) {
        BitSet doubtful = new BitSet();
        long length = 0;
        long clearLength = 0;
        for (int i = story.nextSetBit(0); i >= 0; i = story.nextSetBit(i + 1)) {
            Unit unit = table.get(i);
            doubtful.set(i, unit.length() < CLEAR_LENGTH || scores(unit).probability() >= CLEAR_PROBABILITY);
            length += unit.length();
            clearLength += doubtful.get(i) ? 0 : unit.length();
        }
        if (clearLength == 0 && hasMergedParagraph(table)) {
            topic.setEvenOdds();
        } else if (clearLength > 0 && clearLength < DISTINCT * length) {
            story.andNot(doubtful);
            if (!topic.raiseUpTo(0)) {
                story.or(doubtful);
            }
        }
    }

    /** The topic model reads mostly the start, which may be a notice before the story, such as that of a web archive. */
    private void reviseByEnding(UnitTable table) {
        BitSet start = (BitSet) story.clone();
        for (int length = 0; length < ENDING && !start.isEmpty(); start.clear(start.length() - 1)) {
            length += table.get(start.length() - 1).length();
        }
        if (start.stream().mapToLong(i -> table.get(i).length()).sum() >= ENDING) {
            story.andNot(start);
            if (!topic.raiseIfClearlyOnTopic()) {
                story.or(start);
            }
        }
    }

    /** Spam moves the estimate of a long story little, so that is read again only near the threshold. */
    private boolean mayBeHiddenBySpam() {
        if (textScorer.text().length() <= settings.get(PassSetting.TOPIC_LONG_TEXT)) {
            return topic.probability() <= settings.get(PassSetting.TOPIC_CLEAR);
        }
        return topic.probability() >= settings.get(PassSetting.TOPIC_LONG_MIN)
                && topic.probability() <= settings.get(PassSetting.TOPIC_LONG_MAX);
    }

    /** A few lines of spam can outweigh a short story, so the story gets an estimate without them. The higher one counts. */
    private void reviseWithoutSpam(UnitTable table, SpamFreeStory selector) {
        BitSet earlier = (BitSet) story.clone();
        selectStory(table);
        Optional<BitSet> rest = selector.of(
                story, i -> table.isAllStory() ? 0 : scores(table.get(i)).probability(), table.isOtherLanguage());
        rest.ifPresent(story::and);
        if (rest.isEmpty() || !topic.raiseUpTo(Double.POSITIVE_INFINITY)) {
            story.clear();
            story.or(earlier);
        }
    }

    private static boolean hasMergedParagraph(UnitTable table) {
        return Objects.requireNonNull(table.layout()).segments().stream()
                .anyMatch(
                        segment -> segment.kind() == Segment.Kind.FLATTENED || segment.kind() == Segment.Kind.SENTENCE);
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
        return tooShort ? LanguageDetector.UNKNOWN : identifier.apply(sample);
    }
}
