package org.parasift.classify.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.sparse.IdfTable;

class SharedKeysTest {
    private static IdfTable table(long lastKey, float lastWeight) {
        return IdfTable.compact(
                new long[] {1L << 40, lastKey}, new float[] {1, lastWeight}, new IdfTable.Steps(40, 0, 1));
    }

    @Test
    void onlyTablesWithEqualKeysShareAnIndexAndEachKeepsItsWeights() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelWriter writer = new ModelWriter(bytes);
        WeightSections.writeIdf(table(2L << 40, 5), writer);
        WeightSections.writeIdf(table(2L << 40, 6), writer);
        WeightSections.writeIdf(table(3L << 40, 7), writer);
        ModelReader reader = new ModelReader(bytes.toByteArray(), bytes.size());

        IdfTable first = WeightSections.readIdf(reader);
        IdfTable same = WeightSections.readIdf(reader);
        IdfTable other = WeightSections.readIdf(reader);

        assertThat(same.table()).isSameAs(first.table());
        assertThat(first.weight(first.table().row(2L << 40))).isEqualTo(5);
        assertThat(same.weight(same.table().row(2L << 40))).isEqualTo(6);
        assertThat(other.weight(other.table().row(3L << 40))).isEqualTo(7);
        assertThat(reader.hasMore()).isFalse();
    }
}
