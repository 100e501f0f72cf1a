package org.parasift.train.news;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.train.internal.cache.Codec;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.builtin.Stage;

/**
 * Cross-validates variants of the paragraph model on fixed folds. A variant that changes only features or trees reuses
 * the training rows of the reference settings, which saves most of the time. Not thread-safe.
 */
final class VariantTraining {
    private static final String TREES = "\\.\\w+\\.(rounds|depth|learning-rate|hidden-columns|run-bonus)";

    /** The settings on which the rows of a stage do not depend. Another seed thus changes only the trees. */
    private static final Pattern AFTER_FIRST_ROWS =
            Pattern.compile("settings\\.(seed|second-stage.*|first-stage(\\.omitted-features|" + TREES + "))");

    private static final Pattern AFTER_SECOND_ROWS = Pattern.compile("settings\\.second-stage" + TREES);

    private final NewsFolds folds;
    private final Map<String, String> dataKey;
    private final Settings reference;
    private final StageCache cache;
    private @Nullable List<FirstStageRows> firstRows;
    private @Nullable ContextTraining secondRows;

    /** Takes reference settings that omit no feature family. */
    VariantTraining(NewsFolds folds, Settings reference, StageCache cache) {
        this.folds = folds;
        this.dataKey = DataKey.of(folds.data());
        this.reference = Stage.SECOND_STAGE.select(reference);
        this.cache = cache;
    }

    /** Returns an uncalibrated model with both stages for each fold, trained without it. */
    List<Model> models(Settings settings) throws IOException {
        Settings variant = Stage.SECOND_STAGE.select(settings);
        Map<String, String> key = new TreeMap<>(dataKey);
        key.putAll(variant.manifest());
        key.put("reference", reference.manifest().toString());
        return cache.get("variant", key, Codec.MODELS, () -> secondRows(variant).foldModels(message -> {}));
    }

    private ContextTraining secondRows(Settings variant) throws IOException {
        if (!differsOnlyIn(AFTER_SECOND_ROWS, variant)) {
            return new ContextTraining(folds, firstStage(variant), variant);
        }
        if (secondRows == null) {
            secondRows = new ContextTraining(folds, firstStage(reference), reference);
        }
        return new ContextTraining(secondRows, variant);
    }

    private List<Model> firstStage(Settings variant) throws IOException {
        NewsSettings recipe = NewsSettings.builtIn(variant);
        return firstRows(variant).parallelStream()
                .map(rows -> rows.fit(recipe, variant))
                .toList();
    }

    private List<FirstStageRows> firstRows(Settings variant) throws IOException {
        if (!differsOnlyIn(AFTER_FIRST_ROWS, variant)) {
            return extract(variant);
        }
        if (firstRows == null) {
            firstRows = extract(reference);
        }
        return firstRows;
    }

    private List<FirstStageRows> extract(Settings settings) throws IOException {
        NewsSettings recipe = NewsSettings.builtIn(settings);
        UnsupervisedKnowledge known = new ParagraphStages(folds, dataKey, recipe, settings, cache, 1, message -> {})
                .wordVectors()
                .forFolds();
        return IntStream.range(0, folds.folds())
                .parallel()
                .mapToObj(fold -> NewsTrainer.rows(folds.train(fold), known, recipe, settings))
                .toList();
    }

    private boolean differsOnlyIn(Pattern keys, Settings variant) {
        SortedMap<String, String> changed = variant.manifest();
        changed.entrySet().removeAll(reference.manifest().entrySet());
        return changed.keySet().stream().allMatch(keys.asMatchPredicate());
    }
}
