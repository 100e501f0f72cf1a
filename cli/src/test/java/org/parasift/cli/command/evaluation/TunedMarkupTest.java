package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.Run;

/** A tuned model reads web pages as the original does. */
class TunedMarkupTest {
    @TempDir
    Path root;

    @Test
    void theBuiltInModelKeepsItsMarkupModel() throws IOException {
        assertThat(ModelImpl.of(tune("built-in")).metadata().options().usesMarkup())
                .isTrue();
    }

    @Test
    void aModelFromScratchGetsNone() throws IOException {
        Path linear = root.resolve("linear.psm");
        Run.in(root, "", "train", Run.SEEDS, "--recipe=words", "-o", linear).succeeded();
        assertThat(ModelImpl.of(tune(linear.toString())).metadata().options().usesMarkup())
                .isFalse();
    }

    private Model tune(String model) throws IOException {
        Path tuned = root.resolve("tuned.psm");
        Run.in(root, "", "tune", Run.SEEDS, "-m", model, "--min-kept=0.9", "--anyway", "-o", tuned)
                .succeeded();
        return ModelFile.read(tuned);
    }
}
