package org.parasift.encoder.internal;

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
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.encoder.EncoderRuntime;

/** The files of an encoder, as Hugging Face publishes them. */
record EncoderFolder(Path path, String graph, String hash, EncoderSettings settings) implements EncoderRuntime.Folder {
    /** In order of preference. Full precision comes first, because it varies least between processors. */
    private static final List<String> USUAL_GRAPHS =
            List.of("onnx/model.onnx", "model.onnx", "onnx/model_quantized.onnx", "model_quantized.onnx");

    private static final String LFS_POINTER = "version https://git-lfs";

    /** Encoders by hash. Models have no close method, so they share one that stays loaded. */
    private static final Map<String, OnnxEncoder> LOADED = new ConcurrentHashMap<>();

    static EncoderFolder read(Path path, Optional<String> preferred) throws IOException {
        if (!Files.isDirectory(path)) {
            throw Failures.incomplete(path, Files.exists(path) ? "not a folder" : "no such folder");
        }
        Path tokenizer = path.resolve(EncoderSettings.TOKENIZER);
        if (!Files.isRegularFile(tokenizer)) {
            throw Failures.incomplete(path, "no " + EncoderSettings.TOKENIZER);
        }
        List<String> files = files(path);
        String graph = selectGraph(path, files, preferred);
        List<Path> hashed = new ArrayList<>(List.of(tokenizer));
        // A large model has its weights in further files, such as model.onnx_data.
        files.stream()
                .filter(name -> name.matches(Pattern.quote(graph) + "([._]data(_\\d+)?)?"))
                .map(path::resolve)
                .forEach(hashed::add);
        for (Path file : hashed) {
            requireContent(file);
        }
        EncoderSettings settings = EncoderSettings.read(path);
        return new EncoderFolder(path, graph, sha256(hashed, settings), settings);
    }

    @Override
    public String pooling() {
        return settings.pooling().toString();
    }

    @Override
    public int maxTokens() {
        return settings.maxTokens();
    }

    @Override
    public EncoderRuntime.Encoder load() {
        try {
            return LOADED.computeIfAbsent(
                    hash,
                    key -> new OnnxEncoder(path.resolve(graph), path.resolve(EncoderSettings.TOKENIZER), settings));
        } catch (LinkageError | UncheckedIOException e) {
            throw new EncoderException(
                    "cannot load the encoder's native libraries: " + Objects.requireNonNullElse(e.getCause(), e),
                    "they require Linux with glibc, macOS on ARM or Windows on x86-64, and a temporary folder that is writable and allows execution; name another with the JVM option -Djava.io.tmpdir=DIR",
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

    private static String selectGraph(Path path, List<String> files, Optional<String> preferred) {
        List<String> graphs =
                files.stream().filter(name -> name.endsWith(".onnx")).toList();
        if (graphs.isEmpty()) {
            throw Failures.incomplete(path, "no ONNX file");
        }
        if (graphs.size() == 1) {
            return graphs.get(0);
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

    private static String sha256(List<Path> files, EncoderSettings settings) throws IOException {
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
