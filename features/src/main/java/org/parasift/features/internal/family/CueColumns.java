package org.parasift.features.internal.family;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.Vocabulary;
import org.parasift.features.internal.text.WordLists;

/**
 * Counts boilerplate cue words, such as <i>subscribe</i> or <i>advertisement</i>, by group. Sites phrase boilerplate
 * differently but share its vocabulary, so these features generalize to new sites.
 */
public record CueColumns() implements DenseFamily {
    private static final int GROUPS = WordLists.CUE_GROUPS.size();

    private static final List<Column> COLUMNS = createColumns();

    @Override
    public String line() {
        return "cues";
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    private static List<Column> createColumns() {
        List<Column> columns = new ArrayList<>();
        for (String group : WordLists.CUE_GROUPS) {
            columns.add(Column.number("cues:" + group, 1, 2, 3));
            columns.add(Column.number("cues:" + group + "-share", 0.01, 0.05, 0.1, 0.25, 0.5));
        }
        columns.add(Column.number("cues:any-share", 0.01, 0.05, 0.1, 0.25, 0.5));
        return List.copyOf(columns);
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        ArticleText text = page.text();
        Vocabulary vocabulary = page.vocabulary();
        int first = text.firstToken(paragraph);
        int end = text.endToken(paragraph);
        Arrays.fill(into, at, at + COLUMNS.size(), 0);
        int any = 0;
        for (int i = first; i < end; i++) {
            int cues = vocabulary.lists(vocabulary.at(i)) >> WordLists.CUES;
            if (cues != 0) {
                any++;
                for (int group = 0; group < GROUPS; group++) {
                    into[at + 2 * group] += cues >> group & 1;
                }
            }
        }
        float words = Math.max(1, end - first);
        for (int group = 0; group < GROUPS; group++) {
            into[at + 2 * group + 1] = into[at + 2 * group] / words;
        }
        into[at + 2 * GROUPS] = any / words;
    }
}
