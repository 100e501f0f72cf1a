package org.parasift.train;

import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;

/**
 * Selects the trainer and recipe when the user names neither.
 *
 * <p>The default trainer is fast on large data, but on few rows its five unregularized epochs fit the rows that come first, and
 * word pairs that occur once dilute the words. Small data is therefore solved exactly, with pretrained vectors. Cross-validation
 * on a few dozen rows is too noisy to rank close candidates, so another one must be clearly better to replace that.
 */
public final class DefaultSettings {
    /** Data with more rows or characters is not small. */
    private static final int MAX_ROWS = 5_000;

    private static final long MAX_CHARS = 8_000_000;

    /** Up to this number of rows, the exact solution is still compared with the fast default, which gradually catches up. */
    private static final int MAX_COMPARED_ROWS = 20_000;

    private static final TrainerSpec EXACT = TrainerSpec.parse("liblinear(cost=30)");

    private DefaultSettings() {}

    /**
     * Lists the candidates for {@link Choice#preferringFirst}, the preferred one first. If the user asked for a table
     * of {@code vectors}, every candidate uses it.
     */
    public static List<Choice.Candidate> candidates(Corpus corpus, Optional<VectorTable> vectors) {
        String name = corpus.plain() ? "texts" : "articles";
        FeatureRecipe recipe = TrainRun.usualRecipe(corpus.plain());
        Choice.Candidate fast = new Choice.Candidate(TrainerSpec.USUAL, Optional.of(recipe), name);
        // With on-topic and spam, layout matters more than meaning, and fine-tuning is the method for few labels.
        boolean isForCleaning = !corpus.plain() && corpus.labels().equals(List.of("on-topic", "spam"));
        if (vectors.isEmpty() && (isForCleaning || !isWithin(MAX_COMPARED_ROWS, corpus))) {
            return List.of(fast);
        }
        FeatureRecipe combined = Recipes.withVectors(recipe, vectors.orElseGet(VectorTable::builtIn), true);
        Choice.Candidate first = new Choice.Candidate(EXACT, Optional.of(combined), name + Recipes.WITH_VECTORS);
        return vectors.isPresent()
                ? List.of(first)
                : List.of(first, new Choice.Candidate(EXACT, Recipes.named("words"), "words"), fast);
    }

    /** Returns whether the data is small enough for pretrained vectors to help. */
    static boolean isSmall(Corpus corpus) {
        return isWithin(MAX_ROWS, corpus);
    }

    private static boolean isWithin(int maxRows, Corpus corpus) {
        List<Example> rows = corpus.counted();
        return rows.size() <= maxRows
                && rows.stream().mapToLong(row -> row.text().length()).sum() <= MAX_CHARS;
    }
}
