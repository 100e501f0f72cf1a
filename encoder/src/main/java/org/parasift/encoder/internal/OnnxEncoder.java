package org.parasift.encoder.internal;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.parasift.features.VectorTable;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.encoder.EncoderRuntime;

/**
 * Encodes one text at a time, on the calling thread. In a batch, padding and dynamic quantization would make a vector depend on
 * the other texts. Any number of threads can share the weights.
 */
final class OnnxEncoder implements EncoderRuntime.Encoder {
    private static final String IDS = "input_ids";
    private static final String MASK = "attention_mask";
    private static final String TYPES = "token_type_ids";
    private static final String POOLED = "sentence_embedding";

    /** In order of preference. */
    private static final List<String> OUTPUTS = List.of(POOLED, "last_hidden_state", "token_embeddings");

    private final Path file;
    private final EncoderSettings settings;
    private final NativeTokenizer tokenizer;
    private final OrtEnvironment environment;
    private final OrtSession session;
    private final Map<String, NodeInfo> inputs;
    private final String output;

    OnnxEncoder(Path file, Path tokenizerFile, EncoderSettings settings) {
        NativeLibraries.load();
        this.file = file;
        this.settings = settings;
        tokenizer = new NativeTokenizer(tokenizerFile, settings.maxTokens());
        environment = OrtEnvironment.getEnvironment();
        try (OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {

            options.setIntraOpNumThreads(1);
            options.setSessionLogLevel(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL); // errors are also thrown
            // The runtime cannot open a path with an emoji or another supplementary character.
            session = file.toString().codePoints().allMatch(Character::isBmpCodePoint)
                    ? environment.createSession(file.toString(), options)
                    : environment.createSession(Files.readAllBytes(file), options);
            try {
                inputs = session.getInputInfo();
                output = selectOutput(session, file, settings);
            } catch (EncoderException e) {
                session.close();
                throw e;
            }
        } catch (OrtException | IOException e) {
            throw Failures.damaged(file, String.valueOf(e.getMessage()), e);
        }
    }

    /** Checks that the graph is that of a sentence encoder, and returns the name of its vectors. */
    private static String selectOutput(OrtSession session, Path file, EncoderSettings settings) {
        Set<String> inputs = session.getInputNames();
        if (!inputs.contains(IDS) || !Set.of(IDS, MASK, TYPES).containsAll(inputs)) {
            throw Failures.unsupported(file, "its inputs are " + inputs + ", not " + List.of(IDS, MASK, TYPES));
        }
        Set<String> names = session.getOutputNames();
        if (!settings.furtherModules().isEmpty() && !names.contains(POOLED)) {
            throw Failures.unsupported(file, "it lacks the layers " + settings.furtherModules() + " of modules.json");
        }
        if (names.size() == 1 && !names.contains("logits")) {
            return names.iterator().next();
        }
        return OUTPUTS.stream()
                .filter(names::contains)
                .findFirst()
                .orElseThrow(() -> Failures.unsupported(file, "its outputs are " + names + ", not one of " + OUTPUTS));
    }

    @Override
    public EncoderRuntime.Encoding encode(String text) {
        NativeTokenizer.Tokens tokens =
                tokenizer.tokenize((settings.lowerCase() ? text.toLowerCase(Locale.ROOT) : text).strip());
        Map<String, OnnxTensor> tensors = new HashMap<>();
        try {
            for (NodeInfo input : inputs.values()) {
                tensors.put(input.getName(), tensor(input, tokens));
            }
            try (OrtSession.Result result = session.run(tensors, Set.of(output))) {
                return new EncoderRuntime.Encoding(pool(result), tokens.isTruncated());
            }
        } catch (OrtException e) {
            throw Failures.unsupported(
                    file, "it fails on a text of " + tokens.ids().length + " tokens: " + e.getMessage());
        } finally {
            tensors.values().forEach(OnnxTensor::close);
        }
    }

    private OnnxTensor tensor(NodeInfo input, NativeTokenizer.Tokens tokens) throws OrtException {
        long[] values = switch (input.getName()) {
            case IDS -> tokens.ids();
            case TYPES -> tokens.types();
            default -> Arrays.stream(tokens.ids()).map(id -> 1).toArray();
        };
        if (input.getInfo() instanceof TensorInfo info && info.type == OnnxJavaType.INT32) {
            return OnnxTensor.createTensor(environment, new int[][] {
                Arrays.stream(values).mapToInt(Math::toIntExact).toArray()
            });
        }
        return OnnxTensor.createTensor(environment, new long[][] {values});
    }

    /** Pools the vectors of the tokens. An output that is already pooled counts as one token. */
    private float[] pool(OrtSession.Result result) {
        if (!(result.get(0) instanceof OnnxTensor tensor)) {
            throw Failures.unsupported(file, "its output " + output + " is not a tensor");
        }
        long[] shape = tensor.getInfo().getShape();
        FloatBuffer values = tensor.getFloatBuffer();
        if (values == null
                || !values.hasRemaining()
                || shape.length < 2
                || shape.length > 3
                || shape[shape.length - 1] > VectorTable.MAX_DIMENSIONS) {
            throw Failures.unsupported(
                    file,
                    "its output is " + tensor.getInfo() + ", not vectors of up to " + VectorTable.MAX_DIMENSIONS
                            + " floats");
        }
        float[] vector = settings.pooling().apply(values, (int) shape[shape.length - 1]);
        for (float value : vector) {
            if (!Float.isFinite(value)) {
                throw Failures.damaged(file, "a vector has the value " + value, null);
            }
        }
        return vector;
    }
}
