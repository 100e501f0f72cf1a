package org.parasift.features.internal.encoder;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncoderModuleTest {
    @Test
    void aMissingOrWrongJarGetsTheInstallationStep(@TempDir Path folder) throws IOException {
        Path jar = folder.resolve("other.jar");
        assertThatThrownBy(() -> EncoderModule.fromJar(null))
                .hasMessageContainingAll("optional encoder module", "set PARASIFT_ENCODER_JAR");
        assertThatThrownBy(() -> EncoderModule.fromJar(jar.toString())).hasMessageContaining("which is not a file");
        Files.writeString(jar, "damaged");
        assertThatThrownBy(() -> EncoderModule.fromJar(jar.toString()))
                .hasMessageContaining("which is not the encoder module");
    }
}
