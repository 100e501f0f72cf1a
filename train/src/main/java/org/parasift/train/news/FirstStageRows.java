package org.parasift.train.news;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.classify.RunSmoothing;
import org.parasift.classify.Trees;
import org.parasift.features.Knowledge;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.fit.TreeFitter;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.NewsSettings.Foreign;
import org.parasift.train.news.NewsSettings.Subject;

/**
 * The training rows of the first-stage ensembles.
 *
 * @param knowledge the word vectors and text scores that the model stores
 */
record FirstStageRows(ColumnTable boilerplate, ColumnTable unrelated, ColumnTable topics, Knowledge knowledge) {
    /** Trains the trees. The recipe may have fewer feature families than the one that the rows were extracted with. */
    @SuppressWarnings("deprecation") // smoothing still applies to trees
    Model fit(NewsSettings recipe, Settings settings) {
        long seed = settings.seed();
        List<String> columns = recipe.columns();
        Trees boilerplateTrees = TreeFitter.fit(
                boilerplate.select(columns, settings.pattern("first-stage.boilerplate.hidden-columns")),
                recipe.trees(),
                seed);
        if (recipe.foreign().isEmpty()) {
            return Model.trees(recipe.recipe(), NewsData.LABELS, Link.SOFTMAX, boilerplateTrees, knowledge);
        }
        Foreign foreign = recipe.foreign().get();
        Trees unrelatedTrees = TreeFitter.fit(
                unrelated.select(columns, settings.pattern("first-stage.unrelated.hidden-columns")),
                foreign.trees(),
                seed);
        Optional<Subject> topic = recipe.subject();
        double unrelatedBase = -foreign.factor() * foreign.offset();
        double[] base = topic.map(of -> new double[] {0, unrelatedBase, -of.factor() * of.offset()})
                .orElse(new double[] {0, unrelatedBase});
        Trees.Builder all =
                Trees.builder(columns, base).all(0, boilerplateTrees).all(1, unrelatedTrees.times(foreign.factor()));
        topic.ifPresent(
                of -> all.all(2, TreeFitter.fit(topics, of.trees(), seed).times(of.factor())));
        return Model.trees(recipe.recipe(), NewsData.LABELS, Link.EITHER, all.build(), knowledge)
                .with(new RunSmoothing(1, foreign.factor() * foreign.step()));
    }
}
