package org.parasift.features.internal.family;

import java.util.ArrayList;
import java.util.List;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.TextScorer;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.page.ArticleScores;

/**
 * The scores of linear n-gram models for the paragraph, its article and its neighbours.
 *
 * @param names the names of the scores, as in {@link TextScorer#names()}; letters, digits and hyphens only
 * @param article the scores that add four article-level columns: the mean, the paragraph's deviation from it, the
 *     mean over the lead, and the score of the whole text
 * @param around the scores that add columns for the previous and next paragraphs, squashed to the range -1 to 1
 */
public record TextScoreColumns(List<String> names, List<String> article, List<String> around) implements DenseFamily {
    /** The default score when there is no previous or next paragraph. */
    private static final float NO_NEIGHBOUR = -0.5f;

    /**
     * Validates and copies the lists.
     *
     * @param names the names of the scores, at least one
     * @param article a subset of the names
     * @param around a subset of the names
     */
    public TextScoreColumns {
        names = List.copyOf(names);
        article = List.copyOf(article);
        around = List.copyOf(around);
        for (String name : names) {
            if (!name.matches("[A-Za-z0-9-]+")) {
                throw new IllegalArgumentException("text score '" + name + "' (expected letters, digits, hyphens)");
            }
        }
        if (names.isEmpty() || !names.containsAll(article) || !names.containsAll(around)) {
            throw new IllegalArgumentException(
                    "text scores " + names + ", of them " + article + " and " + around + " (expected at least one)");
        }
    }

    @Override
    public String line() {
        return "text-scores names=" + String.join(",", names)
                + (article.isEmpty() ? "" : " article=" + String.join(",", article))
                + (around.isEmpty() ? "" : " around=" + String.join(",", around));
    }

    @Override
    public List<Column> columns() {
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

    @Override
    public void requireKnowledge(Knowledge knowledge) {
        List<String> known = knowledge.scorer().map(TextScorer::names).orElse(List.of());
        if (!known.equals(names)) {
            throw new IllegalArgumentException("the recipe requires the text scores " + names + ", but found " + known);
        }
    }

    private static Column score(String name) {
        return Column.number("text:" + name, -3, -2, -1, 0, 1, 2, 3);
    }

    private static Column squashed(String name) {
        return Column.number("text:" + name, -0.75, -0.5, -0.25, 0, 0.25, 0.5, 0.75);
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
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
