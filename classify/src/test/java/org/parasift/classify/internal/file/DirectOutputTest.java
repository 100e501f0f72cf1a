package org.parasift.classify.internal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class DirectOutputTest {
    @Test
    void contentOfAPipeIsDeliveredOnlyOnceAllOfItIsRead(@TempDir Path folder) throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        try (RandomAccessFile reader = new RandomAccessFile(pipe.toFile(), "rw"); // opens without waiting for a writer
                DirectOutput out = (DirectOutput) Destination.openStream(pipe)) {
            out.write(new byte[] {1, 2});
            assertThat(reader.read()).isOne();
            assertThatThrownBy(() -> out.awaitDelivery(Duration.ZERO)).hasMessage("the pipe was not read to the end");

            assertThat(reader.read()).isEqualTo(2);
            out.awaitDelivery(Duration.ZERO);
        }
    }
}
