package org.parasift.classify.internal.pass;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnrelatedScorer;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.classify.internal.unrelated.Evidence;
import org.parasift.classify.internal.unrelated.Inputs;
import org.parasift.classify.internal.weights.Logistic;

/** Scores an English paragraph that has no article to be compared with, for the {@link UnrelatedPass}. Owned by one thread. */
final class SingleParagraph {
    /** A longer line is an article without line breaks. */
    private static final int MAX_LENGTH = 600;

    private final TextModelScorer network;
    private final UnrelatedScorer.Reader reader;
    private final Inputs inputs = new Inputs();
    private final UnrelatedScorer asNotice;
    private final @Nullable UnrelatedScorer byTopic;
    private final UnitScores scores;
    private final boolean keepsDoubtful;

    SingleParagraph(TextModelScorer network, UnrelatedScorer.Reader reader, DecisionPolicy policy) {
        this.keepsDoubtful = policy.decide(Logistic.of(UnrelatedScorer.DOUBTFUL)) != Decision.DROP;
        this.network = network;
        this.reader = reader;
        this.asNotice = new UnrelatedScorer(reader, reader.model().singleNotice(), inputs);
        this.byTopic = reader.model()
                .singleTopic()
                .map(own -> new UnrelatedScorer(reader, own, inputs))
                .orElse(null);
        this.scores = new UnitScores(network);
    }

    /** Returns whether a text is one short paragraph, which may be wrapped or divided into segments. */
    boolean matches(UnitTable table) {
        return Math.min(table.lines(), table.size()) == 1
                && network.text().length() <= MAX_LENGTH
                && table.get(0).scores.scorer().equals(network)
                && !table.isOtherLanguage();
    }

    void rescore(UnitTable table) {
        int last = table.size() - 1;
        reader.words().read(reader.page(), 0, last);
        if (reader.words().size() == 0) {
            return;
        }
        double lowest = 1;
        for (int i = 0; i <= last; i++) {
            lowest = Math.min(lowest, table.get(i).scores.probability());
        }
        inputs.describe(reader.words(), network.text().length(), reader.model().content());
        inputs.setProbability(Evidence.NETWORK_SCORE, lowest);
        UnrelatedScorer scorer = higherScorer(table.filteredTopic());
        scorer.select(0, last);
        scores.compute(scorer, 0);

        // The network takes many headlines for teasers, so its score stands only if the wording confirms it.
        boolean isDoubted = lowest > Math.max(0.5, scores.probability()) && ShortItemPass.mayBeNews(table, network);
        for (int i = 0; i <= last; i++) {
            Unit unit = table.get(i);
            boolean isHigher =
                    scores.probability() > Math.max(UnrelatedScorer.NOTABLE, unit.prediction.ownSpamProbability());
            if (isHigher || (isDoubted && isGuess(unit))) {
                unit.prediction.set(scores, table.filteredTopic());
            }
        }
    }

    /** A paragraph that the topic filter drops is left to it, so that the user can recover it in the same ways. */
    private UnrelatedScorer higherScorer(ArticleTopic topic) {
        if (byTopic == null || topic.status() == Topic.Status.NOT_CHECKED || topic.status() == Topic.Status.OFF_TOPIC) {
            return asNotice;
        }
        inputs.setProbability(Evidence.TOPIC_SCORE, topic.probability());
        byTopic.setDoubtfulTopic(keepsDoubtful && topic.status() == Topic.Status.REVIEW);
        return byTopic.logOdds() > asNotice.logOdds() ? byTopic : asNotice;
    }

    private boolean isGuess(Unit unit) {
        String text = reader.page().paragraphText(unit.index);
        int colon = text.indexOf(':');
        boolean hasPointer = colon > 0 && NoticeWording.isNotice(text.substring(0, colon)); // Read more: …
        return NetworkGuess.decides(unit, network) && !hasPointer && !NoticeWording.isNotice(text);
    }
}
