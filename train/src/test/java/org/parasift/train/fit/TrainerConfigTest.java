package org.parasift.train.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.parasift.train.XGBoostAssumption.assumeXGBoost;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.fit.ExtractedRows;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.fit.FitterTest;

/** Every fit in these tests includes the parity check against Tribuo's own predictions. */
class TrainerConfigTest {
    private static final Path PROJECT = Path.of(System.getProperty("parasift.root", ".."));

    @TempDir
    Path folder;

    /** Copies an example configuration with one replacement. The name has characters that OLCUT treats specially. */
    private TrainerSpec config(String example, String from, String to) throws IOException {
        String text = Files.readString(PROJECT.resolve("train/configs").resolve(example));
        assertThat(text).contains(from);
        Path file = Files.writeString(folder.resolve("a, b " + example), text.replace(from, to));
        return new TrainerSpec.Tribuo(TrainerConfig.read(file));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sgd.xml          | ''                  | ''
            sgd.xml          | '"5"/>'             | '"5"/><property name="objective" value="h"/></component><component name="h" type="org.tribuo.classification.sgd.objectives.Hinge">'
            liblinear.xml    | ''                  | ''
            liblinear.xml    | L2R_L2LOSS_SVC_DUAL | L2R_LR
            liblinear.xml    | L2R_L2LOSS_SVC_DUAL | MCSVM_CS
            naive-bayes.json | '"trainer"'         | '"another name"'
            xgboost.xml      | '"50"'              | '"20"'
            """)
    @Tag("slow")
    void exportedModelsLearnAndAreReproducible(String example, String from, String to) throws IOException {
        if (example.startsWith("xgboost")) {
            assumeXGBoost();
        }
        TrainerSpec trainer = config(example, from, to);
        assertThat(ExtractedRows.canExport(trainer)).isTrue();
        check(CorpusReader.readSeeds(PROJECT.resolve("seeds")).counted(), Recipe.articles(), trainer);
        check(FitterTest.rows(150, 3), Recipe.texts().with(Weighting.TFIDF), trainer);
    }

    private static void check(List<Example> rows, Recipe recipe, TrainerSpec trainer) throws IOException {
        byte[] bytes = bytes(Fitter.fit(rows, recipe, trainer, 1));
        assertThat(bytes(Fitter.fit(rows, recipe, trainer, 1))).isEqualTo(bytes);
        Model model = ModelFile.read(new ByteArrayInputStream(bytes));
        assertThat(Prediction.of(ParagraphClassifier.of(model), model.labels(), rows))
                .filteredOn(Prediction::isWrong)
                .hasSizeLessThan(rows.size() / 10);
    }

    private static byte[] bytes(Model model) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelFile.write(model, bytes);
        return bytes.toByteArray();
    }

    @Test
    void otherTrainersAreNotExported() throws IOException {
        assertThat(List.of(
                        config("random-forest.xml", "name=\"trainer\"", "name=\"forest\""),
                        config("libsvm.xml", "", ""),
                        config("xgboost.xml", "\"maxDepth\" value=\"6\"", "\"booster\" value=\"DART\"")))
                .noneMatch(ExtractedRows::canExport)
                .first()
                .hasToString("RandomForestTrainer(a, b random-forest.xml)");
    }

    @Test
    void provenanceNamesTheTrainerThatRan() throws IOException {
        ExtractedRows rows = new ExtractedRows(FitterTest.rows(30, 2), Recipe.texts());
        TrainerSpec tribuos = config("sgd.xml", "", "");
        assertThat(rows.provenance(tribuos)).isEmpty();
        rows.fit(tribuos, 1);
        rows.fit(TrainerSpec.USUAL, 7);
        assertThat(rows.provenance(tribuos))
                .containsEntry("provenance.trainer", "org.tribuo.classification.sgd.linear.LinearSGDTrainer")
                .containsEntry("provenance.trainer.optimiser.epsilon", "0.1")
                .containsEntry("provenance.dataset.examples", "30");
        assertThat(rows.provenance(TrainerSpec.USUAL))
                .containsEntry("provenance.trainer", SolverTrainer.class.getName())
                .containsEntry("provenance.trainer.solver", TrainerSpec.USUAL.toString())
                .containsEntry("provenance.trainer.seed", "7");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sgd.xml           | </config>         | ''         | line
            sgd.xml           | LinearSGDTrainer  | Missing    | unknown type org.tribuo.classification.sgd.linear.Missing
            sgd.xml           | epochs            | epoks      | epoks
            sgd.xml           | '"5"'             | '"five"'   | five
            sgd.xml           | 'value="adagrad"' | 'value="x"'| Component: x
            xgboost.xml       | numTrees          | seed       | numTrees
            naive-bayes.json  | '"0.1"'           | 0.1        | property trainer.alpha is not a string
            naive-bayes.json  | components        | parts      | no trainer
            naive-bayes.json  | ']'               | ''         | cannot parse
            """)
    void errorsNameTheFileAndTheCause(String example, String from, String to, String cause) {
        assertThatThrownBy(() -> config(example, from, to))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith(folder.resolve("a, b " + example) + ": ")
                .hasMessageContaining(cause)
                .hasMessageNotContaining("\n");
    }
}
