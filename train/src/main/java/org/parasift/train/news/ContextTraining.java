package org.parasift.train.news;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Calibration;
import org.parasift.classify.Model;
import org.parasift.classify.Trees;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.fit.TreeFitter;
import org.parasift.train.fit.TreeSpec;

/** Trains the second stage by stacking. Each row's first-stage scores come from a model trained without its site. */
public final class ContextTraining {
    private static final TreeSpec SITE_SPAM = new TreeSpec(280, 5, 0.13, 0.8, 0.4, 2, 5);
    private static final TreeSpec FOREIGN_PROSE = new TreeSpec(70, 5, 0.14, 0.8, 0.4, 5, 5);

    /** Synthetic articles and pages for each fold: {@link SyntheticPages}, {@link SyntheticLayouts}, {@link SyntheticArticles}. */
    private static final int PAGES = 300;

    private static final int LAYOUTS = 500;
    private static final int SPLICES = 1000;
    private static final int DAMAGED = 2600;

    /** The weight of labelled articles that were drawn at random, and so resemble what users have. */
    private static final double WEIGHT_OF_RANDOM = 2;

    private static final double WEIGHT_OF_SPLICES = 0.08;
    private static final double WEIGHT_OF_LAYOUTS = 0.35;
    private static final double WEIGHT_OF_PAGES = 0.15;
    private static final double WEIGHT_OF_WEB = 0.15;

    /** The kinds of spam that are spam in any article. */
    private static final Set<String> SITE_LINES = Set.of("promo", "furniture");

    /** The fraction of story paragraphs that the score for unrelated text may drop. */
    private static final double LOST = 0.002;

    /** A base score so low that its output is never the greatest. */
    private static final double NEVER = -1000;

    private final CrossValidation first;
    private final List<String> columns;
    private final List<ContextTable> tables;
    private final long seed;

    /** Offsets that make 0 an even chance of boilerplate, and make the second score drop {@link #LOST} of the story. */
    private double[] base = {0, 0};

    private @Nullable Fitted whole;

    /** Extracts the second-stage rows of every fold of the cross-validated first stage. */
    public ContextTraining(CrossValidation first, long seed) {
        this.first = first;
        this.seed = seed;
        this.columns = first.models().get(0).secondColumns();
        NewsFolds folds = first.folds();
        NewsData labelled = folds.data().withoutWebPages();
        SiteWeights sites = new SiteWeights(labelled.rows());
        SiteWeights webSites = new SiteWeights(folds.data().pages());
        tables = IntStream.range(0, folds.folds())
                .parallel()
                .mapToObj(fold -> {
                    Map<Boolean, List<Example>> isWeb = folds.pages(fold).stream()
                            .filter(row -> !WrittenTexts.isWritten(row))
                            .collect(Collectors.partitioningBy(NewsData::isWebPage));
                    ContextTable table = new ContextTable(first.models().get(fold), seed + fold);
                    table.add(
                            folds.labelled(fold),
                            row -> sites.of(row) * (labelled.isChosen(row) ? 1 : WEIGHT_OF_RANDOM));
                    table.add(isWeb.getOrDefault(false, List.of()), sites::of);
                    table.addWebPages(isWeb.getOrDefault(true, List.of()), row -> WEIGHT_OF_WEB * webSites.of(row));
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
        List<Fitted> all = IntStream.range(-1, tables.size())
                .parallel()
                .mapToObj(this::fit)
                .toList();
        progress.accept("trained the second stage for " + tables.size() + " folds");
        whole = all.get(0);
        List<Fitted> fitted = all.subList(1, all.size());
        base = new double[] {NEVER, 0};
        base = new double[] {0, -bar(heldOut(fitted, Model::anySubject))};
        Calibration.Platt platt =
                NewsDecisions.of(heldOut(fitted, Model::anySubject)).calibration();
        base[0] = platt.intercept() / platt.slope();
        return heldOut(fitted, model -> model);
    }

    /** Returns the log-odds that the fraction {@link #LOST} of story paragraphs exceeds. */
    private static double bar(CrossValidation foreignOnly) {
        double[] story = foreignOnly.predictions().stream()
                .filter(row -> !NewsData.isSpam(row.example()))
                .mapToDouble(NewsDecisions::spam)
                .sorted()
                .toArray();
        return NewsDecisions.logOdds(story[(int) (story.length * (1 - LOST))]);
    }

    private CrossValidation heldOut(List<Fitted> fitted, UnaryOperator<Model> form) {
        List<Model> models = IntStream.range(0, fitted.size())
                .mapToObj(fold -> first.models().get(fold).withSecondTrees(trees(fitted.get(fold))))
                .map(form)
                .toList();
        return CrossValidation.of(first.folds(), models);
    }

    /** {@return the trees trained on all folds, with the offsets that {@link #heldOut} found} */
    public Trees fit() {
        return trees(whole == null ? fit(-1) : whole);
    }

    private Trees trees(Fitted fitted) {
        return Trees.builder(columns, base)
                .all(0, fitted.siteSpam)
                .all(1, fitted.foreignProse)
                .build();
    }

    private Fitted fit(int without) {
        return new Fitted(
                fit(without, table -> table.siteSpam, SITE_SPAM),
                fit(without, table -> table.foreignProse, FOREIGN_PROSE));
    }

    private Trees fit(int without, Function<ContextTable, ColumnTable> part, TreeSpec spec) {
        ColumnTable all = new ColumnTable(columns);
        for (int fold = 0; fold < tables.size(); fold++) {
            if (fold != without) {
                all.addAll(part.apply(tables.get(fold)));
            }
        }
        return TreeFitter.fit(all, spec, seed);
    }

    /** Adds synthetic articles and pages, made of the articles and pages of the fold. */
    private void addSynthetic(ContextTable table, int fold) {
        NewsFolds folds = first.folds();
        NewsData all = folds.data();
        List<String> titles = NewsData.everyNth(all.headlines(), 2, NewsData.HEADLINE_SHARE);
        NewsData held = all.with(folds.labelled(fold), folds.pages(fold), folds.raw(fold), titles);
        SplicingPool pool = SplicingPool.of(held);
        List<String> siteLines = held.rows().stream()
                .filter(row -> row.sure() == Sure.YES && SITE_LINES.contains(row.kind()))
                .map(Example::text)
                .distinct()
                .toList();
        long own = seed + fold;
        table.addSpliced(SyntheticArticles.make(pool, SPLICES, own), WEIGHT_OF_SPLICES);
        table.add(SyntheticLayouts.make(pool, siteLines, LAYOUTS, own), row -> WEIGHT_OF_LAYOUTS);
        NewsData withTitles = all.with(held.labelled(), held.pages(), all.raw(), titles);
        table.add(SyntheticDamage.make(withTitles, DAMAGED, own), SyntheticDamage::weight);
        table.addPages(SyntheticPages.make(withTitles.withoutWebPages(), PAGES, own), WEIGHT_OF_PAGES);
    }
}
