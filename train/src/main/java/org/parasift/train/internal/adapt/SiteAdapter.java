package org.parasift.train.internal.adapt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.tuning.AdaptationEffect;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.OldTreeModels;
import org.parasift.train.internal.tuning.StoryLoss;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Adapts a model to one site, repeatedly as labels arrive. Unlabelled articles supply the site's templates, and
 * {@link FineTuner} learns the labels. Owned by one thread.
 */
public final class SiteAdapter {
    /** The minimum number of articles for a held-out comparison. */
    static final int MIN_HELD_OUT = 4;

    private final Model model;
    private final ParagraphClassifier before;
    private final List<ArticleInput> inputs;
    private final List<Article> articles;
    private final RecurringLines recurringLines;
    private final Map<Long, FineTuner> tunerBySeed = new HashMap<>();

    /**
     * Finds the lines that recur in unlabelled articles, both in all of them and on each of their sites.
     *
     * @throws IllegalArgumentException if the model cannot be adapted
     */
    public SiteAdapter(Model model, List<? extends ArticleInput> crawl) {
        OldTreeModels.refuse(model);
        if (!FineTuner.supports(model) || !CleaningLabels.of(model).equals(CleaningLabels.STANDARD)) {
            throw new IllegalArgumentException("adaptation requires a network with the labels on-topic and spam");
        }
        this.model = model;
        this.before = ParagraphClassifier.of(model);
        this.inputs = List.copyOf(crawl);
        this.articles = inputs.stream().map(ArticleInput::article).toList();
        this.recurringLines = new RecurringLines(
                model, articles, inputs.stream().map(ArticleInput::site).toList());
    }

    /**
     * Adapts the model to the site, and to any articles that are {@code labelled} with the model's labels. Standalone texts
     * are whole articles. They only correct the topic filter, because a relevant article may have boilerplate.
     */
    public Model adapted(Corpus labelled, long seed) {
        Model adapted = labelled.standalone()
                ? recurringLines.addTo(tuner(seed).fitTopic(labelled), List.of())
                : recurringLines.addTo(tuner(seed).fit(labelled), labelled.counted());
        TreeMap<String, String> manifest = new TreeMap<>(adapted.manifest());
        manifest.put("adapted.labelled", Integer.toString(labelled.counted().size()));
        manifest.put("adapted.unlabelledArticles", Integer.toString(articles.size()));
        manifest.put("adapted.seed", Long.toString(seed));
        return adapted.withManifest(manifest);
    }

    /**
     * Cross-validates the adaptation. Articles that trained the original model are used for training in every fold and are
     * never scored. The original model is scored as it is, and all labels decide whether the folds have a topic
     * filter. An objection concerns only the paragraphs, because the correction of the filter has counts of its own.
     *
     * @param adapted the result of {@link #adapted} for the same labels
     * @param labelled articles with the model's labels
     * @return empty if fewer than {@value #MIN_HELD_OUT} articles can be held out, counting near-duplicates as one
     */
    public Optional<AdaptationEffect> effect(Model adapted, Corpus labelled, long seed) {
        return effect(adapted, labelled, seed, CleaningLabels.STANDARD);
    }

    /** Does the same for a user who has other names for the two labels, and words the result with those. */
    public Optional<AdaptationEffect> effect(Model adapted, Corpus labelled, long seed, CleaningLabels names) {
        Set<String> known = Set.copyOf(TrainedOn.leaked(before, labelled));
        Split split = Split.withinSite(labelled.without(known), seed);
        if (split.groups() < MIN_HELD_OUT) {
            return Optional.empty();
        }
        List<Example> taught = labelled.counted().stream()
                .filter(row -> known.contains(row.article().id()))
                .toList();
        FineTuner tuner = tuner(seed);
        List<Prediction> old = new ArrayList<>();
        List<Prediction> alike = new ArrayList<>();
        List<Prediction> fresh = new ArrayList<>();
        for (FoldResult fold : CrossValidator.DEFAULT.map(split.folds(), index -> {
            List<Example> train = new ArrayList<>(taught);
            train.addAll(split.train(index));
            Model ofFold = TopicSetting.ofFold(recurringLines.addTo(tuner.fit(train), train), adapted);
            List<Example> test = split.test(index);
            return new FoldResult(
                    decisions(model, test),
                    decisions(TopicSetting.correctedLike(ofFold, model), test),
                    decisions(ofFold, test));
        })) {
            old.addAll(fold.before());
            alike.addAll(fold.alike());
            fresh.addAll(fold.after());
        }
        AdaptationEffect effect = compare(old, fresh, labelled, seed, names);
        return Optional.of(
                alike.equals(old) ? effect : effect.withObjectionOf(compare(alike, fresh, labelled, seed, names)));
    }

    /** The predictions of the original model, of that with the fold's topic correction, and of the fold's model. */
    private record FoldResult(List<Prediction> before, List<Prediction> alike, List<Prediction> after) {}

    private AdaptationEffect compare(
            List<Prediction> old, List<Prediction> fresh, Corpus labelled, long seed, CleaningLabels names) {
        PairedComparison comparison = PairedComparison.of(model.labels(), old, fresh, SamplingUnits.of(labelled), seed)
                .withSpamNamed(names.spam());
        return AdaptationEffect.of(fresh, comparison, StoryLoss.of(old, fresh));
    }

    private static List<Prediction> decisions(Model of, List<Example> rows) {
        return Predictions.decisions(ParagraphClassifier.of(of), of.labels(), rows);
    }

    private FineTuner tuner(long seed) {
        return tunerBySeed.computeIfAbsent(seed, any -> new FineTuner(model, seed));
    }

    /** Counts the unlabelled paragraphs on which an adapted model decides differently. */
    int changedBy(Model adapted) {
        return DecisionChange.between(before, ParagraphClassifier.of(adapted), inputs)
                .size();
    }

    int paragraphs() {
        return articles.stream()
                .mapToInt(article -> article.paragraphs().size())
                .sum();
    }

    /** Counts the unlabelled paragraphs that match a template. */
    int recurring() {
        return recurringLines.countIn(articles);
    }
}
