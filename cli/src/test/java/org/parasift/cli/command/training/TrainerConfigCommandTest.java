package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.XGBoostAssumption;
import org.parasift.text.Article;
import org.parasift.train.tribuo.CorpusDataSource;
import org.tribuo.Model;
import org.tribuo.classification.Label;

class TrainerConfigCommandTest {
    @TempDir
    Path root;

    private Run train(String config, String output, String... more) {
        List<Object> args = new ArrayList<>(List.of("train", Run.SEEDS, "-o", root.resolve(output)));
        args.addAll(List.of("--trainer-config", Run.PROJECT.resolve("train/configs/" + config)));
        args.addAll(List.of(more));
        return Run.in(root, "", args.toArray());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sgd.xml", "xgboost.xml"})
    @Tag("slow")
    @Tag("ci")
    void anExportedModelWorksInOtherCommands(String config) {
        if (config.startsWith("xgboost")) {
            XGBoostAssumption.assumeXGBoost();
        }
        Run run = train(config, "m.psm", "--report", root.resolve("r.html").toString());
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(root.resolve("m.manifest.json"))
                .content()
                .contains("\"provenance.trainer\" : \"org.tribuo.")
                .doesNotContain("configs/", "SolverTrainer");
        for (String command : List.of("classify", "explain")) {
            Run use = Run.in(root, "The talks will resume.\nRead more\n", command, "-m", root.resolve("m.psm"), "-");
            assertThat(use.out()).as(use.err()).contains("Read more");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"random-forest.xml", "libsvm.xml"})
    @Tag("slow")
    void otherModelsAreSavedInTribuosFormat(String config) throws IOException {
        Run run = train(config, "m.psm");
        assertThat(run.out()).as(run.err()).contains("accuracy", "m.tribuo", "Model.deserializeFromFile");
        assertThat(root.resolve("m.psm")).doesNotExist();
        assertThat(root.resolve("m.tribuo.metrics.json")).content().contains("heldOut");
        Model<Label> saved = Model.deserializeFromFile(root.resolve("m.tribuo")).castModel(Label.class);
        assertThat(saved.getFeatureIDMap().size() <= 1000).isEqualTo(config.contains("forest"));
        Article article = Article.of("a", List.of("The talks will resume.", "Read more"));
        assertThat(saved.predict(CorpusDataSource.examples(article, CorpusDataSource.recipeOf(saved))))
                .hasSize(2);
    }

    @Test
    void unusableOptionsAreRefusedBeforeTraining() {
        assertThat(train("sgd.xml", "m.tribuo", "--compact").err()).contains("does not support --compact");
        assertThat(train("libsvm.xml", "m.psm", "--trainer", "logistic").err()).contains("several trainers");
        assertThat(train("missing.xml", "m.psm").err()).contains("missing.xml: no such file");
        assertThat(root).isEmptyDirectory();
    }
}
