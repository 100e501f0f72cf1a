package org.parasift.classify.internal.pipeline;

import java.util.List;
import org.parasift.classify.internal.pipeline.unit.Pass;
import org.parasift.classify.internal.pipeline.unit.UnitTable;

/**
 * The passes of a prediction, for one thread. {@link #run} has their order, which is the same for English text, other
 * languages and web pages. A {@link PassFactory} supplies the passes for text, and {@link PagePasses} those for pages.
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

    /** Returns the same passes with a further one that corrects the scores. */
    public Passes correctingScoresWith(Pass correction) {
        return withScoring(table -> {
            scoring.run(table);
            correction.run(table);
        });
    }

    /** Returns the same passes with another way to score text that is not English. */
    public Passes scoringOtherLanguagesWith(Pass other) {
        return withScoring(table -> (table.isOtherLanguage() ? other : scoring).run(table));
    }

    /** Returns the same passes with a further one that runs when all decisions are final. */
    Passes endingWith(Pass last) {
        return new Passes(layout, language, scoring, topic, rescoring, decision, templates, table -> {
            lines.run(table);
            last.run(table);
        });
    }

    private Passes withScoring(Pass other) {
        return new Passes(layout, language, other, topic, rescoring, decision, templates, lines);
    }
}
