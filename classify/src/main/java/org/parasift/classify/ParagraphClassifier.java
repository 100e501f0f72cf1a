package org.parasift.classify;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleAnalysis.Results;
import org.parasift.classify.internal.format.BuiltIn;
import org.parasift.classify.internal.model.MarkupModel;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelOptions;
import org.parasift.classify.internal.model.file.ModelSections;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.markup.BlockScores;
import org.parasift.classify.internal.parts.unrelated.SingleTextRow;
import org.parasift.classify.internal.parts.unrelated.TunableParagraph;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.RemovalReasons;
import org.parasift.classify.internal.pipeline.ScoredPage;
import org.parasift.classify.internal.pipeline.pass.SingleTextPass;
import org.parasift.classify.internal.pipeline.score.MarkupScorer;
import org.parasift.classify.internal.pipeline.unit.ArticleSettings;
import org.parasift.classify.internal.pipeline.unit.ArticleTopic;
import org.parasift.classify.internal.pipeline.unit.ScoredSegment;
import org.parasift.classify.internal.pipeline.unit.Unit;
import org.parasift.classify.internal.pipeline.unit.UnitTable;
import org.parasift.classify.internal.text.html.HtmlStrings;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/**
 * Classifies the paragraphs of articles and web pages, or single texts. Immutable and thread-safe.
 *
 * <pre>{@code
 * ParagraphClassifier classifier = ParagraphClassifier.builtIn();
 * for (Verdict verdict : classifier.classify(ParagraphSplitter.split("a1", text))) {
 *     System.out.println(verdict.decision() + " " + verdict.probability("spam"));
 * }
 * }</pre>
 *
 * <p>You get a {@link Verdict} for each paragraph, with its label, its probabilities and the {@link Decision} to keep, review or drop
 * it. Act on the decision, which takes the model's thresholds into account. Nothing is removed; use {@link ArticleCleaner} for that.
 *
 * <p>Pass whole articles to {@link #classify}, because the built-in model scores a paragraph in its context. {@link #classifyText}
 * is for texts that stand alone. The built-in model drops articles that are not about geopolitics, unless you call {@link #anyTopic()}.
 *
 * <p>Load a classifier once and share it; it needs no closing. Configuration methods return a new classifier, so use their result.
 */
public final class ParagraphClassifier {
    private static @Nullable ParagraphClassifier builtIn;

    private final ModelImpl model;
    private final Analyzers analyzers;
    private final ArticleSettings settings;
    private final Markup markup;

    /** Supplies the site, which a model that is set later may need. */
    private final Supplier<String> site;

    /** The exported article that was configured, if any. */
    private final @Nullable ExportedText export;

    /** The markup model's scores for {@code markup.page}, computed on first use. */
    private volatile @Nullable ScoredPage scoredPage;

    /** Configures web pages. The model is null for text only, and a supplier so that plain text never loads it. */
    private record Markup(
            @Nullable Supplier<MarkupModel> model,
            boolean bodyOnly,
            @Nullable WebPage page) {
        static final Markup NONE = new Markup(null, false, null);
    }

    private ParagraphClassifier(
            ModelImpl model,
            Analyzers analyzers,
            ArticleSettings settings,
            Markup markup,
            Supplier<String> site,
            @Nullable ExportedText export) {
        this.export = export;
        this.site = site;
        this.model = model;
        this.analyzers = analyzers;
        this.settings = settings;
        this.markup = markup;
    }

    /**
     * Returns the classifier with the built-in models, which are read on first use. Its labels are {@code on-topic} and
     * {@code spam}. Plain text must have one paragraph per line. Articles that are not about geopolitics are spam as a
     * whole; see {@link #anyTopic()}. The {@linkplain Model#manifest() manifest} lists the training data and metrics.
     *
     * @return the shared classifier
     * @throws ModelFormatException if the jar was built without a model
     */
    public static synchronized ParagraphClassifier builtIn() {
        if (builtIn == null) {
            builtIn = of(ModelSections.readTrusted(BuiltIn.newsModel())).withMarkup(MarkupModel::builtIn);
        }
        return builtIn;
    }

