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
import java.util.function.Function;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.encoder.EncoderRuntime;
import org.parasift.features.internal.vectors.VectorTable;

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

    OnnxEncoder(EncoderFolder folder) {
        NativeLibraries.load();
        file = folder.path().resolve(folder.graph());
        settings = folder.settings();
        tokenizer = new NativeTokenizer(folder.path().resolve(EncoderSettings.TOKENIZER), settings.maxTokens());
        environment = OrtEnvironment.getEnvironment();
        try (OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1);
            options.setSessionLogLevel(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL); // errors are also thrown
            session = open(environment, file, !folder.weights().isEmpty(), options);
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

    /** Opens a graph. The runtime cannot open a path with an emoji or another supplementary character. */
    private static OrtSession open(
            OrtEnvironment environment, Path file, boolean hasWeightFiles, OrtSession.SessionOptions options)
            throws OrtException, IOException {
        if (isBmp(file)) {
            return environment.createSession(file.toString(), options);
        }
        if (!hasWeightFiles) {
            return environment.createSession(Files.readAllBytes(file), options);
        }
        // The runtime must find the weights next to the graph, so their folder gets a second name.
        String problem = file + " cannot be opened, because its path has an emoji or a similar character";
        Path temporary = Files.createTempDirectory("parasift-encoder");
        Path link = temporary.resolve("folder");
        try {
            Path alias = link.resolve(file.getFileName());
            if (!isBmp(alias)) {
                throw new EncoderException(problem, "rename the file to model.onnx");
            }
            Files.createSymbolicLink(link, file.toAbsolutePath().getParent());
            return environment.createSession(alias.toString(), options);
        } catch (IOException | UnsupportedOperationException e) {
            throw new EncoderException(problem, "rename the folder", e);
        } finally {
            Files.deleteIfExists(link);
            Files.delete(temporary);
        }
    }

    private static boolean isBmp(Path path) {
        return path.toString().codePoints().allMatch(Character::isBmpCodePoint);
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
        return new EncoderRuntime.Encoding(run(tokens, this::pool), tokens.isTruncated());
    }

    @Override
    public String pooling() {
        // A graph need not declare the shape of its output, so it is tried.
        boolean poolsItself = run(tokenizer.tokenize("two words"), tensor -> {
            long[] shape = tensor.getInfo().getShape();
            return shape.length > 1 && shape[shape.length - 2] == 1;
        });
        return poolsItself ? "pooled by the graph" : settings.pooling() + " pooling";
    }

    /** Runs the graph, and reads its output before that is released. */
    private <T> T run(NativeTokenizer.Tokens tokens, Function<OnnxTensor, T> reader) {
        Map<String, OnnxTensor> tensors = new HashMap<>();
        try {
            for (NodeInfo input : inputs.values()) {
                tensors.put(input.getName(), tensor(input, tokens));
            }
            try (OrtSession.Result result = session.run(tensors, Set.of(output))) {
                if (!(result.get(0) instanceof OnnxTensor tensor)) {
                    throw Failures.unsupported(file, "its output " + output + " is not a tensor");
                }
                return reader.apply(tensor);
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
    private float[] pool(OnnxTensor tensor) {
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
        float[] vector = settings.pooling().apply(values, (int) shape[shape.length - 1], settings.maxDimensions());
        for (float value : vector) {
            if (!Float.isFinite(value)) {
                throw Failures.damaged(file, "a vector has the value " + value, null);
            }
        }
        return vector;
    }
}
