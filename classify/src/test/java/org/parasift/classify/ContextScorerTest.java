package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.text.Article;

class ContextScorerTest {
    private static final List<String> LINES =
            List.of("Troops leave Iraq", "Our offices", "The troops left.", "Our offices");

    @Test
    void neighboursChangeAPrediction() {
        ParagraphClassifier classifier = ParagraphClassifier.of(Models.again().anySubject());
        List<Verdict> verdicts = classifier.classify(Article.of("a", LINES));
        ContextRows rows = new ContextRows(Models.withTopicScore());
        rows.open(Article.of("a", LINES));
        int before = TreeParts.secondColumns(Models.withTopicScore()).indexOf("context:before-1");
        int first = TreeParts.secondColumns(Models.withTopicScore()).indexOf(ContextRows.FIRST_SCORE);
        int foreignProse = TreeParts.secondColumns(Models.withTopicScore()).indexOf("context:foreign-prose");
        for (int p = 0; p < LINES.size(); p++) {
            float[] row = rows.row(p);
            double score = -0.25 + (row[before] < 0 ? -2 : 3) + (row[first] < 0 ? -0.5 : 0.5);
            double foreign = row[foreignProse] - 1;
            assertThat(verdicts.get(p).probability("spam"))
                    .isCloseTo(Logistic.of(Math.max(score, foreign)), within(1e-6));
        }
    }

    @Test
    void proseOfOtherStoriesHasASecondScoreOfItsOwn() {
        ParagraphClassifier classifier =
                ParagraphClassifier.of(Models.bothAgain().anySubject());
        List<Verdict> verdicts = classifier.classify(Article.of("a", LINES));
        ContextRows rows = new ContextRows(Models.withTopicScore());
        rows.open(Article.of("a", LINES));
        int before = TreeParts.secondColumns(Models.withTopicScore()).indexOf("context:before-1");
        int after = TreeParts.secondColumns(Models.withTopicScore()).indexOf("context:after-1");
        for (int p = 0; p < LINES.size(); p++) {
            float[] row = rows.row(p);
            double score = Math.max(-0.25 + (row[before] < 0 ? -2 : 3), -0.5 + (row[after] < 0 ? 2 : -1));
            assertThat(verdicts.get(p).probability("spam")).isCloseTo(Logistic.of(score), within(1e-6));
        }
    }

    @Test
    void reasonsAddUpToTheScoreThatDecides() {
        Set<String> seen = reasonsOf(Models.again());
        seen.addAll(reasonsOf(Models.bothAgain()));
        assertThat(seen).contains("context:before-1", "context:after-1", "repetition:equal-before");
    }

    private static Set<String> reasonsOf(Model model) {
        Set<String> seen = new HashSet<>();
        ParagraphClassifier classifier = ParagraphClassifier.of(model.anySubject());
        for (int p = 0; p < LINES.size(); p++) {
            Explanation explanation = classifier.explain(Article.of("a", LINES), p);
            double sum = 0;
            for (Reason reason : explanation.reasons()) {
                sum += reason.contribution();
            }
            assertThat(sum).isEqualTo(explanation.score());
            explanation.reasons().forEach(reason -> seen.add(reason.feature()));
        }
        return seen;
    }

    /** The columns of a longer text are extracted twice. */
    @Test
    void rowsDoNotDependOnArticleLength() {
        List<String> lines = new ArrayList<>(
                Collections.nCopies(300, LINES).stream().flatMap(List::stream).toList());
        ContextRows rows = new ContextRows(Models.withTopicScore());
        Article article = Article.of("long", lines);
        rows.open(article);
        List<String> columns = TreeParts.secondColumns(Models.withTopicScore());
        int size = columns.indexOf("context:size");
        int chars = columns.indexOf("context:chars-before-1");
        for (int p : new int[] {0, 600, 1199, 1}) {
            float[] row = rows.row(p);
            assertThat(row[size]).isEqualTo(1200);
            assertThat(row[chars]).isEqualTo(lines.get(p - 1 < 0 ? 0 : p - 1).length() * (p == 0 ? 0 : 1));
        }
    }

    @Test
    void aStandaloneTextGetsTheFirstStageScore() {
        ParagraphClassifier first = ParagraphClassifier.of(Models.withTopicScore());
        ParagraphClassifier again = ParagraphClassifier.of(Models.again());
        for (String line : LINES) {
            assertThat(again.classifyText(line).probability("spam"))
                    .isEqualTo(first.classifyText(line).probability("spam"));
        }
    }

    @Test
    void treesOverOtherColumnsAreRefused() {
        Trees others = Trees.builder(List.of("shape:chars"), new double[] {0}).build();
        assertThatThrownBy(() -> TreeParts.withSecondStage(Models.withTopicScore(), others))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1 columns do not match");
        assertThatThrownBy(() -> TreeParts.withSecondStage(Models.trees(), others))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
