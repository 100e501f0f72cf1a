package org.parasift.train.news;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Calibration;
import org.parasift.classify.Model;
import org.parasift.classify.Trees;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.fit.TreeFitter;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.builtin.ContextTable;
import org.parasift.train.news.internal.builtin.SyntheticDamage;
import org.parasift.train.news.internal.builtin.SyntheticLayouts;
import org.parasift.train.news.internal.builtin.SyntheticPages;
import org.parasift.train.news.internal.examples.NewsExamples;
import org.parasift.train.news.internal.examples.WrittenTexts;
import org.parasift.train.news.internal.trees.SiteWeights;

/**
 * Trains the second stage by stacking. Each row's first-stage scores come from a model trained without its site.
 *
 * @deprecated The built-in model no longer has trees. Use {@link BuiltInTraining} to train it, or {@link NewsPreset} for trees.
 */
@Deprecated(since = "0.6.0")
public final class ContextTraining {

    /** A base score so low that its output is never the greatest. */
    private static final double NEVER = -1000;

    private final NewsFolds folds;
    private final List<Model> first;
    private final Settings settings;
    private final List<String> columns;
    private final List<ContextTable> tables;
    private final long seed;

    /** Offsets that make 0 an even chance of boilerplate, and make the second score drop a set fraction of the story. */
    private double[] base = {0, 0};

    /** Extracts the second-stage rows of every fold of the cross-validated first stage. */
    public ContextTraining(CrossValidation first, long seed) {
        this(first.folds(), first.models(), Settings.defaults().with("seed", seed));
    }

    /** Extracts the rows, given the first-stage model that was trained without each fold. */
    ContextTraining(NewsFolds folds, List<Model> first, Settings settings) {
        this.folds = folds;
        this.first = first;
        this.settings = settings;
        this.seed = settings.seed();
        this.columns = first.get(0).secondColumns();

        NewsData labelled = folds.data().withoutWebPages();
        SiteWeights sites = new SiteWeights(labelled.rows(), settings);
        SiteWeights webSites = new SiteWeights(folds.data().pages(), settings);
        double randomWeight = settings.number("second-stage.random-article-weight");
        double webWeight = settings.number("second-stage.web-page-weight");
        tables = IntStream.range(0, folds.folds())
                .parallel()
                .mapToObj(fold -> {
                    Map<Boolean, List<Example>> isWeb = folds.pages(fold).stream()
                            .filter(row -> !WrittenTexts.isWritten(row))
                            .collect(Collectors.partitioningBy(NewsExamples::isWebPage));
                    ContextTable table = new ContextTable(first.get(fold), settings, seed + fold);
                    table.add(folds.labelled(fold), row -> sites.of(row) * (labelled.isChosen(row) ? 1 : randomWeight));
                    table.add(isWeb.getOrDefault(false, List.of()), sites::of);
                    table.addWebPages(isWeb.getOrDefault(true, List.of()), row -> webWeight * webSites.of(row));
                    addSynthetic(table, fold);
                    return table;
                })
                .toList();
    }

    private record Fitted(Trees siteSpam, Trees foreignProse) {}

    /**
     * Returns the same folds with second-stage trees trained without each. It also fits an offset for each score, which
     * corrects the extra weight of story lines in training.
     */
    public CrossValidation heldOut(Consumer<String> progress) {
        return CrossValidation.of(folds, foldModels(progress));
    }

    /** Trains the models of {@link #heldOut}, without scoring the result. */
    List<Model> foldModels(Consumer<String> progress) {
        List<Fitted> fitted =
                IntStream.range(0, tables.size()).parallel().mapToObj(this::fit).toList();
        progress.accept("trained the second stage for " + tables.size() + " folds");
        base = new double[] {NEVER, 0};
        base = new double[] {0, -foreignThreshold(models(fitted, Model::anySubject))};
        Calibration.Platt platt =
                NewsDecisions.calibration(CrossValidation.ofUnselected(folds, models(fitted, Model::anySubject))
                        .predictions());
        base[0] = platt.intercept() / platt.slope();
        return models(fitted, model -> model);
    }

    /** Returns the log-odds of unrelated text that only the permitted fraction of story paragraphs exceeds. */
    private double foreignThreshold(List<Model> foreignOnly) {
        double[] story = CrossValidation.of(folds, foreignOnly, row -> !NewsData.isSpam(row)).predictions().stream()
                .mapToDouble(NewsDecisions::spam)
                .sorted()
                .toArray();
        double kept = 1 - settings.number("second-stage.unrelated.lost-story-fraction");
        return NewsDecisions.logOdds(story[Math.min(story.length - 1, (int) (story.length * kept))]);
    }

    private List<Model> models(List<Fitted> fitted, UnaryOperator<Model> form) {
        return IntStream.range(0, fitted.size())
                .mapToObj(fold -> first.get(fold).withSecondTrees(trees(fitted.get(fold))))
                .map(form)
                .toList();
    }

    /** {@return the trees trained on all folds, with the offsets that {@link #heldOut} found} */
    public Trees fit() {
        return trees(fit(-1));
    }

    private Trees trees(Fitted fitted) {
        return Trees.builder(columns, base)
                .all(0, fitted.siteSpam)
                .all(1, fitted.foreignProse)
                .build();
    }

    private Fitted fit(int without) {
        return new Fitted(
                fit(without, ContextTable::siteSpam, "second-stage.boilerplate"),
                fit(without, ContextTable::foreignProse, "second-stage.unrelated"));
    }

    private Trees fit(int without, Function<ContextTable, ColumnTable> part, String ensemble) {
        ColumnTable all = new ColumnTable(columns, settings.pattern(ensemble + ".hidden-columns"));
        for (int fold = 0; fold < tables.size(); fold++) {
            if (fold != without) {
                all.addAll(part.apply(tables.get(fold)));
            }
        }
        return TreeFitter.fit(all, settings.trees(ensemble), seed);
    }

    /** Adds synthetic articles and pages, made of the articles and pages of the fold. */
    private void addSynthetic(ContextTable table, int fold) {
        NewsData all = folds.data();
        List<String> titles = NewsExamples.everyNth(all.headlines(), 2, NewsData.HEADLINE_SHARE);
        NewsData held = all.with(folds.labelled(fold), folds.pages(fold), folds.raw(fold), titles);
        SplicingPool pool = SplicingPool.of(held, settings);
        long own = seed + fold;
        int splices = settings.integer("second-stage.splice-count");
        table.addSpliced(
                SyntheticArticles.make(pool, splices, settings, own), settings.number("second-stage.splice-weight"));

        int layouts = settings.integer("second-stage.layout-count");
        double layoutWeight = settings.number("second-stage.layout-weight");
        table.add(SyntheticLayouts.make(LayoutSources.of(pool, held), layouts, own), row -> layoutWeight);

        NewsData withTitles = all.with(held.labelled(), held.pages(), all.raw(), titles);
        int damaged = settings.integer("second-stage.damage.count");
        table.add(
                SyntheticDamage.make(withTitles.sourceTexts(), damaged, settings, own),
                row -> SyntheticDamage.weight(row, settings));

        int pages = settings.integer("second-stage.page-count");
        table.addPages(
                SyntheticPages.make(withTitles.withoutWebPages().sourceTexts(), pages, own),
                settings.number("second-stage.page-weight"));
    }
}
