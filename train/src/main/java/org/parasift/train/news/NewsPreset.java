package org.parasift.train.news;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.Fitter;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.news.internal.examples.Prose;

/**
 * Trains a news model on a user's data with the recipe of the built-in model. Unlabelled articles supply word statistics,
 * headlines and synthetic examples. The model is cross-validated by article and, with enough sites, by site; near-duplicates,
 * including unlabelled ones, are held out together.
 *
 * <p>Prefer {@link org.parasift.train.Training}, which fine-tunes the built-in model.
 */
public final class NewsPreset {
    private static final int FOLDS = 5;
    private static final int MIN_ARTICLES = 10;
    private static final int MIN_SPAM = 20;
    private static final int MIN_UNLABELLED = 200;

    /** With fewer sites, the folds that text scores are trained on are cut by article. */
    private static final int MANY_SITES = 10;

    private static final int LONGEST_TITLE = 20;

    /**
     * Has no topic score, because topics are unknown. Uses line memory and self-training, because the unlabelled
     * articles come from the target sites. Unrelated text needs a higher threshold after training on few labels.
     */
    private static final NewsSettings SETTINGS =
            NewsSettings.USUAL.anySubject().cautious().selfTrained(0.1f).remembering();

    /**
     * Drops what is more likely spam than not. A few hundred articles can guarantee a high on-topic recall only by
     * dropping far less; users who need a guarantee run {@code tune}.
     */
    private static final DecisionPolicy POLICY = new DecisionPolicy(NewsData.SPAM, 0.2, 0.5);

    private NewsPreset() {}

    /** The calibrated scores of one cross-validation, named {@code "article"} or {@code "site"} by its held-out unit. */
    public record Part(String name, Evaluation evaluation) {}

    /**
     * Holds the model and its scores.
     *
     * @param parts the scores by article, then by site if there are enough sites
     * @param model the model fitted on all data and calibrated on the last cross-validation
     */
    public record Result(List<Part> parts, Model model) {
        public Result {
            parts = List.copyOf(parts);
        }
    }

    /**
     * Trains and scores the model. The unlabelled articles may include the labelled ones. Throws {@link InputException}
     * if there is too little data.
     */
    public static Result run(Corpus corpus, List<RawArticle> unlabelled, long seed, Consumer<String> progress) {
        check(corpus, unlabelled);
        try {
            return unchecked(corpus, unlabelled, seed, progress);
        } catch (TooFewRowsException e) {
            // One fold lacks a kind of example, although the whole corpus has enough.
            throw corpus.invalid(
                            "too few examples in one fold: " + e.getMessage(), "more articles, or more varied ones")
                    .causedBy(e);
        }
    }

    private static Result unchecked(Corpus corpus, List<RawArticle> unlabelled, long seed, Consumer<String> progress) {
        List<RawArticle> titled = unlabelled.stream().map(NewsPreset::withTitle).toList();
        Map<String, Integer> clusters = NewsData.clusters(corpus.examples(), List.of(), titled);
        NewsData data = new NewsData(
                corpus.examples(), List.of(), titled, List.of(), Set.of(), clusters, Set.of(), corpus.hashes());
        List<NewsFolds> splits = new ArrayList<>(List.of(NewsFolds.byArticle(data, FOLDS, seed)));
        if (data.sites().size() >= FOLDS) {
            splits.add(NewsFolds.bySite(data, FOLDS, seed));
        }
        List<CrossValidation> heldOut = splits.stream()
                .map(folds -> CrossValidation.fit(folds, part -> fit(part, seed), 1, progress))
                .toList();
        NewsDecisions decisions = new NewsDecisions(
                NewsDecisions.of(heldOut.get(heldOut.size() - 1)).calibration(), POLICY);
        List<Part> parts = new ArrayList<>();
        for (CrossValidation part : heldOut) {
            List<Prediction> calibrated = decisions.calibrate(part.predictions());
            parts.add(new Part(
                    part.folds().name(), Evaluation.of(NewsData.LABELS, corpus, calibrated, List.of(), POLICY)));
        }
        progress.accept("fitting on all articles");
        Model model = decisions
                .applyTo(fit(data, seed))
                .withManifest(manifest(data, parts, seed))
                .withGolden(Fitter.GOLDEN);
        return new Result(parts, model);
    }

    private static void check(Corpus corpus, List<RawArticle> unlabelled) {
        corpus.requireArticles();
        if (!corpus.trainable().labels().equals(NewsData.LABELS)) {
            throw corpus.invalid(
                    "the labels " + String.join(", ", corpus.labels()), String.join(" and ", NewsData.LABELS));
        }
        long spam = corpus.counted().stream().filter(NewsData::isSpam).count();
        if (corpus.articles().size() < MIN_ARTICLES || spam < MIN_SPAM) {
            throw corpus.invalid(
                    corpus.articles().size() + " articles with " + spam + " spam paragraphs",
                    MIN_ARTICLES + " articles and " + MIN_SPAM + " spam paragraphs or more; 'adapt' needs fewer");
        }
        if (unlabelled.size() < MIN_UNLABELLED) {
            String expected = MIN_UNLABELLED + " or more; 'adapt' needs fewer";
            throw new InputException("--unlabelled", 0, unlabelled.size() + " articles", expected);
        }
    }

    /** Uses the first line as the title if the article has none and the line looks like one. */
    private static RawArticle withTitle(RawArticle raw) {
        String first = raw.article().text(0);
        boolean stays = !raw.title().isEmpty() || Prose.ends(first) || Prose.words(first) > LONGEST_TITLE;
        return stays ? raw : raw.titled(first);
    }

    /** Fits the model; with few sites, each article counts as a site of its own, so that all folds have enough data. */
    private static Model fit(NewsData data, long seed) {
        boolean many = data.sites().size() >= MANY_SITES;
        return NewsTrainer.fit(
                data.withSites((article, site) -> many && !site.isEmpty() ? site : article),
                UnsupervisedKnowledge.learn(data, SETTINGS, seed),
                SETTINGS,
                seed);
    }

    private static Map<String, String> manifest(NewsData data, List<Part> parts, long seed) {
        Map<String, String> manifest = NewsManifest.of(data, SETTINGS, seed);
        manifest.put("preset", "news");
        for (Part part : parts) {
            String by = "scores." + part.name() + ".";
            Scores scores = part.evaluation().scores();
            manifest.put(by + "averagePrecision", NewsManifest.figure(scores.averagePrecision()));
            scores.perLabel().forEach((label, of) -> manifest.put(by + "f1." + label, NewsManifest.figure(of.f1())));
        }
        return manifest;
    }
}
