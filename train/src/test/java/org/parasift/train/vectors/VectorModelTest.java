package org.parasift.train.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.text.Hashes;

class VectorModelTest {
    /** Stored models name these tables. A different table needs a new name, and these must still be shipped. */
    @ParameterizedTest
    @CsvSource({
        "multilingual-1, 140d2691e51a7b75ba6c16c1877376f0c1b05a21683151e187c6b012d2442244",
        "multilingual-2, 9cd5b7d88168a0bd47669a401a5d614ff811e58731a35764ae2df9c3473b95b0"
    })
    @Tag("slow")
    @Tag("ci")
    void builtInTablesNeverChange(String name, String hash) {
        assertThat(Hashes.sha256(VectorTable.builtIn(name).orElseThrow().toBytes()))
                .isEqualTo(hash);
    }

    @Test
    void aRecipeWithoutATableNameUsesTheNewestTable() {
        assertThat(Recipe.parse("recipe 1\ntokens\nvectors\nweighting tf=count idf=no norm=l2")
                        .vectorTable()
                        .map(VectorTable::name))
                .contains("multilingual-2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Der Krieg geht weiter",
                "Война продолжается",
                "战争仍在继续",
                "الحرب مستمرة",
                "Savaş sürüyor",
                "युद्ध जारी है",
                "전쟁은 계속된다"
            })
    void translationsAreCloserThanOtherTopics(String translation) {
        float[] vector = vector(translation);
        assertThat(Lexicon.dot(vector, vector("The war continues")))
                .isGreaterThan(0.2f + Lexicon.dot(vector, vector("A recipe for apple pie")));
    }

    @Test
    void modelNamesTheBuiltInTableAndStoresACustomOne() throws IOException {
        VectorTable custom = VectorTable.of(List.of("war"), List.of(new float[] {1, 2}));
        VectorTable first = VectorTable.builtIn("multilingual-1").orElseThrow();
        for (VectorTable table : List.of(VectorTable.builtIn(), first, custom)) {
            Model model = ModelImpl.of(LinearEngine.of(
                    recipe(table), List.of("a", "b"), Link.SOFTMAX, new double[2], new long[] {1}, new double[] {0, 1
                    }));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ModelFile.write(model, out);
            assertThat(out.size()).isLessThan(1000);
            Model read = ModelFile.read(new ByteArrayInputStream(out.toByteArray()));
            assertThat(ModelImpl.of(read).engine().recipe().vectorTable()).contains(table);
        }
    }

    private static Recipe recipe(VectorTable table) {
        return new Recipe(Set.of(), List.of(new VectorColumns(table)), Weighting.BINARY);
    }

    private static float[] vector(String text) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(text, Tokenizer.standard());
        float[] vector = new float[VectorTable.builtIn().dimensions()];
        recipe(VectorTable.builtIn()).compile().fill(page, 0, vector);
        return vector;
    }
}
