package org.parasift.train.internal.data;

import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.features.internal.family.FeatureColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Adds the feature columns that a corpus was read with to the recipes that are trained on it. */
public record ColumnFeatures(Corpus corpus, Optional<FeatureColumns> columns) {
    /** Learns the kind of each feature column from all rows. */
    public static ColumnFeatures learn(Corpus corpus) {
        List<Example> rows = corpus.counted();
        List<FeatureColumn> columns = names(corpus).stream()
                .map(name -> FeatureColumn.learn(name, cells(name, rows)))
                .toList();
        return new ColumnFeatures(
                corpus, columns.isEmpty() ? Optional.empty() : Optional.of(new FeatureColumns(columns)));
    }

    /** Returns the names of the feature columns, which every row has. */
    public static List<String> names(Corpus corpus) {
        List<Example> rows = corpus.examples();
        return rows.isEmpty()
                ? List.of()
                : List.copyOf(rows.getFirst().metadata().columns().keySet());
    }

    private static List<String> cells(String name, List<Example> rows) {
        return rows.stream()
                .map(row -> row.metadata().columns().getOrDefault(name, ""))
                .toList();
    }

    /** Returns a recipe with these columns. Refuses one that names columns if the corpus has none. */
    public Recipe addTo(Recipe recipe) {
        if (columns.isEmpty() && recipe.featureColumns().isPresent()) {
            String names = String.join(", ", recipe.featureColumns().get().names());
            Phrase remedy = Phrase.clauses(
                    ", or ",
                    Phrase.of("give each with ").plus(Setting.FEATURE_COLUMN),
                    Phrase.of("use a recipe without the line 'columns'"));
            throw CorpusChecks.invalid(
                    corpus, Problem.of("a recipe with the columns " + names).withRemedy(remedy));
        }
        return columns.map(recipe::with).orElse(recipe);
    }
}
