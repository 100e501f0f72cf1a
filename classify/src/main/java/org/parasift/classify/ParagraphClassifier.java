package org.parasift.classify;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.features.LineMemory;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokens;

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
    /** The lowest spam probability at which a news model drops a text that has only one line. */
    private static final double SINGLE_LINE = 0.9;

    private static @Nullable ParagraphClassifier builtIn;

    private final Model model;
    private final Pipeline pipeline;
    private final int dropLabel;
    /** Null unless the model is a news model. */
    private final @Nullable LanguageCheck language;

    private final ThreadLocal<Session> sessions;
    private final long site;
    private final String title;
    private final Markup markup;

    /** The predictions for {@code markup.page}, computed on first use. */
    private volatile @Nullable PagePredictions predictions;

    /**
     * How web pages are classified.
     *
     * @param model null for text-only classification; a supplier, so that plain text never loads the built-in model
     * @param page the page that this classifier was configured for, if any
     */
    private record Markup(
            @Nullable Supplier<MarkupModel> model,
            boolean bodyOnly,
            @Nullable WebPage page) {
        static final Markup NONE = new Markup(null, false, null);
    }

    private ParagraphClassifier(Model model) {
        this.sessions = ThreadLocal.withInitial(this::session);
        this.site = LineMemory.siteKey("");
        this.title = "";
        this.markup = Markup.NONE;
        this.model = model;
        this.pipeline = model.pipeline();
        this.dropLabel = model.labels().indexOf(model.policy().dropLabel());
        this.language = model.link() == Link.EITHER && model.trees().isPresent()
                ? new LanguageCheck(
                        pipeline.extractor().tokenizer(), model.knowledge().lexicon())
                : null;
    }

    /** Creates a cheap copy for another article. */
    private ParagraphClassifier(ParagraphClassifier other, long site, String title, Markup markup) {
        this.title = title;
        this.markup = markup;
        this.sessions = other.sessions;
        this.site = site;
        this.model = other.model;
        this.pipeline = other.pipeline;
        this.dropLabel = other.dropLabel;
        this.language = other.language;
    }

    /**
     * Returns the classifier with the built-in models, which are read on first use. Its labels are {@code on-topic} and
     * {@code spam}. Plain text must be English news with one paragraph per line; {@linkplain #forPage web pages} can be in any
     * language.
     *
     * <p>English articles that are not about geopolitics are spam as a whole; see {@link ArticleCleaner#anySubject()}. The
     * model's {@linkplain Model#manifest() manifest} lists its training data and metrics.
     *
     * @return the shared classifier
     * @throws ModelFormatException if the jar was built without a model
     */
    public static ParagraphClassifier builtIn() {
        synchronized (ParagraphClassifier.class) {
            ParagraphClassifier classifier = builtIn;
            if (classifier == null) {
                classifier = of(BuiltIn.model("news.psm")).withMarkup(MarkupModel::builtIn);
                builtIn = classifier;
            }
            return classifier;
        }
    }

    /**
     * Loads a classifier from a model file. It classifies web pages by their text.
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
     * Creates a classifier that uses only the given model. It classifies web pages by their text.
     *
     * @param model the model
     * @return the classifier
     */
    public static ParagraphClassifier of(Model model) {
        return new ParagraphClassifier(model);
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
        String known = title.isEmpty() ? page.metadata().title() : title;
        return markup.model == null
                ? this
                : new ParagraphClassifier(this, site, known, new Markup(markup.model, markup.bodyOnly, page));
    }

    /**
     * Selects the site for models that store recurring lines per site.
     *
     * @param name supplies the site name, or an empty string if it is unknown; called only if the model needs it
     * @return a classifier for articles from that site
     */
    public ParagraphClassifier forSite(Supplier<String> name) {
        return pipeline.recurring() == null
                ? this
                : new ParagraphClassifier(this, LineMemory.siteKey(name.get()), title, markup);
    }

    /**
     * Supplies an article's title as evidence of its topic. This is cheap enough to call for each article.
     *
     * @param articleTitle supplies the title, or an empty string; called only if the model has a topic model
     * @return a classifier for the article with that title
     */
    public ParagraphClassifier withTitle(Supplier<String> articleTitle) {
        return pipeline.topic() == null ? this : new ParagraphClassifier(this, site, articleTitle.get(), markup);
    }

    /** Returns a classifier with the same settings and another model. */
    ParagraphClassifier with(Model other) {
        return new ParagraphClassifier(of(other), site, title, markup);
    }

    private ParagraphClassifier with(Markup other) {
        return new ParagraphClassifier(this, site, title, other);
    }

    /**
     * Estimates whether an article is about geopolitics, even if the topic filter is disabled.
     *
     * @param article the article
     * @return the topic, or empty if the model has no {@linkplain Model#topicModel() topic model}
     */
    public Optional<Topic> topic(Article article) {
        if (model.topicModel().isEmpty()) {
            return Optional.empty();
        }
        PagePredictions page = page(article);
        return page == null ? reopen(article).topic() : page.topic();
    }

    /**
     * Classifies every paragraph of an article.
     *
     * @param article the article
     * @return one prediction per paragraph, in order
     */
    public List<Verdict> classify(Article article) {
        PagePredictions page = page(article);
        if (page != null) {
            return article.paragraphs().stream().map(page::verdict).collect(Collectors.toCollection(ArrayList::new));
        }
        Session session = open(article);
        List<Verdict> verdicts = new ArrayList<>(article.paragraphs().size());
        for (Paragraph paragraph : article.paragraphs()) {
            verdicts.add(verdict(session, paragraph));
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
        Session session = sessions.get();
        session.at(site);
        session.title(title);
        session.open(text);
        return verdict(session, new Paragraph(0, 0, 0, text.length()));
    }

    /**
     * Explains the prediction for one paragraph.
     *
     * @param article the article
     * @param paragraph the zero-based paragraph index
     * @return the prediction and the contributions to its score
     */
    public Explanation explain(Article article, int paragraph) {
        PagePredictions page = page(article);
        Paragraph chosen = article.paragraphs().get(paragraph);
        return page == null ? explanation(open(article), chosen) : page.explanation(chosen);
    }

    /**
     * Explains the predictions for all paragraphs, analysing the article once.
     *
     * @param article the article
     * @return one explanation per paragraph, in order
     */
    public List<Explanation> explain(Article article) {
        PagePredictions page = page(article);
        if (page != null) {
            return article.paragraphs().stream().map(page::explanation).toList();
        }
        Session session = open(article);
        return article.paragraphs().stream()
                .map(paragraph -> explanation(session, paragraph))
                .toList();
    }

    /** Explains the text model's prediction. Reuses this thread's analysis if it classified the article last. */
    private Explanation explainAgain(Article article, Paragraph paragraph) {
        return explanation(reopen(article), paragraph);
    }

    /** Describes why a paragraph is dropped. */
    String removalReason(Article article, Verdict verdict) {
        if (verdict.basis() == Basis.SUBJECT) {
            return RemovalReasons.OFF_TOPIC;
        }
        if (verdict.basis() == Basis.ERROR_PAGE) {
            return "error or bot-check page";
        }
        PagePredictions page = page(article);
        if (page != null) {
            return page.removalReason(verdict);
        }
        Explanation why = explainAgain(article, verdict.paragraph());
        return model.judgesSubject() && why.output() == Model.SUBJECT
                ? RemovalReasons.OFF_TOPIC
                : RemovalReasons.of(why, model.policy().dropLabel());
    }

    /** Returns the markup model's predictions if the article is the text of the configured page. */
    private @Nullable PagePredictions page(Article article) {
        if (markup.model == null || markup.page == null || !isSame(markup.page.article(), article)) {
            return null;
        }
        PagePredictions known = predictions;
        if (known == null) {
            known = new PagePredictions(new ByText(textOnly()), markup.model.get(), markup.page, markup.bodyOnly);
            predictions = known;
        }
        return known;
    }

    private record ByText(ParagraphClassifier classifier) implements PagePredictions.TextModel {
        @Override
        public Model model() {
            return classifier.model;
        }

        @Override
        public List<Verdict> classify(Article article) {
            return classifier.classify(article);
        }

        @Override
        public Explanation explain(Article article, Paragraph paragraph) {
            return classifier.explainAgain(article, paragraph);
        }

        @Override
        public String removalReason(Article article, Verdict verdict) {
            return classifier.removalReason(article, verdict);
        }

        @Override
        public PagePredictions.ArticleTopic topic(Article article, boolean foreign) {
            return classifier.articleTopic(article, foreign);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut: a record compares all its paragraphs
    private static boolean isSame(Article one, Article other) {
        return one == other || one.equals(other);
    }

    /** Applies the language check and the topic filter to an article without classifying its paragraphs. */
    private PagePredictions.ArticleTopic articleTopic(Article article, boolean foreign) {
        Session session = open(article);
        char[] chars = article.text().toCharArray();
        if (foreign
                || article.paragraphs().isEmpty()
                || (language != null && language.isUnknown(chars, 0, chars.length, new Tokens()))) {
            return new PagePredictions.ArticleTopic(false, Optional.of(Topic.NOT_CHECKED), false, List.of());
        }
        TopicFilter.State topic = session.judge().topic();
        List<Reason> reasons = List.of();
        if (model.judgesSubject()) {
            if (topic == null) {
                session.classify(0); // older models score the topic with their paragraph trees
            }
            reasons = session.judge().reasons(Model.SUBJECT);
        }
        return new PagePredictions.ArticleTopic(true, session.topic(), topic != null && topic.isUncertain(), reasons);
    }

    /** Opens an article unless this thread classified it last. */
    private Session reopen(Article article) {
        Session session = sessions.get();
        return session.holds(article, site, title) ? session : open(article);
    }

    private Session open(Article article) {
        Session session = sessions.get();
        session.at(site);
        session.title(title);
        session.open(article);
        return session;
    }

    private Explanation explanation(Session session, Paragraph paragraph) {
        Verdict verdict = verdict(session, paragraph);
        if (verdict.basis() == Basis.UNKNOWN_LANGUAGE) {
            return new Explanation(verdict, verdict.label(), 0, 0, List.of(new Reason("unknown language", 1, 0)));
        }
        ParagraphPredictor judge = session.judge();
        int outputs = judge.scores().length;
        boolean second = outputs == 1 || model.link() == Link.EITHER;
        int label = second ? 1 : model.labels().indexOf(verdict.label());
        int output = outputs == 1 ? 0 : second ? judge.greatestOutput() : label;
        List<Reason> reasons = judge.reasons(output);
        double score = judge.scores()[output];
        double ofNeighbours = score;
        for (Reason reason : reasons) {
            ofNeighbours -= reason.contribution();
        }
        if (ofNeighbours > 0 && model.smoothing().isPresent()) {
            reasons.add(new Reason("run", 1, ofNeighbours));
        }
        return new Explanation(verdict, model.labels().get(label), output, score, reasons);
    }

    /** {@return a new session, which classifies text on one thread without allocating} */
    public Session session() {
        LanguageCheck check = language;
        // Models without a second stage were trained without Markdown handling.
        boolean readsForms = model.secondTrees().isPresent();
        ParagraphPredictor predictor = new ParagraphPredictor(pipeline);
        Guards guards = check == null ? null : new Guards(check, new Sentences(predictor.forParts()), readsForms);
        Session session = new Session(predictor, guards);
        session.at(site);
        session.title(title);
        return session;
    }

    private Verdict verdict(Session session, Paragraph paragraph) {
        int label = session.classify(paragraph.index());
        Decision decision = dropLabel < 0 ? Decision.KEEP : model.policy().decide(session.probability(dropLabel));
        Basis basis = session.basis();
        TopicFilter.State topic = session.judge().topic();
        if (basis == Basis.UNKNOWN_LANGUAGE) {
            decision = Decision.REVIEW;
        } else if (decision == Decision.DROP && !session.judge().knowsFeatures()) {
            decision = Decision.REVIEW;
            basis = Basis.UNKNOWN_WORDS;
        } else if (decision == Decision.DROP && isForSubject(session.judge())) {
            basis = Basis.SUBJECT;
        } else if (decision == Decision.DROP && basis == Basis.PARAGRAPH && isDoubtfulSingleLine(session)) {
            decision = Decision.REVIEW;
        } else if (decision == Decision.KEEP && topic != null && topic.isUncertain()) {
            decision = Decision.REVIEW;
            basis = Basis.SUBJECT;
        }
        return new Verdict(
                paragraph,
                model.labels().get(label),
                session.probability(label),
                decision,
                new Probabilities(model.labels(), session.judge().probabilities()),
                basis);
    }

    /** Without an article around it, a headline looks like a teaser, and dropping it would lose the whole record. */
    private boolean isDoubtfulSingleLine(Session session) {
        return session.paragraphs() == 1
                && session.judge().trees().readsLayout()
                && session.probability(dropLabel) < SINGLE_LINE;
    }

    /** Returns whether a dropped paragraph would be kept without the topic filter. */
    private boolean isForSubject(ParagraphPredictor judge) {
        return dropLabel == 1
                && model.judgesSubject()
                && judge.greatestOutput() == Model.SUBJECT
                && model.policy().decide(judge.probabilityWithoutLast()) != Decision.DROP;
    }
}
