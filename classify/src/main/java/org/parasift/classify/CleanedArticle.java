package org.parasift.classify;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.ParagraphCuts;
import org.parasift.text.Article;

/** The result of {@link ArticleCleaner#clean(String)}. Immutable and thread-safe. */
public final class CleanedArticle {
    private final Article original;
    private final ParagraphClassifier classifier;
    private final List<Verdict> verdicts;
    private final List<String> rules;
    private final Outcome outcome;
    private final boolean rescued;
    private final @Nullable Topic topic;
    private final String language;
    private final List<ParagraphCuts.Span> cuts;

    private @Nullable List<RemovedSpan> removed;

    CleanedArticle(
            Article original,
            ParagraphClassifier classifier,
            PhraseRules.Result result,
            double keepAtLeast,
            boolean rescued) {
        this.rescued = rescued;
        this.original = original;
        this.classifier = classifier;
        this.verdicts = Collections.unmodifiableList(result.verdicts());
        this.rules = result.reasons();
        this.outcome = Outcome.of(verdicts, keepAtLeast);
        this.topic = classifier.topic(original).orElse(null);
        this.language = classifier.language(original);
        this.cuts = ParagraphCuts.spans(original, this::isRemoved);
    }

    /**
     * Returns whether a paragraph was removed.
     *
     * @param paragraph the zero-based paragraph index
     * @return true if it is not part of {@link #text()}
     */
    public boolean isRemoved(int paragraph) {
        return verdicts.get(paragraph).decision() == Decision.DROP
                && (outcome != Outcome.KEPT_WHOLE || !rules.get(paragraph).isEmpty());
    }

    /** {@return the original text without the removed spans} */
    public String text() {
        return ParagraphCuts.without(original, cuts);
    }

    /** {@return the removed spans in text order, without overlaps; their reasons are computed on the first call} */
    public synchronized List<RemovedSpan> removed() {
        if (removed == null) {
            removed = cuts.stream().map(this::explain).toList();
        }
        return removed;
    }

    /** {@return the number of removed paragraphs, without computing reasons} */
    public int removedCount() {
        return cuts.size();
    }

    /** {@return what happened to the article as a whole} */
    public Outcome outcome() {
        return outcome;
    }

    /** {@return whether an id, phrase or condition {@linkplain ArticleCleaner#keepIds exempted} the article from the topic filter} */
    public boolean isRescued() {
        return rescued;
    }

    /** {@return whether the article is off-topic and all its paragraphs are removed} */
    public boolean isDroppedAsOffTopic() {
        // Older models score the topic without a topic model.
        boolean offTopic = topic == null
                ? verdicts.stream().anyMatch(verdict -> verdict.basis() == Basis.SUBJECT)
                : topic.status() == Topic.Status.OFF_TOPIC;
        return offTopic && cuts.size() == verdicts.size();
    }

    /** {@return the article's topic status and probability, or empty if the model has no topic model} */
    public Optional<Topic> topic() {
        return Optional.ofNullable(topic);
    }

    /** {@return the code of the article's language, such as {@code en}, or {@code und} if it is unknown} */
    public String language() {
        return language;
    }

    /** {@return the article before cleaning} */
    public Article original() {
        return original;
    }

    /** {@return one prediction per paragraph, with phrase rules applied} */
    public List<Verdict> verdicts() {
        return verdicts;
    }

    /**
     * Returns the phrase rule that decided a paragraph.
     *
     * @param paragraph the zero-based paragraph index
     * @return the rule, such as {@code phrase: sign up}, or empty if the model decided
     */
    public Optional<String> rule(int paragraph) {
        return Optional.of(rules.get(paragraph)).filter(rule -> !rule.isEmpty());
    }

    /**
     * Returns the site template that decided a paragraph.
     *
     * @param paragraph the zero-based paragraph index
     * @return the template, or empty unless the paragraph's basis is {@link Basis#TEMPLATE}
     */
    public Optional<Template> template(int paragraph) {
        return verdicts.get(paragraph).basis() == Basis.TEMPLATE
                ? classifier.template(original, paragraph)
                : Optional.empty();
    }

    private RemovedSpan explain(ParagraphCuts.Span cut) {
        int index = cut.paragraph().index();
        String text = original.text().substring(cut.start(), cut.end());
        String reason = rule(index).orElseGet(() -> classifier.removalReason(original, verdicts.get(index)));
        return new RemovedSpan(verdicts.get(index), cut.start(), cut.end(), text, reason);
    }
}
