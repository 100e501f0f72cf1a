package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** Runs tests that never finish, each in a JVM of its own. */
@Tag("slow")
@Tag("ci")
class TimeLimitTest {
    private static final String LIMIT = "junit.jupiter.execution.timeout.default";
    private static final String EXTENSIONS = "junit.jupiter.extensions.autodetection.enabled";

    @TempDir
    Path folder;

    @Test
    void aTestThatReadsFromAStuckProcessFailsByName() throws Exception {
        assertThat(run("readsFromAGrandchild", System.getProperty(LIMIT)).out())
                .contains("readsFromAGrandchild() timed out");
    }

    @Test
    void aTestThatIgnoresInterruptsHaltsTheJvm() throws Exception {
        Run run = run("loops", "1");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).containsPattern("\\[engine:junit-jupiter].* is still running after 2 seconds");
    }

    private Run run(String method, String seconds) throws IOException, InterruptedException {
        return Run.java(
                folder,
                "-XX:TieredStopAtLevel=1",
                "-D" + LIMIT + "=" + seconds,
                "-D" + EXTENSIONS + "=" + System.getProperty(EXTENSIONS),
                "-Dparasift.stuck=true",
                "-cp",
                System.getProperty("java.class.path"),
                Stuck.class.getName(),
                method);
    }

    @EnabledIfSystemProperty(named = "parasift.stuck", matches = "true")
    static class Stuck {
        public static void main(String[] args) {
            SummaryGeneratingListener results = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            request()
                                    .selectors(selectMethod(Stuck.class, args[0]))
                                    .build(),
                            results);
            for (Failure failure : results.getSummary().getFailures()) {
                System.out.println(failure.getException().getMessage());
            }
        }

        private final Process shell = new ProcessBuilder("sh", "-c", "sleep 9999 & echo; wait").start();

        /** Waits for the grandchild before the time limit starts. */
        Stuck() throws IOException {
            assertThat(shell.getInputStream().read()).isEqualTo('\n');
        }

        /** The read ends only when both the shell and its child have. */
        @Test
        @Timeout(1)
        void readsFromAGrandchild() throws IOException {
            assertThat(shell.getInputStream().readAllBytes()).isEmpty();
        }

        @Test
        void loops() {
            while (true) {
                Thread.onSpinWait();
            }
        }
    }
}
