package org.parasift.classify;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.TextLists;
import org.parasift.classify.internal.format.BuiltIn;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.text.html.HtmlStrings;
import org.parasift.text.Article;

/**
 * Classifies single texts, or the paragraphs of articles and web pages. Immutable and thread-safe.
 *
 * <pre>{@code
 * ParagraphClassifier classifier = ParagraphClassifier.load(Path.of("sections.psm"));
 * List<Verdict> verdicts = classifier.classifyTexts(texts);
 * System.out.println(classifier.explainText("The striker scored twice"));
 * }</pre>
 *
 * <p>A {@link Verdict} has the label, the probabilities and the {@link Decision} to keep, review or drop the text. Act on the
 * decision, which takes the model's thresholds into account. Nothing is removed; use {@link ArticleCleaner} for that.
 *
 * <p>Pass whole articles to {@link #classify(Article)}, because the built-in model scores a paragraph in its context. It drops
 * articles that are not about geopolitics, unless you call {@link #anyTopic()}.
 *
 * <p>Load a classifier once and share it; it needs no closing. Configuration methods return a new classifier, so use their result.
 */
public final class ParagraphClassifier {
    private static @Nullable ParagraphClassifier builtIn;

    private final ArticleClassifier delegate;

    ParagraphClassifier(ArticleClassifier delegate) {
        this.delegate = delegate;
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
            builtIn = of(ModelSections.readTrusted(BuiltIn.newsModel())).withMarkup(Markup.BUILT_IN);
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
     * Loads a model with its sentence encoder from the given folder.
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
        ModelFile.openEncoder(ModelImpl.of(model).engine().recipe(), file, encoders);
        return of(model);
    }

    /**
     * Creates a classifier for a model. It classifies web pages by their text, unless the model was fine-tuned from the
     * built-in one; see {@link #withMarkup}.
     *
     * @param model the model
     * @return the classifier
     */
    public static ParagraphClassifier of(Model model) {
        return new ParagraphClassifier(ArticleClassifier.of(model));
    }

    /**
     * Classifies a single text. HTML is converted to its visible text, as in training. A blank text gets an empty label and
     * probabilities of 0. With a linear model, a text with only unknown words gets the model's prior. Neither is dropped.
     *
     * @param text the text, treated as one paragraph
     * @return the prediction
     * @throws IllegalArgumentException if the text has HTML blocks and {@code parasift-io} is absent
     */
    public Verdict classifyText(String text) {
        return delegate.texts().classify(HtmlStrings.text(text));
    }

    /**
     * Classifies a single text together with the other cells of its row, as a model with {@linkplain #featureColumns()
     * feature columns} requires.
     *
     * @param text the text, as for {@link #classifyText(String)}
     * @param columns the cells by column name; a blank one is a missing value, and other columns are ignored
     * @return the prediction
     * @throws IllegalArgumentException if a feature column is missing
     */
    public Verdict classifyText(String text, Map<String, String> columns) {
        return delegate.texts(columns).classify(HtmlStrings.text(text));
    }

    /**
     * Classifies the whole text of an article as {@link #classifyText(String)} does. Any tags in it are ordinary text.
     *
     * @param article the article, treated as one paragraph
     * @return the prediction
     */
    public Verdict classifyText(Article article) {
        return delegate.texts().classify(article.text());
    }

    /**
     * Classifies the whole text of an article, given its title, site and columns.
     *
     * @param input the article, treated as one paragraph without markup
     * @return the prediction
     */
    public Verdict classifyText(ArticleInput input) {
        return delegate.score(input).texts().classify(input.article().text());
    }

    /**
     * Classifies independent texts, each as {@link #classifyText(String)} does. It works on several at once, in the common
     * fork-join pool, if they have over a million characters in total or the model has a sentence encoder.
     *
     * @param texts the texts
     * @return one prediction per text, in order
     * @throws IllegalArgumentException if a text has HTML blocks and {@code parasift-io} is absent
     */
    public List<Verdict> classifyTexts(List<String> texts) {
        return TextLists.map(texts, delegate.model().engine().recipe(), this::classifyText);
    }

