package org.parasift.fuzz;

import java.io.IOException;
import java.util.Optional;
import org.parasift.io.document.Format;

/** WARC and ARC. */
public final class Crawls {
    private Crawls() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] bytes) throws IOException {
        Files.check(bytes, Optional.of(Format.WARC));
    }
}
