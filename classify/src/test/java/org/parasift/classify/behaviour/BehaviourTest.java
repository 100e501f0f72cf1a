package org.parasift.classify.behaviour;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;

/** Tests the built-in model, or the one that {@code -Dparasift.behaviourModel=FILE} names. */
@Tag("model")
class BehaviourTest {
    private static final Path ROOT = Path.of(System.getProperty("parasift.root", ".."));
    private static final int FAILURES_SHOWN = 20;

    @TestFactory
    Stream<DynamicTest> modelMeetsTheRequiredRates() throws IOException {
        String model = System.getProperty("parasift.behaviourModel", "");
        ArticleCleaner cleaner = model.isEmpty()
                ? ArticleCleaner.builtIn()
                : ArticleCleaner.of(ParagraphClassifier.load(ROOT.resolve(model)));
        return DynamicTest.stream(Behaviours.measure(cleaner).stream(), Result::name, BehaviourTest::assertMet);
    }

    private static void assertMet(Result result) {
        String failures = result.failures().stream().limit(FAILURES_SHOWN).collect(Collectors.joining("\n"));
        assertThat(result.isMet())
                .withFailMessage(() -> result.summary() + "\n" + failures)
                .isTrue();
    }
}
