package org.parasift.io.internal.stream;

import java.io.IOException;
import org.parasift.io.internal.problem.Problem;

/** Reports damaged or truncated compressed data. */
public final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Problem problem;
    private final long intact;

    DamagedException(Problem problem, long intact) {
        super(problem.toString());
        this.problem = problem;
        this.intact = intact;
    }

    Problem problem() {
        return problem;
    }

    /** {@return the number of decompressed bytes that are known to be right, such as those of earlier gzip members} */
    public long intact() {
        return intact;
    }
}