    /**
     * Explains the prediction of {@link #classifyText(String)}.
     *
     * @param text the text, treated as one paragraph
     * @return the prediction and the contributions to its score; a blank text has none
     * @throws IllegalArgumentException if the text has HTML blocks and {@code parasift-io} is absent
     */
    public Explanation explainText(String text) {
        return delegate.texts().explain(HtmlStrings.text(text));
    }

    /**
     * Explains the prediction of {@link #classifyText(String, Map)}.
     *
     * @param text the text, treated as one paragraph
     * @param columns the cells by column name
     * @return the prediction and the contributions to its score
     * @throws IllegalArgumentException if a feature column is missing
     */
    public Explanation explainText(String text, Map<String, String> columns) {
        return delegate.texts(columns).explain(HtmlStrings.text(text));
    }

    /**
     * Explains the score of any label for a single text, such as the label that it should have got.
     *
     * @param text the text, treated as one paragraph
     * @param label the label that positive contributions support
     * @return the prediction and the contributions to that label's score; a blank text has none
     * @throws IllegalArgumentException if the model has no such label, or the text has HTML blocks and {@code parasift-io} is absent
     */
    public Explanation explainText(String text, String label) {
        return delegate.texts().explain(HtmlStrings.text(text), label);
    }

    /**
     * Explains the score of any label for a single text with its feature columns.
     *
     * @param text the text, treated as one paragraph
     * @param columns the cells by column name
     * @param label the label that positive contributions support
     * @return the prediction and the contributions to that label's score
     * @throws IllegalArgumentException if the model has no such label, or a feature column is missing
     */
    public Explanation explainText(String text, Map<String, String> columns, String label) {
        return delegate.texts(columns).explain(HtmlStrings.text(text), label);
    }

    /**
     * Classifies every paragraph of an article.
     *
     * @param article the article, for example from {@code ParagraphSplitter.split}
     * @return one prediction per paragraph, in order
     */
    public List<Verdict> classify(Article article) {
        return delegate.score(article).verdicts();
    }

    /**
     * Classifies every paragraph of a {@link WebPage}, or of an article with a title and a site.
     *
     * @param input the page or article
     * @return one prediction per paragraph, in order
     */
    public List<Verdict> classify(ArticleInput input) {
        return delegate.score(input).verdicts();
    }

    /**
     * Explains the predictions of {@link #classify(Article)}.
     *
     * @param article the article
     * @return one explanation per paragraph, in order
     */
    public List<Explanation> explain(Article article) {
        return delegate.score(article).explanations();
    }

    /**
     * Explains the predictions of {@link #classify(ArticleInput)}.
     *
     * @param input the page or article
     * @return one explanation per paragraph, in order
     */
    public List<Explanation> explain(ArticleInput input) {
        return delegate.score(input).explanations();
    }

    /**
     * Explains the prediction for one paragraph.
     *
     * @param article the article
     * @param paragraph the zero-based paragraph index
     * @return the prediction and the contributions to its score
     */
    public Explanation explain(Article article, int paragraph) {
        return delegate.score(article).explanation(paragraph);
    }

    /**
     * Estimates whether an article is about the model's topic, even if the topic filter is disabled.
     *
     * @param article the article
     * @return the status and probability, or empty if the model has no topic model
     */
    public Optional<Topic> topic(Article article) {
        return delegate.score(article).topic();
    }

    /**
     * Identifies the language of a text without classifying it.
     *
     * @param text the text
     * @return an ISO 639-1 code, an ISO 639-3 code for a language without one, or {@code und} if the language is unknown
     *     or this is not a news model
     */
    public String identifyLanguage(String text) {
        return delegate.identifyLanguage(text);
    }

    /** {@return the text model, which also supplies the thresholds and the topic filter for web pages} */
    public Model model() {
        return delegate.model();
    }

    /** {@return the columns that must accompany each text, because the model was trained with them; usually none} */
    public List<String> featureColumns() {
        return delegate.model().engine().recipe().columnNames();
    }

