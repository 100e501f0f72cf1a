package org.parasift.io.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OrderedTasksTest {
    @Test
    void resultsKeepTheirOrderForAnySizesAndPauses() throws IOException {
        Random random = new Random(1);
        List<Integer> results = new ArrayList<>();
        try (OrderedTasks<Integer> tasks = new OrderedTasks<>(3, results::add)) {
            for (int i = 0; i < 5_000; i++) {
                int number = i;
                tasks.submit(1L << random.nextInt(i % 100 == 0 ? 40 : 16), () -> number);
                if (random.nextInt(50) == 0) {
                    tasks.flush(random::nextBoolean, () -> assertThat(results).hasSize(number + 1));
                }
            }
            tasks.finish();
        }
        assertThat(results).isEqualTo(IntStream.range(0, 5_000).boxed().toList());
    }

    @Test
    void onlyFullBatchesOfModerateSizeGoToOtherThreads() throws IOException {
        List<Boolean> onCaller = new ArrayList<>();
        Thread caller = Thread.currentThread();
        try (OrderedTasks<Thread> tasks = new OrderedTasks<>(2, thread -> onCaller.add(thread.equals(caller)))) {
            for (long size : new long[] {40_000, 10, Integer.MAX_VALUE, 10}) {
                tasks.submit(size, Thread::currentThread);
            }
            tasks.flush(() -> false, () -> {});
        }
        assertThat(onCaller).containsExactly(false, true, true, true);
    }
}
