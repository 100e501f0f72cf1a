package org.parasift.classify;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.cleaning.CleaningRules;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.classify.internal.text.export.ArticleIds;
import org.parasift.classify.internal.text.html.HtmlStrings;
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
 * <p>Pass one whole article per call, because a paragraph is scored in its context. You get a {@link CleanedArticle} with the
 * remaining text and each removed span. The result is not sanitized, so escape it before you put it into HTML.
 *
 * <ul>
 *   <li>The built-in cleaner also <strong>empties articles that are not about geopolitics</strong>. Call {@link #anyTopic()} to
 *       remove only boilerplate, or check {@link CleanedArticle#isDroppedAsOffTopic()}.
 *   <li>HTML requires {@code parasift-io}. Without it, {@link #clean(String)} refuses a page, or a string with blocks
 *       such as {@code <p>}. It treats inline tags such as {@code <b>} as text.
 *   <li>The model can remove story text by mistake. {@link #keep}, {@link #keepAtLeast} and {@link #dropThreshold} limit that.
 * </ul>
 *
 * <p>Instances are immutable and thread-safe. Configuration methods return a new cleaner; configure one and share it.
 */
public final class ArticleCleaner {
    private final ParagraphClassifier classifier;
    private final CleaningRules rules;
    private final String title;
    private final Supplier<String> site;

    private ArticleCleaner(ParagraphClassifier classifier, CleaningRules rules, String title, Supplier<String> site) {
        this.classifier = classifier;
        this.rules = rules;
        this.title = title;
        this.site = site;
    }

    /**
     * Creates a cleaner that uses the built-in models for text and for web pages. It also removes articles that are
     * not about geopolitics, in the languages of the topic model, unless you call {@link #anyTopic()}.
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
     * @throws IllegalArgumentException if the model has a label to remove but was trained from scratch on single texts, and
     *     neither its training nor {@link Model#withDropLabels} named that label
     */
    public static ArticleCleaner of(ParagraphClassifier classifier) {
        return new ArticleCleaner(requireCleaning(classifier), CleaningRules.NONE, "", () -> "");
    }

    private static ParagraphClassifier requireCleaning(ParagraphClassifier classifier) {
        Model model = Objects.requireNonNull(classifier, "classifier").model();
        DropLabelRequirement.refusal(
                        model.manifest(),
                        model.labels(),
                        "call Training.of(data).dropLabels(\"spam\").run()",
                        "call Model.withDropLabels(List.of(\"spam\"))")
                .ifPresent(message -> {
                    throw new IllegalArgumentException(message);
                });
        return classifier;
    }

    /**
     * Cleans plain text, Markdown or HTML. Each non-blank line of text is a paragraph; the built-in model also handles missing
     * and misplaced line breaks. A whole HTML page is classified by its markup, and a fragment by its visible text.
     *
     * @param text the whole article; blank text is returned unchanged
     * @return the cleaned text, the removed spans and the outcome; for HTML, offsets refer to the visible text
     * @throws IllegalArgumentException if the text has HTML blocks and {@code parasift-io} is absent
     */
    public CleanedArticle clean(String text) {
        return HtmlStrings.page(text)
                .map(this::clean)
                .orElseGet(() -> clean(ParagraphSplitter.split("", HtmlStrings.text(text))));
    }

    /**
     * Cleans an article that is already split into paragraphs. Any tags in it are ordinary text.
     *
     * @param article the article
     * @return the cleaned text, the removed spans and the outcome
     */
    public CleanedArticle clean(Article article) {
        return clean(withTitleAndSite(article));
    }

    /**
     * Cleans a web page, by its markup if the classifier has a {@linkplain ParagraphClassifier#withMarkup markup model}. The
     * built-in classifier has one.
     *
     * @param page the page, for example from {@code ArticleIO.fromHtml} in {@code parasift-io}
     * @return the cleaned text, the removed spans and the outcome; offsets refer to {@link WebPage#article()}
     */
    public CleanedArticle clean(WebPage page) {
        return clean(withTitleAndSite(page.article()).withPage(page));
    }

    /**
     * Cleans an article with its own title and site, in place of those from {@link #withTitle} and {@link #forSite}. A
     * {@link WebPage} is cleaned as by {@link #clean(WebPage)}.
     *
     * @param input the article
     * @return the cleaned text, the removed spans and the outcome
     */
    public CleanedArticle clean(ArticleInput input) {
        return input instanceof WebPage page
                ? clean(page)
                : CleaningResult.of(classifier.delegate().score(input), rules);
    }

    private ArticleContext withTitleAndSite(Article article) {
        return ArticleContext.of(article).withTitle(() -> title).withSite(site);
    }

    /** {@return a cleaner that removes only complete lines, and never a {@linkplain CleanedArticle#segments() segment} of one} */
    public ArticleCleaner wholeLines() {
        return with(rules.inWholeLines());
    }

    /** {@return a cleaner that also removes the headline, standfirst and captions of web pages} */
    public ArticleCleaner bodyOnly() {
        return with(classifier.delegate().with(classifier.delegate().markup().withBodyOnly()));
    }

    /** {@return a cleaner that keeps plain text in other languages whole, and does not check the topic in them} */
    public ArticleCleaner keepOtherLanguages() {
        return withModel(ModelImpl::keepOtherLanguages);
    }

    /** {@return a cleaner that skips the check for advertisements and paragraphs that are unrelated to their article} */
    public ArticleCleaner keepUnrelated() {
        return withModel(ModelImpl::keepUnrelated);
    }

    /** {@return a cleaner that ignores markup and classifies web pages by their text} */
    public ArticleCleaner textOnly() {
        return with(classifier.withMarkup(Markup.IGNORED));
    }

    /** {@return a cleaner without the topic filter, which removes only boilerplate} */
    public ArticleCleaner anyTopic() {
        return with(classifier.anyTopic());
    }

    /**
     * Exempts articles from the topic filter by their {@linkplain Article#id() id}. Their boilerplate is still removed.
     * An id exempts every article that has it. So does its qualified form from a report, such as {@code 17#june:3}.
     *
     * @param ids the ids to add
     * @return a cleaner with the additional exemptions
     */
    public ArticleCleaner keepIds(Collection<String> ids) {
        return keepArticlesIf(ArticleIds.listedIn(ids));
    }

    /**
     * Exempts articles from the topic filter if their text, {@linkplain #withTitle title} or press export fields
     * contain one of the phrases. Their boilerplate is still removed. Phrases match as in {@link #keep}.
     *
     * @param phrases the phrases to add
     * @return a cleaner with the additional exemptions
     * @throws IllegalArgumentException if a phrase contains no word
     */
    public ArticleCleaner keepArticlesWith(String... phrases) {
        return with(rules.exemptingWith(List.of(phrases)));
    }

    /**
     * Exempts articles from the topic filter by any condition. Their boilerplate is still removed.
     *
     * @param condition a thread-safe test
     * @return a cleaner with the additional exemptions
     */
    public ArticleCleaner keepArticlesIf(Predicate<Article> condition) {
        return with(rules.exemptingIf(condition));
    }

    /**
     * Removes whole articles as off-topic by any condition. This overrides the model and every other option, including
     * {@link #keep} and the exemptions. Their {@linkplain CleanedArticle#topic() topic} is {@link Topic.Status#OFF_TOPIC},
     * with the model's own probability. A test of the id removes every article that has it, so make sure that ids differ.
     *
     * @param condition a thread-safe test
     * @return a cleaner that also removes these articles
     */
    public ArticleCleaner dropArticlesIf(Predicate<Article> condition) {
        return with(rules.excludingIf(condition));
    }

    /**
     * Moves the threshold of the topic filter. Lower values keep more articles.
     *
     * @param probability the topic probability below which an article is removed
     * @return a cleaner with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or the model has no topic model
     */
    public ArticleCleaner topicThreshold(double probability) {
        return withModel(model -> NewsModel.withTopicThreshold(model, probability));
    }

    /**
     * Sets an article's title as evidence of its topic. This is cheap enough to call for each article.
     *
     * @param title the title, or an empty string
     * @return a cleaner for the article with that title
     */
    public ArticleCleaner withTitle(String title) {
        return new ArticleCleaner(classifier, rules, Objects.requireNonNull(title, "title"), site);
    }

    /**
     * Keeps every paragraph that contains one of the phrases, overriding the model and {@link #drop}. A phrase matches
     * consecutive whole words, ignoring case and punctuation. In a paragraph with several {@linkplain
     * CleanedArticle#segments() segments}, it applies only to those that contain it.
     *
     * @param phrases the phrases to add
     * @return a cleaner with the additional rules
     * @throws IllegalArgumentException if a phrase contains no word
     */
    public ArticleCleaner keep(String... phrases) {
        return with(rules.keeping(List.of(phrases)));
    }

    /**
     * Removes every paragraph that contains one of the phrases, overriding the model. Phrases match as in {@link #keep}.
     *
     * @param phrases the phrases to add
     * @return a cleaner with the additional rules
     * @throws IllegalArgumentException if a phrase contains no word
     */
    public ArticleCleaner drop(String... phrases) {
        return with(rules.dropping(List.of(phrases)));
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
        return with(rules.keepingAtLeast(fraction));
    }

    /**
     * Moves the threshold at which a paragraph is removed. Lower values remove more boilerplate, and more story text. The
     * topic filter is not affected.
     *
     * @param probability the spam probability at or above which a paragraph is removed
     * @return a cleaner with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or the model has no label to drop
     */
    public ArticleCleaner dropThreshold(double probability) {
        return with(classifier.dropThreshold(probability));
    }

    /**
     * Removes the lines that recur on an article's site, which you select with {@link #forSite}. Phrase rules take precedence.
     *
     * @param templates the templates, for example from {@link TemplateLearner}; they replace any in the model
     * @return a cleaner that applies them
     * @throws IllegalArgumentException unless the model has two labels, one of them to drop
     */
    public ArticleCleaner withTemplates(SiteTemplates templates) {
        return with(classifier.withTemplates(templates));
    }

    /**
     * Selects the site whose {@linkplain #withTemplates templates} apply. This is cheap enough to call for each article.
     *
     * @param site supplies the site's name or the article's URL, or an empty string if it is unknown; called only if the model needs it
     * @return a cleaner for articles from that site
     */
    public ArticleCleaner forSite(Supplier<String> site) {
        return new ArticleCleaner(classifier, rules, title, site);
    }

    /**
     * Replaces the classifier, and with it the options for the model, the topic filter and markup. The phrase rules,
     * the conditions on articles and the limits stay.
     *
     * @param other the new classifier
     * @return a cleaner with that classifier
     * @throws IllegalArgumentException if {@link #of} refuses the classifier
     */
    public ArticleCleaner with(ParagraphClassifier other) {
        return new ArticleCleaner(requireCleaning(other), rules, title, site);
    }

    private ArticleCleaner with(ArticleClassifier other) {
        return with(new ParagraphClassifier(other));
    }

    private ArticleCleaner with(CleaningRules other) {
        return new ArticleCleaner(classifier, other, title, site);
    }

    private ArticleCleaner withModel(UnaryOperator<ModelImpl> change) {
        ArticleClassifier old = classifier.delegate();
        return with(old.with(change.apply(old.model())));
    }
}
