package org.parasift.classify.internal.legacy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.model.CommonParts;
import org.parasift.classify.internal.model.Engine;
import org.parasift.classify.internal.model.NewsEngine;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.classify.internal.model.TopicFilter;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.classify.internal.parts.segmenter.SegmentTreeColumns;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.pipeline.PassFactory;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.UnitScorer;

/** A news model whose trees score boilerplate, unrelated text and, up to format version 2, the topic. */
final class NewsTreeEngine extends NewsEngine {
    private final TreeScorer scorer;
    private final Generation generation;

    NewsTreeEngine(CommonParts common, TreeScorer scorer, NewsParts news) {
        super(common, scorer, news);
        this.scorer = scorer;
        this.generation = Generation.of(scorer);
        common.requireScoresToChoose(scorer);
        if (news.otherLanguages() != null && !generation.hasLayout()) {
            throw new IllegalArgumentException(
                    "a model for other languages requires a news model with layout features");
        }
        if (news.topic() != null && scorer.outputs() > UnitScorer.TOPIC) {
            throw new IllegalArgumentException("a topic model requires a news model with two scores");
        }
        news.segmenter().ifPresent(NewsTreeEngine::requireKnownColumns);
    }

    private static void requireKnownColumns(Segmenter segmenter) {
        Segmenter.requireColumns(
                segmenter.segmentTrees(),
                TreePasses.dividesFirst(segmenter) ? SegmentTreeColumns.NAMES : PieceFeatures.NAMES);
    }

    @Override
    protected void writeScorer(ModelWriter out) throws IOException {
        scorer.write(common().link(), out);
    }

    @Override
    protected int kindVersion() {
        if (newsParts().segmenter().filter(TreePasses::dividesFirst).isPresent()) {
            return 6;
        }
        return generation == Generation.NEWS_4 ? 4 : scorer.formatVersion();
    }

    @Override
    protected PassFactory passes() {
        return new TreePasses(generation);
    }

    @Override
    protected Scorer scorerWithRules() {
        return scorer.withRules(common().omitted());
    }

    @Override
    protected int paragraphOutputs() {
        return Math.min(scorer.outputs(), UnitScorer.TOPIC);
    }

    @Override
    protected List<ScoreAdjustment> adjustments() {
        return generation == Generation.NEWS_2 ? List.of(new LineFormWeights()) : List.of();
    }

    @Override
    protected boolean readsOneLineAsArticle() {
        return generation == Generation.NEWS_4;
    }

    @Override
    public Optional<TreeStages> trees() {
        return Optional.of(scorer.stages());
    }

    @Override
    public String description() {
        return "old tree model";
    }

    @Override
    public boolean isObsolete() {
        return true;
    }

    @Override
    public boolean filtersTopic() {
        return scorer.outputs() > UnitScorer.TOPIC || super.filtersTopic();
    }

    @Override
    public Engine with(CommonParts other) {
        return new NewsTreeEngine(other, scorer, newsParts());
    }

    @Override
    public NewsEngine with(NewsParts other) {
        return new NewsTreeEngine(common(), scorer, other);
    }

    @Override
    protected NewsEngine withTopic(@Nullable TopicFilter other) {
        return new NewsTreeEngine(
                common(), scorer.withoutTopicOutput(), newsParts().withTopic(other));
    }
}
