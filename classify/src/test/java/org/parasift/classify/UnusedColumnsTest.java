package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.legacy.ContextScorer;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.tree.Trees.Node;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.text.Article;

class UnusedColumnsTest {
    private static final String STORY =
            "The two armies withdrew from the river on Monday after a week of talks in Geneva,"
                    + " officials said, and both governments promised to respect the border.[1]";

    /** Triggers every analysis that can be skipped. */
    private static final Article ARTICLE = Article.of(
            "a",
            List.of(
                    "Armies withdraw from the river",
                    "Why now?",
                    STORY,
                    "What next?",
                    STORY,
                    "10:45 a.m. Subscribe to our newsletter. You can cancel at any time.",
                    "Notes",
                    "[1] Ministry of Defence, annual report.",
                    "12.5%",
                    "14.5%",
                    "3 comments",
                    "I think that we cannot trust them, @reader."));

    @Test
    void aColumnHasTheSameValuesWhenNoOtherIsUsed() {
        Model model = StoredTrees.model();
        List<String> columns = TreeParts.secondColumns(model);
        List<float[]> expected = rows(model, Optional.empty());
        for (int column = columns.indexOf(ContextRows.FIRST_SCORE); column < columns.size(); column++) {
            Trees trees = Trees.builder(columns, new double[] {0})
                    .tree(0, new Node.Split(column, 1, true, new Node.Leaf(-1, 1), new Node.Leaf(1, 1)))
                    .build();
            List<float[]> actual = rows(model, Optional.of(trees));
            for (int p = 0; p < expected.size(); p++) {
                assertThat(actual.get(p)[column])
                        .as("%s of paragraph %d", columns.get(column), p)
                        .isEqualTo(expected.get(p)[column]);
            }
        }
    }

    private static List<float[]> rows(Model model, Optional<Trees> second) {
        TreeScorer first = TreeParts.scorer(model);
        Extractor extractor = ModelImpl.of(model).engine().extractor();
        AnalyzedPage page = new AnalyzedPage();
        ContextScorer scorer =
                new TreeScorer(first.trees(), first.smoothing(), second.map(Trees::ensemble)).worker(extractor, page);
        Layout layout = new Layout(ARTICLE);
        scorer.reset(layout);
        page.open(layout.article(), extractor.tokenizer());
        scorer.read();
        List<float[]> rows = new ArrayList<>();
        for (int p = 0; p < page.paragraphs(); p++) {
            rows.add(scorer.row(p).clone());
        }
        return rows;
    }
}
