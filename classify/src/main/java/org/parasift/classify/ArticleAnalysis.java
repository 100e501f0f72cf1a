package org.parasift.classify;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.pipeline.score.TemplateScorer;
import org.parasift.classify.internal.pipeline.unit.DecisionCause;
import org.parasift.classify.internal.pipeline.unit.ScoredSegment;
import org.parasift.classify.internal.pipeline.unit.Unit;
import org.parasift.classify.internal.pipeline.unit.UnitPrediction;
import org.parasift.text.Paragraph;

/**
 * Holds everything that cleaning needs to know about an article, except the reasons for its predictions. Immutable, so it
 * outlives the reusable table that it was read from.
 *
 * @param paragraphs the predictions for the paragraphs
 * @param segments the predictions for the segments
 * @param continuations the segments that continue the paragraph of the previous one after a misplaced line break
 * @param topic empty if the model has no topic model
 * @param language the code of the article's language
 */
record ArticleAnalysis(
        Results paragraphs, Results segments, Set<Integer> continuations, Optional<Topic> topic, String language) {
    ArticleAnalysis {
        continuations = Set.copyOf(continuations);
    }

    /**
     * The results for the paragraphs or the segments of an article.
     *
     * @param verdicts the predictions in text order
     * @param causes what made the decision of each
     * @param templates the site templates that decide some of them, by index
     */
    record Results(List<Verdict> verdicts, List<DecisionCause> causes, Map<Integer, Template> templates) {
        Results {
            verdicts = List.copyOf(verdicts);
            causes = List.copyOf(causes);
            templates = Map.copyOf(templates);
        }

        /** Copies the results out of their units. */
        static Results of(List<ScoredSegment> segments, LabelNames names) {
            List<Verdict> verdicts = new ArrayList<>(segments.size());
            List<DecisionCause> causes = new ArrayList<>(segments.size());
            Map<Integer, Template> templates = new HashMap<>();
            for (ScoredSegment segment : segments) {
                if (segment.unit().prediction.scores().scorer() instanceof TemplateScorer scorer) {
                    templates.put(verdicts.size(), scorer.template());
                }
                verdicts.add(verdict(segment.unit(), segment.range(), names));
                causes.add(segment.unit().cause);
            }
            return new Results(verdicts, causes, templates);
        }

        Optional<Template> template(int index) {
            return Optional.ofNullable(templates.get(index));
        }
    }

    /** Copies the prediction of a unit, for a paragraph or segment in it. */
    static Verdict verdict(Unit unit, Paragraph range, LabelNames names) {
        UnitPrediction prediction = unit.prediction;
        return new Verdict(
                range,
                names.named(prediction.labels().get(prediction.label())),
                prediction.probabilities()[prediction.label()],
                unit.decision,
                new Probabilities(names.named(prediction.labels()), names.reordered(prediction.probabilities())),
                unit.basis);
    }

    /** Finds the segments that were joined with the previous one, other than as rows of a table. */
    @SuppressWarnings("ReferenceEquality") // joined lines share their unit
    static Set<Integer> continuations(List<ScoredSegment> segments) {
        Set<Integer> continuations = new HashSet<>();
        for (int i = 1; i < segments.size(); i++) {
            ScoredSegment previous = segments.get(i - 1);
            ScoredSegment next = segments.get(i);
            if (next.unit() == previous.unit()
                    && !next.unit().isTable
                    && !next.isDependent()
                    && !previous.isDependent()) {
                continuations.add(i);
            }
        }
        return continuations;
    }
}
