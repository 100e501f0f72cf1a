package org.parasift.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Options that this Java has lost, or never had, stand in for those that a later Java removes. */
@Tag("slow")
@Tag("ci")
class OptionTrialTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:+UseBiasedLocking", // unknown
                "-XX:+ZGenerational", // obsolete in Java 25, which warns
                "-XX:MinHeapFreeRatio=101",
                "-XX:+UseG1GC", // a second collector
                "-Xlog:nosuchtag=off",
                "--sun-misc-unsafe-memory-access=nosuchvalue"
            })
    void onlyTheOptionThatJavaObjectsToIsOmitted(String option) {
        assertThat(OptionTrial.accepted(List.of("-XX:+UseSerialGC", option, "-Xss2m")))
                .containsExactly("-XX:+UseSerialGC", "-Xss2m");
    }

    @Test
    void anOptionIsTriedAfterTheOneThatUnlocksIt() {
        assertThat(OptionTrial.accepted(
                        List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:+NoSuchOption", "-XX:+DebugNonSafepoints")))
                .containsExactly("-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints");
    }

    @Test
    void theJavaThatGetsNoTrialAcceptsEveryOption() {
        assumeTrue(JvmOptions.isTestedJava(), "needs Java 25");
        for (Tuning tuning : Tuning.values()) {
            List<String> options = new ArrayList<>(JvmOptions.COMMON);
            options.addAll(tuning.options(new UserOptions("", 4L << 30)));
            options.addAll(CacheFormat.AOT.loading(new File("missing.aot")));
            options.addAll(tuning.cacheOptions());
            assertThat(OptionTrial.accepted(options)).as(tuning.name()).isEqualTo(options);
        }
    }

    @Test
    void aLaterJavaGetsOnlyTheOptionsThatItAccepts() throws IOException {
        // The tests cannot install a later Java, but they can change this property before main runs.
        Process process = new ProcessBuilder(
                        CacheWriter.java(),
                        "-Dparasift.cache=NONE",
                        "-Dparasift.option=-XX:+NoSuchOption",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OnJava27.class.getName(),
                        "train")
                .start();
        assertThat(process.inputReader().lines()).contains("-XX:+UseSerialGC").doesNotContain("-XX:+NoSuchOption");
    }

    static final class OnJava27 {
        private OnJava27() {}

        public static void main(String[] args) {
            System.setProperty("java.specification.version", "27");
            JvmOptions.main(args);
        }
    }
}
