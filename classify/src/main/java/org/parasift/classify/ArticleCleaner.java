package org.parasift.classify;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/**
 * Removes boilerplate from articles and leaves the remaining text unchanged.
 *
 * <pre>{@code
 * CleanedArticle result = ArticleCleaner.builtIn().clean(text);
 * System.out.println(result.text());
 * result.removed().forEach(span -> System.out.println(span.reason() + ": " + span.text()));
 * }</pre>
 *
 * <p>Instances are immutable and thread-safe. Configuration methods return a new cleaner; configure one and share it.
 */
public final class ArticleCleaner {
    private final ParagraphClassifier classifier;
    private final PhraseRules rules;
    private final double keepAtLeast;

    private ArticleCleaner(ParagraphClassifier classifier, PhraseRules rules, double keepAtLeast) {
        this.classifier = classifier;
        this.rules = rules;
        this.keepAtLeast = keepAtLeast;
    }

    /**
     * Creates a cleaner that uses the built-in models for English text and for web pages. It also removes English
     * articles that are not about geopolitics, unless you call {@link #anySubject()}.
     *
     * @return a cleaner with no phrase rules
     */
    public static ArticleCleaner builtIn() {
        return of(ParagraphClassifier.builtIn());
    }

    /**
     * Creates a cleaner that removes the paragraphs a classifier drops. Paragraphs marked for review are kept.
     *
     * @param classifier the classifier, for example from {@link ParagraphClassifier#load}
     * @return a cleaner with no phrase rules
     */
    public static ArticleCleaner of(ParagraphClassifier classifier) {
        return new ArticleCleaner(Objects.requireNonNull(classifier, "classifier"), PhraseRules.NONE, 0);
    }

    /**
     * Cleans plain text or Markdown in which each non-blank line is a paragraph. For HTML, use {@link
     * #clean(WebPage)}.
     *
     * @param text the whole article; blank text is returned unchanged
     * @return the cleaned text, the removed spans and the outcome
     */
    public CleanedArticle clean(String text) {
        return clean(ParagraphSplitter.split("", text));
    }

    /**
     * Cleans an article that is already split into paragraphs.
     *
     * @param article the article
     * @return the cleaned text, the removed spans and the outcome
     */
    public CleanedArticle clean(Article article) {
        return new CleanedArticle(article, classifier, rules.classify(classifier, article), keepAtLeast);
    }

    /**
     * Cleans a web page, by its markup if the classifier has a {@linkplain ParagraphClassifier#withMarkup markup model}. The
     * built-in classifier has one.
     *
     * @param page the page, for example from {@code ArticleIO.fromHtml} in {@code parasift-io}
     * @return the cleaned text, the removed spans and the outcome; offsets refer to {@link WebPage#article()}
     */
    public CleanedArticle clean(WebPage page) {
        return with(own -> own.forPage(page)).clean(page.article());
    }

    /** {@return a cleaner that also removes the headline, standfirst and captions of web pages} */
    public ArticleCleaner bodyOnly() {
        return with(ParagraphClassifier::bodyOnly);
    }

    /** {@return a cleaner that ignores markup and classifies web pages by their text} */
    public ArticleCleaner textOnly() {
        return with(ParagraphClassifier::textOnly);
    }

    /**
     * Reconfigures the classifier and keeps all other settings.
     *
     * @param change derives the new classifier from the current one
     * @return a cleaner with the new classifier
     */
    public ArticleCleaner with(UnaryOperator<ParagraphClassifier> change) {
        return new ArticleCleaner(change.apply(classifier), rules, keepAtLeast);
    }

    /**
     * Disables the topic filter, so that only boilerplate is removed.
     *
     * @return a cleaner for articles on any topic
     */
    public ArticleCleaner anySubject() {
        return new ArticleCleaner(classifier.with(classifier.model().anySubject()), rules, keepAtLeast);
    }

    /**
     * Moves the threshold of the topic filter. Lower values keep more articles.
     *
     * @param probability the probability of geopolitics below which an article is removed
     * @return a cleaner with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or the model has no topic model
     */
    public ArticleCleaner subjectThreshold(double probability) {
        return new ArticleCleaner(
                classifier.with(classifier.model().withSubjectThreshold(probability)), rules, keepAtLeast);
    }

    /**
     * Supplies an article's title as evidence of its topic. This is cheap enough to call for each article.
     *
     * @param title supplies the title, or an empty string; called only if the model has a topic model
     * @return a cleaner for the article with that title
     */
    public ArticleCleaner withTitle(Supplier<String> title) {
        return new ArticleCleaner(classifier.withTitle(title), rules, keepAtLeast);
    }

    /**
     * Keeps every paragraph that contains one of the phrases, overriding the model and {@link #drop}. A phrase matches
     * consecutive whole words, ignoring case and punctuation.
     *
     * @param phrases the phrases to add
     * @return a cleaner with the additional rules
     * @throws IllegalArgumentException if a phrase contains no word
     */
    public ArticleCleaner keep(String... phrases) {
        return new ArticleCleaner(classifier, new PhraseRules(concat(rules.keep, phrases), rules.drop), keepAtLeast);
    }

    /**
     * Removes every paragraph that contains one of the phrases, overriding the model. Phrases match as in {@link #keep}.
     *
     * @param phrases the phrases to add
     * @return a cleaner with the additional rules
     * @throws IllegalArgumentException if a phrase contains no word
     */
    public ArticleCleaner drop(String... phrases) {
        return new ArticleCleaner(classifier, new PhraseRules(rules.keep, concat(rules.drop, phrases)), keepAtLeast);
    }

    /**
     * Keeps an article whole if too little of it would remain. Its outcome is then {@link Outcome#KEPT_WHOLE}, and only
     * {@link #drop} rules apply.
     *
     * @param fraction the minimum fraction of characters that must remain; 0 disables the check
     * @return a cleaner with this limit
     * @throws IllegalArgumentException if the fraction is not between 0 and 1
     */
    public ArticleCleaner keepAtLeast(double fraction) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("fraction " + fraction + " (expected 0 to 1)");
        }
        return new ArticleCleaner(classifier, rules, fraction);
    }

    /**
     * Selects the site for models that store recurring lines per site. This is cheap enough to call for each article.
     *
     * @param site supplies the site name, or an empty string if it is unknown; called only if the model needs it
     * @return a cleaner for articles from that site
     */
    public ArticleCleaner forSite(Supplier<String> site) {
        return new ArticleCleaner(classifier.forSite(site), rules, keepAtLeast);
    }

    private static List<String> concat(List<String> first, String[] second) {
        return Stream.concat(first.stream(), Stream.of(second)).toList();
    }
}
