package org.parasift.classify;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * The predictions for one web page. The markup model scores the blocks, and the topic filter then applies to the text that
 * remains. Where an English page has no informative markup, the text model decides. Immutable and thread-safe.
 */
final class PagePredictions {
    private static final List<String> LABELS = List.of("on-topic", "spam");

    /** The language check is unreliable on shorter texts, which must be declared as English or have an English word. */
    private static final int SHORT = 400;

    /** Longer texts are not checked for being an error page, which saves running the text model. */
    private static final int LONGEST_ERROR = 1000;

    /** A block is kept for review if the markup model is this sure of it and the text model, which drops it, is not. */
    private static final double SURE = 0.9;

    private static final Pattern ENGLISH = Pattern.compile("(?i)\\b(the|and|of|to|that|with|has|have|our|your)\\b");

    private final TextModel text;
    private final Article article;
    private final BlockScores scores;
    private final boolean bodyOnly;
    private final DecisionPolicy policy;
    /** The text model's predictions; empty unless some block needs one. */
    private final List<Verdict> byText;

    private final ArticleTopic topic;
    /** The text model's explanation if the kept text is an error message or a bot check. */
    private final @Nullable Explanation errorPage;

    /** The operations of a classifier that ignores markup. */
    interface TextModel {
        Model model();

        List<Verdict> classify(Article article);

        Explanation explain(Article article, Paragraph paragraph);

        String removalReason(Article article, Verdict verdict);

        /** Applies the language check and the topic filter; {@code foreign} means that the text is known not to be English. */
        ArticleTopic topic(Article article, boolean foreign);
    }

    /**
     * The topic filter's result for the kept text.
     *
     * @param topic empty if the model has no topic model
     * @param uncertain whether kept blocks are marked for review
     * @param reasons contributions to the log-odds of spam by topic; empty if the filter does not apply
     */
    record ArticleTopic(boolean english, Optional<Topic> topic, boolean uncertain, List<Reason> reasons) {
        double score() {
            double score = reasons.isEmpty() ? Double.NEGATIVE_INFINITY : 0;
            for (Reason reason : reasons) {
                score += reason.contribution();
            }
            return score;
        }
    }

    /** Classifies a page. */
    PagePredictions(TextModel text, MarkupModel markup, WebPage page, boolean bodyOnly) {
        this.text = text;
        this.article = page.article();
        this.scores = new BlockScores(markup, page);
        this.bodyOnly = bodyOnly;
        this.policy = text.model().policy();
        boolean unmarked = article.paragraphs().stream().anyMatch(block -> scores.isUnmarked(block.index()));
        Article story = unmarked ? article : story();
        String language = page.metadata().language().toLowerCase(Locale.ROOT);
        boolean foreign = story.text().length() < SHORT
                && (language.isEmpty() ? !ENGLISH.matcher(story.text()).find() : !language.startsWith("en"));
        this.topic = text.topic(story, foreign);
        this.errorPage = topic.english && story.text().length() < LONGEST_ERROR
                ? text.classify(story).stream()
                        .filter(verdict -> verdict.basis() == Basis.ERROR_PAGE && verdict.decision() == Decision.DROP)
                        .findFirst()
                        .map(verdict -> text.explain(story, verdict.paragraph()))
                        .orElse(null)
                : null;
        this.byText =
                unmarked && topic.english && text.model().labels().equals(LABELS) ? text.classify(article) : List.of();
    }

    /** Returns the kept blocks, or the whole page if there are none. */
    private Article story() {
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < article.paragraphs().size(); i++) {
            if (policy.decide(Link.logistic(scores.score(i, false))) != Decision.DROP) {
                kept.add(article.text(i));
            }
        }
        return kept.isEmpty() ? article : Article.of(article.id(), kept);
    }

    Optional<Topic> topic() {
        return topic.topic;
    }

    /** Returns whether the text model decides a block. */
    boolean isByText(int block) {
        return !byText.isEmpty() && scores.isUnmarked(block);
    }

    Verdict verdict(Paragraph paragraph) {
        int block = paragraph.index();
        if (errorPage != null) {
            Verdict all = errorPage.verdict();
            return new Verdict(
                    paragraph, all.label(), all.probability(), all.decision(), all.probabilities(), all.basis());
        }
        if (isByText(block)) {
            Verdict own = byText.get(block);
            boolean disputed = own.decision() == Decision.DROP
                    && own.basis() == Basis.PARAGRAPH
                    && own.probability() < SURE
                    && Link.logistic(-scores.score(block, false)) >= SURE;
            return disputed
                    ? new Verdict(paragraph, own.label(), own.probability(), Decision.REVIEW, own.probabilities())
                    : own;
        }
        double own = scores.score(block, bodyOnly);
        double spam = Link.logistic(Math.max(own, topic.score()));
        Decision decision = policy.decide(spam);
        Basis basis = decision == policy.decide(Link.logistic(own)) ? Basis.PARAGRAPH : Basis.SUBJECT;
        if (decision == Decision.KEEP && topic.uncertain) {
            decision = Decision.REVIEW;
            basis = Basis.SUBJECT;
        }
        return new Verdict(
                paragraph,
                LABELS.get(spam > 0.5 ? 1 : 0),
                Math.max(spam, 1 - spam),
                decision,
                new Probabilities(LABELS, new double[] {1 - spam, spam}),
                basis);
    }

    Explanation explanation(Paragraph paragraph) {
        int block = paragraph.index();
        if (errorPage != null) {
            return new Explanation(
                    verdict(paragraph), errorPage.label(), errorPage.output(), errorPage.score(), errorPage.reasons());
        }
        if (isByText(block)) {
            Explanation why = text.explain(article, paragraph);
            return new Explanation(verdict(paragraph), why.label(), why.output(), why.score(), why.reasons());
        }
        double own = scores.score(block, bodyOnly);
        return topic.score() > own
                ? new Explanation(verdict(paragraph), LABELS.get(1), Model.SUBJECT, topic.score(), topic.reasons)
                : new Explanation(verdict(paragraph), LABELS.get(1), 0, own, scores.reasons(block, bodyOnly));
    }

    String removalReason(Verdict verdict) {
        int block = verdict.paragraph().index();
        return isByText(block)
                ? text.removalReason(article, verdict)
                : RemovalReasons.ofBlock(scores.reasons(block, bodyOnly));
    }
}