    /**
     * Loads a classifier from a model file; see {@link #of}.
     *
     * @param file the {@code .psm} file
     * @return the classifier
     * @throws IOException if the file cannot be read
     * @throws ModelFormatException if the file is not a model that this version can use
     */
    public static ParagraphClassifier load(Path file) throws IOException {
        return load(file, List.of());
    }

    /**
     * Loads a model from {@code train --encoder} whose sentence encoder is in another place than {@link #load(Path)} searches.
     *
     * @param file the {@code .psm} file
     * @param encoder the folder of the encoder; ignored if the model uses none
     * @return the classifier
     * @throws IOException if the file cannot be read
     * @throws ModelFormatException if the model cannot be used, or the folder does not hold the encoder that it was trained with
     */
    public static ParagraphClassifier load(Path file, Path encoder) throws IOException {
        return load(file, List.of(encoder));
    }

    private static ParagraphClassifier load(Path file, List<Path> encoders) throws IOException {
        Model model = ModelFile.read(file);
        ModelFile.openEncoder(model.recipe(), file, encoders);
        return of(model);
    }

    /**
     * Creates a classifier for a model. It classifies web pages by their text, unless the model {@linkplain Model#withBuiltInMarkup uses
     * markup}.
     *
     * @param model the model
     * @return the classifier
     */
    public static ParagraphClassifier of(Model model) {
        return of(model, new Analyzers(ModelImpl.of(model).pipeline()::analyzer));
    }

    static ParagraphClassifier of(Model model, Analyzers analyzers) {
        ModelOptions options = ModelImpl.of(model).options();
        Markup markup =
                options.usesMarkup() ? new Markup(() -> MarkupModel.builtInFor(options), false, null) : Markup.NONE;
        return new ParagraphClassifier(ModelImpl.of(model), analyzers, ArticleSettings.DEFAULT, markup, () -> "", null);
    }

    /** {@return the text model, which also supplies the thresholds and the topic filter for web pages} */
    public Model model() {
        return model;
    }

    /**
     * Sets the model for web pages.
     *
     * @param markupModel supplies the model, such as {@code MarkupModel::builtIn}; called for each page
     * @return a classifier that uses the markup of pages
     */
    public ParagraphClassifier withMarkup(Supplier<MarkupModel> markupModel) {
        return with(new Markup(markupModel, markup.bodyOnly, markup.page));
    }

    /** {@return a classifier that ignores markup and classifies web pages by their text} */
    public ParagraphClassifier textOnly() {
        return with(Markup.NONE);
    }

    /** {@return a classifier whose markup model also drops the headline, standfirst and captions of web pages} */
    public ParagraphClassifier bodyOnly() {
        return with(new Markup(markup.model, true, markup.page));
    }

    /**
     * Supplies the markup and declared title of a page. They apply when you classify or explain {@link WebPage#article()}.
     * Site templates use the URL that the page declares, unless you {@linkplain #forSite select a site}.
     *
     * @param page the page
     * @return a classifier for that page; this classifier if it has neither a markup model nor templates
     */
    public ParagraphClassifier forPage(WebPage page) {
        String title = settings.title().isEmpty() ? page.metadata().title() : settings.title();
        ParagraphClassifier own = model.templates().isEmpty()
                ? this
                : forSite(ArticleSite.of(site).orPage(page.metadata().url()));
        return markup.model == null
                ? own
                : own.with(own.settings.withTitle(title)).with(new Markup(markup.model, markup.bodyOnly, page));
    }

    /**
     * Marks the body of an article in a database's text export. The model reads only the body. The rest of the article, such
     * as its header and index fields, is dropped unless a cleaner {@linkplain ArticleCleaner#keep keeps} a phrase in it.
     * A model without a label to drop reads the whole article.
     *
     * @param article the article
     * @param body the paragraphs of its body, in order; a range may start after a label, such as {@code Full text:}
     * @return a classifier for that article
     * @throws IllegalArgumentException if a range is out of order, or does not end with the paragraph of its index
     */
    public ParagraphClassifier forExport(Article article, List<Paragraph> body) {
        return withExport(new ExportedText(article, body, Subheadings.NONE, ExportedHeader.NONE));
    }

