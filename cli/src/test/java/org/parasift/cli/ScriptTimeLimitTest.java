package org.parasift.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the time limit of the shell scripts that run checks. Their output ends only with the last process that holds it,
 * so a process that survives its script fails the test at JUnit's limit.
 */
@Tag("slow")
@Tag("ci")
class ScriptTimeLimitTest {
    /** A command whose grandchild holds the output, and outlasts the time limit of any test. */
    private static final String STUCK = "sh -c 'trap \"\" TERM; sleep 9999; :'";

    @TempDir
    Path folder;

    @BeforeEach
    void requireBash() {
        assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "needs bash");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run_steps stuck next", "start_steps stuck next; finish_steps stuck"})
    void aStuckStepFailsByNameEvenIfItIgnoresErrors(String steps) throws Exception {
        Run run = steps("""
                step_limit=1
                step_stuck() { %s || true; }
                step_next() { :; }
                %s
                """.formatted(STUCK, steps));
        assertThat(run.code()).isNotZero();
        assertThat(run.out())
                .contains("step stuck is still running after 1 seconds")
                .doesNotContain("== next");
    }

    @Test
    void stepsWithinTheLimitShareVariablesAndKeepTheirExitCode() throws Exception {
        Run run = steps("""
                step_first() { true & wait; code=3; }
                step_second() { return "$code"; }
                run_steps first second
                """);
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.out()).matches("== first\n== first took \\d+ s\n== second\n");
    }

    @Test
    void aStuckInstallationTestFailsByName() throws Exception {
        Path tar = Files.writeString(folder.resolve("tar"), "#!/bin/sh\n" + STUCK + "\n");
        assertThat(tar.toFile().setExecutable(true)).isTrue();
        Run run = bash(
                "sh dist/src/test/unpacked.sh parasift-1.0",
                Map.of("TEST_TIMEOUT", "1", "PATH", folder + ":" + System.getenv("PATH")));
        assertThat(run.code()).isNotZero();
        assertThat(run.out()).contains("unpacked.sh is still running after 1 seconds");
    }

    private static Run steps(String script) throws Exception {
        return bash("set -euo pipefail\n. .ci/steps.sh\n" + script, Map.of());
    }

    private static Run bash(String script, Map<String, String> environment) throws Exception {
        // Java stops reading when its own child ends, but cat waits for every process that holds the pipe.
        ProcessBuilder builder = new ProcessBuilder(
                        "/bin/bash", "-o", "pipefail", "-c", "/bin/bash -c \"$0\" 2>&1 | cat", script)
                .directory(Run.PROJECT.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Run(process.waitFor(), output, "");
    }
}
