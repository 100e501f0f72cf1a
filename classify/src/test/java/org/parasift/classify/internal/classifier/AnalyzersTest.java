package org.parasift.classify.internal.classifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.pipeline.Analyzer;

class AnalyzersTest {
    @Test
    void anAnalyzerIsReusedUntilItRunsOutOfMemory() {
        Analyzers analyzers = new Analyzers(
                ModelImpl.of(ParagraphClassifier.builtIn().model()).pipeline()::analyzer);
        Analyzer first = analyzers.use(analyzer -> analyzer);
        Analyzer second = analyzers.use(analyzer -> analyzer);
        assertThat(second).isSameAs(first);

        assertThatThrownBy(() -> analyzers.use(analyzer -> {
                    throw new OutOfMemoryError();
                }))
                .isInstanceOf(OutOfMemoryError.class);

        Analyzer third = analyzers.use(analyzer -> analyzer);
        assertThat(third).isNotSameAs(first);
    }
}
