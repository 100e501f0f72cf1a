package org.parasift.encoder.internal;

import ai.djl.huggingface.tokenizers.jni.TokenizersLibrary;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Loads the native libraries from their jars. Their temporary copies are deleted at once. ONNX Runtime itself would wait for the
 * exit, and so leave 24 MB behind whenever the Python client kills its process.
 */
final class NativeLibraries {
    private static final String RUNTIME_PATH = "onnxruntime.native.path";
    private static final String SYSTEM = System.getProperty("os.name")
            .toLowerCase(Locale.ROOT)
            .replaceFirst("^win.*", "win")
            .replaceFirst("^mac.*", "osx");
    private static final String PLATFORM =
            SYSTEM + "-" + System.getProperty("os.arch").replace("amd64", "x86_64");

    private static boolean isLoaded;

    private NativeLibraries() {}

    /** Loads both libraries once. Throws {@link LinkageError} or {@link UncheckedIOException} if that fails. */
    static synchronized void load() {
        if (isLoaded) {
            return;
        }
        try {
            Path folder = Files.createTempDirectory("parasift-encoder").toAbsolutePath();
            try {
                loadTokenizers(folder);
                loadRuntime(folder);
            } finally {
                delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        isLoaded = true;
    }

    @SuppressWarnings("restricted") // the program's manifest enables native access
    private static void loadTokenizers(Path folder) throws IOException {
        Path copy = extract(TokenizersLibrary.class, "/native/lib/" + PLATFORM + "/cpu/", "tokenizers", folder);
        System.load(copy.toString());
    }

    private static void loadRuntime(Path folder) throws IOException {
        for (String library : List.of("onnxruntime", "onnxruntime4j_jni")) {
            extract(OrtEnvironment.class, "native/" + PLATFORM.replace("x86_64", "x64") + "/", library, folder);
        }
        // An application that uses the runtime itself may have named its own build.
        System.getProperties().putIfAbsent(RUNTIME_PATH, folder.toString());
        try {
            OrtEnvironment.getEnvironment().setTelemetry(false); // this version has it only on Windows
        } catch (OrtException e) {
            throw new IOException("cannot turn off telemetry: " + e.getMessage(), e);
        } finally {
            System.getProperties().remove(RUNTIME_PATH, folder.toString());
        }
    }

    private static Path extract(Class<?> owner, String resources, String library, Path folder) throws IOException {
        String name = System.mapLibraryName(library);
        try (InputStream in = owner.getResourceAsStream(resources + name)) {
            if (in == null) {
                throw new UnsatisfiedLinkError("there is no " + name + " for " + PLATFORM);
            }
            Files.copy(in, folder.resolve(name));
        }
        return folder.resolve(name);
    }

    /** Deletes what it can. Windows refuses to delete a loaded library. */
    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            files.map(Path::toFile).forEach(File::delete);
        }
        folder.toFile().delete();
    }
}
