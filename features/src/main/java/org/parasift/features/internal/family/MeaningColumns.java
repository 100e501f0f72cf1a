package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.cohesion.SemanticCohesion;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.page.AnalyzedPage;

/** Measures the semantic similarity of a paragraph to its article, as cosines of learned vectors. */
public record MeaningColumns() implements DenseFamily {
    private static final List<Column> COLUMNS = List.of(
            Column.number("meaning:rest", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("meaning:before", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("meaning:after", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("meaning:far", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("meaning:nearest", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("meaning:nearest-three", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("meaning:bridge", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("meaning:window", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("meaning:relative", -0.3, -0.2, -0.1, 0));

    @Override
    public String line() {
        return "meaning";
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    @Override
    public void requireKnowledge(Knowledge knowledge) {
        if (knowledge.lexicon().isEmpty() || knowledge.lexicon().get().dimensions() == 0) {
            throw new IllegalArgumentException("the recipe requires a lexicon with vectors");
        }
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        SemanticCohesion cohesion = page.semanticCohesion();
        into[at++] = cohesion.withRest(paragraph);
        into[at++] = cohesion.withPrevious(paragraph);
        into[at++] = cohesion.withNext(paragraph);
        into[at++] = cohesion.withFar(paragraph);
        into[at++] = cohesion.nearest().greatest(paragraph);
        into[at++] = cohesion.nearest().meanOfThree(paragraph);
        into[at++] = cohesion.bridge(paragraph);
        into[at++] = cohesion.withAround(paragraph);
        into[at] = cohesion.withRest(paragraph) - cohesion.median();
    }
}
