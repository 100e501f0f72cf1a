package org.parasift.train.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.features.FeatureFamily;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Lexicon;
import org.parasift.features.Page;
import org.parasift.features.VectorTable;
import org.parasift.features.Weighting;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Hashes;

class VectorModelTest {
    /** Stored models name this table. A different table needs a new name, and this one must still be shipped. */
    @Test
    void builtInTableNeverChanges() {
        assertThat(Hashes.sha256(VectorTable.builtIn().toBytes()))
                .isEqualTo("140d2691e51a7b75ba6c16c1877376f0c1b05a21683151e187c6b012d2442244");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Der Krieg geht weiter", "Война продолжается", "战争仍在继续", "الحرب مستمرة", "Savaş sürüyor"})
    void translationsAreCloserThanOtherTopics(String translation) {
        float[] vector = vector(translation);
        assertThat(Lexicon.dot(vector, vector("The war continues")))
                .isGreaterThan(0.2f + Lexicon.dot(vector, vector("A recipe for apple pie")));
    }

    @Test
    void modelNamesTheBuiltInTableAndStoresACustomOne() throws IOException {
        VectorTable custom = VectorTable.of(List.of("war"), List.of(new float[] {1, 2}));
        for (VectorTable table : List.of(VectorTable.builtIn(), custom)) {
            Model model = Model.linear(
                    recipe(table), List.of("a", "b"), Link.SOFTMAX, new double[2], new long[] {1}, new double[] {0, 1});
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ModelFile.write(model, out);
            assertThat(out.size()).isLessThan(1000);
            Model read = ModelFile.read(new ByteArrayInputStream(out.toByteArray()));
            assertThat(read.recipe().vectorTable()).contains(table);
        }
    }

    private static FeatureRecipe recipe(VectorTable table) {
        return new FeatureRecipe(Set.of(), List.of(new FeatureFamily.Vectors(table)), Weighting.BINARY);
    }

    private static float[] vector(String text) {
        Page page = new Page();
        page.open(text, Tokenizer.standard());
        float[] vector = new float[VectorTable.builtIn().dimensions()];
        recipe(VectorTable.builtIn()).compile().fill(page, 0, vector);
        return vector;
    }
}
