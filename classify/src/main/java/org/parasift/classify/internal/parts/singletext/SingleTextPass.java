package org.parasift.classify.internal.parts.singletext;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.parts.unrelated.UnrelatedScorer;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;

/** Rescores a text of one paragraph with what a user's table of such texts has taught. Owned by one thread. */
public final class SingleTextPass implements Pass {

    private final PreparedText prepared;
    private final SingleTextScorer scorer;
    private final DecisionPolicy policy;
    private final UnitScores scores;

    public SingleTextPass(TextModelScorer network, SingleTextScorer scorer, DecisionPolicy policy) {
        this.prepared = network.text();
        this.scorer = scorer;
        this.policy = policy;
        this.scores = new UnitScores(network);
    }

    @Override
    public void run(UnitTable table) {
        String text = appliesTo(table) ? visibleText(table) : "";
        if (text.isEmpty()) {
            return;
        }
        // A divided line is as much story as its best segment.
        double ofModel = 1;
        double ofNetwork = 1;
        for (int i = 0; i < table.size(); i++) {
            ofModel = Math.min(ofModel, table.get(i).prediction.spamProbability());
            ofNetwork = Math.min(ofNetwork, table.get(i).scores.probability());
        }
        scorer.read(text, ofModel, ofNetwork);
        scores.compute(scorer, 0);

        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            boolean isAttachedBoilerplate = drops(unit.scores.probability()) && !drops(ofNetwork);
            // In a language that nobody has taught, only clear spam is worth more than even odds.
            Basis basis = basis(unit);
            boolean isGuess = basis.isUnreadable() && !drops(scores.probability());
            if (!isAttachedBoilerplate && !isGuess) {
                unit.prediction.set(scores, ArticleTopic.NONE); // the topic is among the inputs
                unit.basis = basis;
            }
        }
    }

    private boolean appliesTo(UnitTable table) {
        boolean isStoryOfPage = table.source() == null && table.layout() != null;
        return table.lines() == 1
                && !isStoryOfPage
                && !table.isGarbled()
                && prepared.length() <= scorer.model().maxLength();
    }

    private String visibleText(UnitTable table) {
        return IntStream.range(0, table.size())
                .mapToObj(prepared.page()::paragraphText)
                .collect(Collectors.joining(" "))
                .strip();
    }

    private boolean drops(double probability) {
        return policy.decide(probability) == Decision.DROP;
    }

    /** Text that no earlier pass can read is never dropped, unless the table had such text. */
    private Basis basis(Unit unit) {
        boolean isUnreadable = unit.basis.isUnreadable()
                || unit.scores.scorer().basis(unit.index).isUnreadable();
        if (isUnreadable && !(unit.prediction.scores().scorer() instanceof UnrelatedScorer)) {
            return scorer.model().knowsOtherLanguages() ? Basis.LANGUAGE_NEUTRAL : Basis.UNKNOWN_LANGUAGE;
        }
        return unit.basis == Basis.ERROR_PAGE && !drops(scores.probability()) ? Basis.PARAGRAPH : unit.basis;
    }

    /** Returns the features of a finished table's text, if this pass has scored it. */
    public static Optional<SingleTextRow> row(UnitTable table) {
        for (int i = 0; i < table.size(); i++) {
            if (table.get(i).prediction.scores().scorer() instanceof SingleTextScorer own) {
                return Optional.of(own.row(table.isOtherLanguage()));
            }
        }
        return Optional.empty();
    }
}
