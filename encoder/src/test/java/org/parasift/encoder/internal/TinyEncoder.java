package org.parasift.encoder.internal;

import ai.onnx.proto.OnnxMl;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes an encoder whose vector of a token is one axis: 0 for special tokens, then one each for sport, money and weather. */
final class TinyEncoder {
    static final List<List<String>> WORDS = List.of(
            List.of("[UNK]", "[CLS]", "[SEP]"),
            List.of("goal", "match", "team", "coach", "referee", "league", "stadium", "penalty", "striker"),
            List.of("bank", "loan", "price", "stock", "profit", "budget", "tax", "debt", "merger"),
            List.of("rain", "wind", "snow", "frost", "cloud", "storm", "fog", "hail", "drought"));

    private static final String TOKENIZER = """
        {"version": "1.0",
         "truncation": {"direction": "Right", "max_length": 8, "strategy": "LongestFirst", "stride": 0},
         "padding": {"strategy": {"Fixed": 8}, "direction": "Right", "pad_id": 0, "pad_type_id": 0, "pad_token": "[UNK]"},
         "pre_tokenizer": {"type": "Whitespace"},
         "post_processor": {"type": "BertProcessing", "cls": ["[CLS]", 1], "sep": ["[SEP]", 2]},
         "model": {"type": "WordLevel", "unk_token": "[UNK]", "vocab": {VOCABULARY}}}
        """;

    private TinyEncoder() {}

    static Path write(Path folder) throws IOException {
        return write(folder, "input_ids", "last_hidden_state", 1);
    }

    static Path write(Path folder, String input, String output, float weight) throws IOException {
        List<String> entries = new ArrayList<>();
        OnnxMl.TensorProto.Builder table =
                OnnxMl.TensorProto.newBuilder().setName("table").setDataType(OnnxMl.TensorProto.DataType.FLOAT_VALUE);
        for (List<String> group : WORDS) {
            for (String word : group) {
                entries.add("\"" + word + "\": " + entries.size());
                WORDS.forEach(axis -> table.addFloatData(axis.equals(group) ? weight : 0));
            }
        }
        OnnxMl.GraphProto.Builder graph = OnnxMl.GraphProto.newBuilder()
                .setName("tiny")
                .addInitializer(table.addDims(entries.size()).addDims(WORDS.size()))
                .addInput(tensor(input, OnnxMl.TensorProto.DataType.INT64_VALUE))
                .addInput(tensor("attention_mask", OnnxMl.TensorProto.DataType.INT32_VALUE))
                .addOutput(tensor(output, OnnxMl.TensorProto.DataType.FLOAT_VALUE))
                .addNode(OnnxMl.NodeProto.newBuilder()
                        .setOpType("Gather")
                        .addInput("table")
                        .addInput(input)
                        .addOutput(output));
        OnnxMl.ModelProto model = OnnxMl.ModelProto.newBuilder()
                .setIrVersion(8)
                .addOpsetImport(OnnxMl.OperatorSetIdProto.newBuilder().setVersion(17))
                .setGraph(graph)
                .build();
        Files.write(Files.createDirectories(folder.resolve("onnx")).resolve("model.onnx"), model.toByteArray());
        Files.writeString(
                folder.resolve("tokenizer.json"), TOKENIZER.replace("VOCABULARY", String.join(", ", entries)));
        return folder;
    }

    /** Moves the weights of an encoder to a file of this name, next to its graph. */
    static void moveWeights(Path folder, String name) throws IOException {
        Path file = folder.resolve("onnx/model.onnx");
        OnnxMl.ModelProto.Builder model = OnnxMl.ModelProto.parseFrom(Files.readAllBytes(file)).toBuilder();
        OnnxMl.TensorProto.Builder table = model.getGraphBuilder().getInitializerBuilder(0);
        ByteBuffer weights =
                ByteBuffer.allocate(Float.BYTES * table.getFloatDataCount()).order(ByteOrder.LITTLE_ENDIAN);
        table.getFloatDataList().forEach(weights::putFloat);
        table.clearFloatData().mergeFrom(external(name));
        Files.write(file.resolveSibling(name), weights.array());
        Files.write(file, model.build().toByteArray());
    }

    /** Returns a tensor whose values are in a file. */
    static OnnxMl.TensorProto external(String name) {
        OnnxMl.TensorProto.Builder tensor =
                OnnxMl.TensorProto.newBuilder().setDataLocation(OnnxMl.TensorProto.DataLocation.EXTERNAL);
        tensor.addExternalDataBuilder().setKey("location").setValue(name);
        tensor.addExternalDataBuilder().setKey("offset").setValue("0");
        return tensor.build();
    }

    /** Adds the output {@code sentence_embedding} to an encoder, which is the maximum of its tokens' vectors. */
    static void addPooling(Path folder) throws IOException {
        Path file = folder.resolve("onnx/model.onnx");
        OnnxMl.ModelProto.Builder model = OnnxMl.ModelProto.parseFrom(Files.readAllBytes(file)).toBuilder();
        OnnxMl.NodeProto.Builder node = model.getGraphBuilder()
                .addOutput(tensor("sentence_embedding", OnnxMl.TensorProto.DataType.FLOAT_VALUE))
                .addNodeBuilder()
                .setOpType("ReduceMax")
                .addInput("last_hidden_state")
                .addOutput("sentence_embedding");
        node.addAttributeBuilder()
                .setName("axes")
                .setType(OnnxMl.AttributeProto.AttributeType.INTS)
                .addInts(1);
        node.addAttributeBuilder()
                .setName("keepdims")
                .setType(OnnxMl.AttributeProto.AttributeType.INT)
                .setI(0);
        Files.write(file, model.build().toByteArray());
    }

    private static OnnxMl.ValueInfoProto tensor(String name, int type) {
        OnnxMl.ValueInfoProto.Builder value = OnnxMl.ValueInfoProto.newBuilder().setName(name);
        value.getTypeBuilder().getTensorTypeBuilder().setElemType(type);
        return value.build();
    }
}