    /**
     * Marks the body of an exported article as {@link #forExport} does, and protects the lines that may belong to its
     * headline. Where the model would drop one, it is marked for review. The topic filter, templates and phrase rules still
     * apply to it.
     *
     * @param page the article, with each such line in an {@code h2} element. Its titles are the lines of the headline, for
     *     {@link CleanedArticle#exportedTitle}. Its description has the fields that the text lacks, for {@link
     *     ArticleCleaner#keepArticlesWith}. A page from {@code parasift-io} may also have lines for {@link
     *     CleanedArticle#textWithKeptFields}. Its other markup is ignored.
     * @param body the paragraphs of its body, in order
     * @return a classifier for that article
     * @throws IllegalArgumentException if a range is out of order, or does not end with the paragraph of its index
     */
    public ParagraphClassifier forExportedPage(WebPage page, List<Paragraph> body) {
        return withExport(new ExportedText(page.article(), body, Subheadings.of(page), ExportedHeader.of(page)));
    }

    /**
     * Selects the site whose {@linkplain #withTemplates templates} apply. This is cheap enough to call for each article.
     *
     * @param name supplies the site's name or the article's URL, or an empty string if it is unknown; called only if the model needs it
     * @return a classifier for articles from that site
     */
    public ParagraphClassifier forSite(Supplier<String> name) {
        ArticleSettings own = settings;
        if (model.pipeline().usesSite()) {
            ArticleSite names = ArticleSite.of(name);
            own = model.templates().isEmpty() ? own.withSite(names.get()) : own.withTemplateSite(names);
        }
        return new ParagraphClassifier(model, analyzers, own, markup, name, export);
    }

    /**
     * Replaces the model's site templates. Select each article's site with {@link #forSite}.
     *
     * @param templates the templates, for example from {@link TemplateLearner}
     * @return a classifier that applies them
     * @throws IllegalArgumentException unless the model has two labels, one of which it drops
     */
    public ParagraphClassifier withTemplates(SiteTemplates templates) {
        return with(model.withTemplates(templates));
    }

    /**
     * Moves the threshold at which a paragraph is dropped; see {@link Model#withDropThreshold}.
     *
     * @param probability the spam probability at or above which a paragraph is dropped
     * @return a classifier with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or the model has no label to drop
     */
    public ParagraphClassifier dropThreshold(double probability) {
        return with(model.withDropThreshold(probability));
    }

    /**
     * Supplies an article's title as evidence of its topic. This is cheap enough to call for each article.
     *
     * @param articleTitle supplies the title, or an empty string; called only if the model has a topic model
     * @return a classifier for the article with that title
     */
    public ParagraphClassifier withTitle(Supplier<String> articleTitle) {
        return model.topicModel().isEmpty() ? this : with(settings.withTitle(articleTitle.get()));
    }

    /**
     * Supplies an article's title as evidence of its topic.
     *
     * @param articleTitle the title, or an empty string
     * @return a classifier for the article with that title
     */
    public ParagraphClassifier withTitle(String articleTitle) {
        return withTitle(() -> articleTitle);
    }

    /**
     * Bypasses the topic filter, so that each paragraph gets its own boilerplate result. {@link #topic} still reports the
     * topic. This is cheap enough to call for each article, and reuses the scores of the text that this thread classified last.
     *
     * @return a classifier that predicts as {@link Model#anySubject()} does; its {@link #model()} is unchanged
     */
    public ParagraphClassifier anyTopic() {
        return with(settings.withAnyTopic(true));
    }

    /** Returns a classifier with the same settings and another model. */
    ParagraphClassifier with(Model other) {
        return of(other).with(settings).with(markup).withExport(export).forSite(site);
    }

    ArticleSettings settings() {
        return settings;
    }

    private ParagraphClassifier with(ArticleSettings other) {
        return new ParagraphClassifier(model, analyzers, other, markup, site, export);
    }

    private ParagraphClassifier with(Markup other) {
        return new ParagraphClassifier(model, analyzers, settings, other, site, export);
    }

    private ParagraphClassifier withExport(@Nullable ExportedText other) {
        return new ParagraphClassifier(model, analyzers, settings, markup, site, other);
    }

