package org.parasift.encoder.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.encoder.EncoderRuntime;

/**
 * The files of an encoder, as Hugging Face publishes them.
 *
 * @param weights the files in which the graph keeps its weights, if it has any besides its own
 * @param hash the hash that a model stores
 * @param fullHash the hash of all that determines the vectors, which that of a model of release 0.9.0 may not be
 */
record EncoderFolder(
        Path path, String graph, List<Path> weights, String hash, String fullHash, EncoderSettings settings)
        implements EncoderRuntime.Folder {
    /** In order of preference. Full precision comes first, because it varies least between processors. */
    private static final List<String> USUAL_GRAPHS =
            List.of("onnx/model.onnx", "model.onnx", "onnx/model_quantized.onnx", "model_quantized.onnx");

    private static final String LFS_POINTER = "version https://git-lfs";

    /** Encoders by full hash. Models have no close method, so they share one that stays loaded. */
    private static final Map<String, OnnxEncoder> LOADED = new ConcurrentHashMap<>();

    /** Reads a folder for a new model. */
    static EncoderFolder read(Path path) throws IOException {
        String graph = selectGraph(path, Optional.empty());
        return read(path, graph, EncoderSettings.read(path));
    }

    /** Reads a folder in the way that gives a model's hash. If no way does, the result has another hash. */
    static EncoderFolder readStored(Path path, String storedGraph, String storedHash) throws IOException {
        String graph = selectGraph(path, Optional.of(storedGraph));
        EncoderFolder current;
        try {
            current = read(path, graph, EncoderSettings.read(path));
        } catch (EncoderException refusal) {
            return readLegacy(path, graph, storedHash).orElseThrow(() -> refusal);
        }
        return current.hash.equals(storedHash)
                ? current
                : readLegacy(path, graph, storedHash).orElse(current);
    }

    private static EncoderFolder read(Path path, String graph, EncoderSettings settings) throws IOException {
        requireContent(path.resolve(graph));
        List<Path> weights = WeightFiles.of(path.resolve(graph));
        for (Path file : weights) {
            requireContent(file);
        }
        String hash = sha256(path, graph, weights, settings);
        return new EncoderFolder(path, graph, weights, hash, hash, settings);
    }

    /** Reads a folder as release 0.9.0 did, if that gives a model's hash. It hashed the files that are named after the graph. */
    private static Optional<EncoderFolder> readLegacy(Path path, String graph, String storedHash) throws IOException {
        EncoderFolder folder = read(path, graph, EncoderSettings.readLegacy(path));
        List<Path> named = files(path).stream()
                .filter(name -> name.matches(Pattern.quote(graph) + "[._]data(_\\d+)?"))
                .map(path::resolve)
                .toList();
        String hash = named.equals(folder.weights) ? folder.hash : sha256(path, graph, named, folder.settings);
        return hash.equals(storedHash)
                ? Optional.of(new EncoderFolder(path, graph, folder.weights, hash, folder.fullHash, folder.settings))
                : Optional.empty();
    }

    @Override
    public String prefix(@Nullable String given) {
        String prefix = given == null ? defaultPrompt() : given;
        if (!prefix.isEmpty() && !settings.poolsPrompt()) {
            throw new EncoderException(
                    path + " is not supported with the prefix '" + prefix + "': its pooling leaves out the prompt",
                    "pass an empty encoder prefix, or use another encoder");
        }
        return prefix;
    }

    private String defaultPrompt() {
        Path file = path.resolve(EncoderSettings.ENCODER_CONFIG);
        JsonNode config;
        try {
            config = JsonFiles.json(file);
        } catch (IOException e) {
            throw Failures.unreadable(path, e);
        }
        String name = config.path("default_prompt_name").asText("");
        JsonNode prompt = config.path("prompts").path(name);
        // sentence-transformers always has these two prompts, which are empty by default.
        if (prompt.isMissingNode() && !List.of("", "query", "document").contains(name)) {
            throw new EncoderException(
                    file + " lacks its default prompt '" + name + "'", "pass the prompt as the encoder prefix");
        }
        return prompt.asText("");
    }

    @Override
    public int maxTokens() {
        return settings.maxTokens();
    }

    @Override
    public EncoderRuntime.Encoder load() {
        try {
            return LOADED.computeIfAbsent(fullHash, key -> new OnnxEncoder(this));
        } catch (LinkageError | UncheckedIOException e) {
            throw new EncoderException(
                    "cannot load the encoder's native libraries: " + Objects.requireNonNullElse(e.getCause(), e),
                    "they require Linux with glibc 2.34 or newer, macOS 14 or newer on ARM, or Windows on x86-64 with a current Visual C++ runtime, also in the JDK's folder bin; and a temporary folder that is writable and allows execution; name another with the JVM option -Djava.io.tmpdir=DIR",
                    e);
        }
    }

    /** Lists the files of the folder and of its subfolder {@code onnx}, sorted. */
    private static List<String> files(Path path) throws IOException {
        List<String> names = new ArrayList<>();
        for (String prefix : List.of("", "onnx/")) {
            if (Files.isDirectory(path.resolve(prefix))) {
                try (Stream<Path> files = Files.list(path.resolve(prefix))) {
                    files.filter(Files::isRegularFile).forEach(file -> names.add(prefix + file.getFileName()));
                }
            }
        }
        Collections.sort(names);
        return names;
    }

    /** Checks that the folder has a tokenizer, and returns the name of its graph. */
    private static String selectGraph(Path path, Optional<String> preferred) throws IOException {
        if (!Files.isDirectory(path)) {
            throw Failures.incomplete(path, Files.exists(path) ? "not a folder" : "no such folder");
        }
        Path tokenizer = path.resolve(EncoderSettings.TOKENIZER);
        if (!Files.isRegularFile(tokenizer)) {
            throw Failures.incomplete(path, "no " + EncoderSettings.TOKENIZER);
        }
        requireContent(tokenizer);
        List<String> graphs =
                files(path).stream().filter(name -> name.endsWith(".onnx")).toList();
        if (graphs.isEmpty()) {
            throw Failures.incomplete(path, "no ONNX file");
        }
        if (graphs.size() == 1) {
            return graphs.getFirst();
        }
        return Stream.concat(preferred.stream(), USUAL_GRAPHS.stream())
                .filter(graphs::contains)
                .findFirst()
                .orElseThrow(() -> new EncoderException(
                        path + " has several ONNX files: " + String.join(", ", graphs),
                        "rename the one to use to model.onnx"));
    }

    private static void requireContent(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            if (new String(in.readNBytes(LFS_POINTER.length()), StandardCharsets.US_ASCII).equals(LFS_POINTER)) {
                throw new EncoderException(file + " is only a Git LFS pointer", "run 'git lfs pull' in its folder");
            }
        }
    }

    private static String sha256(Path path, String graph, List<Path> weights, EncoderSettings settings)
            throws IOException {
        List<Path> files = new ArrayList<>(List.of(path.resolve(EncoderSettings.TOKENIZER), path.resolve(graph)));
        files.addAll(weights);
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
        try (OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            for (Path file : files) {
                Files.copy(file, out);
            }
        }
        return HexFormat.of().formatHex(digest.digest(settings.hashedText().getBytes(StandardCharsets.UTF_8)));
    }
}
