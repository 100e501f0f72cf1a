package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.parasift.train.internal.wording.ReadLog;

/** Data on which experiments may be scored. */
interface DevelopmentSet {
    /** Returns the only files that the set reads, relative to the data folder. The first one names the set. */
    List<String> files();

    /**
     * Scores both models.
     *
     * @param notices receives what the reader skipped or guessed
     * @return one result for each form of the data, or none if it has too few usable rows for the metrics
     */
    List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException;
}
