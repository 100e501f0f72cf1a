package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Threads share the buffers of a cleaner. */
class ManyThreadsTest {
    private final ArticleCleaner cleaner = ArticleCleaner.of(
            ParagraphClassifier.of(ParagraphClassifier.builtIn().model()));

    private String clean(int number) {
        CleanedArticle cleaned = cleaner.clean(
                HandSetPass.article("Follow us on Twitter", "The talks lasted " + number + " days, officials said."));
        LockSupport.parkNanos(1000); // the reasons are a second request, which may get other buffers
        return cleaned.text() + cleaned.removed() + cleaned.topic();
    }

    @Test
    void aNewThreadAllocatesNoBuffers() throws Exception {
        ArticleCleaner.builtIn().clean(HandSetPass.article("Follow us on Twitter")); // loads the model's deferred parts
        long withNewBuffers = Allocation.bytesOf(() -> clean(1));

        FutureTask<Long> inNewThread = new FutureTask<>(() -> Allocation.bytesOf(() -> clean(1)));
        Thread.ofPlatform().start(inNewThread);
        assertThat(inNewThread.get()).isLessThan(withNewBuffers / 5);
    }

    @Test
    void virtualThreadsGetTheResultsOfOneThread() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> results = IntStream.range(0, 200)
                    .mapToObj(number -> threads.submit(() -> clean(number)))
                    .toList();
            for (int number = 0; number < results.size(); number++) {
                assertThat(results.get(number).get()).isEqualTo(clean(number));
            }
        }
    }
}