    /** Returns the body and fields of an article, if it is the configured export. */
    Optional<ExportedText> export(Article article) {
        return export != null && export.appliesTo(article, model) ? Optional.of(export) : Optional.empty();
    }

    /** Returns the header of an exported article, however its text is divided into paragraphs. */
    ExportedHeader exportedHeader(Article article) {
        return export != null && export.body().id().equals(article.id()) ? export.header() : ExportedHeader.NONE;
    }

    /** Returns the part of an article that the model reads. */
    Article body(Article article) {
        return export(article).map(ExportedText::body).orElse(article);
    }

    /**
     * Estimates whether an article is about the model's topic, even if the topic filter is disabled.
     *
     * @param article the article
     * @return the status and probability, or empty if the model has no topic model
     */
    public Optional<Topic> topic(Article article) {
        return model.topicModel()
                .map(present -> analyzers.use(
                        analyzer -> articleTopic(analyzer, article).result()));
    }

    /**
     * Lists the words behind an article's {@link #topic}, with names such as {@code word:sanctions}. Their contributions,
     * with that of {@code bias}, add up to the log-odds of the topic.
     *
     * @param article the article
     * @return the contributions by descending magnitude, positive in favour of the topic; empty if the topic is not checked
     */
    public List<Reason> explainTopic(Article article) {
        return model.topicModel().isEmpty()
                ? List.of()
                : analyzers.use(analyzer -> articleTopic(analyzer, article).words());
    }

    /**
     * Returns the language of an article, or of the story of a web page. This reuses the analysis of the article that this
     * thread classified last.
     *
     * @param article the article
     * @return a code as for {@link #identifyLanguage}
     */
    public String language(Article article) {
        return model.pipeline().languageDetector().isEmpty()
                ? LanguageDetector.UNKNOWN
                : analyzers.use(analyzer -> table(analyzer, body(article)).language());
    }

    /**
     * Identifies the language of a text without classifying it.
     *
     * @param text the text
     * @return an ISO 639-1 code, an ISO 639-3 code for a language without one, or {@code und} if the language is unknown
     *     or this is not a news model
     */
    public String identifyLanguage(String text) {
        return model.pipeline()
                .languageDetector()
                .map(detector -> detector.identify(text))
                .orElse(LanguageDetector.UNKNOWN);
    }

    /**
     * Classifies every paragraph of an article.
     *
     * @param article the article
     * @return one prediction per paragraph, in order
     */
    public List<Verdict> classify(Article article) {
        Article body = body(article);
        List<Verdict> ofBody = analyzers.use(analyzer -> {
            UnitTable table = newTable(analyzer, body);
            List<Verdict> verdicts = new ArrayList<>(body.paragraphs().size());
            for (Paragraph paragraph : body.paragraphs()) {
                verdicts.add(verdict(table.ofLine(paragraph.index()), paragraph));
            }
            return verdicts;
        });
        return export(article).map(text -> text.verdicts(ofBody, model, false)).orElse(ofBody);
    }

    /**
     * Classifies the segments of an article. A segment is a paragraph, or a part of one if the paragraph lacks line breaks or
     * has boilerplate attached. Only paragraphs that {@link #classify} does not drop are divided, and at least one of their
     * segments is kept. The blocks of a web page are not divided, and nothing is unless the model has a {@code SegmentModel}.
     *
     * @param article the article
     * @return at least one prediction per paragraph, in text order; each {@link Verdict#paragraph()} has the offsets of the
     *     segment, and the index of the paragraph that contains it
     */
    public List<Verdict> classifySegments(Article article) {
        List<Verdict> ofBody = analyzers.use(analyzer -> segments(analyzer, body(article)).stream()
                .map(segment -> verdict(segment.unit(), segment.range()))
                .toList());
        return export(article).map(text -> text.verdicts(ofBody, model, true)).orElse(ofBody);
    }

    /**
     * Explains the predictions of {@link #classifySegments}.
     *
     * @param article the article
     * @return one explanation per segment, in text order
     */
    public List<Explanation> explainSegments(Article article) {
        List<Explanation> ofBody = analyzers.use(analyzer -> segments(analyzer, body(article)).stream()
                .map(segment -> explanation(segment.unit(), segment.range()))
                .toList());
        return export(article)
                .map(text -> text.explanations(ofBody, model, true))
                .orElse(ofBody);
    }

