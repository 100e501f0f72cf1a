package org.parasift.classify.internal.pipeline;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.parts.unrelated.TunableParagraph;
import org.parasift.classify.internal.parts.unrelated.UnrelatedPass;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.ArticleAnalyzer;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.ScoredSegment;
import org.parasift.classify.internal.unit.SegmentFinder;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;

/**
 * Runs the {@link Passes} of a model on one input at a time. A returned table is valid until the next input is analyzed.
 * The last article or page is cached, so that later requests, such as one for reasons, do not analyze it again. Owned by one thread.
 */
public final class Analyzer implements ArticleAnalyzer {

    private final TextModelScorer scorer;
    private final Passes passes;
    private final Optional<UnrelatedPass> unrelated;
    private final PageReading pages;
    private final UnitTable textTable;
    private final UnitTable pageTable;
    private final Optional<SegmentFinder> segmentFinder;

    /** The article in {@link #textTable} or the page in {@link #pageTable}, or null if nothing is cached. */
    private @Nullable Object cached;

    /** The segments of the cached article, or null if they have not been computed. */
    private @Nullable List<ScoredSegment> segments;

    /**
     * Creates an analyzer from passes that share a scorer.
     *
     * @param segmentFinder empty if the model does not divide lines
     * @param unrelated the pass for the unrelated blocks of a page, which also serves {@link #tunable}
     */
    public Analyzer(
            TextModelScorer scorer,
            Passes passes,
            boolean filtersTopic,
            Optional<SegmentFinder> segmentFinder,
            Optional<UnrelatedPass> unrelated,
            PageReading pages) {
        this.scorer = scorer;
        this.passes = passes;
        this.segmentFinder = segmentFinder;
        this.unrelated = unrelated;
        this.pages = pages;
        this.textTable = new UnitTable(scorer, scorer.outputLayer().labels().size(), filtersTopic);
        this.pageTable = new UnitTable(scorer, MarkupScorer.LABELS.size(), filtersTopic);
    }

    @Override
    public UnitTable analyze(Article article, ArticleSettings settings) {
        boolean scored = isCached(article) && textTable.settings().givesSameScores(settings);
        if (scored && textTable.settings().anyTopic() == settings.anyTopic()) {
            return textTable;
        }
        discard();
        if (scored) {
            textTable.setAnyTopic(settings.anyTopic());
        } else {
            textTable.reset(settings);
            textTable.setSource(article);
            open(article);
        }
        try {
            passes.run(textTable);
            cached = article;
        } finally {
            releaseUnlessCached();
        }
        return textTable;
    }

    /** Only a model without a layout reads the article as it is. The others open their layout instead. */
    private void open(Article article) {
        if (passes.layout() instanceof LinePass) {
            scorer.text().open(article);
        } else {
            scorer.text().select(article);
        }
    }

    /** Returns the segments of the article or page whose table was returned last. The blocks of a page are not divided. */
    @Override
    @SuppressWarnings("ReferenceEquality") // there are only two tables
    public List<ScoredSegment> segments(UnitTable table) {
        Article article = Objects.requireNonNull(table.source());
        if (segmentFinder.isEmpty() || table == pageTable) {
            return ScoredSegment.wholeLines(article, table);
        }
        if (segments == null) {
            segments = segmentFinder.get().segments(article, table);
        }
        return segments;
    }

    /** Returns an article with the line breaks that its flattened lines lack, without classifying it. */
    public Article restoreLineBreaks(Article article) {
        return segmentFinder.map(own -> own.restoreLineBreaks(article)).orElse(article);
    }

    /** Classifies the blocks of a web page. The table has the topic even if the filter is off. */
    public UnitTable analyze(ScoredPage page, ArticleSettings settings) {
        if (isCached(page) && pageTable.settings().equals(settings)) {
            return pageTable;
        }
        discard();
        try {
            PageStory story = PageStory.of(page, pages);
            analyzeStory(story, settings);
            Pass unrelatedBlocks = unrelated.isPresent() ? unrelated.get() : Pass.SKIP;
            Passes pagePasses =
                    new PagePasses(page, story, textTable).with(passes, pages.taughtBlocks(), unrelatedBlocks);
            pageTable.reset(settings);
            pageTable.setSource(page.article());
            pagePasses.findTopic(pageTable);
            pagePasses.run(pageTable);
            cached = page;
        } finally {
            releaseUnlessCached();
        }
        return pageTable;
    }

    /** Frees the rows of an analysis that failed, so that the caller can recover if it ran out of memory. */
    private void releaseUnlessCached() {
        if (cached == null) {
            release();
        }
    }

    @Override
    public void release() {
        discard();
        textTable.reset(ArticleSettings.DEFAULT);
        segmentFinder.ifPresent(SegmentFinder::release);
    }

    /** Most stories are read only for their topic, which saves running the text model. */
    private void analyzeStory(PageStory story, ArticleSettings settings) {
        textTable.reset(settings);
        open(story.article());
        if (!story.isWholePage()) {
            textTable.markAllStory();
        }
        if (story.isWholePage() || story.mayBeErrorPage() || pages.topicNeedsScores()) {
            passes.run(textTable);
            passes.findTopic(textTable);
        } else {
            passes.runForTopicOnly(textTable);
        }
    }

    /** Classifies a text as one paragraph. */
    public UnitTable analyze(String text, ArticleSettings settings) {
        discard();
        scorer.text().open(text);
        return analyzeOpenText(passes, settings);
    }

    /** Classifies a range of characters as one paragraph. */
    public UnitTable analyze(char[] text, int from, int to, ArticleSettings settings) {
        discard();
        scorer.text().open(text, from, to);
        return analyzeOpenText(passes, settings);
    }

    /** Returns the probabilities that a self-check stores: the text model's, in any language and without rescoring. */
    public double[] selfCheck(String text) {
        discard();
        scorer.text().open(text);

        Passes unrescored = new Passes(
                passes.layout(),
                passes.language(),
                Passes.scoringWith(scorer),
                passes.topic(),
                List.of(),
                Pass.SKIP,
                Pass.SKIP,
                Pass.SKIP);
        return analyzeOpenText(unrescored, ArticleSettings.DEFAULT)
                .get(0)
                .prediction
                .probabilities();
    }

    private UnitTable analyzeOpenText(Passes selected, ArticleSettings settings) {
        textTable.reset(settings);
        selected.run(textTable);
        return textTable;
    }

    /** Returns what fine-tuning can change in the pass for unrelated paragraphs, for the table that was returned last. */
    public List<TunableParagraph> tunable(UnitTable table) {
        return unrelated.map(pass -> pass.tunable(table)).orElse(List.of());
    }

    /** Returns whether the words of a text are those of an advertisement. The cached result stays valid. */
    public boolean isAdvertisement(String text) {
        return unrelated.isPresent() && unrelated.get().isAdvertisement(text);
    }

    /** Returns the table that every article and single text is analyzed in. */
    public UnitTable textTable() {
        return textTable;
    }

    /** Returns the topic of the table that was returned last, computing it if the filter is off. */
    public ArticleTopic topic(UnitTable table) {
        passes.findTopic(table);
        return table.topic();
    }

    /** Discards the cached result, so that the next call analyzes its input even if it is the same. */
    public void discard() {
        cached = null;
        segments = null;
        pageTable.reset(ArticleSettings.DEFAULT);
    }

    @SuppressWarnings("ReferenceEquality") // comparing the texts would cost more
    private boolean isCached(Object input) {
        return cached == input;
    }
}
