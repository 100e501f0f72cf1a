package org.parasift.train.internal.adapt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.text.Article;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.text.Sketches;

/**
 * Orders articles so that a model learns the most from few labels. Articles come first if they contain many uncertain
 * paragraphs that are unlike those already chosen (greedy facility location). Unusually long articles follow, because they
 * take long to label and are often pages without a story. Articles that the model was trained on come last, because they add little and cannot be used to evaluate it, followed only by those in unsupported languages, whose labels it
 * cannot learn. The order is deterministic.
 */
public final class LabellingOrder {
    private static final String SPAM = "spam";

    /** Paragraphs with less uncertainty are ignored. */
    private static final double MIN_DOUBT = 0.02;

    /** Limits the quadratic similarity matrix to the most uncertain paragraphs. */
    private static final int MAX_PARAGRAPHS = 2000;

    /** The number of articles chosen greedily. The rest follow by their last known gain. */
    private static final int CHOSEN = 60;

    /** An article is unusually long above this number of paragraphs, and this multiple of the median. */
    private static final int ORDINARY_PARAGRAPHS = 40;

    private static final double ORDINARY_FACTOR = 1.5;

    private final List<Article> articles;
    private final List<Doubtful> paragraphs = new ArrayList<>();

    private final Set<Integer> unsupported = new TreeSet<>();

    /** The cosine similarity of each pair of paragraphs. */
    private float[][] alike = new float[0][];

    private LabellingOrder(List<Article> articles) {
        this.articles = articles;
    }

    /** An uncertain paragraph with its unit-length word vector. */
    @SuppressWarnings("ArrayRecordComponent") // private, and never compared
    private record Doubtful(int article, double doubt, long[] keys, float[] values) {}

    /** Returns the indexes of the articles that are not {@code labelled}, the most informative for the classifier first. */
    public static List<Integer> of(ParagraphClassifier classifier, List<Article> articles, Set<Integer> labelled) {
        LabellingOrder order = new LabellingOrder(articles);
        // Paragraph labels do not train the topic filter, so its uncertainty is irrelevant.
        order.findDoubt(classifier.anyTopic());
        order.compare();
        String sketches = classifier.model().manifest().getOrDefault(TrainedOn.SKETCHES, "");
        return order.choose(labelled, Set.copyOf(Sketches.parse(sketches).copies(articles)));
    }

    private void findDoubt(ParagraphClassifier classifier) {
        Extractor extractor = ModelImpl.of(classifier.model()).engine().extractor();
        AnalyzedPage page = new AnalyzedPage();
        FeatureBuffer words = new FeatureBuffer();
        for (int a = 0; a < articles.size(); a++) {
            List<Verdict> verdicts = classifier.classify(articles.get(a)).stream()
                    .filter(verdict -> !verdict.basis().isUnreadable())
                    .toList();
            if (verdicts.isEmpty()) {
                unsupported.add(a);
            }
            page.open(articles.get(a), extractor.tokenizer());
            for (Verdict verdict : verdicts) {
                double doubt = 1 - Math.abs(2 * verdict.probability(SPAM) - 1);
                if (doubt >= MIN_DOUBT) {
                    extractor.bags(page, verdict.paragraph().index(), words);
                    paragraphs.add(doubtful(a, doubt, words));
                }
            }
        }
        paragraphs.sort(Comparator.comparingDouble((Doubtful one) -> -one.doubt));
        if (paragraphs.size() > MAX_PARAGRAPHS) {
            paragraphs.subList(MAX_PARAGRAPHS, paragraphs.size()).clear();
        }
    }

    private static Doubtful doubtful(int article, double doubt, FeatureBuffer words) {
        long[] keys = new long[words.size()];
        float[] values = new float[words.size()];
        double squares = 0;
        for (int i = 0; i < keys.length; i++) {
            keys[i] = words.key(i);
            values[i] = words.value(i);
            squares += values[i] * values[i];
        }
        for (int i = 0; i < keys.length; i++) {
            values[i] /= (float) Math.sqrt(squares);
        }
        return new Doubtful(article, doubt, keys, values);
    }

