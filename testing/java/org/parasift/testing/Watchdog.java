package org.parasift.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Names the running test and halts the JVM if no test starts or finishes for twice the default time limit. JUnit's own limit
 * cannot stop a loop that ignores interrupts, and does not cover initializers, argument sources or dynamic tests.
 */
public final class Watchdog implements TestExecutionListener {
    private long limitSeconds;
    private CompletableFuture<String> alarm = new CompletableFuture<>();

    /** Called by the service loader. */
    public Watchdog() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        limitSeconds = plan.getConfigurationParameters()
                .get("junit.jupiter.execution.timeout.default", seconds -> 2 * Long.parseLong(seconds))
                .orElse(0L);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        watch(test.getUniqueId());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        watch(test.getParentId().orElse(test.getUniqueId()));
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        alarm.cancel(false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // halting has no result
    private void watch(String test) {
        alarm.cancel(false);
        if (limitSeconds > 0) {
            Thread thread = Thread.currentThread();
            alarm = new CompletableFuture<>();
            alarm.completeOnTimeout(test, limitSeconds, TimeUnit.SECONDS).thenAccept(name -> halt(name, thread));
        }
    }

    private void halt(String test, Thread thread) {
        Throwable failure = new AssertionError(test + " is still running after " + limitSeconds + " seconds");
        failure.setStackTrace(thread.getStackTrace());
        // Surefire buffers System.err, so a halt would lose the message.
        failure.printStackTrace(new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8));
        ChildProcesses.killAll();
        Runtime.getRuntime().halt(1);
    }
}
