package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.cohesion.OutlierPassages;
import org.parasift.features.internal.cohesion.PassageCohesion;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.page.AnalyzedPage;

/**
 * Describes the passage of one to four paragraphs around a paragraph that is least similar to the rest of the article.
 */
public record PassageColumns() implements DenseFamily {
    private static final List<Column> COLUMNS = List.of(
            Column.number("passage:words", -3, -2, -1, 0),
            Column.number("passage:words-length", 2, 3, 4),
            Column.number("passage:meaning", -3, -2, -1, 0),
            Column.number("passage:meaning-length", 2, 3, 4),
            Column.number("passage:bridge", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("passage:around", 0, 0.1, 0.2, 0.3, 0.5),
            Column.number("passage:own-words", 0.01, 0.05, 0.1, 0.2));

    @Override
    public String line() {
        return "passages";
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    @Override
    public void requireKnowledge(Knowledge knowledge) {
        new MeaningColumns().requireKnowledge(knowledge);
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        PassageCohesion cohesion = page.passageCohesion();
        OutlierPassages byWords = cohesion.byWords();
        OutlierPassages byMeaning = cohesion.byMeaning();
        into[at++] = byWords.deviation(paragraph);
        into[at++] = byWords.length(paragraph);
        into[at++] = byMeaning.deviation(paragraph);
        into[at++] = byMeaning.length(paragraph);
        into[at++] = cohesion.bridge(paragraph);
        into[at++] = cohesion.withAround(paragraph);
        into[at] = cohesion.ownWords(paragraph);
    }
}
