package org.parasift.io.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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
        counts.fail("my file.jsonl:3: broken JSON at column 7 (expected an object)");
        counts.fail("my file.jsonl:9: broken JSON at column 1: what is this");
        counts.fail("c.warc: http://a.example/: 3 of 9 promised bytes; the file may be cut off");
        assertThat(counts.line())
                .contains("done      1,200 records read, 2 skipped (no label), 3 failed"
                        + " (2 × broken JSON, 1 × 3 of 9 promised bytes)");
        counts.cancel();
        assertThat(counts.line()).isEmpty();
    }
}
