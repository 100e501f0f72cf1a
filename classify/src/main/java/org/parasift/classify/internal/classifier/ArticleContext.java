package org.parasift.classify.internal.classifier;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Everything that a classifier reads about one article: its text, title and site, the web page that it is from, and its
 * place in a press export. The title and the site are looked up only if the model needs them. Immutable.
 */
public final class ArticleContext implements ArticleInput {
    @SuppressWarnings("UnnecessaryLambda") // one shared instance for every article
    private static final Supplier<String> UNKNOWN = () -> "";

    private final Article article;
    private final Supplier<String> title;
    private final Supplier<String> site;
    private final Supplier<String> templateSite;
    private final Supplier<Map<String, String>> columns;
    private final @Nullable WebPage page;
    private final @Nullable ExportedText export;

    private ArticleContext(
            Article article,
            Supplier<String> title,
            Supplier<String> site,
            Supplier<String> templateSite,
            Supplier<Map<String, String>> columns,
            @Nullable WebPage page,
            @Nullable ExportedText export) {
        this.article = Objects.requireNonNull(article, "article");
        this.title = title;
        this.site = site;
        this.templateSite = templateSite;
        this.columns = columns;
        this.page = page;
        this.export = export;
    }

    /** Returns the context of an article of which only the text is known. */
    public static ArticleContext of(Article article) {
        return new ArticleContext(article, UNKNOWN, UNKNOWN, UNKNOWN, Map::of, null, null);
    }

    /** Returns the context of any input. */
    public static ArticleContext of(ArticleInput input) {
        if (input instanceof ArticleContext context) {
            return context;
        }
        ArticleContext text = of(input.article());
        return input instanceof WebPage own
                ? text.withPage(own)
                : text.withTitle(input::title).withSite(input::site).withColumns(input::columns);
    }

    @Override
    public Article article() {
        return article;
    }

    @Override
    public String title() {
        return title.get();
    }

    @Override
    public String site() {
        return site.get();
    }

    @Override
    public Map<String, String> columns() {
        return columns.get();
    }

    public ArticleContext withColumns(Supplier<Map<String, String>> other) {
        return new ArticleContext(article, title, site, templateSite, other, page, export);
    }

    public ArticleContext withTitle(Supplier<String> other) {
        return new ArticleContext(article, other, site, templateSite, columns, page, export);
    }

    /** Sets the site's name or the article's URL. An {@link ArticleSite} gives templates both of its names. */
    public ArticleContext withSite(Supplier<String> other) {
        return new ArticleContext(article, title, other, other, columns, page, export);
    }

    /** Sets the site for templates alone. The line memory of an old model goes by {@link #site()}. */
    public ArticleContext withTemplateSite(Supplier<String> other) {
        return new ArticleContext(article, title, site, other, columns, page, export);
    }

    /**
     * Adds a web page, whose declared title and URL stand in for a missing title and site. Its markup applies only if the
     * article is {@link WebPage#article()}.
     */
    public ArticleContext withPage(WebPage other) {
        return new ArticleContext(article, title, site, templateSite, columns, other, export);
    }

    /**
     * Marks the body of an article in a database's text export. The model reads only the body. The rest, such as the header
     * and the index fields, is dropped unless a phrase keeps it. A model without a label to drop reads the whole article.
     *
     * @param body the paragraphs of the body, in order; a range may start after a label, such as {@code Full text:}
     * @throws IllegalArgumentException if a range is out of order, or does not end with the paragraph of its index
     */
    public ArticleContext withExportedBody(List<Paragraph> body) {
        return with(new ExportedText(article, body, Subheadings.NONE, ExportedHeader.NONE));
    }

    /**
     * Marks the body as {@link #withExportedBody} does, and protects the lines that may belong to the headline. Where the
     * model would drop one, it is marked for review. The topic filter, templates and phrase rules still apply to it.
     *
     * @param exported the article, with each such line in an {@code h2} element, and with its {@link ExportedHeader}. If it
     *     has other paragraphs than {@link #article()}, only the header applies.
     * @param body the paragraphs of its body, in order
     */
    public ArticleContext withExportedPage(WebPage exported, List<Paragraph> body) {
        return with(new ExportedText(exported.article(), body, Subheadings.of(exported), ExportedHeader.of(exported)));
    }

    private ArticleContext with(ExportedText other) {
        return new ArticleContext(article, title, site, templateSite, columns, page, other);
    }

    /** Returns the names under which the article finds its templates. */
    public ArticleSite templateSite() {
        ArticleSite named = ArticleSite.of(templateSite);
        return page == null ? named : named.orPage(page.metadata().url());
    }

    Optional<WebPage> page() {
        return Optional.ofNullable(page);
    }

    Optional<ExportedText> export() {
        return Optional.ofNullable(export);
    }
}
