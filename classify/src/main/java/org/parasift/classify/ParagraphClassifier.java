package org.parasift.classify;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.features.LineMemory;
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
 */
public final class ParagraphClassifier {
    private static @Nullable ParagraphClassifier builtIn;

    private final Model model;
    private final ThreadLocal<Session> sessions;
    private final ArticleSettings settings;
    private final Markup markup;

    /** The predictions for {@code markup.page}, computed on first use. */
    private volatile @Nullable PagePredictions predictions;

    /** Configures web pages. The model is null for text only, and a supplier so that plain text never loads it. */
    private record Markup(
            @Nullable Supplier<MarkupModel> model,
            boolean bodyOnly,
            @Nullable WebPage page) {
        static final Markup NONE = new Markup(null, false, null);
    }

    private ParagraphClassifier(Model model, ThreadLocal<Session> sessions, ArticleSettings settings, Markup markup) {
        this.model = model;
        this.sessions = sessions;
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
            builtIn = of(BuiltIn.<Model>read("news.psm", ModelFile::read)).withMarkup(MarkupModel::builtIn);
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
        return of(ModelFile.read(file));
    }

    /**
     * Creates a classifier for a model. It classifies web pages by their text, unless the model {@linkplain Model#usesMarkup uses
     * markup}.
     *
     * @param model the model
     * @return the classifier
     */
    public static ParagraphClassifier of(Model model) {
        Pipeline pipeline = model.pipeline();
        return new ParagraphClassifier(
                model,
                ThreadLocal.withInitial(() -> new Session(pipeline)),
                ArticleSettings.DEFAULT,
                model.usesMarkup() ? new Markup(MarkupModel::builtIn, false, null) : Markup.NONE);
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
     *
     * @param page the page
     * @return a classifier for that page; this classifier if it has no markup model
     */
    public ParagraphClassifier forPage(WebPage page) {
        String title = settings.title().isEmpty() ? page.metadata().title() : settings.title();
        return markup.model == null
                ? this
                : with(settings.withTitle(title)).with(new Markup(markup.model, markup.bodyOnly, page));
    }

    /**
     * Selects the site for models that store recurring lines per site.
     *
     * @param name supplies the site name, or an empty string if it is unknown; called only if the model needs it
     * @return a classifier for articles from that site
     */
    public ParagraphClassifier forSite(Supplier<String> name) {
        return model.pipeline().usesSite
                ? with(new ArticleSettings(LineMemory.siteKey(name.get()), settings.title(), settings.anyTopic()))
                : this;
    }

    /**
     * Supplies an article's title as evidence of its topic. This is cheap enough to call for each article.
     *
     * @param articleTitle supplies the title, or an empty string; called only if the model has a topic model
     * @return a classifier for the article with that title
     */
    public ParagraphClassifier withTitle(Supplier<String> articleTitle) {
        return model.pipeline().topic == null ? this : with(settings.withTitle(articleTitle.get()));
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
        return with(new ArticleSettings(settings.site(), settings.title(), true));
    }

    /** Returns a classifier with the same settings and another model. */
    ParagraphClassifier with(Model other) {
        return of(other).with(settings).with(markup);
    }

    String title() {
        return settings.title();
    }

    private ParagraphClassifier with(ArticleSettings other) {
        return new ParagraphClassifier(model, sessions, other, markup);
    }

    private ParagraphClassifier with(Markup other) {
        return new ParagraphClassifier(model, sessions, settings, other);
    }

    /**
     * Estimates whether an article is about the model's topic, even if the topic filter is disabled.
     *
     * @param article the article
     * @return the status and probability, or empty if the model has no {@linkplain Model#topicModel() topic model}
     */
    public Optional<Topic> topic(Article article) {
        return model.pipeline().topic == null
                ? Optional.empty()
                : predictions(article).topic();
    }

    /**
     * Lists the words behind an article's {@link #topic}, with names such as {@code word:sanctions}. Their contributions,
     * with that of {@code bias}, add up to the log-odds of the topic.
     *
     * @param article the article
     * @return the contributions by descending magnitude, positive in favour of the topic; empty if the topic is not checked
     */
    public List<Reason> explainTopic(Article article) {
        return model.pipeline().topic == null ? List.of() : predictions(article).topicWords();
    }

    /**
     * Classifies every paragraph of an article.
     *
     * @param article the article
     * @return one prediction per paragraph, in order
     */
    public List<Verdict> classify(Article article) {
        if (!settings.anyTopic()) {
            sessions.get().with(settings); // discards the cached article, so that benchmarks measure every call
        }
        Predictions predicted = predictions(article);
        List<Verdict> verdicts = new ArrayList<>(article.paragraphs().size());
        for (Paragraph paragraph : article.paragraphs()) {
            verdicts.add(predicted.verdict(paragraph));
        }
        return verdicts;
    }

    /**
     * Classifies a single text. A blank text, or one with only unknown words, gets the model's prior and is never dropped.
     *
     * @param text the text, treated as one paragraph
     * @return the prediction
     */
    public Verdict classifyText(String text) {
        Session session = sessions.get().with(settings);
        // These models have learned that a headline on its own is a story, but only their second stage knows it.
        Article line = model.pipeline().generation == Generation.NEWS_4 ? ParagraphSplitter.split("", text) : null;
        if (line != null && line.paragraphs().size() == 1) {
            session.open(line);
        } else {
            session.open(text);
        }
        return session.decide(0, Double.NaN).toVerdict(new Paragraph(0, 0, 0, text.length()));
    }

    /**
     * Explains the prediction for one paragraph.
     *
     * @param article the article
     * @param paragraph the zero-based paragraph index
     * @return the prediction and the contributions to its score
     */
    public Explanation explain(Article article, int paragraph) {
        return predictions(article).explanation(article.paragraphs().get(paragraph));
    }

    /**
     * Explains the predictions for all paragraphs, analysing the article once.
     *
     * @param article the article
     * @return one explanation per paragraph, in order
     */
    public List<Explanation> explain(Article article) {
        return article.paragraphs().stream()
                .map(predictions(article)::explanation)
                .toList();
    }

    /** {@return a new session, which classifies text on one thread without allocating} */
    public Session session() {
        return new Session(model.pipeline()).with(settings);
    }

    /** Describes why a paragraph is dropped. */
    String removalReason(Article article, Verdict verdict) {
        return switch (verdict.basis()) {
            case SUBJECT -> RemovalReasons.OFF_TOPIC;
            case ERROR_PAGE -> "error or bot-check page";
            default -> predictions(article).removalReason(verdict);
        };
    }

    /** Returns the markup model's predictions if the article is the text of the configured page, or else the text model's. */
    private Predictions predictions(Article article) {
        TextPredictions text = new TextPredictions(model.pipeline(), sessions, settings, article);
        if (markup.model == null || markup.page == null || !Objects.equals(markup.page.article(), article)) {
            return text;
        }
        PagePredictions known = predictions;
        if (known == null) {
            known = new PagePredictions(text, markup.model.get(), markup.page, markup.bodyOnly);
            predictions = known;
        }
        return known;
    }
}
