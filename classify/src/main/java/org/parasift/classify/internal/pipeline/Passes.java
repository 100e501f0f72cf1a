package org.parasift.classify.internal.pipeline;

import java.util.List;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * The passes of a prediction, for one thread. {@link #run} has their order, which is the same for English text, other
 * languages and web pages. An engine supplies the passes for text, and {@link PagePasses} those for pages.
 *
 * @param layout adds the rows
 * @param language records the article's language
 * @param scoring gives each unit its own scores
 * @param topic records the article's topic
 * @param rescoring revises predictions, in order
 * @param decision keeps, drops or marks each unit for review
 * @param templates overrides the decisions on lines that recur on the site
 * @param lines derives the results of lines from those of their units
 */
public record Passes(
        Pass layout,
        Pass language,
        Pass scoring,

        Pass topic,
        List<Pass> rescoring,
        Pass decision,
        Pass templates,
        Pass lines) {
    private static final Pass PREDICTION = new PredictionPass();

    /** Creates a pass that scores every unit with the text model, whatever its language. */
    public static Pass scoringWith(TextModelScorer scorer) {
        return table -> {
            scorer.text().page().setCells(table.settings().cells());
            scorer.start(table.settings().site());
            table.score(scorer);
        };
    }

    /** Combines two passes into one step. */
    public static Pass inOrder(Pass first, Pass second) {
        return table -> {
            first.run(table);
            second.run(table);
        };
    }

    /** Creates a pass that records the topic of an article even if the filter is off. */
    public static Pass ensuringTopic(Pass topic) {
        return table -> {
            if (table.size() > 1 && !table.hasTopic()) {
                topic.run(table);
            }
        };
    }

    /** Creates a pass that selects one of two by the article's language. */
    public static Pass byLanguage(Pass english, Pass other) {
        return table -> (table.isOtherLanguage() ? other : english).run(table);
    }

    /** Fills a table. If only its topic filter has been switched since the last run, the scores and topic are reused. */
    void run(UnitTable table) {
        if (!table.isScored()) {
            layout.run(table);
            language.run(table);
            scoring.run(table);
        }
        if (table.filtersTopic()) {
            findTopic(table);
        }
        PREDICTION.run(table);
        for (int i = 0; i < rescoring.size(); i++) {
            rescoring.get(i).run(table);
        }
        decision.run(table);
        templates.run(table);
        lines.run(table);
    }

    /** Records the topic of an article without boilerplate, which needs no scores. */
    void runForTopicOnly(UnitTable table) {
        layout.run(table);
        language.run(table);
        findTopic(table);
    }

    /** Records the topic unless the table already has it. */
    void findTopic(UnitTable table) {
        if (!table.hasTopic()) {
            topic.run(table);
        }
    }
}