    /**
     * Puts back the line breaks of a flattened article, without classifying it. Literal breaks such as {@code NEWLINE_CHAR}
     * become real ones, and a very long line is split at likely paragraph ends, which include most sentence ends.
     *
     * @param article the article
     * @return a new article, or the same one if it has no such lines or the model has no {@code SegmentModel}
     */
    public Article restoreLineBreaks(Article article) {
        return analyzers.use(analyzer -> analyzer.restoreLineBreaks(article));
    }

    private List<ScoredSegment> segments(Analyzer analyzer, Article article) {
        return analyzer.segments(table(analyzer, article));
    }

    /**
     * Classifies a single text. HTML is converted to its visible text, as in training. A blank text gets an empty label and
     * probabilities of 0. With a linear model, a text with only unknown words gets the model's prior. Neither is dropped.
     *
     * @param text the text, treated as one paragraph
     * @return the prediction
     * @throws IllegalArgumentException if the text is HTML and {@code parasift-io} is absent
     */
    public Verdict classifyText(String text) {
        return classifyPlainText(HtmlStrings.text(text));
    }

    /**
     * Classifies the whole text of an article as {@link #classifyText(String)} does. Any tags in it are ordinary text.
     *
     * @param article the article, treated as one paragraph
     * @return the prediction
     */
    public Verdict classifyText(Article article) {
        return classifyPlainText(article.text());
    }

    Verdict classifyPlainText(String text) {
        if (ParagraphSplitter.trim(text).isEmpty()) {
            Probabilities none =
                    new Probabilities(model.labels(), new double[model.labels().size()]);
            return new Verdict(new Paragraph(0, 0, 0, text.length()), "", 0, Decision.KEEP, none);
        }
        return analyzers.use(analyzer -> {
            UnitTable table = analyzeText(analyzer, text);
            // A line of nothing but Markdown syntax has no unit.
            boolean byLine = table.size() == 0 || model.singleTexts().isPresent();
            return verdict(byLine ? table.ofLine(0) : table.get(0), new Paragraph(0, 0, 0, text.length()));
        });
    }

    private UnitTable analyzeText(Analyzer analyzer, String text) {
        if (model.singleTexts().isPresent()) {
            return analyzer.analyze(Article.of("", List.of(text)), settings); // as training reads it
        }
        if (model.pipeline().readsOneLineAsArticle()) {
            Article line = ParagraphSplitter.split("", text);
            if (line.paragraphs().size() == 1) {
                return analyzer.analyze(line, settings);
            }
        }
        return analyzer.analyze(text, settings);
    }

    /**
     * Explains the prediction for one paragraph.
     *
     * @param article the article
     * @param paragraph the zero-based paragraph index
     * @return the prediction and the contributions to its score
     */
    public Explanation explain(Article article, int paragraph) {
        if (export(article).isPresent()) {
            return explain(article).get(paragraph);
        }
        return analyzers.use(analyzer ->
                explanation(table(analyzer, article), article.paragraphs().get(paragraph)));
    }

    /**
     * Explains the predictions for all paragraphs, analysing the article once.
     *
     * @param article the article
     * @return one explanation per paragraph, in order
     */
    public List<Explanation> explain(Article article) {
        Article body = body(article);
        List<Explanation> ofBody = analyzers.use(analyzer -> {
            UnitTable table = table(analyzer, body);
            return body.paragraphs().stream()
                    .map(paragraph -> explanation(table, paragraph))
                    .toList();
        });
        return export(article)
                .map(text -> text.explanations(ofBody, model, false))
                .orElse(ofBody);
    }

    /** {@return a new session, which classifies text on one thread without allocating} */
    public Session session() {
        return new Session(model, settings);
    }

