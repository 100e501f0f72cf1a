package org.parasift.train.internal.fit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;

class ExtractedRowsTest {
    /** A part of six labels that has five, in another order than all rows. Its words are public, so none is dropped. */
    @ParameterizedTest
    @ValueSource(strings = {"logistic", "liblinear", "liblinear(loss=svm)", "naive-bayes"})
    @Tag("slow")
    void partsGiveTheModelThatTheirRowsGiveAlone(String trainer) throws IOException {
        TrainerSpec spec = TrainerSpec.parse(trainer);
        List<Example> all = FitterTest.rows(120, 6).stream()
                .map(ExtractedRowsTest::inPublicWords)
                .toList();
        List<Example> part = new ArrayList<>(all.subList(60, 120));
        part.addAll(all.subList(0, 30));
        part.removeIf(row -> row.label().equals("label2"));
        for (Recipe recipe : List.of(
                Recipe.parse("words orders=1"),
                Recipe.parse("words"),
                Recipe.parse("words orders=1\nshape\nposition").with(Weighting.TFIDF))) {

            ExtractedRows rows = new ExtractedRows(all, recipe);
            assertThat(bytes(rows.fit(part, spec, 1))).isEqualTo(bytes(Fitter.fit(part, recipe, spec, 1)));
            assertThat(bytes(rows.fit(spec, 1))).isEqualTo(bytes(Fitter.fit(all, recipe, spec, 1)));
        }
    }

    private static Example inPublicWords(Example row) {
        List<String> words =
                List.of("red green blue one two three four cat dog house river city bread water".split(" "));
        String text = Arrays.stream(row.text().split(" "))
                .limit(5)
                .map(word -> words.get(Integer.parseInt(word.substring(1)) % words.size()))
                .collect(Collectors.joining(" "));
        return Example.ofText(row.article().id(), text, row.label(), "");
    }

    private static byte[] bytes(Model model) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ModelFile.write(model, out);
        return out.toByteArray();
    }
}
