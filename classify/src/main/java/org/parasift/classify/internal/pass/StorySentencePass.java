package org.parasift.classify.internal.pass;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.score.SegmentScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.segment.ArticleTopic;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentPrediction;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.Layout;

/**
 * Rescues story sentences that have boilerplate attached. Each such segment is reduced to its most story-like sentence,
 * the article is scored once more, and the segment gets the lower of its two spam probabilities.
 */
public final class StorySentencePass implements Pass {
    private final TextModelScorer original;
    private final TextModelScorer reduced;
    private final SegmentPrediction candidate;

    public StorySentencePass(TextModelScorer textScorer) {
        this.original = textScorer;
        this.reduced = TextModelScorer.forFewParagraphs(textScorer.model());
        this.candidate = new SegmentPrediction(new SegmentScores(reduced));
    }

    @Override
    public void run(SegmentTable table) {
        Layout layout = original.text().layout();
        if (layout == null) {
            return;
        }
        boolean isOffTopic = table.filteredTopic().status() == Topic.Status.OFF_TOPIC;
        List<Segment> mixed = new ArrayList<>();
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            // No score takes a segment below the minimum that its article's topic sets.
            boolean isAtMinimum = isOffTopic && segment.prediction.isDecidedByTopic();
            if (segment.canBeRescored()
                    && !isAtMinimum
                    && !storySentence(segment).isEmpty()) {
                mixed.add(segment);
            }
        }
        if (mixed.isEmpty()) {
            return;
        }
        openReducedArticle(table, layout);
        for (Segment segment : mixed) {
            rescore(segment, table.filteredTopic());
        }
    }

    /** Returns the story sentence of a segment that scored as boilerplate, or else an empty string. */
    private String storySentence(Segment segment) {
        return segment.scores.values()[SegmentScorer.BOILERPLATE] > 0 ? original.storySentence(segment.index) : "";
    }

    private void openReducedArticle(SegmentTable table, Layout layout) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < table.size(); i++) {
            String sentence = storySentence(table.get(i));
            texts.add(sentence.isEmpty() ? layout.text(i) : sentence);
        }
        reduced.text().open(layout.article(), layout.with(texts));
        reduced.start(table.settings().site());
    }

    private void rescore(Segment segment, ArticleTopic topic) {
        SegmentScores scores = new SegmentScores(reduced);
        scores.compute(reduced, segment.index);
        candidate.set(scores, topic);
        if (candidate.spamProbability() < segment.prediction.spamProbability()) {
            segment.prediction.set(scores, topic);
            if (!candidate.isSpam()) {
                segment.basis = Basis.SENTENCES;
            }
        }
    }
}
