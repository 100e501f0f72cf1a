package org.parasift.features.internal.vectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class VectorPatchTest {
    private static final byte[] BASE = VectorTable.of(
                    List.of("war", "peace"), List.of(new float[] {7, 1, -2, 3}, new float[] {7, 7, 7, 7}))
            .toBytes();

    @Test
    void replacesAndAppendsRowsAndKeepsTheOthers() {
        byte[] added = "\n▁truce".getBytes(UTF_8);
        ByteBuffer patch = ByteBuffer.allocate(23 + added.length).put("PSVP".getBytes(UTF_8));
        patch.putInt(1).put((byte) 0b110).putInt(added.length).put(added);
        patch.putFloat(1).putFloat(0.5f).put((byte) 0b00_01_10_11).put((byte) 0b11_11_01_00);

        VectorTable table = VectorTable.parse(VectorPatch.apply(BASE, patch.array()));

        assertThat(row(table, 0)).containsExactly(7, 1, -2, 3);
        assertThat(row(table, 1)).containsExactly(-7, -2, 2, 7);
        assertThat(row(table, 2)).containsExactly(3.5f, 3.5f, -1, -3.5f);
        assertThat(table.subwords().words("A truce, not war")).containsExactly("truce", "war");
    }

    @Test
    void aTableIsNotAPatch() {
        assertThatThrownBy(() -> VectorPatch.apply(BASE, BASE)).hasMessageContaining("wrong signature");
    }

    private static float[] row(VectorTable table, int row) {
        float[] vector = new float[table.dimensions()];
        table.add(row, 1, vector, 0);
        return vector;
    }
}
