package org.parasift.classify;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.parts.template.ArticleFilter;
import org.parasift.classify.internal.parts.template.ArticleLines;
import org.parasift.classify.internal.parts.template.Candidates;
import org.parasift.classify.internal.parts.template.ExampleArticles;
import org.parasift.classify.internal.parts.template.LineCounter;
import org.parasift.classify.internal.text.site.SiteNames;
import org.parasift.text.Article;

/**
 * Learns {@link SiteTemplates} from unlabelled articles in any language. Immutable and thread-safe.
 *
 * <pre>{@code
 * SiteTemplates templates = TemplateLearner.builtIn()
 *         .learn(sink -> rows.forEach(row -> sink.add(row.url(), ParagraphSplitter.split(row.id(), row.text()))))
 *         .templates();
 * ArticleCleaner cleaner = ArticleCleaner.builtIn().withTemplates(templates);
 * }</pre>
 *
 * <p>The articles are read twice: once to count their lines, and once to classify a few examples of each recurring line. The
 * counts of a large corpus are kept in temporary files. The result does not depend on the order of the articles.
 */
public final class TemplateLearner {
    private final ArticleClassifier classifier;

    /** A corpus that can be read more than once. */
    @FunctionalInterface
    public interface Source {
        /**
         * Adds the same articles on every call, in any order and from any number of threads, and returns when all are added.
         *
         * @param sink receives the articles
         * @throws IOException if the corpus cannot be read
         */
        void read(Sink sink) throws IOException;
    }

    /** Receives the articles of a {@link Source}. Thread-safe. */
    public interface Sink {
        /**
         * Adds an article.
         *
         * @param site the site's name or any URL on it; articles with an empty name count as one site
         * @param article the article
         */
        void add(String site, Article article);

        /**
         * Adds a web page.
         *
         * @param site the site's name or any URL on it; if empty, the URL that the page declares
         * @param page the page
         */
        void add(String site, WebPage page);
    }

    /**
     * The outcome of learning.
     *
     * @param templates the recurring lines, sorted by site and then by descending count
     * @param articles the number of articles that were read
     * @param sites the number of named sites
     * @param withoutSite the number of articles without a site
     * @param largestSite the number of articles with text on the site that has the most
     * @param omitted the number of recurring lines that were left out, the rarest first, to stay within the size limit
     */
    public record Result(
            SiteTemplates templates, long articles, int sites, long withoutSite, int largestSite, long omitted) {}

    private TemplateLearner(ArticleClassifier classifier) {
        this.classifier = classifier;
    }

    /** {@return a learner that scores lines with the built-in models} */
    public static TemplateLearner builtIn() {
        return of(ParagraphClassifier.builtIn());
    }

    /**
     * Creates a learner. Use the classifier that will apply the templates; its own templates and topic filter are ignored.
     *
     * @param classifier scores the examples of recurring lines
     * @return the learner
     * @throws IllegalArgumentException unless the model has two labels, one of them to drop
     */
    public static TemplateLearner of(ParagraphClassifier classifier) {
        ModelLabels.of(classifier.model()).requireTemplateSupport();
        return new TemplateLearner(
                classifier.withTemplates(SiteTemplates.NONE).anyTopic().delegate());
    }

    /**
     * Finds the lines that recur on each site, and decides which of them are boilerplate.
     *
     * @param source the articles
     * @return the templates and the size of the corpus
     * @throws IOException if the source or a temporary file fails
     */
    public Result learn(Source source) throws IOException {
        Candidates candidates = new Candidates();
        ArticleFilter flattened = new ArticleFilter();
        LineCounter.Totals totals;
        try (LineCounter counter = new LineCounter()) {
            source.read(new Reader(
                    article -> restore(article, flattened),
                    input -> counter.add(ArticleLines.of(input.site(), input.article()))));
            totals = counter.finish(candidates::add);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        ExampleArticles examples = candidates.exampleArticles();
        if (!examples.isEmpty()) {
            // Most articles lack no line break, which need not be found out twice.
            UnaryOperator<Article> restore =
                    article -> flattened.mayContain(article) ? classifier.restoreLineBreaks(article) : article;
            source.read(new Reader(restore, input -> {
                String site = input.site();
                Article article = input.article();
                if (examples.contains(site, article)) {
                    List<Verdict> verdicts = classifier.score(input).verdicts();
                    examples.observe(site, article, verdicts, dropLabel()).forEach(candidates::observe);
                }
            }));
        }
        SiteTemplates templates =
                SiteTemplates.of(candidates.decide(classifier.model().manifest()));
        return new Result(
                templates,
                totals.articles(),
                totals.sites(),
                totals.withoutSite(),
                totals.largestSite(),
                candidates.omitted());
    }

    @SuppressWarnings("ReferenceEquality") // an article that lacks no line break is returned as it is
    private Article restore(Article article, ArticleFilter flattened) {
        Article restored = classifier.restoreLineBreaks(article);
        if (restored != article) {
            flattened.add(article);
        }
        return restored;
    }

    private String dropLabel() {
        return classifier.model().policy().dropLabel();
    }

    private static final class Reader implements Sink {
        private final UnaryOperator<Article> restoreLineBreaks;
        private final Consumer<ArticleContext> step;

        Reader(UnaryOperator<Article> restoreLineBreaks, Consumer<ArticleContext> step) {
            this.restoreLineBreaks = restoreLineBreaks;
            this.step = step;
        }

        @Override
        public void add(String site, Article article) {
            step.accept(ArticleContext.of(restoreLineBreaks.apply(article)).withSite(() -> site));
        }

        @Override
        public void add(String site, WebPage page) {
            String name = SiteNames.normalize(site).isEmpty()
                    ? SiteNames.ofPage(page.metadata().url())
                    : site;
            step.accept(ArticleContext.of(page).withSite(() -> name));
        }
    }
}
