package org.parasift.train.fit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.parasift.classify.Trees;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import org.tribuo.Example;
import org.tribuo.MutableDataset;
import org.tribuo.Prediction;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.classification.xgboost.XGBoostClassificationTrainer;
import org.tribuo.common.xgboost.XGBoostModel;
import org.tribuo.common.xgboost.XGBoostTrainer.BoosterType;
import org.tribuo.common.xgboost.XGBoostTrainer.LoggingVerbosity;
import org.tribuo.common.xgboost.XGBoostTrainer.TreeMethod;
import org.tribuo.impl.ArrayExample;
import org.tribuo.provenance.SimpleDataSourceProvenance;

/**
 * Trains boosted trees with Tribuo's XGBoost, exports them as {@link Trees}, and checks that these give every row the same
 * probability. XGBoost runs on one thread, since the order of its sums would depend on the machine's load otherwise.
 */
public final class TreeFitter {
    private static final List<String> LABELS = List.of("0", "1");
    private static final ObjectMapper JSON = new ObjectMapper();

    private TreeFitter() {}

    /**
     * Trains trees.
     *
     * @return trees with one output, the log-odds of the rows labelled 1
     * @throws TooFewRowsException if all rows have the same label
     * @throws UncheckedIOException if XGBoost's native library cannot be loaded
     * @throws ParityException if the exported trees do not score as the trained ones
     */
    public static Trees fit(ColumnTable table, TreeSpec spec, long seed) {
        TribuoLogging.silence();
        requireBothLabels(table);
        XGBoostLibrary.require();
        MutableDataset<Label> data = dataset(table);
        XGBoostModel<Label> model = new XGBoostClassificationTrainer(
                        BoosterType.GBTREE,
                        TreeMethod.HIST,
                        spec.rounds(),
                        spec.rate(),
                        0,
                        spec.depth(),
                        spec.leastCover(),
                        spec.rowShare(),
                        spec.columnShare(),
                        spec.lambda(),
                        0,
                        1,
                        LoggingVerbosity.SILENT,
                        seed)
                .train(data);
        int[] output = new int[LABELS.size()];
        for (int l = 0; l < output.length; l++) {
            output[model.getOutputIDInfo().getID(new Label(LABELS.get(l)))] = l;
        }
        Trees trees = export(model, table.columns(), output).difference();
        requireParity(model.predict(data), table, trees);
        return trees;
    }

    private static void requireBothLabels(ColumnTable table) {
        int second = table.rows().stream().mapToInt(ColumnTable.Row::label).sum();
        if (second == 0 || second == table.size()) {
            throw new TooFewRowsException(
                    second + " of " + table.size() + " rows have the second label (expected some of both)");
        }
    }

    private static MutableDataset<Label> dataset(ColumnTable table) {
        MutableDataset<Label> data = new MutableDataset<>(
                new SimpleDataSourceProvenance("parasift columns", new LabelFactory()), new LabelFactory());
        // Names in the order of the columns, which is then Tribuo's order too.
        String[] names = new String[table.columns().size()];
        for (int c = 0; c < names.length; c++) {
            names[c] = String.format(Locale.ROOT, "c%04d", c);
        }
        double[] values = new double[names.length];
        for (ColumnTable.Row row : table.rows()) {
            for (int c = 0; c < values.length; c++) {
                values[c] = row.values()[c];
            }
            Example<Label> example = new ArrayExample<>(new Label(LABELS.get(row.label())), names, values);
            example.setWeight(row.weight());
            data.add(example);
        }
        return data;
    }

    private static Trees export(XGBoostModel<Label> model, List<String> columns, int[] output) {
        Trees.Builder builder = Trees.builder(columns, new double[LABELS.size()]);
        List<Trees.Node> roots = trees(model);
        for (int tree = 0; tree < roots.size(); tree++) {
            builder.tree(output[tree % LABELS.size()], roots.get(tree));
        }
        return builder.build();
    }

    /** Returns the trees round by round, one for each of Tribuo's label IDs. Columns are Tribuo's feature IDs. */
    static List<Trees.Node> trees(XGBoostModel<Label> model) {
        try {
            List<Trees.Node> roots = new ArrayList<>();
            for (String tree : model.getInnerModels().get(0).getModelDump("", true, "json")) {
                roots.add(node(JSON.readTree(tree)));
            }
            return roots;
        } catch (XGBoostError e) {
            throw new IllegalStateException("cannot read the trees from XGBoost", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Trees.Node node(JsonNode json) {
        double cover = json.path("cover").asDouble();
        if (json.has("leaf")) {
            return new Trees.Node.Leaf((float) json.get("leaf").asDouble(), cover);
        }
        int yes = json.get("yes").asInt();
        JsonNode first = json.get("children").get(0);
        JsonNode second = json.get("children").get(1);
        boolean inOrder = first.get("nodeid").asInt() == yes;
        return new Trees.Node.Split(
                Integer.parseInt(json.get("split").asText().substring(1)),
                (float) json.get("split_condition").asDouble(),
                json.get("missing").asInt() == yes,
                node(inOrder ? first : second),
                node(inOrder ? second : first));
    }

    private static void requireParity(List<Prediction<Label>> predictions, ColumnTable table, Trees trees) {
        for (int r = 0; r < table.size(); r++) {
            Label second =
                    Objects.requireNonNull(predictions.get(r).getOutputScores().get(LABELS.get(1)));
            double trained = second.getScore();
            double exported = 1 / (1 + Math.exp(-trees.score(table.rows().get(r).values())));
            if (!(Math.abs(trained - exported) <= LinearExport.TOLERANCE)) {
                throw new ParityException(String.format(
                        Locale.ROOT, "row %d: P = %.9f as exported, %.9f as trained", r, exported, trained));
            }
        }
    }
}
