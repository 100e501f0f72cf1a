package org.parasift.classify;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.markup.BlockScores;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.classify.internal.weights.Logistic;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokens;

/**
 * The predictions for one web page. The markup model scores the blocks, and the topic filter applies to the text that
 * remains. The text model detects error pages and scores English blocks without informative markup. Immutable.
 */
final class PagePredictions implements Predictions {
    private static final List<String> LABELS = List.of("on-topic", "spam");

    /** The language check is unreliable on shorter texts, which must be declared as English or have an English word. */
    private static final int SHORT = 400;

    /** Longer texts are not checked for being an error page, which saves running the text model. */
    private static final int MAX_ERROR_LENGTH = 1000;

    private static final Pattern ENGLISH = Pattern.compile("(?i)\\b(the|and|of|to|that|with|has|have|our|your)\\b");

    private final TextPredictions text;

    /** The predictions for the blocks that the markup model keeps, or {@link #text} if it cannot tell. */
    private final TextPredictions story;

    private final BlockScores scores;
    private final boolean bodyOnly;
    private final boolean english;
    private final boolean checksTopic;
    private final Optional<Topic> topic;
    private final boolean uncertainTopic;

    /** The terms of the spam score that the topic gives each block; empty if the filter does not apply. */
    private final List<Reason> topicReasons;

    private final double topicScore;

    /** The text model's explanation if the kept text is an error message or a bot check. */
    private final @Nullable Explanation errorPage;

    private final List<Verdict> verdicts;

    /** Classifies a page, given the text model's predictions for its article. */
    PagePredictions(TextPredictions text, MarkupModel markup, WebPage page, boolean bodyOnly) {
        this.text = text;
        this.scores = new BlockScores(markup.blocks(), page.tree());
        this.bodyOnly = bodyOnly;
        List<Paragraph> blocks = text.article().paragraphs();
        this.story = blocks.stream().anyMatch(block -> scores.isUnmarked(block.index())) ? text : text.of(story());
        this.english = isEnglish(story.article(), page.metadata().language().toLowerCase(Locale.ROOT));
        // A short text in another language may pass for English in the session, which does not see the declared
        // language.
        this.checksTopic = english || storySession().isUnknownLanguage();
        this.topic = checksTopic ? storySession().topic() : Optional.of(Topic.NOT_CHECKED);
        this.uncertainTopic = checksTopic && storySession().isTopicUncertain();
        this.topicReasons = checksTopic ? storySession().topicReasons() : List.of();
        double sum = topicReasons.isEmpty() ? Double.NEGATIVE_INFINITY : 0;
        for (Reason reason : topicReasons) {
            sum += reason.contribution();
        }
        this.topicScore = sum;
        this.errorPage = english && story.article().text().length() < MAX_ERROR_LENGTH ? errorPage(story) : null;
        this.verdicts = blocks.stream().map(this::classify).toList();
    }

    /** Returns the kept blocks, or the whole page if there are none. */
    private Article story() {
        Article page = text.article();
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < page.paragraphs().size(); i++) {
            if (text.pipeline().policy.decide(Logistic.of(scores.score(i, false))) != Decision.DROP) {
                kept.add(page.text(i));
            }
        }
        return kept.isEmpty() ? page : Article.of(page.id(), kept);
    }

    @SuppressWarnings("ReferenceEquality") // tells whether the markup model selected the story
    private Session storySession() {
        return story == text ? story.session() : story.session().withoutBoilerplate();
    }

    private boolean isEnglish(Article story, String declared) {
        String all = story.text();
        boolean foreign = all.length() < SHORT
                && (declared.isEmpty() ? !ENGLISH.matcher(all).find() : !declared.startsWith("en"));
        LanguageCheck language = text.pipeline().language;
        return !foreign
                && !story.paragraphs().isEmpty()
                && (language == null || !language.isUnknown(all.toCharArray(), 0, all.length(), new Tokens()));
    }

    private static @Nullable Explanation errorPage(TextPredictions story) {
        return story.article().paragraphs().stream()
                .map(story::verdict)
                .filter(verdict -> verdict.basis() == Basis.ERROR_PAGE && verdict.decision() == Decision.DROP)
                .findFirst()
                .map(verdict -> story.explanation(verdict.paragraph()))
                .orElse(null);
    }

    private Verdict classify(Paragraph paragraph) {
        int block = paragraph.index();
        if (errorPage != null) {
            Verdict all = errorPage.verdict();
            return new Verdict(
                    paragraph, all.label(), all.probability(), all.decision(), all.probabilities(), all.basis());
        }
        if (isByText(block)) {
            return text.session()
                    .decide(block, Logistic.of(-scores.score(block, false)))
                    .toVerdict(paragraph);
        }
        double own = scores.score(block, bodyOnly);
        double spam = Logistic.of(Math.max(own, topicScore));
        ParagraphResult result = new ParagraphResult(LABELS);
        result.setSpam(spam);
        result.fromMarkup = true;
        result.dropProbability = spam;
        result.ownDropProbability = topicScore > own ? Logistic.of(own) : spam;
        result.uncertainTopic = uncertainTopic;
        return text.pipeline().decision.apply(result).toVerdict(paragraph);
    }

    private boolean isByText(int block) {
        return english
                && scores.isUnmarked(block)
                && text.pipeline().scoring.labels().equals(LABELS);
    }

    @Override
    public Verdict verdict(Paragraph paragraph) {
        return verdicts.get(paragraph.index());
    }

    @Override
    public Explanation explanation(Paragraph paragraph) {
        int block = paragraph.index();
        Explanation byText = errorPage == null && isByText(block) ? text.explanation(paragraph) : errorPage;
        if (byText != null) {
            return new Explanation(
                    verdict(paragraph), byText.label(), byText.output(), byText.score(), byText.reasons());
        }
        double own = scores.score(block, bodyOnly);
        return topicScore > own
                ? new Explanation(verdict(paragraph), LABELS.get(1), ScoredParagraph.TOPIC, topicScore, topicReasons)
                : new Explanation(verdict(paragraph), LABELS.get(1), 0, own, scores.reasons(block, bodyOnly));
    }

    @Override
    public String removalReason(Verdict verdict) {
        int block = verdict.paragraph().index();
        return isByText(block) ? text.removalReason(verdict) : RemovalReasons.ofBlock(scores.reasons(block, bodyOnly));
    }

    @Override
    public Optional<Topic> topic() {
        return topic;
    }

    @Override
    public List<Reason> topicWords() {
        return checksTopic ? storySession().topicWords() : List.of();
    }
}