    private void compare() {
        Map<Long, List<int[]>> places = new HashMap<>();
        for (int p = 0; p < paragraphs.size(); p++) {
            long[] keys = paragraphs.get(p).keys;
            for (int i = 0; i < keys.length; i++) {
                places.computeIfAbsent(keys[i], key -> new ArrayList<>()).add(new int[] {p, i});
            }
        }
        alike = new float[paragraphs.size()][paragraphs.size()];
        for (int p = 0; p < alike.length; p++) {
            Doubtful own = paragraphs.get(p);
            for (int i = 0; i < own.keys.length; i++) {
                for (int[] place : places.getOrDefault(own.keys[i], List.of())) {
                    alike[p][place[0]] += own.values[i] * paragraphs.get(place[0]).values[place[1]];
                }
            }
            alike[p][p] = 1;
        }
    }

    private List<Integer> choose(Set<Integer> labelled, Set<String> trainedOn) {
        float[] known = new float[paragraphs.size()];
        List<List<Integer>> own = new ArrayList<>();
        articles.forEach(article -> own.add(new ArrayList<>()));
        for (int p = 0; p < paragraphs.size(); p++) {
            own.get(paragraphs.get(p).article).add(p);
        }
        labelled.forEach(article -> learn(own.get(article), known));
        List<Integer> open = new ArrayList<>();
        List<Integer> oversized = new ArrayList<>();
        List<Integer> last = new ArrayList<>();
        double longest = longestOrdinary();
        for (int a = 0; a < articles.size(); a++) {
            if (!labelled.contains(a) && !unsupported.contains(a)) {
                List<Integer> byLength = articles.get(a).paragraphs().size() > longest ? oversized : open;
                (trainedOn.contains(articles.get(a).id()) ? last : byLength).add(a);
            }
        }
        List<Integer> order = new ArrayList<>();
        double[] gain = new double[articles.size()];
        Arrays.fill(gain, Double.MAX_VALUE);
        while (!open.isEmpty() && order.size() < CHOSEN) {
            // Gains only decrease as articles are chosen, so earlier values are upper bounds.
            double max = -1;
            int best = open.getFirst();
            for (int a : open) {
                if (gain[a] > max) {
                    gain[a] = gain(own.get(a), known);
                    best = gain[a] > max ? a : best;
                    max = Math.max(max, gain[a]);
                }
            }
            learn(own.get(best), known);
            order.add(best);
            open.remove(/* element */ (Integer) best);
        }
        last.forEach(a -> gain[a] = gain(own.get(a), known));
        oversized.forEach(a -> gain[a] = gain(own.get(a), known));
        for (List<Integer> rest : List.of(open, oversized, last)) {
            rest.sort(Comparator.comparingDouble(a -> -gain[a]));
            order.addAll(rest);
        }
        unsupported.stream().filter(a -> !labelled.contains(a)).forEach(order::add);
        return order;
    }

    private double longestOrdinary() {
        int[] lengths = articles.stream()
                .mapToInt(article -> article.paragraphs().size())
                .sorted()
                .toArray();
        return Math.max(ORDINARY_PARAGRAPHS, lengths.length == 0 ? 0 : ORDINARY_FACTOR * lengths[lengths.length / 2]);
    }

    private double gain(List<Integer> own, float[] known) {
        double gain = 0;
        for (int q = 0; q < known.length; q++) {
            float taught = known[q];
            for (int p : own) {
                taught = Math.max(taught, alike[p][q]);
            }
            gain += paragraphs.get(q).doubt * (taught - known[q]);
        }
        return gain;
    }

    private void learn(List<Integer> own, float[] known) {
        for (int p : own) {
            for (int q = 0; q < known.length; q++) {
                known[q] = Math.max(known[q], alike[p][q]);
            }
        }
    }
}
