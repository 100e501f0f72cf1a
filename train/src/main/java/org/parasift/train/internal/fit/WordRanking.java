package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.words.ContrastWeights;
import org.parasift.classify.internal.parts.words.KeyWeights;
import org.parasift.classify.internal.parts.words.StrongestTerms;
import org.parasift.features.internal.family.StopWords;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.fit.TermEffects.Explained;

/**
 * Stores in a model which words speak most for each label. It explains a sample of the training texts, and ranks the terms by
 * their {@linkplain TermEffects effects}. Only {@linkplain CommonFeatures common or public} words are stored.
 */
public final class WordRanking {
    // The sample is a twentieth of the text within these limits, and is divided evenly among the labels.
    private static final int SAMPLED_PART = 20;
    private static final long MIN_CHARS = 80_000;
    private static final long MAX_CHARS = 500_000;
    private static final int MIN_ROWS_PER_LABEL = 10;

    /** The number of rows that one task explains with the same buffers. */
    private static final int BATCH = 32;

    private static final int NO_LABEL = -1;
    private static final Set<String> STOP_WORDS = Set.copyOf(StopWords.english().words());

    /** A training row with the indices of its labels. */
    private record Row(Example example, List<Integer> labels) {}

    private WordRanking() {}

    /**
     * Adds the ranking to a linear or fine-tuned model, given its rows grouped by article. Trees stay as they are, and so does
     * any model if the rows have no two labels to contrast.
     */
    public static ModelImpl addTo(Model model, List<Example> examples) {
        ModelImpl own = ModelImpl.of(model);
        List<String> labels = own.labels();
        IntFunction<List<Integer>> labelsOfRow = row ->
                List.of(Collections.binarySearch(labels, examples.get(row).label()));
        if (examples.stream().map(Example::label).distinct().count() < 2) {
            return own;
        }
        if (NewsModel.find(own).isPresent()) {
            ArticleClassifier classifier = ArticleClassifier.of(own).anyTopic();
            return FeatureWeights.of(own)
                    .withStrongestTerms(rank(examples, labelsOfRow, labels, rows -> explain(rows, classifier)));
        }
        if (own.engine().featureWeights().isEmpty()) {
            return own;
        }
        KeyWeights weights = new ContrastWeights(own.engine().featureWeights().get());
        Extractor extractor = own.engine().extractor();
        return FeatureWeights.of(own)
                .withStrongestTerms(rank(examples, labelsOfRow, labels, rows -> explain(rows, extractor, weights)));
    }

    /** Adds the ranking to a multi-label model of a corpus. */
    public static MultiLabelModelImpl addTo(MultiLabelModelImpl model, MultiLabelCorpus corpus) {
        List<String> labels = model.labels();
        return model.withStrongestTerms(rank(
                corpus.texts().counted(),
                row -> corpus.labels(row).stream()
                        .map(label -> Collections.binarySearch(labels, label))
                        .toList(),
                labels,
                rows -> explain(rows, model.extractor(), model.weights())));
    }

    private static StrongestTerms rank(
            List<Example> examples,
            IntFunction<List<Integer>> labelsOfRow,
            List<String> labels,
            Function<List<Row>, List<Explained>> explainer) {
        List<Row> sample = sample(examples, labelsOfRow, labels.size());
        List<Explained> explained = sample.stream().gather(Gatherers.windowFixed(BATCH)).toList().parallelStream()
                .flatMap(batch -> explainer.apply(batch).stream())
                .toList();
        TermEffects effects = new TermEffects(labels.size());
        explained.forEach(effects::add);
        LongPredicate mayStore = CommonFeatures.in(
                sample.stream().map(Row::example).toList(),
                row -> explained.get(row).terms().stream().mapToLong(WordRanking::key));
        return effects.strongest(term -> mayStore.test(key(term)));
    }

