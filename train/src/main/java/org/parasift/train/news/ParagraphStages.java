package org.parasift.train.news;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import org.parasift.classify.Model;
import org.parasift.train.internal.cache.Codec;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.builtin.Stage;
import org.parasift.train.news.internal.builtin.StageCodecs;

/**
 * Trains the word vectors and both stages of a tree model. An earlier stage is loaded or computed only if the
 * later one is not cached. Each list of models has one per fold, trained without it, and then one trained on all data.
 *
 * @param folds the folds, made with the seed in {@code settings}
 * @param dataKey the {@link DataKey} of their data
 * @param recipe the first-stage values, which take precedence over those in {@code settings}
 * @param threads the number of folds to train in parallel
 */
record ParagraphStages(
        NewsFolds folds,
        Map<String, String> dataKey,
        NewsSettings recipe,
        Settings settings,
        StageCache cache,
        int threads,
        Consumer<String> progress) {

    private static final Codec<UnsupervisedKnowledge> WORD_VECTORS_CODEC = StageCodecs.through(
            known -> List.of(StageCodecs.EMPTY.with(known.growing()), StageCodecs.EMPTY.with(known.serving())),
            models -> new UnsupervisedKnowledge(
                    models.get(0).knowledge(), models.get(1).knowledge()));

    /** Returns uncalibrated models with both stages. */
    @SuppressWarnings("deprecation") // only deprecated methods call this
    List<Model> secondStage() throws IOException {
        return Stage.SECOND_STAGE.run(cache, settings, treeInputs(), Codec.MODELS, own -> {
            List<Model> first = firstStage();
            ContextTraining context = new ContextTraining(folds, first.subList(0, folds.folds()), own);
            List<Model> models = new ArrayList<>(context.foldModels(progress));
            models.add(first.get(folds.folds()).withSecondTrees(context.fit()));
            return models;
        });
    }

    private List<Model> firstStage() throws IOException {
        return Stage.FIRST_STAGE.run(cache, settings, treeInputs(), Codec.MODELS, own -> {
            UnsupervisedKnowledge known = wordVectors();
            ForkJoinTask<Model> whole = ForkJoinTask.adapt(() -> NewsTrainer.fit(folds.data(), known, recipe, own));
            if (threads > 1) {
                whole = whole.fork();
            }
            List<Model> models = new ArrayList<>(CrossValidation.fitModels(
                    folds, part -> NewsTrainer.fit(part, known.forFolds(), recipe, own), threads, progress));
            models.add(threads > 1 ? whole.join() : whole.invoke());
            return models;
        });
    }

    private UnsupervisedKnowledge wordVectors() throws IOException {
        Map<String, String> inputs = new TreeMap<>(dataKey);
        inputs.put("recipe", UnsupervisedKnowledge.inputs(recipe));
        return Stage.WORD_VECTORS.run(
                cache,
                settings,
                inputs,
                WORD_VECTORS_CODEC,
                own -> UnsupervisedKnowledge.learn(folds.data(), recipe, own));
    }

    private Map<String, String> treeInputs() {
        Map<String, String> inputs = new TreeMap<>(dataKey);
        inputs.put("recipe", recipe.toString());
        inputs.put("folds", folds.folds() + " by " + folds.name());
        return inputs;
    }
}