    /**
     * Lists the words that speak most for a label. A word's effect is what it adds to the label's score in an average
     * training text of that label. It is reduced in proportion to how often the word occurs in the other texts, so a word
     * that is equally common everywhere has none.
     *
     * <p>Training stores this ranking. It leaves out negligible words, and any that is in fewer than three training texts
     * and not in the public vocabulary. For a model of an earlier release, the words are ranked by their weights.
     *
     * @param label one of the model's labels
     * @return at most 50 words, the strongest first; none for trees and for the built-in model
     * @throws IllegalArgumentException if the model has no such label
     */
    public List<WordEffect> strongestWords(String label) {
        return FeatureWeights.of(delegate.model()).strongestWords(label);
    }

    /** {@return the thresholds that were set with {@link #withThreshold}, by label} */
    public SortedMap<String, Double> thresholds() {
        return ModelLabels.of(delegate.model()).thresholds();
    }

    /**
     * Bypasses the topic filter, so that each paragraph gets its own boilerplate result. {@link #topic} still reports the
     * topic. This is cheap enough to call for each article, and usually reuses the scores of the text classified last.
     *
     * @return a classifier that predicts as {@link Model#anySubject()} does; its {@link #model()} is unchanged
     */
    public ParagraphClassifier anyTopic() {
        return new ParagraphClassifier(delegate.anyTopic());
    }

    /**
     * Sets the probability from which a label is predicted. Below it, another label is predicted, even if this one is the
     * most probable. The probabilities do not change. To keep the threshold, save the result's {@link #model()}.
     *
     * <p>With two labels, the other one is predicted in all other cases, so this call replaces any threshold of it. With
     * more labels, each can have a threshold. If several labels reach theirs, the most probable of them is predicted. If
     * none does, {@link Model#labelThresholds} select among the labels without a threshold. If every label has one, the
     * label whose probability is highest in proportion to its threshold is predicted.
     *
     * <p>If the model has one {@linkplain Model#dropLabels label to drop}, and this call determines when that label is
     * predicted, it also moves the {@linkplain #dropThreshold drop threshold} to match. To keep the two apart, set the
     * drop threshold afterwards.
     *
     * @param label one of the model's labels
     * @param probability the probability at or above which the label is predicted
     * @return a classifier with this threshold
     * @throws IllegalArgumentException if the model has no such label, or the probability is not between 0 and 1
     */
    public ParagraphClassifier withThreshold(String label, double probability) {
        return new ParagraphClassifier(
                delegate.with(ModelLabels.of(delegate.model()).withThreshold(label, probability)));
    }

    /**
     * Moves the threshold at which a paragraph is dropped; see {@link Model#withDropThreshold}.
     *
     * @param probability the spam probability at or above which a paragraph is dropped
     * @return a classifier with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or the model has no label to drop
     */
    public ParagraphClassifier dropThreshold(double probability) {
        return new ParagraphClassifier(delegate.with(delegate.model().withDropThreshold(probability)));
    }

    /**
     * Moves the threshold of the topic filter. Lower values keep more articles.
     *
     * @param probability the topic probability below which an article is off-topic
     * @return a classifier with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or the model has no topic model
     */
    public ParagraphClassifier topicThreshold(double probability) {
        return new ParagraphClassifier(delegate.with(NewsModel.withTopicThreshold(delegate.model(), probability)));
    }

    /**
     * Replaces the model's site templates. An article's {@linkplain ArticleInput#site() site} selects among them.
     *
     * @param templates the templates, for example from {@link TemplateLearner}
     * @return a classifier that applies them
     * @throws IllegalArgumentException unless the model has two labels, one of them to drop
     */
    public ParagraphClassifier withTemplates(SiteTemplates templates) {
        return new ParagraphClassifier(delegate.with(delegate.model().withTemplates(templates)));
    }

    /**
     * Selects how web pages are read.
     *
     * @param markup a markup model, or {@link Markup#IGNORED}
     * @return a classifier with this choice
     */
    public ParagraphClassifier withMarkup(Markup markup) {
        return new ParagraphClassifier(delegate.with(markup.setting()));
    }

    /** {@return a description of the model} */
    @Override
    public String toString() {
        return "ParagraphClassifier[" + model() + "]";
    }

    ArticleClassifier delegate() {
        return delegate;
    }
}
