package org.parasift.train.internal.finetune;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.FineTuningInputs;
import org.parasift.classify.internal.parts.unrelated.TunableParagraph;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;

/** Extracts the scores and features that a base model gives labelled articles. Thread-safe. */
final class BaseInputs {

    private final ArticleClassifier anyTopic;
    private final Map<Source, Extracted> cache = new ConcurrentHashMap<>();
    private final Map<Source, List<TunableParagraph>> tunable = new ConcurrentHashMap<>();

    private record Source(Article article, String site, Example.Metadata metadata) {
        static Source of(Example row) {
            return new Source(row.article(), row.site(), row.metadata());
        }
    }

    /** The base model's inputs by paragraph, omitting unsupported languages. */
    record Extracted(Map<Integer, TrainingRow.Input> inputs) {}

    BaseInputs(ArticleClassifier base) {
        this.anyTopic = base.anyTopic();
    }

    /** Scores the article of some rows, once per instance. */
    Extracted extract(List<Example> article) {
        Example first = article.getFirst();
        return cache.computeIfAbsent(Source.of(first), absent -> extractUncached(first));
    }

    /** Returns what the pass for unrelated paragraphs reads in the article of some rows, once per instance. */
    List<TunableParagraph> tunable(List<Example> article) {
        Example first = article.getFirst();
        return tunable.computeIfAbsent(
                Source.of(first), absent -> anyTopic.score(first.input()).tunable());
    }

    /** Scores the article of a row that will not be needed again. */
    Extracted extractUncached(Example first) {
        Map<Integer, TrainingRow.Input> inputs = new HashMap<>();
        FineTuningInputs.extract(anyTopic.score(first.input()), (paragraph, score, features, sparse) -> {
            long[] keys =
                    IntStream.range(0, features.size()).mapToLong(features::key).toArray();
            float[] values = new float[sparse];
            for (int i = 0; i < sparse; i++) {
                values[i] = features.value(i);
            }
            inputs.put(paragraph, new TrainingRow.Input(score, keys, values));
        });
        return new Extracted(inputs);
    }
}
