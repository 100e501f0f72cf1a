package org.parasift.classify.internal.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.parasift.classify.Model;
import org.parasift.classify.internal.format.SelfCheck;
import org.parasift.classify.internal.pipeline.Analyzer;

/** Records and verifies the probabilities of a few texts, by which a reader notices that a stored model predicts differently. */
public final class SelfChecks {
    private SelfChecks() {}

    /** Sets the texts. A model with a sentence encoder stores none, because its probabilities vary slightly by processor. */
    public static ModelImpl record(Model model, List<String> texts) {
        ModelImpl own = ModelImpl.of(model);
        if (own.engine().recipe().encoder().isPresent()) {
            return own.with(own.metadata().withSelfChecks(List.of()));
        }
        Analyzer analyzer = own.pipeline().analyzer();
        List<SelfCheck> checks = texts.stream()
                .map(text -> new String(text.getBytes(UTF_8), UTF_8)) // a file cannot hold an unpaired surrogate
                .map(text -> SelfCheck.of(text, analyzer.selfCheck(text)))
                .toList();
        return own.with(own.metadata().withSelfChecks(checks));
    }

    /** Scores the texts again, because the model may have changed since they were recorded. */
    static List<SelfCheck> current(ModelImpl model) {
        List<SelfCheck> recorded = model.metadata().selfChecks();
        if (recorded.isEmpty()) {
            return List.of();
        }
        Analyzer analyzer = model.pipeline().analyzer();
        return recorded.stream()
                .map(check -> check.updated(analyzer.selfCheck(check.text())))
                .toList();
    }

    /** Throws an exception if a text gets other probabilities than the recorded ones. */
    static void verify(ModelImpl model) {
        Analyzer analyzer = model.pipeline().analyzer();
        List<String> labels = model.metadata().labelNames().reordered(model.labels());
        model.metadata().selfChecks().forEach(check -> check.verify(analyzer.selfCheck(check.text()), labels));
    }
}
