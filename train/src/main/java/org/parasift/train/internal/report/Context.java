package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import org.parasift.features.internal.family.CohesionColumns;
import org.parasift.features.internal.family.NeighbourColumns;
import org.parasift.features.internal.family.RepetitionColumns;
import org.parasift.features.internal.family.RunColumns;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.token.Tailoring;

/**
 * Describes a paragraph's surroundings independently of any model, for example {@code repeats paragraph 0} or {@code
 * 0 of 9 names occur elsewhere in the article}. Immutable and thread-safe.
 */
public final class Context {
    /** The overlap from which a paragraph counts as repeated in another one. */
    private static final float MIN_OVERLAP = 0.5f;

    private final Extractor extractor = new Recipe(
                    EnumSet.of(Tailoring.ACCENT_APOSTROPHE),
                    List.of(new NeighbourColumns(), new RunColumns(), new RepetitionColumns(), new CohesionColumns()),
                    Weighting.BINARY_L2)
            .compile();

    private final BiFunction<Article, Integer, String> naming;

    /** Creates a describer that refers to paragraphs by their zero-based index. */
    public Context() {
        this((article, paragraph) -> "paragraph " + paragraph);
    }

    /** Creates a describer that refers to paragraphs by the given function. */
    public Context(BiFunction<Article, Integer, String> naming) {
        this.naming = naming;
    }

    /** Analyses an article once and describes its paragraphs by index. The result is not thread-safe. */
    public IntFunction<List<String>> of(Article article) {
        if (article.paragraphs().size() == 1) {
            return paragraph -> List.of();
        }
        AnalyzedPage page = new AnalyzedPage();
        page.open(article, extractor.tokenizer());
        SimilarParagraphs similar = new SimilarParagraphs(article);
        return paragraph -> {
            float[] row = new float[extractor.columns().size()];
            extractor.fill(page, paragraph, row);
            return facts(article, similar, paragraph, row);
        };
    }

    private List<String> facts(Article article, SimilarParagraphs similar, int paragraph, float[] row) {
        List<String> facts = new ArrayList<>();
        int last = article.paragraphs().size();
        repeats(row, "before", "repeats ", "appears in ")
                .ifPresent(how -> facts.add(how + naming.apply(article, similar.mostSimilar(paragraph, 0, paragraph))));
        repeats(row, "after", "is repeated by ", "appears again in ")
                .ifPresent(how ->
                        facts.add(how + naming.apply(article, similar.mostSimilar(paragraph, paragraph + 1, last))));
        boolean before = is(row, "neighbours:before-headline");
        boolean after = is(row, "neighbours:after-headline");
        if (before && after) {
            facts.add("neighbours are headlines");
        } else if (before || after) {
            facts.add("the paragraph " + (before ? "before" : "after") + " is a headline");
        }
        int length = (int) value(row, "runs:length");
        if (length > 1) {
            facts.add(
                    "in a row of " + length + " headlines" + (is(row, "runs:to-end") ? " that ends the article" : ""));
        }
        int names = (int) value(row, "cohesion:names");
        if (names > 0) {
            facts.add(Math.round(names * value(row, "cohesion:names-share")) + " of " + names
                    + (names == 1 ? " name occurs" : " names occur") + " elsewhere in the article");
        }
        return facts;
    }

    /** Describes a whole or partial repetition on one side of the paragraph. */
    private Optional<String> repeats(float[] row, String side, String whole, String part) {
        float overlap = value(row, "repetition:runs-" + side);
        String how = Math.round(100 * overlap) + "% of it " + part;
        return is(row, "repetition:equal-" + side)
                ? Optional.of(whole)
                : Optional.of(how).filter(any -> overlap >= MIN_OVERLAP);
    }

    private boolean is(float[] row, String column) {
        return value(row, column) > 0;
    }

    private float value(float[] row, String column) {
        return row[extractor.columns().indexOf(column)];
    }
}
