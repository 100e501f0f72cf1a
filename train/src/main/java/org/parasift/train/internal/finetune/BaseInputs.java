package org.parasift.train.internal.finetune;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.FineTuningInputs;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.unrelated.TunableParagraph;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;

/** Extracts the scores and features that a base model gives labelled articles. Thread-safe. */
final class BaseInputs {

    private static final int NAMED = 200;

    private final Model base;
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
        this.base = base.model();
        this.anyTopic = base.anyTopic();
    }

    /** Scores the article of some rows, once per instance. */
    Extracted extract(List<Example> article) {
        Example first = article.get(0);
        return cache.computeIfAbsent(Source.of(first), absent -> extractUncached(first));
    }

    /** Returns what the pass for unrelated paragraphs reads in the article of some rows, once per instance. */
    List<TunableParagraph> tunable(List<Example> article) {
        Example first = article.get(0);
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

    /** Finds readable names for the highest-weighted features. */
    Map<Long, String> names(Model model, List<TrainingRow> rows) {
        Set<Long> wanted = IntStream.range(0, ModelImpl.of(model).size())
                .boxed()
                .sorted(Comparator.comparingDouble(
                        row -> -Math.abs(ModelImpl.of(model).weight(row, 1))))
                .limit(NAMED)
                .map(ModelImpl.of(model)::key)
                .collect(Collectors.toCollection(HashSet::new));
        Map<Long, String> names = new TreeMap<>();
        Extractor extractor = ModelImpl.of(base).pipeline().extractor();
        for (TrainingRow row : rows) {
            if (Arrays.stream(row.input().keys()).anyMatch(wanted::contains)) {
                extractor.names(row.label().text()).byKey().forEach((key, name) -> {
                    if (wanted.remove(key)) {
                        names.put(key, name);
                    }
                });
            }
        }
        return names;
    }
}
