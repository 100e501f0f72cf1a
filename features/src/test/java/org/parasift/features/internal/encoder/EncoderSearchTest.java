package org.parasift.features.internal.encoder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncoderSearchTest {
    @Test
    void aRelativePathStaysRelativeAndEndsWithTheName() {
        assertThat(EncoderSearch.storedPath(Path.of("./encoders/tiny/"))).isEqualTo("encoders/tiny");
        assertThat(EncoderSearch.storedPath(Path.of(".")))
                .isEqualTo("../" + Path.of("").toAbsolutePath().getFileName());
    }

    @ParameterizedTest
    @ValueSource(strings = {"tiny", "encoders/tiny", "../encoders/tiny", "a/b/c/d/e/f/g/h/i/tiny"})
    void aRelativePathIsFoundFromAnotherWorkingDirectory(String given, @TempDir Path folder) throws IOException {
        Path project = Files.createDirectory(folder.resolve("project"));
        Path encoder = Files.createDirectories(project.resolve(given).normalize());
        EncoderReference stored = new EncoderReference(
                EncoderSearch.storedPath(Path.of(given)), "model.onnx", "0".repeat(64), "", new float[1], new float[1]);
        assertThat(EncoderSearch.likelyFolders(stored, project.resolve("models/own.psm")))
                .contains(encoder);
    }
}
