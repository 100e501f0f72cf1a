package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * Rescues story sentences that have boilerplate attached. Each such unit is reduced to its most story-like sentence,
 * the article is scored once more, and the unit gets the lower of its two spam probabilities.
 */
public final class StorySentencePass implements Pass {
    private final TextModelScorer original;
    private final TextModelScorer reduced;
    private final UnitPrediction candidate;

    public StorySentencePass(TextModelScorer textScorer) {
        this.original = textScorer;
        this.reduced = TextModelScorer.forFewParagraphs(textScorer.model());
        this.candidate = new UnitPrediction(new UnitScores(reduced));
    }

    @Override
    public void run(UnitTable table) {
        Layout layout = original.text().layout();
        if (layout == null) {
            return;
        }
        boolean isOffTopic = table.filteredTopic().status() == Topic.Status.OFF_TOPIC;
        List<Unit> mixed = new ArrayList<>();
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            // No score takes a unit below the minimum that its article's topic sets.
            boolean isAtMinimum = isOffTopic && unit.prediction.isDecidedByTopic();
            if (unit.canBeRescored() && !isAtMinimum && !storySentence(unit).isEmpty()) {
                mixed.add(unit);
            }
        }
        if (mixed.isEmpty()) {
            return;
        }
        openReducedArticle(table, layout);
        for (Unit unit : mixed) {
            rescore(unit, table.filteredTopic());
        }
    }

    /** Returns the story sentence of a unit that scored as boilerplate, or else an empty string. */
    private String storySentence(Unit unit) {
        return unit.scores.values()[UnitScorer.BOILERPLATE] > 0 ? original.storySentence(unit.index) : "";
    }

    private void openReducedArticle(UnitTable table, Layout layout) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < table.size(); i++) {
            String sentence = storySentence(table.get(i));
            texts.add(sentence.isEmpty() ? layout.text(i) : sentence);
        }
        reduced.text().open(layout.article(), layout.with(texts));
        reduced.start(table.settings().site());
    }

    private void rescore(Unit unit, ArticleTopic topic) {
        UnitScores scores = new UnitScores(reduced);
        scores.compute(reduced, unit.index);
        candidate.set(scores, topic);
        if (candidate.spamProbability() < unit.prediction.spamProbability()) {
            unit.prediction.set(scores, topic);
            if (!candidate.isSpam()) {
                unit.basis = Basis.SENTENCES;
            }
        }
    }
}
