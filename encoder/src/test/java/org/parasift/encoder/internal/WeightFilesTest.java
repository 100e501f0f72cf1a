package org.parasift.encoder.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.parasift.encoder.internal.TinyEncoder.external;

import ai.onnx.proto.OnnxMl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.internal.encoder.EncoderException;

class WeightFilesTest {
    @TempDir
    Path folder;

    @Test
    void everyTensorsFileIsListedOnce() throws IOException {
        OnnxMl.ModelProto.Builder model = OnnxMl.ModelProto.newBuilder();
        OnnxMl.GraphProto.Builder graph = model.getGraphBuilder();
        graph.addInitializer(external("b")).addInitializer(external("a")).addInitializer(external("b"));
        graph.addSparseInitializerBuilder().setValues(external("c")).setIndices(external("d"));
        OnnxMl.NodeProto.Builder node = graph.addNodeBuilder();
        node.addAttributeBuilder().setT(external("e")).addTensors(external("f")).setF(1.5f);
        node.addAttributeBuilder().getGBuilder().addInitializer(external("g"));
        node.addAttributeBuilder().addGraphsBuilder().addInitializer(external("h"));
        model.addFunctionsBuilder().addNodeBuilder().addAttributeBuilder().setT(external("i"));
        List<Path> files = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d", "e", "f", "g", "h", "i")) {
            files.add(Files.createFile(folder.resolve(name)));
        }
        assertThat(WeightFiles.of(write(model.build().toByteArray()))).isEqualTo(files);
    }

    @ParameterizedTest
    @CsvSource({
        "model.onnx_data, model.onnx_data is missing: model.onnx keeps its weights there (download that file too)",
        "../weights, is outside its folder",
        "/weights, is outside its folder"
    })
    void anUnusableFileIsNamed(String name, String message) throws IOException {
        Path graph = write(withWeights(name));
        assertThatThrownBy(() -> WeightFiles.of(graph)).hasMessageContaining(message);
    }

    @Test
    void aGraphThatIsCutOffIsDamaged() throws IOException {
        byte[] whole = withWeights("weights");
        for (int length = 1; length < whole.length; length++) {
            Path graph = write(Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> WeightFiles.of(graph))
                    .isInstanceOf(EncoderException.class)
                    .hasMessageContaining("model.onnx is damaged");
        }
    }

    private static byte[] withWeights(String name) {
        OnnxMl.ModelProto.Builder model = OnnxMl.ModelProto.newBuilder();
        model.getGraphBuilder().addInitializer(external(name));
        return model.build().toByteArray();
    }

    private Path write(byte[] graph) throws IOException {
        return Files.write(folder.resolve("model.onnx"), graph);
    }
}
