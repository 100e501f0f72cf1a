package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.cohesion.LexicalCohesion;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ContentWords;

/**
 * Measures the idf-weighted overlap in content words between a paragraph and its article. Text from an unrelated
 * article shares few rare words with distant paragraphs, and uses names that were never introduced.
 */
public record CohesionColumns() implements DenseFamily {
    private static final List<Column> COLUMNS = List.of(
            Column.number("cohesion:share", 0.1, 0.2, 0.3, 0.4, 0.6),
            Column.number("cohesion:share-unweighted", 0.1, 0.2, 0.3, 0.4, 0.6),
            Column.number("cohesion:names-share", 0, 0.01, 0.34, 0.67, 1),
            Column.number("cohesion:names", 1, 2, 4, 8),
            Column.number("cohesion:mean-idf", 3, 4, 5, 6),
            Column.number("cohesion:new", 10, 20, 40, 80),
            Column.number("cohesion:before", 0.05, 0.1, 0.2, 0.4),
            Column.number("cohesion:after", 0.05, 0.1, 0.2, 0.4),
            Column.number("cohesion:three-before", 0.05, 0.1, 0.2, 0.4),
            Column.number("cohesion:three-after", 0.05, 0.1, 0.2, 0.4),
            Column.number("cohesion:first", 0.05, 0.1, 0.2, 0.4),
            Column.number("cohesion:outside", 0.05, 0.1, 0.2, 0.4),
            Column.number("cohesion:relative", -0.3, -0.2, -0.1, 0, 0.1),
            Column.number("cohesion:article", 0.2, 0.3, 0.4, 0.5),
            Column.number("cohesion:neighbours", -0.3, -0.2, -0.1, 0, 0.1),
            Column.number("cohesion:rarest", 2, 3, 4, 5, 6),
            Column.number("cohesion:next-rarest", 2, 3, 4, 5, 6),
            Column.number("cohesion:rarest-name", 1, 3, 5),
            Column.number("cohesion:rare-share", 0, 0.1, 0.3, 0.6),
            Column.number("cohesion:stranger", 3, 5, 7),
            Column.number("cohesion:strangers", 1, 2, 4),
            Column.number("cohesion:stranger-speaks", 3, 5, 7));

    /** Words above this idf are rare: they appear in fewer than 5% of articles. */
    private static final float RARE = 3;

    /** Passages from other stories are rarely longer than this, so more distant text is not part of one. */
    private static final int NEAR = 3;

    @Override
    public String line() {
        return "cohesion";
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        ContentWords content = page.contentWords();
        LexicalCohesion cohesion = page.lexicalCohesion();
        int own = content.isProse(paragraph) ? 1 : 0;
        int words = content.end(paragraph) - content.first(paragraph);
        int names = 0;
        int namesElsewhere = 0;
        int elsewhere = 0;
        double idf = 0;
        double fresh = 0;
        double before = 0;
        double after = 0;
        double threeBefore = 0;
        double threeAfter = 0;
        double first = 0;
        float rarest = 0;
        float nextRarest = 0;
        float rarestName = 0;
        int rare = 0;
        int rareFar = 0;
        for (int i = content.first(paragraph); i < content.end(paragraph); i++) {
            int word = content.word(i);
            int notElsewhere = own - content.proseParagraphs(word); // negative if other prose contains it
            float weight = content.idf(word);
            idf += weight;
            elsewhere += notElsewhere >>> 31;
            fresh += LexicalCohesion.ifNegative(~notElsewhere, weight);
            int last = content.paragraphBefore(i);
            int next = content.paragraphAfter(i);
            before += LexicalCohesion.ifNegative(paragraph - 2 - last, weight);
            after += LexicalCohesion.ifNegative(next - 2 - paragraph, weight);
            threeBefore += LexicalCohesion.ifNegative(paragraph - 4 - last, weight);
            threeAfter += LexicalCohesion.ifNegative(next - 4 - paragraph, weight);
            first += LexicalCohesion.ifNegative(content.firstParagraph(word) - 1, weight);
            int isFar = (content.firstParagraph(word) - (paragraph - NEAR))
                    | (paragraph + NEAR - content.lastParagraph(word));
            float far = LexicalCohesion.ifNegative(isFar, weight);
            nextRarest = Math.max(nextRarest, Math.min(rarest, far));
            rarest = Math.max(rarest, far);
            rare += weight > RARE ? 1 : 0;
            rareFar += far > RARE ? 1 : 0;
            if (content.name(i)) {
                rarestName = Math.max(rarestName, far);
                names++;
                namesElsewhere += notElsewhere >>> 31;
            }
        }
        into[at++] = cohesion.share(paragraph);
        into[at++] = words == 0 ? 0.3f : (float) elsewhere / words;
        into[at++] = names == 0 ? -0.5f : (float) namesElsewhere / names;
        into[at++] = names;
        into[at++] = words == 0 ? 0 : (float) (idf / words);
        into[at++] = (float) fresh;
        into[at++] = LexicalCohesion.share(before, idf);
        into[at++] = LexicalCohesion.share(after, idf);
        into[at++] = LexicalCohesion.share(threeBefore, idf);
        into[at++] = LexicalCohesion.share(threeAfter, idf);
        into[at++] = paragraph == 0 ? 1 : LexicalCohesion.share(first, idf);
        into[at++] = cohesion.shareFar(paragraph);
        into[at++] = cohesion.share(paragraph) - cohesion.median();
        into[at++] = cohesion.median();
        into[at++] = cohesion.neighbours(paragraph);
        into[at++] = rarest;
        into[at++] = nextRarest;
        into[at++] = rarestName;
        into[at++] = rare == 0 ? -0.5f : (float) rareFar / rare;
        page.introductions().fill(paragraph, into, at);
    }
}
