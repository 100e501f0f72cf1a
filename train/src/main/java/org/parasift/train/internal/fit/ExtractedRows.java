package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.tribuo.Provenances;

/**
 * Labelled rows whose features are extracted once and reused to train on different subsets, such as cross-validation
 * folds. Only the features that a model {@linkplain CommonFeatures may store} are kept, as counted in all rows. Thread-safe.
 *
 * <p>If single texts are trained with pretrained vectors, the name of each label is an additional row of that label. With eight
 * rows per label, a name such as {@code Sports} is a useful example; with many, it has no effect.
 */
public final class ExtractedRows {
    private static final Pattern WORD_BREAK = Pattern.compile("[^\\p{L}\\p{M}]+|(?<=\\p{Ll})(?=\\p{Lu})");

    /** Bounds the features times the labels. Beyond it, the rarest features are dropped. */
    private static final int MAX_WEIGHTS = 100_000_000;

    private final List<Example> examples;
    private final List<Example> labelRows;
    private final Recipe recipe;
    private final FeatureMatrix counts;

    private final Map<TrainerSpec, Map<String, String>> provenance = new ConcurrentHashMap<>();
    private final IdentityHashMap<Example, Integer> numbers = new IdentityHashMap<>();

    /** Extracts the features of the rows, which must be grouped by article and have two or more labels. */
    public ExtractedRows(List<Example> examples, Recipe recipe) {
        List<String> labels = labels(examples);
        this.labelRows = labelRows(examples, recipe);
        this.examples = withLabelRows(examples);
        this.recipe = recipe;
        this.counts = MatrixExtractor.storableCounts(this.examples, labels, recipe)
                .mostFrequentColumns(MAX_WEIGHTS / labels.size());
        for (int r = 0; r < this.examples.size(); r++) {
            numbers.put(this.examples.get(r), r);
        }
    }

    /**
     * Returns whether {@link #fit} can export a trainer's models to a {@link Model}. This is true of all built-in
     * solvers, and of Tribuo's linear SGD, LibLinear, naive Bayes and XGBoost tree trainers.
     */
    public static boolean canExport(TrainerSpec trainer) {
        return !(trainer instanceof TrainerSpec.Tribuo(TrainerConfig config))
                || TribuoExport.isLinear(config.prototype())
                || BoostedTrainer.supports(config);
    }

    /** {@return the recipe that the features were extracted with} */
    public Recipe recipe() {
        return recipe;
    }

    /** Trains on all rows. Throws {@link ParityException} if the export does not reproduce the trained probabilities. */
    public Model fit(TrainerSpec trainer, long seed) {
        if (trainer instanceof TrainerSpec.Tribuo(TrainerConfig config) && BoostedTrainer.supports(config)) {
            BoostedTrainer.Trained trees = BoostedTrainer.train(config, examples, labels(examples), recipe);
            provenance.put(trainer, trees.provenance());
            return trees.model();
        }
        MatrixExtractor.Extracted all = MatrixExtractor.weigh(counts, recipe);
        LinearTrainer.Trained trained = LinearTrainer.trained(trainer, all.rows(), seed);
        provenance.put(trainer, trained.provenance());
        Model model = LinearExport.model(trained.fit(), all, recipe);
        double tolerance = trainer instanceof TrainerSpec.Tribuo ? TribuoExport.TOLERANCE : LinearExport.TOLERANCE;
        LinearExport.requireParity(trained.fit(), all.rows(), model, examples, tolerance);
        return model;
    }

    /** Trains on some of the instances passed to the constructor, grouped by article and with two or more labels. */
    public Model fit(List<Example> part, TrainerSpec trainer, long seed) {
        List<Example> subset = withLabelRows(part);
        List<String> labels = labels(subset);
        if (trainer instanceof TrainerSpec.Tribuo(TrainerConfig config) && BoostedTrainer.supports(config)) {
            return BoostedTrainer.train(config, subset, labels, recipe).model();
        }
        int[] chosen = subset.stream().mapToInt(numbers::get).toArray();
        MatrixExtractor.Extracted rows = MatrixExtractor.weigh(counts.part(chosen, labels), recipe);
        return LinearExport.model(LinearTrainer.train(trainer, rows.rows(), seed), rows, recipe);
    }

    /** Returns the weighted features of all rows, followed by those of the labels' names. */
    MatrixExtractor.Extracted weighted() {
        return MatrixExtractor.weigh(counts, recipe);
    }

    /** Returns the number of rows, without the labels' names. */
    int texts() {
        return examples.size() - labelRows.size();
    }

    /** Returns the row in the matrix of an instance that was passed to the constructor. */
    int number(Example row) {
        return Objects.requireNonNull(numbers.get(row));
    }

    /** A name has no layout, so it would be an unusual row for a recipe that reads one. */
    private static List<Example> labelRows(List<Example> examples, Recipe recipe) {
        return recipe.readsLayout() ? List.of() : nameRows(labels(examples), recipe);
    }

    /**
     * Converts labels such as {@code SciTech} or {@code middle_east} to rows, if the recipe has vectors. Codes such as
     * {@code 1} or {@code B} get none.
     */
    static List<Example> nameRows(List<String> labels, Recipe recipe) {
        if (recipe.families().stream().noneMatch(VectorColumns.class::isInstance)) {
            return List.of();
        }
        List<Example> rows = new ArrayList<>();
        for (String label : labels) {
            String words = WORD_BREAK.matcher(label).replaceAll(" ").strip();
            if (words.length() > 1) {
                rows.add(Example.ofText("label " + label, words, label, ""));
            }
        }
        return List.copyOf(rows);
    }

    private List<Example> withLabelRows(List<Example> rows) {
        Set<String> labels = labelRows.isEmpty() ? Set.of() : Set.copyOf(labels(rows));
        return Stream.concat(rows.stream(), labelRows.stream().filter(row -> labels.contains(row.label())))
                .toList();
    }

    /**
     * Returns the {@linkplain Provenances#of manifest entries} of the latest model that {@link #fit(TrainerSpec, long)}
     * trained with this trainer, or an empty map if there is none.
     */
    public Map<String, String> provenance(TrainerSpec trainer) {
        return Collections.unmodifiableMap(provenance.getOrDefault(trainer, Map.of()));
    }

    private static List<String> labels(List<Example> examples) {
        List<String> labels =
                examples.stream().map(Example::label).distinct().sorted().toList();
        if (labels.size() < 2) {
            throw new IllegalArgumentException("rows of " + labels + " (expected two labels or more)");
        }
        return labels;
    }
}
