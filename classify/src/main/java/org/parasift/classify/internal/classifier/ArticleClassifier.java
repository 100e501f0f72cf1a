package org.parasift.classify.internal.classifier;

import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsEngine;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.features.internal.family.FeatureColumns;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.text.Article;

/**
 * A model with the options that apply to all articles, and the buffers of the calls to it. It knows nothing about any
 * one article. Immutable and thread-safe; a new model needs new buffers, so create one and share it.
 */
public final class ArticleClassifier {
    private final ModelImpl model;
    private final ScratchPool<Analyzer> analyzers;
    private final MarkupSetting markup;
    private final @Nullable FeatureColumns featureColumns;

    /** The settings of an article without a site or a title. */
    private final ArticleSettings defaults;

    private ArticleClassifier(
            ModelImpl model, ScratchPool<Analyzer> analyzers, MarkupSetting markup, ArticleSettings defaults) {
        this.model = model;
        this.analyzers = analyzers;
        this.markup = markup;
        this.defaults = defaults;
        this.featureColumns = model.engine().recipe().featureColumns().orElse(null);
    }

    /** Creates a classifier that reads the markup of pages only if the model asks for it. */
    public static ArticleClassifier of(Model model) {
        ModelImpl own = ModelImpl.of(model);
        return of(own, new ScratchPool<>(own.pipeline()::analyzer));
    }

    static ArticleClassifier of(ModelImpl model, ScratchPool<Analyzer> analyzers) {
        MarkupSetting markup = model.metadata().options().usesMarkup() ? MarkupSetting.BUILT_IN : MarkupSetting.IGNORED;
        return new ArticleClassifier(model, analyzers, markup, ArticleSettings.DEFAULT);
    }

    public ModelImpl model() {
        return model;
    }

    public MarkupSetting markup() {
        return markup;
    }

    /** Returns a copy with another model and the same options. */
    public ArticleClassifier with(ModelImpl other) {
        return new ArticleClassifier(other, new ScratchPool<>(other.pipeline()::analyzer), markup, defaults);
    }

    public ArticleClassifier with(MarkupSetting other) {
        return new ArticleClassifier(model, analyzers, other, defaults);
    }

    /** Returns a copy that bypasses the topic filter. It shares the buffers, and so can reuse the last scores. */
    public ArticleClassifier anyTopic() {
        return new ArticleClassifier(model, analyzers, markup, defaults.withAnyTopic(true));
    }

    /** Prepares an article of which only the text is known. */
    public ArticleScoring score(Article article) {
        return score(ArticleContext.of(article));
    }

    /** Prepares an article. The model runs when a result is requested. */
    public ArticleScoring score(ArticleInput input) {
        ArticleContext context = ArticleContext.of(input);
        return new ArticleScoring(model, analyzers, settings(context), markup, context);
    }

    private ArticleSettings settings(ArticleContext context) {
        ArticleSettings settings = withCells(context::columns);
        if (model.pipeline().usesSite()) {
            settings = model.templates().isEmpty()
                    ? settings.withSite(ArticleSite.parse(context.site()).get())
                    : settings.withTemplateSite(context.templateSite());
        }
        String title =
                model.engine() instanceof NewsEngine news && news.newsParts().topic() != null ? context.title() : "";
        if (title.isEmpty() && !markup.isIgnored()) {
            title = context.page().map(page -> page.metadata().title()).orElse("");
        }
        return settings.withTitle(model.engine().readable(title));
    }

    /** Adds the cells of the model's feature columns, or throws {@code MissingColumnException}. */
    private ArticleSettings withCells(Supplier<Map<String, String>> columns) {
        return featureColumns == null ? defaults : defaults.withCells(featureColumns.select(columns.get()));
    }

    /** Returns the scoring of single texts without a site, a title or columns. */
    public TextScoring texts() {
        return texts(Map.of());
    }

    /** Returns the scoring of a single text that has these columns. */
    public TextScoring texts(Map<String, String> columns) {
        return new TextScoring(model, analyzers, withCells(() -> columns));
    }

    /** Returns the code of a text's language, or {@code und} if it is unknown or this is not a news model. */
    public String identifyLanguage(String text) {
        return model.engine() instanceof NewsEngine news
                ? news.languageDetector().identify(news.readable(text))
                : LanguageDetector.UNKNOWN;
    }

    /**
     * Puts back the line breaks of a flattened article, without classifying it. Literal breaks such as {@code NEWLINE_CHAR}
     * become real ones, and a very long line is split at likely paragraph ends, which include most sentence ends.
     *
     * @return a new article, or the same one if it has no such lines or the model cannot divide lines
     */
    public Article restoreLineBreaks(Article article) {
        return analyzers.use(analyzer -> analyzer.restoreLineBreaks(article));
    }
}
