package org.parasift.train.internal.tribuo;

import com.oracle.labs.mlrg.olcut.provenance.ListProvenance;
import com.oracle.labs.mlrg.olcut.provenance.Provenance;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.SolverMatrix;
import org.tribuo.CategoricalInfo;
import org.tribuo.Dataset;
import org.tribuo.Example;
import org.tribuo.Feature;
import org.tribuo.ImmutableDataset;
import org.tribuo.ImmutableFeatureMap;
import org.tribuo.ImmutableOutputInfo;
import org.tribuo.MutableFeatureMap;
import org.tribuo.MutableOutputInfo;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.impl.ArrayExample;
import org.tribuo.protos.core.DatasetProto;
import org.tribuo.provenance.DatasetProvenance;
import org.tribuo.provenance.SimpleDataSourceProvenance;

/**
 * A Tribuo view of a {@link FeatureMatrix}. Examples and the feature map are created on demand, so {@code SolverTrainer},
 * which reads the matrix directly, pays for neither. Feature IDs equal column numbers. Thread-safe.
 */
public final class MatrixDataset extends Dataset<Label> {
    private static final long serialVersionUID = 1L;
    private static final LabelFactory FACTORY = new LabelFactory();

    private final transient FeatureMatrix matrix;
    private final transient @Nullable SolverMatrix sharedFeatures;
    private final transient ImmutableOutputInfo<Label> outputs;
    private @Nullable ImmutableFeatureMap features;

    /** The name of each column, so that examples share the strings and their hash codes. */
    private String @Nullable [] columnNames;

    public MatrixDataset(FeatureMatrix matrix) {
        this(matrix, null);
    }

    /** Creates one of many data sets that differ only in their labels, and share the packed form of their features. */
    public MatrixDataset(FeatureMatrix matrix, @Nullable SolverMatrix sharedFeatures) {
        super(new SimpleDataSourceProvenance("Parasift feature matrix", FACTORY), FACTORY);
        this.matrix = matrix;
        this.sharedFeatures = sharedFeatures;
        MutableOutputInfo<Label> counts = FACTORY.generateInfo();
        for (int label : matrix.label()) {
            counts.observe(new Label(matrix.labels().get(label)));
        }
        this.outputs = counts.generateImmutableOutputInfo();
    }

    /** Returns the matrix behind a data set of this class, and a copy of any other. Columns are the feature IDs. */
    public static FeatureMatrix matrixOf(Dataset<Label> dataset) {
        if (dataset instanceof MatrixDataset view) {
            return view.matrix;
        }
        List<String> labels = labelsOf(dataset.getOutputs());
        ImmutableFeatureMap ids = dataset.getFeatureIDMap();
        List<FeatureMatrix.Row> rows = new ArrayList<>();
        for (Example<Label> example : dataset) {
            int[] columns = new int[example.size()];
            float[] values = new float[columns.length];
            int size = 0;
            for (Feature feature : example) {
                int id = ids.getID(feature.getName());
                if (id >= 0) {
                    columns[size] = id;
                    values[size++] = (float) feature.getValue();
                }
            }
            int label = labels.indexOf(example.getOutput().getLabel());
            rows.add(new FeatureMatrix.Row(Arrays.copyOf(columns, size), values, label, example.getWeight()));
        }
        return FeatureMatrix.of(labels, rows, ids.size());
    }

    /** Returns the packed features, if the data set is of this class and shares them with others. */
    public static Optional<SolverMatrix> sharedFeatures(Dataset<Label> dataset) {
        return dataset instanceof MatrixDataset view ? Optional.ofNullable(view.sharedFeatures) : Optional.empty();
    }

    /** Returns the names of labels in the order that matrices and fits use. */
    public static List<String> labelsOf(Set<Label> domain) {
        return domain.stream().map(Label::getLabel).sorted().toList();
    }

    /** Tribuo numbers features in the order of their names, hence the fixed width. */
    public static String name(int column) {
        return HexFormat.of().toHexDigits(column);
    }

    private synchronized String[] columnNames() {
        if (columnNames == null) {
            columnNames = IntStream.range(0, matrix.columns())
                    .mapToObj(MatrixDataset::name)
                    .toArray(String[]::new);
        }
        return columnNames;
    }

    @Override
    public int size() {
        return matrix.size();
    }

    @Override
    public Example<Label> getExample(int row) {
        String[] all = columnNames();
        int from = matrix.start()[row];
        String[] names = new String[matrix.start()[row + 1] - from];
        double[] values = new double[names.length];
        for (int i = 0; i < names.length; i++) {
            names[i] = all[matrix.column()[from + i]];
            values[i] = matrix.value()[from + i];
        }
        Example<Label> example = new ArrayExample<>(new Label(matrix.labels().get(matrix.label()[row])), names, values);
        example.setWeight(matrix.weight() == null ? 1 : matrix.weight()[row]);
        return example;
    }

    @Override
    public List<Example<Label>> getData() {
        return new AbstractList<>() {
            @Override
            public Example<Label> get(int row) {
                return getExample(row);
            }

            @Override
            public int size() {
                return matrix.size();
            }
        };
    }

    @Override
    public synchronized Iterator<Example<Label>> iterator() {
        return getData().iterator();
    }

    @Override
    public Set<Label> getOutputs() {
        return outputs.getDomain();
    }

    @Override
    public ImmutableOutputInfo<Label> getOutputIDInfo() {
        return outputs;
    }

    @Override
    public ImmutableOutputInfo<Label> getOutputInfo() {
        return outputs;
    }

    @Override
    public synchronized ImmutableFeatureMap getFeatureIDMap() {
        if (features == null) {
            String[] all = columnNames();
            MutableFeatureMap observed = new MutableFeatureMap();
            for (int column = 0; column < matrix.columns(); column++) {
                observed.put(new CategoricalInfo(all[column]));
            }
            for (int i = 0; i < matrix.start()[size()]; i++) {
                observed.add(all[matrix.column()[i]], matrix.value()[i]);
            }
            features = new ImmutableFeatureMap(observed);
        }
        return features;
    }

    @Override
    public ImmutableFeatureMap getFeatureMap() {
        return getFeatureIDMap();
    }

    @Override
    public DatasetProvenance getProvenance() {
        return new MatrixProvenance(this);
    }

    @Override
    public DatasetProto serialize() {
        return ImmutableDataset.copyDataset(this).serialize();
    }

    /** The public constructor of the superclass would build the feature map just to count the features. */
    public static final class MatrixProvenance extends DatasetProvenance {
        private static final long serialVersionUID = 1L;

        MatrixProvenance(MatrixDataset dataset) {
            super(
                    dataset.getSourceProvenance(),
                    new ListProvenance<>(),
                    MatrixDataset.class.getName(),
                    false,
                    false,
                    dataset.size(),
                    dataset.matrix.columns(),
                    dataset.outputs.size());
        }

        /** Called by OLCUT when it restores provenance. */
        public MatrixProvenance(Map<String, Provenance> fields) {
            super(fields);
        }
    }
}
