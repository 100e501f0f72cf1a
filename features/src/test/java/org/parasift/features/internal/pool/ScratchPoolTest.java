package org.parasift.features.internal.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScratchPoolTest {
    private final AtomicInteger created = new AtomicInteger();
    private final ScratchPool<AtomicBoolean> pool = new ScratchPool<>(() -> {
        created.incrementAndGet();
        return new AtomicBoolean();
    });

    @Test
    void threadsThatTakeTurnsShareOneBuffer() throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            Thread.Builder kind = i % 2 == 0 ? Thread.ofVirtual() : Thread.ofPlatform();
            kind.start(() -> pool.use(AtomicBoolean::get)).join();
        }
        assertThat(created).hasValue(1);
    }

    @Test
    void noTwoCallsHaveOneBufferAtOnce() throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(3 * ScratchPool.CAPACITY)) {
            List<Future<Boolean>> calls = IntStream.range(0, 5000)
                    .mapToObj(_ -> threads.submit(() -> pool.use(ScratchPoolTest::isExclusive)))
                    .toList();
            for (Future<Boolean> call : calls) {
                assertThat(call.get()).isTrue();
            }
        }
    }

    private static boolean isExclusive(AtomicBoolean inUse) {
        boolean wasFree = inUse.compareAndSet(false, true);
        LockSupport.parkNanos(1000);
        return inUse.compareAndSet(true, false) && wasFree;
    }

    @Test
    void aPeakOfCallsLeavesAtMostTheCapacity() {
        int peak = 3 * ScratchPool.CAPACITY;
        borrowAtOnce(peak);
        assertThat(created).hasValue(peak);
        borrowAtOnce(peak);
        assertThat(created).hasValue(2 * peak - ScratchPool.CAPACITY);
    }

    private int borrowAtOnce(int count) {
        return count == 0 ? 0 : pool.use(_ -> borrowAtOnce(count - 1));
    }

    @Test
    void aBufferIsReusedUntilItRunsOutOfMemory() {
        assertThatThrownBy(() -> pool.use(_ -> {
                    throw new IllegalArgumentException();
                }))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> pool.use(_ -> {
                    throw new OutOfMemoryError();
                }))
                .isInstanceOf(OutOfMemoryError.class);
        assertThat(created).hasValue(1);

        pool.use(AtomicBoolean::get);
        assertThat(created).hasValue(2);
    }
}
