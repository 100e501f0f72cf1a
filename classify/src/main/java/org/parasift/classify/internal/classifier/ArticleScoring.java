package org.parasift.classify.internal.classifier;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.classifier.ArticleAnalysis.Results;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsEngine;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.singletext.SingleTextPass;
import org.parasift.classify.internal.parts.singletext.SingleTextRow;
import org.parasift.classify.internal.parts.topic.ScoredTopic;
import org.parasift.classify.internal.parts.topic.TopicEvidence;
import org.parasift.classify.internal.parts.unrelated.TunableParagraph;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.RemovalReasons;
import org.parasift.classify.internal.pipeline.ScoredPage;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.classify.internal.unit.ScoredSegment;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Computes the results of one model for one article, on demand. Consecutive requests usually share one analysis.
 * Thread-safe.
 */
public final class ArticleScoring {
    private final ModelImpl model;
    private final ScratchPool<Analyzer> analyzers;
    private final ArticleSettings settings;
    private final MarkupSetting markup;
    private final ArticleContext context;

    /** Present if the model reads only the body of the article. */
    private final Optional<ExportedText> export;

    /** The markup model's scores, computed on first use. */
    private volatile @Nullable ScoredPage scoredPage;

    /**
     * A dropped paragraph or segment.
     *
     * @param segment its index among the segments of the body; empty for a whole paragraph
     */
    public record Dropped(Verdict verdict, OptionalInt segment) {}

    ArticleScoring(
            ModelImpl model,
            ScratchPool<Analyzer> analyzers,
            ArticleSettings settings,
            MarkupSetting markup,
            ArticleContext context) {
        this.model = model;
        this.analyzers = analyzers;
        this.settings = settings;
        this.markup = markup;
        this.context = context;
        this.export = context.export().filter(text -> text.appliesTo(context.article(), model));
    }

    public ModelImpl model() {
        return model;
    }

    public Article article() {
        return context.article();
    }

    /** Returns the part of the article that the model reads. */
    public Article body() {
        return export.map(ExportedText::body).orElse(article());
    }

    /** Returns the body and fields of the article, if it is from an export. */
    public Optional<ExportedText> export() {
        return export;
    }

    /** Returns the header of an exported article, however its text is divided into paragraphs. */
    public ExportedHeader header() {
        return context.export()
                .filter(text -> text.body().id().equals(article().id()))
                .map(ExportedText::header)
                .orElse(ExportedHeader.NONE);
    }

    /** Returns the site and the title as the model reads them, and whether the topic filter is bypassed. */
    public ArticleSettings settings() {
        return settings;
    }

    /** Returns the scoring of the same article without the topic filter. It reuses the scores of the markup, if any. */
    public ArticleScoring anyTopic() {
        ArticleScoring unfiltered = new ArticleScoring(model, analyzers, settings.withAnyTopic(true), markup, context);
        unfiltered.scoredPage = scoredPage;
        return unfiltered;
    }

    /** Returns the scoring of the same article by another model. It allocates its own buffers, so it is slow. */
    public ArticleScoring with(ModelImpl other) {
        return new ArticleScoring(other, new ScratchPool<>(other.pipeline()::analyzer), settings, markup, context);
    }

    /** Returns the scoring of single texts with this article's site and title. */
    public TextScoring texts() {
        return new TextScoring(model, analyzers, settings);
    }

    /** Returns one prediction per paragraph. */
    public List<Verdict> verdicts() {
        List<Paragraph> paragraphs = body().paragraphs();
        List<Verdict> ofBody = analyzers.use(analyzer -> {
            UnitTable table = newTable(analyzer);
            List<Verdict> verdicts = new ArrayList<>(paragraphs.size());
            for (Paragraph paragraph : paragraphs) {
                verdicts.add(UnitResults.verdict(table.ofLine(paragraph.index()), paragraph, model));
            }
            return verdicts;
        });
        return export.map(text -> text.verdicts(ofBody, model, false)).orElse(ofBody);
    }

    /** Explains {@link #verdicts}. */
    public List<Explanation> explanations() {
        List<Explanation> ofBody = analyzers.use(analyzer -> {
            UnitTable table = table(analyzer);
            return body().paragraphs().stream()
                    .map(paragraph -> explanation(table, paragraph))
                    .toList();
        });
        return export.map(text -> text.explanations(ofBody, model, false)).orElse(ofBody);
    }

    /** Explains the prediction for the paragraph with this index. */
    public Explanation explanation(int paragraph) {
        if (export.isPresent()) {
            return explanations().get(paragraph);
        }
        return analyzers.use(
                analyzer -> explanation(table(analyzer), article().paragraphs().get(paragraph)));
    }

    private Explanation explanation(UnitTable table, Paragraph paragraph) {
        return UnitResults.explanation(table.ofLine(paragraph.index()), paragraph, model);
    }

    /** Returns the predictions for the segments; see {@link org.parasift.classify.CleanedArticle#segments()}. */
    public List<Verdict> segments() {
        List<Verdict> ofBody = analyzers.use(analyzer -> scoredSegments(analyzer).stream()
                .map(segment -> UnitResults.verdict(segment.unit(), segment.range(), model))
                .toList());
        return export.map(text -> text.verdicts(ofBody, model, true)).orElse(ofBody);
    }

    /** Explains {@link #segments}. */
    public List<Explanation> segmentExplanations() {
        List<Explanation> ofBody = analyzers.use(analyzer -> scoredSegments(analyzer).stream()
                .map(segment -> UnitResults.explanation(segment.unit(), segment.range(), model))
                .toList());
        return export.map(text -> text.explanations(ofBody, model, true)).orElse(ofBody);
    }

    private List<ScoredSegment> scoredSegments(Analyzer analyzer) {
        return analyzer.segments(table(analyzer));
    }

