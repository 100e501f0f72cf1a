package org.parasift.features.internal.family;

import java.util.ArrayList;
import java.util.List;
import org.parasift.features.internal.page.ArticleScores;
import org.parasift.features.internal.page.Page;

/** Gives the text scores of a paragraph, its neighbours and its article. */
final class TextScoreColumns {
    /** The default score when there is no previous or next paragraph. */
    private static final float NO_NEIGHBOUR = -0.5f;

    private TextScoreColumns() {}

    /** Returns the columns for the named scores. Those in {@code article} and {@code around} get extra columns. */
    static List<Column> columns(List<String> names, List<String> article, List<String> around) {
        List<Column> columns = new ArrayList<>();
        names.forEach(name -> columns.add(score(name)));
        for (String name : article) {
            columns.add(score(name + "-article"));
            columns.add(score(name + "-relative"));
            columns.add(score(name + "-lead"));
            columns.add(score(name + "-whole"));
        }
        for (String name : around) {
            columns.add(squashed(name + "-before"));
            columns.add(squashed(name + "-after"));
        }
        return List.copyOf(columns);
    }

    private static Column score(String name) {
        return Column.number("text:" + name, -3, -2, -1, 0, 1, 2, 3);
    }

    private static Column squashed(String name) {
        return Column.number("text:" + name, -0.75, -0.5, -0.25, 0, 0.25, 0.5, 0.75);
    }

    static void fill(
            Page page,
            int paragraph,
            List<String> names,
            List<String> article,
            List<String> around,
            float[] into,
            int at) {
        ArticleScores scores = page.scores();
        int next = at;
        for (int score = 0; score < names.size(); score++) {
            into[next++] = (float) scores.paragraph(paragraph, score);
        }
        for (int i = 0; i < article.size(); i++) {
            int score = names.indexOf(article.get(i));
            into[next++] = (float) scores.mean(score);
            into[next++] = (float) (scores.paragraph(paragraph, score) - scores.mean(score));
            into[next++] = (float) scores.lead(score);
            into[next++] = (float) scores.whole(score);
        }
        for (int i = 0; i < around.size(); i++) {
            int score = names.indexOf(around.get(i));
            into[next++] = paragraph == 0 ? NO_NEIGHBOUR : scores.squashed(paragraph - 1, score);
            into[next++] = paragraph + 1 == page.paragraphs() ? NO_NEIGHBOUR : scores.squashed(paragraph + 1, score);
        }
    }
}
