package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.parasift.classify.internal.model.ModelSections;

/** The built-in model of release 0.5.0, for tests of what only trees do. It is read from the git history. */
public final class StoredTrees {
    private static final String COMMIT = "64e7a61d";
    private static final String FILE = "classify/src/main/resources/org/parasift/classify/news.psm";
    private static final byte[] BYTES = builtInModelAt(COMMIT);

    private static final class Parsed {
        static final Model MODEL = ModelSections.parse(BYTES);
    }

    private StoredTrees() {}

    /** Returns the model file. Outside CI, a checkout without that history skips the test. */
    static byte[] bytes() {
        assumeTrue(BYTES.length > 0 || System.getenv("CI") != null, "requires the git history");
        assertThat(BYTES.length).as("git show %s:%s", COMMIT, FILE).isPositive();
        return BYTES.clone();
    }

    public static Model model() {
        bytes();
        return Parsed.MODEL;
    }

    /** Returns the model file of a commit, or no bytes without the git history. */
    static byte[] builtInModelAt(String commit) {
        try {
            return new ProcessBuilder("git", "show", commit + ":" + FILE)
                    .directory(
                            Path.of(System.getProperty("parasift.root", "..")).toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .getInputStream()
                    .readAllBytes();
        } catch (IOException withoutGit) {
            return new byte[0];
        }
    }
}
