package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.finetune.TopicLabels.Labelled;
import org.parasift.train.internal.text.Clusters;
import org.parasift.train.internal.tuning.TopicCounts;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Makes a model's topic filter agree with labelled articles. The filter is corrected, or turned off if most of the relevant
 * articles are clearly on other topics. Thread-safe.
 */
final class TopicFit {
    /** Fewer relevant articles or texts on other topics never turn the filter off. */
    private static final int MIN_TO_TURN_OFF = 5;

    private static final int FOLDS = 10;

    private final ModelImpl base;
    private final TopicCorrectionFit correction;

    /** The base model with its new filter, and the manifest entries that describe the change. */
    record Result(Model model, Map<String, String> manifest) {
        private Result(Model model, String description) {
            this(model, Map.of(TopicSetting.KEY, description));
        }
    }

    TopicFit(ModelImpl base) {
        this.base = base;
        this.correction = new TopicCorrectionFit(base);
    }

    /** Fits the filter. If {@code crossValidates}, the manifest also gets the {@link TopicCounts}. */
    Result of(List<Labelled> articles, boolean crossValidates) {
        if (!base.judgesSubject() || articles.isEmpty()) {
            return new Result(base, base.judgesSubject() ? "filter kept" : "no filter");
        }
        TopicCorrection earlier = TopicSetting.correction(base);
        List<TopicCorrection.Example> examples = correction.examples(articles);
        int unchecked =
                count(articles, one -> one.isRelevant() && one.evidence().isEmpty());
        int relevant = count(examples, TopicCorrection.Example::isRelevant) + unchecked;
        int onOtherTopics = count(examples, one -> one.isRelevant() && correction.isClearlyDropped(one.evidence()));
        // A file of nothing but corrections has few of the user's relevant articles. If it mostly asks to drop more, it
        // needs the filter.
        int wronglyKept = count(
                examples,
                one -> !one.isRelevant() && correction.keeps(one.evidence().logit()));
        boolean turnsOff = isMost(onOtherTopics, relevant) && onOtherTopics >= wronglyKept;
        Result result = turnsOff
                ? turnedOff(onOtherTopics + " of your " + relevant + " relevant articles")
                : new Result(
                        NewsModel.of(base).withTopicCorrection(correction.of(examples)), describe(articles, earlier));
        if (!crossValidates) {
            return result;
        }
        Map<String, String> manifest = new TreeMap<>(result.manifest);
        counts(articles, earlier, turnsOff ? List.of() : droppedIfHeldOut(articles))
                .addTo(manifest);
        return new Result(result.model, manifest);
    }

    /** Keeps the filter or turns it off, for a table of paragraphs. They are no articles, so they cannot correct it. */
    Result ofParagraphs(List<Example> texts) {
        if (!base.judgesSubject()) {
            return new Result(base, "no filter");
        }
        ParagraphClassifier classifier = ParagraphClassifier.of(base);
        List<Article> groups = TableArticles.stories(texts);
        int lost = groups.parallelStream()
                .filter(group -> classifier.classify(group).stream()
                        .anyMatch(verdict -> verdict.decision() == Decision.DROP && verdict.basis() == Basis.SUBJECT))
                .mapToInt(group -> group.paragraphs().size())
                .sum();
        int all = count(texts, text -> !TrainingRow.isSpam(text));
        String which = lost + " of your " + all + " on-topic texts, read in groups";
        return isMost(lost, all) ? turnedOff(which + ",") : new Result(base, "filter kept; it drops " + which);
    }

    private static boolean isMost(int onOtherTopics, int relevant) {
        return onOtherTopics >= MIN_TO_TURN_OFF && 2 * onOtherTopics > relevant;
    }

    private Result turnedOff(String which) {
        String topic = NewsModel.topicOf(base).map(TopicModel::name).orElse("its topic");
        return new Result(
                base.anySubject(),
                "filter turned off, because " + which + " are not about " + topic + "; the model keeps every topic");
    }

    private String describe(List<Labelled> articles, TopicCorrection earlier) {
        int stay = count(articles, one -> !one.isRelevant() && one.evidence().isEmpty());
        int wrong = count(articles, one -> keeps(earlier, one) != one.isRelevant()) - stay;
        String all = NumberFormats.count(articles.size(), "labelled article");
        return (wrong == 0
                        ? "filter kept; it agrees with " + (articles.size() - stay) + " of " + all
                        : "filter corrected for " + wrong + " of " + all)
                + (stay == 0
                        ? ""
                        : "; it cannot drop " + NumberFormats.count(stay, "off-topic article")
                                + " that it does not check (too short, or in another language)");
    }

    /** Cross-validates the correction. Near-duplicates share a fold. */
    private List<Labelled> droppedIfHeldOut(List<Labelled> articles) {
        int[] clusters = Clusters.discountingReplies(
                articles.stream().map(Labelled::article).toList(), false);
        Map<Integer, Integer> foldOfCluster = new HashMap<>();
        int[] folds = new int[clusters.length];
        for (int i = 0; i < folds.length; i++) {
            folds[i] = foldOfCluster.computeIfAbsent(clusters[i], first -> foldOfCluster.size() % FOLDS);
        }
        List<Labelled> dropped = new ArrayList<>();
        CrossValidator.DEFAULT
                .map(Math.min(FOLDS, foldOfCluster.size()), fold -> {
                    TopicCorrection fitted =
                            correction.of(correction.examples(select(articles, i -> folds[i] != fold)));
                    return select(articles, i -> folds[i] == fold && !keeps(fitted, articles.get(i)));
                })
                .forEach(dropped::addAll);
        return dropped;
    }

    private TopicCounts counts(List<Labelled> articles, TopicCorrection earlier, List<Labelled> droppedAfter) {
        int relevant = count(articles, Labelled::isRelevant);
        int others = articles.size() - relevant;
        return new TopicCounts(
                relevant,
                count(articles, one -> one.isRelevant() && !keeps(earlier, one)),
                count(droppedAfter, Labelled::isRelevant),
                others,
                count(articles, one -> !one.isRelevant() && keeps(earlier, one)),
                others - count(droppedAfter, one -> !one.isRelevant()));
    }

    private boolean keeps(TopicCorrection fitted, Labelled article) {
        return article.evidence().map(fitted::logit).map(correction::keeps).orElse(true);
    }

    private static List<Labelled> select(List<Labelled> articles, IntPredicate byIndex) {
        return IntStream.range(0, articles.size())
                .filter(byIndex)
                .mapToObj(articles::get)
                .toList();
    }

    private static <T> int count(List<T> items, Predicate<T> test) {
        return (int) items.stream().filter(test).count();
    }
}
