package org.parasift.bench.jmh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.parasift.bench.text.LabelledText;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.model.FeatureWeights;

/** How fast do Parasift and Tribuo load the same weights from a temporary file? */
@State(Scope.Thread)
@Label(value = "How fast is a model loaded?", items = "models")
public class LoadBench {
    private Path ours = Path.of("");
    private Path tribuos = Path.of("");

    /** Trains and saves the models. */
    @Setup
    public void setUp() throws IOException {
        SameWeights weights = SameWeights.of(LabelledText.generatedUpTo(4_000_000));
        ours = Files.createTempFile("parasift-bench", ".psm");
        tribuos = Files.createTempFile("parasift-bench", ".tribuo");
        ModelFile.write(weights.ours(), ours);
        weights.trained().serializeToFile(tribuos);
    }

    @TearDown
    public void tearDown() throws IOException {
        Files.deleteIfExists(ours);
        Files.deleteIfExists(tribuos);
    }

    /** Loads Parasift's model and returns its feature count. */
    @Benchmark
    @Label(value = "Parasift", ours = true)
    public long parasift(Counters work) throws IOException {
        work.items++;
        return FeatureWeights.of(ModelFile.read(ours)).size();
    }

    /** Loads Tribuo's model and returns its feature count. */
    @Benchmark
    @Label("Tribuo")
    public long tribuo(Counters work) throws IOException {
        work.items++;
        return org.tribuo.Model.deserializeFromFile(tribuos).getFeatureIDMap().size();
    }
}