    /** Draws rows until each label, and the rows without one, have their part of the sample. They keep their order. */
    private static List<Row> sample(List<Example> examples, IntFunction<List<Integer>> labelsOfRow, int labels) {
        long all = examples.stream().mapToLong(WordRanking::length).sum();
        long charsPerLabel = all <= MIN_CHARS ? all : Math.clamp(all / SAMPLED_PART, MIN_CHARS, MAX_CHARS) / labels;
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, examples.size()).boxed().toList());
        Collections.shuffle(order, new Random(0));
        Map<Integer, Long> chars = new HashMap<>();
        Map<Integer, Integer> rows = new HashMap<>();
        List<Integer> drawn = new ArrayList<>();
        for (int row : order) {
            List<Integer> own = labelsOfRow.apply(row);
            List<Integer> parts = own.isEmpty() ? List.of(NO_LABEL) : own;
            boolean isNeeded = parts.stream()
                    .anyMatch(part -> chars.getOrDefault(part, 0L) < charsPerLabel
                            || rows.getOrDefault(part, 0) < MIN_ROWS_PER_LABEL);
            if (isNeeded) {
                drawn.add(row);
                for (int part : parts) {
                    chars.merge(part, length(examples.get(row)), Long::sum);
                    rows.merge(part, 1, Integer::sum);
                }
            }
        }
        return drawn.stream()
                .sorted()
                .map(row -> new Row(examples.get(row), labelsOfRow.apply(row)))
                .toList();
    }

    private static long length(Example row) {
        return row.article().paragraphs().get(row.paragraph()).length();
    }

    /** Explains rows by the weights of a linear model. */
    private static List<Explained> explain(List<Row> rows, Extractor extractor, KeyWeights weights) {
        AnalyzedPage page = new AnalyzedPage();
        List<Explained> explained = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Example example = rows.get(i).example;
            if (beginsArticle(rows, i)) {
                page.open(example.article(), extractor.tokenizer());
            }
            page.setCells(example.metadata().columns());
            TextTerms terms = new TextTerms(extractor, page, example.paragraph(), weights::has);
            Map<Integer, double[]> contributions = new HashMap<>();
            rows.get(i).labels.forEach(label -> contributions.put(label, terms.contributions(weights.of(label))));
            explained.add(new Explained(terms.names(), contributions));
        }
        return explained;
    }

    private static boolean beginsArticle(List<Row> rows, int i) {
        return i == 0
                || !rows.get(i).example.article().equals(rows.get(i - 1).example.article());
    }

    /** Explains rows by a news model. Its terms other than words are in nearly every explanation, so they are left out. */
    private static List<Explained> explain(List<Row> rows, ArticleClassifier classifier) {
        List<Explained> explained = new ArrayList<>();
        ArticleScoring scoring = classifier.score(rows.getFirst().example.input());
        for (int i = 0; i < rows.size(); i++) {
            Example example = rows.get(i).example;
            if (i > 0 && beginsArticle(rows, i)) {
                scoring = classifier.score(example.input());
            }
            Explanation why = scoring.explanation(example.paragraph());
            double sign = why.label().equals(example.label()) ? 1 : -1;
            Map<String, Double> terms = new LinkedHashMap<>();
            for (Reason reason : why.reasons()) {
                if (hasContentWord(reason.feature())) {
                    terms.merge(reason.feature(), sign * reason.contribution(), Double::sum);
                }
            }
            double[] contributions =
                    terms.values().stream().mapToDouble(Double::doubleValue).toArray();
            explained.add(new Explained(
                    List.copyOf(terms.keySet()), Map.of(rows.get(i).labels.getFirst(), contributions)));
        }
        return explained;
    }

    /** Any network tells prose by its punctuation and stop words, so those would head the list whatever the data. */
    private static boolean hasContentWord(String term) {
        return term.startsWith(TextTerms.WORD)
                && Stream.of(term.substring(TextTerms.WORD.length()).split(" "))
                        .anyMatch(word ->
                                !STOP_WORDS.contains(word) && word.codePoints().anyMatch(Character::isLetterOrDigit));
    }

    /** Returns a key for counting a term. That of a single word is its feature's, by which a public word is recognized. */
    private static long key(String term) {
        return term.startsWith(TextTerms.WORD) && !term.contains(" ")
                ? NGrams.wordKey(Tokenizer.hash(term.substring(TextTerms.WORD.length())))
                : FeatureKeys.of(term);
    }
}
