package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.IntUnaryOperator;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.model.BoostedEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.TermColumns;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.internal.tribuo.MatrixDataset;
import org.parasift.train.internal.tribuo.Provenances;
import org.tribuo.Feature;
import org.tribuo.MutableDataset;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.classification.xgboost.XGBoostClassificationTrainer;
import org.tribuo.common.xgboost.XGBoostModel;
import org.tribuo.impl.ArrayExample;
import org.tribuo.provenance.SimpleDataSourceProvenance;

/**
 * Trains a configured XGBoost trainer and exports its trees. The trees see the recipe's columns as numbers, and each n-gram
 * that occurs in two or more rows, and that a model {@linkplain CommonFeatures may store}, as present or absent. The n-grams that
 * they split on become the {@code terms} of the exported recipe.
 */
final class BoostedTrainer {
    private final List<Example> examples;
    private final Recipe recipe;
    private final Extractor extractor;

    /** Features are numbered from 0: first this many dense columns, then the n-grams. */
    private final int dense;

    private final List<Long> keys = new ArrayList<>();
    private final Map<Long, Integer> numbers = new HashMap<>();

    /** An exported model and the manifest entries that describe its training. */
    record Trained(Model model, SortedMap<String, String> provenance) {}

    private BoostedTrainer(List<Example> examples, Recipe given) {
        this.examples = examples;
        List<FeatureFamily> families = given.families().stream()
                .filter(family -> !(family instanceof TermColumns))
                .toList();
        this.recipe = new Recipe(given.tailorings(), families, Weighting.BINARY);
        this.extractor = recipe.compile();
        this.dense = extractor.columns().size();
    }

    /** Returns whether a trainer builds one plain tree per label and round; DART and linear boosters do not. */
    static boolean supports(TrainerConfig config) {
        if (!(config.prototype() instanceof XGBoostClassificationTrainer)) {
            return false;
        }
        Map<String, String> settings = Provenances.settings(config.prototype());
        String objective = settings.get("overrideParameters.objective");
        String booster = settings.getOrDefault(objective == null ? "booster" : "overrideParameters.booster", "gbtree");
        return booster.equalsIgnoreCase("gbtree")
                && (objective == null || objective.equals("multi:softprob"))
                && !settings.containsKey("overrideParameters.num_parallel_tree")
                && !settings.containsKey("overrideParameters.multi_strategy");
    }

    static Trained train(TrainerConfig config, List<Example> examples, List<String> labels, Recipe recipe) {
        BoostedTrainer trainer = new BoostedTrainer(examples, recipe);
        MutableDataset<Label> dataset = trainer.dataset(labels);
        XGBoostModel<Label> trained = (XGBoostModel<Label>) config.train(dataset);
        Model model;
        try {
            model = trainer.export(trained, labels);
        } catch (IllegalArgumentException e) {
            throw TribuoExport.notExportable(config, String.valueOf(e.getMessage()));
        }
        Session session = new Session(model);
        TribuoExport.requireParity(trained, dataset, labels, row -> {
            session.open(
                    examples.get(row).article(), examples.get(row).metadata().columns());
            session.classify(examples.get(row).paragraph());
            double[] probabilities = new double[labels.size()];
            Arrays.setAll(probabilities, session::probability);
            return probabilities;
        });
        SortedMap<String, String> provenance = Provenances.of(trained);
        provenance.put("recipe", trainer.recipe.toString());
        return new Trained(model, provenance);
    }

