package org.parasift.train.news.internal.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.parasift.train.io.Notices;

/** A labelled file on which experiments may be scored. */
interface DevelopmentSet {
    /** Returns the only file that the set reads, relative to the data folder. */
    String file();

    /**
     * Scores both models.
     *
     * @param notices receives what the reader skipped or guessed
     * @return the result, or empty if the file has too few usable rows for the metrics
     */
    Optional<SetResult> compare(Path folder, ModelPair models, long seed, Notices notices) throws IOException;
}
