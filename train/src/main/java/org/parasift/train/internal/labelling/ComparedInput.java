package org.parasift.train.internal.labelling;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.io.internal.document.InputDocument;

/**
 * The articles on which the adapted model is compared with the original one.
 *
 * @param sample the records that the page has loaded
 * @param size the number of articles in the input
 * @param whole reads the input again; empty for a pipe
 */
public record ComparedInput(List<InputDocument.Text> sample, long size, Optional<Articles> whole) {
    /** Cleaning a larger input twice would keep the user waiting. */
    private static final int MAX_REREAD = 20_000;

    /** Supplies articles in input order. */
    public interface Articles {
        void forEach(Consumer<InputDocument.Text> action) throws IOException;
    }

    public ComparedInput {
        sample = List.copyOf(sample);
    }

    /** Returns the whole input if it has more articles than the sample, and can be read again soon enough. */
    Optional<Articles> beyondSample() {
        return whole.filter(_ -> size > sample.size() && size <= MAX_REREAD);
    }
}
