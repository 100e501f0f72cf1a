package org.parasift.bench.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.parasift.bench.internal.paired.Ratio;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;

/**
 * Times cleaning in two checkouts, on a corpus and on its first article.
 *
 * @param current the checkout of this version
 * @param other the checkout to compare with
 * @param otherLabel its name in the report
 * @deprecated use {@link VersionComparison}
 */
@Deprecated(since = "0.5.0")
public record CleanRun(Path current, Path other, String otherLabel) {
    /** The path of the program's jar in a checkout. */
    public static final String JAR = "cli/target/parasift.jar";

    /** Measures on a JSON Lines file, in at least three rounds. The launchers build their programs if necessary. */
    public Report run(RunInfo info, Path articles, int rounds, Consumer<String> progress) throws IOException {
        int count = JsonLines.read(articles, "text", Integer.MAX_VALUE).lines().size();
        int pairs = Math.max(rounds, Ratio.MIN_PAIRS);
        try (VersionComparison comparison =
                new VersionComparison(new Checkout(current, "Parasift"), new Checkout(other, otherLabel), progress)) {
            comparison.addArticles(articles, count == 1 ? List.of(1) : List.of(1, count));
            return comparison.measure(info, pairs, new StoppingRule(pairs, pairs, Duration.ZERO), () -> 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