    /** Computes all results for an article in one request. If {@code wholeLines} is true, each paragraph is one segment. */
    ArticleAnalysis analyze(Article article, boolean wholeLines) {
        return analyzers.use(analyzer -> {
            UnitTable table = newTable(analyzer, article);
            Results paragraphs = Results.of(ScoredSegment.wholeLines(article, table), model.labelNames());
            Results segments = paragraphs;
            Set<Integer> continuations = Set.of();
            if (!wholeLines && model.segmentModel().isPresent()) {
                List<ScoredSegment> found = analyzer.segments(table);
                segments = Results.of(found, model.labelNames());
                continuations = ArticleAnalysis.continuations(found);
            }
            Optional<Topic> topic =
                    model.topicFilter().map(present -> analyzer.topic(table).result());
            return new ArticleAnalysis(paragraphs, segments, continuations, topic, table.language());
        });
    }

    /**
     * A dropped paragraph or segment.
     *
     * @param segment its index in {@link #classifySegments}; empty for a whole paragraph
     */
    record Dropped(Verdict verdict, OptionalInt segment) {}

    /** Describes in one request why paragraphs and segments are dropped. The article is analyzed only if that is needed. */
    List<String> removalReasons(Article article, List<Dropped> dropped) {
        if (dropped.isEmpty()) {
            return List.of();
        }
        return analyzers.use(analyzer -> dropped.stream()
                .map(one ->
                        RemovalReasons.of(one.verdict.basis()).orElseGet(() -> reasonInScores(analyzer, article, one)))
                .toList());
    }

    private String reasonInScores(Analyzer analyzer, Article article, Dropped dropped) {
        int line = dropped.verdict.paragraph().index();
        int bodyLine = export(article).map(text -> text.bodyLine(line)).orElse(line);
        Unit unit = dropped.segment.isPresent()
                ? segments(analyzer, body(article))
                        .get(dropped.segment.getAsInt())
                        .unit()
                : table(analyzer, body(article)).ofLine(bodyLine);
        List<String> dropLabels =
                model.dropLabels().stream().map(model.labelNames()::standard).toList();
        return RemovalReasons.of(
                dropped.verdict,
                unit.prediction,
                dropLabels,
                () -> analyzer.isAdvertisement(article.text(dropped.verdict.paragraph())));
    }

    /** Returns what fine-tuning can change in the pass for unrelated paragraphs. */
    List<TunableParagraph> tunable(Article article) {
        return analyzers.use(analyzer -> analyzer.tunable(table(analyzer, article)));
    }

    /** Returns the inputs of the model for single texts, unless it does not score this article. */
    Optional<SingleTextRow> singleTextRow(Article article) {
        return analyzers.use(analyzer -> SingleTextPass.row(table(analyzer, article)));
    }

    /** Analyzes an article even if it is cached, so that benchmarks measure every call. Only {@link #anyTopic()} reuses scores. */
    private UnitTable newTable(Analyzer analyzer, Article article) {
        if (!settings.anyTopic()) {
            analyzer.discard();
        }
        return table(analyzer, article);
    }

    /** Analyzes an article by its markup if it is the text of the configured page, or else by its text. */
    private UnitTable table(Analyzer analyzer, Article article) {
        if (markup.model == null
                || markup.page == null
                || !markup.page.article().equals(article)) {
            return analyzer.analyze(article, settings);
        }
        ScoredPage page = scoredPage;
        if (page == null) {
            BlockScores blocks = new BlockScores(markup.model.get().blocks(), markup.page.tree());
            page = new ScoredPage(
                    article, markup.page.metadata().language(), new MarkupScorer(blocks, markup.bodyOnly));
            scoredPage = page;
        }
        return analyzer.analyze(page, settings);
    }

    private ArticleTopic articleTopic(Analyzer analyzer, Article article) {
        return analyzer.topic(table(analyzer, body(article)));
    }

    private Explanation explanation(UnitTable table, Paragraph paragraph) {
        return explanation(table.ofLine(paragraph.index()), paragraph);
    }

    private Explanation explanation(Unit unit, Paragraph range) {
        Explanation own = unit.prediction.explain(verdict(unit, range));
        String label = model.labelNames().named(own.label());
        return label.equals(own.label())
                ? own
                : new Explanation(own.verdict(), label, own.output(), own.score(), own.reasons());
    }

    private Verdict verdict(Unit unit, Paragraph range) {
        return ArticleAnalysis.verdict(unit, range, model.labelNames());
    }
}
