package org.parasift.train.internal.fit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import ml.dmlc.xgboost4j.java.Booster;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoost;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.train.internal.tribuo.XGBoostLibrary;

/**
 * Trains the boosted trees of news models with XGBoost, exports them as {@link Trees} and checks that both give the same
 * probabilities. It calls XGBoost directly because Tribuo's trainer grows one tree per label, which doubles the time to train and to
 * score. XGBoost runs on one thread so that the order of its sums is fixed.
 */
public final class TreeFitter {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The exported trees are checked on at most about this many rows. */
    private static final int CHECKED_ROWS = 5000;

    private TreeFitter() {}

    /**
     * Trains a binary classifier: trees with one output, the log-odds of label 1.
     *
     * @throws TooFewRowsException if all rows have the same label
     * @throws UncheckedIOException if XGBoost's native library cannot be loaded
     * @throws ParityException if the exported trees score differently from the trained ones
     */
    public static Trees fit(ColumnTable table, TreeSpec spec, long seed) {
        int second = table.rows().stream().mapToInt(ColumnTable.Row::label).sum();
        if (second == 0 || second == table.size()) {
            throw new TooFewRowsException(
                    second + " of " + table.size() + " rows have the second label (expected some of both)");
        }
        XGBoostLibrary.require();
        int[] columns = table.varyingColumns();
        try {
            DMatrix data = matrix(table, columns);
            Booster booster = XGBoost.train(data, parameters(spec, seed), spec.rounds(), Map.of(), null, null);
            try {
                Trees.Builder builder = Trees.builder(table.columns(), new double[1]);
                trees(booster, column -> columns[column]).forEach(root -> builder.tree(0, root));
                Trees trees = builder.build();
                requireParity(booster.predict(data), table, trees);
                return trees;
            } finally {
                booster.dispose();
                data.dispose();
            }
        } catch (XGBoostError e) {
            throw new IllegalStateException("XGBoost failed to train", e);
        }
    }

    private static Map<String, Object> parameters(TreeSpec spec, long seed) {
        Map<String, Object> parameters = new TreeMap<>();
        parameters.put("objective", "binary:logistic");
        parameters.put("base_score", 0.5);
        parameters.put("tree_method", "hist");
        parameters.put("eta", spec.rate());
        parameters.put("max_depth", spec.depth());
        // TreeSpec counts as two-label softmax does, whose Hessian is twice that of the logistic loss.
        parameters.put("min_child_weight", spec.leastCover() / 2.0);
        parameters.put("lambda", spec.lambda() / 2.0);
        parameters.put("subsample", spec.rowShare());
        parameters.put("colsample_bytree", spec.columnShare());
        parameters.put("nthread", 1);
        parameters.put("verbosity", 0);
        parameters.put("seed", seed);
        return parameters;
    }

    private static DMatrix matrix(ColumnTable table, int[] columns) throws XGBoostError {
        float[] values = new float[Math.multiplyExact(table.size(), columns.length)];
        float[] labels = new float[table.size()];
        float[] weights = new float[table.size()];
        for (int r = 0; r < table.size(); r++) {
            ColumnTable.Row row = table.rows().get(r);
            for (int c = 0; c < columns.length; c++) {
                values[r * columns.length + c] = row.values()[columns[c]];
            }
            labels[r] = row.label();
            weights[r] = row.weight();
        }
        DMatrix matrix = new DMatrix(values, table.size(), columns.length, Float.NaN);
        matrix.setLabel(labels);
        matrix.setWeight(weights);
        return matrix;
    }

    /** Returns the trees in the order of training. {@code column} maps XGBoost's feature numbers to columns. */
    static List<Trees.Node> trees(Booster booster, IntUnaryOperator column) {
        try {
            List<Trees.Node> roots = new ArrayList<>();
            for (String tree : booster.getModelDump("", true, "json")) {
                roots.add(node(JSON.readTree(tree), column));
            }
            return roots;
        } catch (XGBoostError e) {
            throw new IllegalStateException("cannot read the trees from XGBoost", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Trees.Node node(JsonNode json, IntUnaryOperator column) {
        double cover = json.path("cover").asDouble();
        if (json.has("leaf")) {
            return new Trees.Node.Leaf((float) json.get("leaf").asDouble(), cover);
        }
        int yes = json.get("yes").asInt();
        JsonNode first = json.get("children").get(0);
        JsonNode second = json.get("children").get(1);
        boolean inOrder = first.get("nodeid").asInt() == yes;
        return new Trees.Node.Split(
                column.applyAsInt(Integer.parseInt(json.get("split").asText().substring(1))),
                (float) json.get("split_condition").asDouble(),
                json.get("missing").asInt() == yes,
                node(inOrder ? first : second, column),
                node(inOrder ? second : first, column));
    }

    private static void requireParity(float[][] predictions, ColumnTable table, Trees trees) {
        for (int r = 0; r < table.size(); r += 1 + table.size() / CHECKED_ROWS) {
            double trained = predictions[r][0];
            double exported = 1 / (1 + Math.exp(-trees.score(table.rows().get(r).values())));
            if (!(Math.abs(trained - exported) <= LinearExport.TOLERANCE)) {
                throw new ParityException(String.format(
                        Locale.ROOT, "row %d: P = %.9f as exported, %.9f as trained", r, exported, trained));
            }
        }
    }
}