    private MutableDataset<Label> dataset(List<String> labels) {
        LongPredicate mayStore =
                CommonFeatures.in(examples, MatrixExtractor.extract(examples, labels, extractor)::keysOf);
        FeatureBuffer vector = new FeatureBuffer();
        Set<Long> seen = new HashSet<>();
        forEachRow((page, example) -> {
            extractor.bags(page, example.paragraph(), vector);
            for (int i = 0; i < vector.size(); i++) {
                long key = vector.key(i);
                if (!seen.add(key) && mayStore.test(key) && numbers.putIfAbsent(key, dense + keys.size()) == null) {
                    keys.add(key);
                }
            }
        });
        LabelFactory factory = new LabelFactory();
        MutableDataset<Label> dataset =
                new MutableDataset<>(new SimpleDataSourceProvenance("Parasift features", factory), factory);
        float[] columns = new float[dense];
        forEachRow((page, example) -> {
            // Tribuo rejects an example without features. No tree can split on a constant.
            List<Feature> features = new ArrayList<>(List.of(new Feature("constant", 1)));
            extractor.fill(page, example.paragraph(), columns);
            for (int c = 0; c < dense; c++) {
                if (!Float.isNaN(columns[c])) {
                    features.add(new Feature(MatrixDataset.name(c), columns[c]));
                }
            }
            extractor.bags(page, example.paragraph(), vector);
            for (int i = 0; i < vector.size(); i++) {
                Integer number = numbers.get(vector.key(i));
                if (number != null) {
                    features.add(new Feature(MatrixDataset.name(number), 1));
                }
            }
            dataset.add(new ArrayExample<>(new Label(example.label()), features));
        });
        return dataset;
    }

    private void forEachRow(BiConsumer<AnalyzedPage, Example> action) {
        AnalyzedPage page = new AnalyzedPage();
        for (int r = 0; r < examples.size(); r++) {
            Example example = examples.get(r);
            if (r == 0 || !examples.get(r - 1).article().equals(example.article())) {
                page.open(example.article(), extractor.tokenizer());
                page.setCells(example.metadata().columns());
            }
            action.accept(page, example);
        }
    }

    private Model export(XGBoostModel<Label> trained, List<String> labels) {
        IntUnaryOperator number =
                id -> HexFormat.fromHexDigits(trained.getFeatureIDMap().get(id).getName());
        // Each round has one tree for each of Tribuo's label IDs.
        List<Trees.Node> roots = TreeFitter.trees(trained.getInnerModels().getFirst(), number);
        List<Integer> used = roots.stream()
                .flatMap(BoostedTrainer::features)
                .filter(feature -> feature >= dense)
                .distinct()
                .sorted()
                .toList();
        Recipe exported = withTerms(used);
        Trees.Builder builder = Trees.builder(exported.compile().columns(), new double[labels.size()]);
        for (int tree = 0; tree < roots.size(); tree++) {
            Label label = trained.getOutputIDInfo().getOutput(tree % labels.size());
            builder.tree(labels.indexOf(label.getLabel()), renumbered(roots.get(tree), used));
        }
        return ModelImpl.of(BoostedEngine.of(exported, labels, builder.build()));
    }

    /** Returns the features that a tree splits on. */
    private static Stream<Integer> features(Trees.Node node) {
        return node instanceof Trees.Node.Split split
                ? Stream.concat(
                        Stream.of(split.column()), Stream.concat(features(split.below()), features(split.other())))
                : Stream.empty();
    }

    private Recipe withTerms(List<Integer> features) {
        List<Long> used =
                features.stream().map(feature -> keys.get(feature - dense)).toList();
        Map<Long, String> names = KeyNaming.names(recipe, Set.copyOf(used), examples);

        List<FeatureFamily> families = new ArrayList<>(recipe.families());
        if (!used.isEmpty()) {
            List<String> terms = used.stream()
                    .map(key -> Objects.requireNonNull(names.get(key)))
                    .toList();

            families.add(new TermColumns(used, terms));
        }
        return new Recipe(recipe.tailorings(), families, recipe.weighting());
    }

    private Trees.Node renumbered(Trees.Node node, List<Integer> used) {
        if (!(node instanceof Trees.Node.Split split)) {
            return node;
        }
        Trees.Node below = renumbered(split.below(), used);
        Trees.Node other = renumbered(split.other(), used);
        if (split.column() < dense) {
            return new Trees.Node.Split(split.column(), split.threshold(), split.missingBelow(), below, other);
        }
        int column = dense + Collections.binarySearch(used, split.column());
        // An absent n-gram is a missing value to XGBoost, and 0 in the exported column.
        return new Trees.Node.Split(
                column, 0.5f, true, split.missingBelow() ? below : other, split.threshold() > 1 ? below : other);
    }
}
