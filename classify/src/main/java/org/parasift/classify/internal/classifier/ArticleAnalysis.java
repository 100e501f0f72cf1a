package org.parasift.classify.internal.classifier;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.Template;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.template.TemplateScorer;
import org.parasift.classify.internal.unit.DecisionCause;
import org.parasift.classify.internal.unit.ScoredSegment;

/**
 * Holds everything that cleaning needs to know about an article, except the reasons for its predictions. Immutable, so it
 * outlives the reusable table that it was read from.
 *
 * @param paragraphs the predictions for the paragraphs
 * @param segments the predictions for the segments
 * @param continuations the segments that continue the paragraph of the previous one after a misplaced line break
 * @param topic empty if the model has no topic model
 * @param language the code of the article's language
 * @param isMixed whether the article is English, but has text in another language
 */
public record ArticleAnalysis(
        Results paragraphs,
        Results segments,
        Set<Integer> continuations,
        Optional<Topic> topic,
        String language,
        boolean isMixed) {
    public ArticleAnalysis {
        continuations = Set.copyOf(continuations);
    }

    /**
     * The results for the paragraphs or the segments of an article.
     *
     * @param verdicts the predictions in text order
     * @param causes what made the decision of each
     * @param templates the site templates that decide some of them, by index
     */
    public record Results(List<Verdict> verdicts, List<DecisionCause> causes, Map<Integer, Template> templates) {
        public Results {
            verdicts = List.copyOf(verdicts);
            causes = List.copyOf(causes);
            templates = Map.copyOf(templates);
        }

        /** Copies the results out of their units. */
        static Results of(List<ScoredSegment> segments, ModelImpl model) {
            List<Verdict> verdicts = new ArrayList<>(segments.size());
            List<DecisionCause> causes = new ArrayList<>(segments.size());
            Map<Integer, Template> templates = new HashMap<>();
            for (ScoredSegment segment : segments) {
                if (segment.unit().prediction.scores().scorer() instanceof TemplateScorer scorer) {
                    templates.put(verdicts.size(), scorer.template());
                }
                verdicts.add(UnitResults.verdict(segment.unit(), segment.range(), model));
                causes.add(segment.unit().cause);
            }
            return new Results(verdicts, causes, templates);
        }

        public Optional<Template> template(int index) {
            return Optional.ofNullable(templates.get(index));
        }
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
