package org.parasift.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.cli.Run;
import org.parasift.train.Training;
import org.parasift.train.internal.adapt.SiteAdapter;
import org.parasift.train.internal.finetune.FineTuner;

/** Old tree models still clean, but nothing learns with them. */
class OldTreeModelsTest {
    private static final Path MODEL = Release.FOLDER.resolve("models/trees.psm");
    private static final Path ARTICLE = Release.FOLDER.resolve("models/article.txt");
    private static final Path LABELLED = Release.FOLDER.resolve("models/labelled.csv");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "train LABELLED -o OUT",
                "train-topic LABELLED -o OUT",
                "tune LABELLED --min-kept 0.9 -o OUT",
                "adapt LABELLED --unlabelled ARTICLE -o OUT",
                "label ARTICLE --no-browser -o OUT"
            })
    void commandsThatLearnRefuseThem(String command) {
        Run run = run(command);
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).contains("trees.psm: an old tree model", "start from the built-in model");
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"clean ARTICLE --drop-threshold 0.9", "explain ARTICLE -p 2", "evaluate LABELLED"})
    void otherCommandsAcceptThem(String command) {
        assertThat(run(command).succeeded().out()).isNotBlank();
    }

    @Test
    void theLibraryRefusesThem() throws IOException {
        Model model = ModelFile.read(MODEL);
        Training training = Training.of(LABELLED);
        List<ThrowingCallable> calls = List.of(
                () -> training.startFrom(model),
                () -> new FineTuner(model, 1),
                () -> new SiteAdapter(model, List.of()));
        assertThat(FeatureWeights.of(model).fineTuned(FineTuning.of(1, 0.5, new long[0], new double[0], false)))
                .isEmpty();
        assertThat(calls)
                .allSatisfy(call -> assertThatIllegalArgumentException()
                        .isThrownBy(call)
                        .withMessageContainingAll("an old tree model", "start from the built-in model"));
    }

    private Run run(String command) {
        Map<String, Object> files =
                Map.of("MODEL", MODEL, "ARTICLE", ARTICLE, "LABELLED", LABELLED, "OUT", folder.resolve("out"));
        Stream<String> words = Stream.of((command + " -m MODEL").split(" ", -1));
        return Run.in(
                folder, "", words.map(word -> files.getOrDefault(word, word)).toArray());
    }
}
