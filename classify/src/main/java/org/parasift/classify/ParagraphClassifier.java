package org.parasift.classify;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.features.LineMemory;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Classifies the paragraphs of articles, and plain texts. Immutable and thread-safe: one is enough for a whole server.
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
    private final Pipeline pipeline;
    private final int dropLabel;
    /** Of a news model. */
    private final @Nullable LanguageCheck language;

    private final ThreadLocal<Session> sessions;
    private final long site;
    private final String title;

    private ParagraphClassifier(Model model) {
        this.sessions = ThreadLocal.withInitial(this::session);
        this.site = LineMemory.siteKey("");
        this.title = "";
        this.model = model;
        this.pipeline = model.pipeline();
        this.dropLabel = model.labels().indexOf(model.policy().dropLabel());
        this.language = model.link() == Link.EITHER && model.trees().isPresent()
                ? new LanguageCheck(
                        pipeline.extractor().tokenizer(), model.knowledge().lexicon())
                : null;
    }

    /** Creates a cheap copy for another site or title. */
    private ParagraphClassifier(ParagraphClassifier other, long site, String title) {
        this.title = title;
        this.sessions = other.sessions;
        this.site = site;
        this.model = other.model;
        this.pipeline = other.pipeline;
        this.dropLabel = other.dropLabel;
        this.language = other.language;
    }

    /**
     * With the model that comes with this jar: for English news articles, one line a paragraph, its labels
     * {@code on-topic} (the story) and {@code spam} (the site around it, and parts of other stories). It is read at the
     * first call and shared by all.
     *
     * <p>Articles that are not about geopolitics are spam as a whole; for any subject take {@link Model#anySubject()} of its
     * {@linkplain #model() model}.
     *
     * <p>It was made from scraped news articles, pages and headlines of public collections whose licences permit it; the
     * model's {@linkplain Model#manifest() manifest} names the files with their hashes and what the model is worth on
     * articles and sites it has not seen. On sites that it has not seen it errs more often; on other languages, on other
     * sorts of text and on single lines without their article it has not been measured.
     *
     * @throws ModelFormatException if the jar was built without a model
     */
    public static ParagraphClassifier builtIn() {
        synchronized (ParagraphClassifier.class) {
            ParagraphClassifier classifier = builtIn;
            if (classifier == null) {
                classifier = of(BuiltIn.model("news.psm"));
                builtIn = classifier;
            }
            return classifier;
        }
    }

    /**
     * With the model of a file.
     *
     * @throws ModelFormatException if the file is not a model that this version can use
     */
    public static ParagraphClassifier load(Path file) throws IOException {
        return of(ModelFile.read(file));
    }

    /** With a model. */
    public static ParagraphClassifier of(Model model) {
        return new ParagraphClassifier(model);
    }

    /** The model. */
    public Model model() {
        return model;
    }

    /**
     * The same for articles of one site. A model that remembers what recurs on sites then judges by the lines of this site alone;
     * to others it makes no difference.
     *
     * @param name the site; empty if it is not known. Asked for only if the model remembers lines
     */
    public ParagraphClassifier forSite(Supplier<String> name) {
        return pipeline.recurring() == null
                ? this
                : new ParagraphClassifier(this, LineMemory.siteKey(name.get()), title);
    }

    /**
     * Supplies an article's title as evidence of its topic. This is cheap enough to call for each article.
     *
     * @param articleTitle supplies the title, or an empty string; called only if the model has a topic model
     * @return a classifier for the article with that title
     */
    public ParagraphClassifier withTitle(Supplier<String> articleTitle) {
        return pipeline.topic() == null ? this : new ParagraphClassifier(this, site, articleTitle.get());
    }

    /**
     * Estimates whether an article is about geopolitics, even if the topic filter is disabled.
     *
     * @param article the article
     * @return the topic, or empty if the model has no {@linkplain Model#topicModel() topic model}
     */
    public Optional<Topic> topic(Article article) {
        return model.topicModel().isEmpty() ? Optional.empty() : reopen(article).topic();
    }

    /** Returns a classifier for the same site and title with another model. */
    ParagraphClassifier with(Model other) {
        return new ParagraphClassifier(of(other), site, title);
    }

    /** A verdict for each paragraph, in their order. */
    public List<Verdict> classify(Article article) {
        Session session = open(article);
        List<Verdict> verdicts = new ArrayList<>(article.paragraphs().size());
        for (Paragraph paragraph : article.paragraphs()) {
            verdicts.add(verdict(session, paragraph));
        }
        return verdicts;
    }

    /** The verdict on a text that stands alone; blank text and text of unknown words get the model's prior, but are never dropped for it. */
    public Verdict classifyText(String text) {
        Session session = sessions.get();
        session.at(site);
        session.title(title);
        session.open(text);
        return verdict(session, new Paragraph(0, 0, 0, text.length()));
    }

    /** Why a paragraph gets its verdict. */
    public Explanation explain(Article article, int paragraph) {
        Session session = open(article);
        return explanation(session, article.paragraphs().get(paragraph));
    }

    /** The same for each paragraph, in their order; the article is read once. */
    public List<Explanation> explain(Article article) {
        Session session = open(article);
        return article.paragraphs().stream()
                .map(paragraph -> explanation(session, paragraph))
                .toList();
    }

    /** Describes why a paragraph is dropped. Reuses this thread's analysis if it classified the article last. */
    String removalReason(Article article, Verdict verdict) {
        if (verdict.basis() == Basis.SUBJECT) {
            return RemovalReasons.OFF_TOPIC;
        }
        Explanation why = explanation(reopen(article), verdict.paragraph());
        return model.judgesSubject() && why.output() == Model.SUBJECT
                ? RemovalReasons.OFF_TOPIC
                : RemovalReasons.of(why, model.policy().dropLabel());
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

    /** A way to classify without allocating, for one thread. */
    public Session session() {
        LanguageCheck check = language;
        // Models without second trees judge Markdown as they did when they were made.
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

    /** Whether a paragraph that is dropped would stay in an article on any subject. */
    private boolean isForSubject(ParagraphPredictor judge) {
        return dropLabel == 1
                && model.judgesSubject()
                && judge.greatestOutput() == Model.SUBJECT
                && model.policy().decide(judge.probabilityWithoutLast()) != Decision.DROP;
    }
}
