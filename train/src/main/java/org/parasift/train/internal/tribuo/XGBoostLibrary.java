package org.parasift.train.internal.tribuo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Loads the optional dependency XGBoost and its native library once, so that a command can fail before it does any work.
 * Thread-safe.
 */
public final class XGBoostLibrary {
    static final String ARTIFACT = "ml.dmlc:xgboost4j_2.12:3.0.4";

    private static final Optional<String> PROBLEM = load();

    private XGBoostLibrary() {}

    /** Returns the cause and the remedy in one line if the library cannot be loaded. */
    public static Optional<String> problem() {
        return PROBLEM;
    }

    /** Throws an {@link UncheckedIOException} with the {@link #problem()}, if there is one. */
    public static void require() {
        if (PROBLEM.isPresent()) {
            throw new UncheckedIOException(PROBLEM.get(), new IOException(PROBLEM.get()));
        }
    }

    private static Optional<String> load() {
        // The loader logs stack traces before it throws.
        Logger logger = Logger.getLogger("ml.dmlc.xgboost4j");
        Level level = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            Class.forName("ml.dmlc.xgboost4j.java.XGBoostJNI");
            return Optional.empty();
        } catch (ClassNotFoundException _) {
            return Optional.of(
                    "cannot load XGBoost: it is not on the class path; add the Maven dependency " + ARTIFACT);
        } catch (LinkageError e) {
            return Optional.of(describe(System.getProperty("os.name"), System.getProperty("os.arch"), e));
        } finally {
            logger.setLevel(level);
        }
    }

    static String describe(String os, String arch, Throwable failure) {
        if (failure.getCause() != null) {
            return describe(os, arch, failure.getCause());
        }
        String requirement = "glibc and libgomp (apt install libgomp1) on x86-64 or ARM64 Linux";
        if (os.startsWith("Mac")) {
            requirement = "libomp (brew install libomp)";
        } else if (os.startsWith("Windows")) {
            requirement = "x86-64 and vcomp140.dll (Visual C++ Redistributable)";
        }
        // The linker's message starts with the random name of a temporary copy of the library.
        String cause = String.valueOf(failure.getMessage()).replaceAll("\\S*xgboost4j\\d+\\.\\w+: |(?s)\\R.*", "");
        return "cannot load XGBoost on " + os + " " + arch + ": training trees requires " + requirement + "; cause: "
                + cause;
    }
}