    /** Returns the article's topic, even if the topic filter is off. It is empty if the model has no topic model. */
    public Optional<Topic> topic() {
        return hasTopicModel()
                ? Optional.of(analyzers.use(
                        analyzer -> analyzer.topic(table(analyzer)).result()))
                : Optional.empty();
    }

    /**
     * Lists the words behind the {@link #topic}, with names such as {@code word:sanctions}. Their contributions, with that of
     * {@code bias}, add up to the log-odds of the topic.
     *
     * @return the contributions by descending magnitude, positive in favour of the topic; empty if the topic is not checked
     */
    public List<Reason> topicReasons() {
        return hasTopicModel()
                ? analyzers.use(analyzer -> analyzer.topic(table(analyzer)).words())
                : List.of();
    }

    /** Returns what a correction of the topic model reads; empty if the topic is not checked. */
    public Optional<TopicEvidence> topicEvidence() {
        if (!hasTopicModel()) {
            return Optional.empty();
        }
        return analyzers.use(analyzer -> analyzer.topic(table(analyzer)) instanceof ScoredTopic topic
                ? Optional.of(topic.evidence())
                : Optional.empty());
    }

    private boolean hasTopicModel() {
        return model.engine() instanceof NewsEngine news && news.newsParts().topic() != null;
    }

    /** Returns the code of the language of the article, or of the story of a web page. */
    public String language() {
        return model.engine() instanceof NewsEngine
                ? analyzers.use(analyzer -> table(analyzer).language())
                : LanguageDetector.UNKNOWN;
    }

    /** Computes all results for the {@link #body} in one request. If {@code wholeLines} is true, each paragraph is one segment. */
    public ArticleAnalysis analysis(boolean wholeLines) {
        return analyzers.use(analyzer -> {
            UnitTable table = newTable(analyzer);
            Results paragraphs = Results.of(ScoredSegment.wholeLines(body(), table), model);
            Results segments = paragraphs;
            Set<Integer> continuations = Set.of();
            if (!wholeLines
                    && model.engine() instanceof NewsEngine news
                    && news.newsParts().segments() != null) {
                List<ScoredSegment> found = analyzer.segments(table);
                segments = Results.of(found, model);
                continuations = ArticleAnalysis.continuations(found);
            }
            Optional<Topic> topic =
                    hasTopicModel() ? Optional.of(analyzer.topic(table).result()) : Optional.empty();
            boolean isMixed = !table.isOtherLanguage() && table.otherLanguageFraction() > 0;
            return new ArticleAnalysis(paragraphs, segments, continuations, topic, table.language(), isMixed);
        });
    }

    /** Describes in one request why paragraphs and segments are dropped. The article is analyzed only if that is needed. */
    public List<String> removalReasons(List<Dropped> dropped) {
        if (dropped.isEmpty()) {
            return List.of();
        }
        return analyzers.use(analyzer -> dropped.stream()
                .map(one -> RemovalReasons.of(one.verdict.basis()).orElseGet(() -> reasonInScores(analyzer, one)))
                .toList());
    }

    /** Returns the word for what the model removes: "boilerplate" if it has the standard labels, or else its own. */
    public String removedText() {
        return model.labels().contains(LabelNames.STANDARD.story())
                ? RemovalReasons.BOILERPLATE
                : String.join(" or ", model.dropLabels());
    }

    private String reasonInScores(Analyzer analyzer, Dropped dropped) {
        int line = dropped.verdict.paragraph().index();
        int bodyLine = export.map(text -> text.bodyLine(line)).orElse(line);
        Unit unit = dropped.segment.isPresent()
                ? scoredSegments(analyzer).get(dropped.segment.getAsInt()).unit()
                : table(analyzer).ofLine(bodyLine);
        List<String> dropLabels = model.dropLabels().stream()
                .map(model.metadata().labelNames()::standard)
                .toList();
        return RemovalReasons.of(
                dropped.verdict,
                unit.prediction,
                dropLabels,
                removedText(),
                () -> analyzer.isAdvertisement(article().text(dropped.verdict.paragraph())));
    }

    /** Returns what fine-tuning can change in the pass for unrelated paragraphs. Without that pass, the list is empty. */
    public List<TunableParagraph> tunable() {
        return analyzers.use(analyzer -> analyzer.tunable(table(analyzer)));
    }

    /** Returns the inputs of the model for single texts, unless it does not score this article. */
    public Optional<SingleTextRow> singleTextRow() {
        return analyzers.use(analyzer -> SingleTextPass.row(table(analyzer)));
    }

    /** Passes on the analysis of the whole text, without regard to markup or an export's header. It is valid during the call. */
    void readTextTable(Consumer<UnitTable> reader) {
        analyzers.use(analyzer -> {
            UnitTable table = analyzer.analyze(article(), settings);
            reader.accept(table);
            return table;
        });
    }

    /** Analyzes the body even if it is cached, so that benchmarks measure every call. Only {@link #anyTopic()} reuses scores. */
    private UnitTable newTable(Analyzer analyzer) {
        if (!settings.anyTopic()) {
            analyzer.discard();
        }
        return table(analyzer);
    }

    /** Analyzes the body by its markup if it is the text of a page, or else by its text. */
    private UnitTable table(Analyzer analyzer) {
        Article body = body();
        Optional<WebPage> page = context.page()
                .filter(own -> !markup.isIgnored() && own.article().equals(body));
        if (page.isEmpty()) {
            return analyzer.analyze(body, settings);
        }
        ScoredPage scored = scoredPage;
        if (scored == null) {
            scored = markup.score(body, page.get(), model);
            scoredPage = scored;
        }
        return analyzer.analyze(scored, settings);
    }
}
