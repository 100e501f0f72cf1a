package org.parasift.io.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.parasift.io.internal.problem.Problem;

class RecordCountsTest {
    private final RecordCounts counts = new RecordCounts();

    @Test
    void whatWentWellIsSaidOnRequestOnly() {
        counts.add(2);
        assertThat(counts.line()).isEmpty();
        counts.tell("; plain text");
        assertThat(counts.line()).contains("done      2 records; plain text");
    }

    @Test
    void whatWasSkippedOrFailedIsSaidByCause() {
        counts.add(1198);
        counts.skip("no label", 2);
        counts.fail(Problem.of("broken JSON", "an object")
                .withDetail(" at column 7")
                .at("my file.jsonl", 3));
        counts.fail(Problem.of("broken JSON")
                .withDetail(" at column 1: what is this")
                .at("my file.jsonl", 9));
        counts.fail(Problem.of("3 of 9 promised bytes")
                .and("the file may be cut off")
                .at("http://a.example/")
                .at("c.warc"));
        assertThat(counts.line())
                .contains("done      1,200 records read, 2 skipped (no label), 3 failed"
                        + " (2 × broken JSON, 1 × 3 of 9 promised bytes)");
        counts.cancel();
        assertThat(counts.line()).isEmpty();
    }
}
