package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class ProgramJarIT {
    private static final long DAY = 24 * 60 * 60 * 1000;

    @Test
    void theBuiltInModelIsUncompressedAndHasTheTimeOfTheOtherEntries() throws IOException {
        try (ZipFile jar = new ZipFile(Run.JAR.toFile())) {
            ZipEntry model = jar.getEntry("org/parasift/classify/news.psm");
            assertThat(model.getMethod()).isEqualTo(ZipEntry.STORED);
            // The time may be stored in another time zone than that of the other entries.
            assertThat(model.getTime())
                    .isCloseTo(jar.getEntry("org/parasift/cli/Main.class").getTime(), within(DAY));
        }
    }
}
