package org.parasift.io.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WorkloadTest {
    @Test
    void countedRecordsGiveTheProgressHoweverFarTheReaderIs() {
        Workload counted = new Workload(0, 1_000);
        assertThat(counted.share(250, 0, 1)).isEqualTo(0.25);
        assertThat(counted.share(800, 600, 1)).as("a resumed run").isEqualTo(0.5);
        assertThat(counted.share(1_200, 0, 1)).as("a file that has grown").isEqualTo(1);
    }

    @Test
    void withoutACountTheReaderGivesTheProgress() {
        assertThat(Workload.FAST.share(250, 0, 0.5)).isEqualTo(0.5);
    }
}
