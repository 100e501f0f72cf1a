package org.parasift.features.internal.cohesion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.family.Column;
import org.parasift.features.internal.family.DenseFamily;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.text.ContentWords;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/**
 * Compares the {@code meaning} and {@code passages} columns, and the rare-word {@code cohesion} columns, with their
 * definitions. The product derives them from cached dot products and per-word totals. The reference sums the rest of
 * the article directly, without subtraction and in double precision.
 */
class CohesionReferenceTest {
    private static final Recipe RECIPE =
            Recipe.parse("recipe 1\ntokens\ncohesion\nmeaning\npassages\nweighting tf=count idf=no norm=l2");
    private static final Offset<Float> NEXT_TO_NOTHING = within(2e-4f);
    private static final int DIMENSIONS = 13;

    private final TreeMap<Long, String> words = new TreeMap<>();
    private final TreeMap<String, double[]> vectors = new TreeMap<>();
    private final TreeMap<String, Float> idf = new TreeMap<>();
    private final Knowledge knowledge;
    private List<Set<String>> paragraphs = List.of();
    private boolean[] prose = new boolean[0];

    CohesionReferenceTest() {
        Random random = new Random(31);
        for (int word = 0; word < 300; word++) {
            String text = "w" + (char) ('a' + word % 26) + (char) ('a' + word / 26) + "o";
            words.put(Tokenizer.hash(text), text);
        }
        long[] keys = words.keySet().stream().mapToLong(Long::longValue).toArray();
        float[] weights = new float[keys.length];
        float[][] learned = new float[keys.length][DIMENSIONS];
        for (int row = 0; row < keys.length; row++) {
            weights[row] = 1 + 9 * random.nextFloat();
            for (int d = 0; d < DIMENSIONS; d++) {
                learned[row][d] = random.nextFloat() - 0.4f;
            }
        }
        Lexicon lexicon = Lexicon.learned(7, keys, weights, learned);
        for (int row = 0; row < keys.length; row++) {
            double[] vector = new double[DIMENSIONS];
            for (int d = 0; d < DIMENSIONS; d++) {
                vector[d] = lexicon.scale(row) * lexicon.vector(row)[d];
            }
            String word = words.getOrDefault(keys[row], "");
            vectors.put(word, vector);
            idf.put(word, weights[row]);
        }
        knowledge = Knowledge.NONE.with(lexicon);
    }

    /** Covers articles on both sides of the size limit for multiplying all pairs. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 7, 9, 12, 66})
    @Tag("slow")
    @Tag("ci")
    void columnsMatchTheirDefinitions(int size) {
        checkColumns(size);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {20, 33, 63, 64, 65, 90})
    void columnsOfLongArticlesMatchTheirDefinitions(int size) {
        checkColumns(size);
    }

    private void checkColumns(int size) {
        Random random = new Random(size);
        Extractor extractor = RECIPE.compile(knowledge);
        AnalyzedPage page = new AnalyzedPage();
        float[] row = new float[extractor.columns().size()];
        for (int n = 0; n < (size > 60 ? 4 : 20); n++) {
            Article article = article(size, random);
            page.open(article, extractor.tokenizer());
            float[] rest = new float[size];
            ContentWords content = Contents.of(article);
            OutlierPassages byWords = outliers(content, this::wordShare);
            OutlierPassages byMeaning = outliers(content, this::cosineWithRest);
            for (int p = 0; p < size; p++) {
                int own = p;
                rest[p] = cosine(sum(List.of(p)), sum(proseWhere(q -> q != own)));
            }
            for (int p = 0; p < size; p++) {
                extractor.fill(page, p, row);
                int own = p;
                Collection<Integer> far = proseWhere(q -> Math.abs(q - own) > 2);
                checkRareWords(row, p);
                check(row, "meaning:rest", rest[p]);
                check(row, "meaning:before", p == 0 ? -0.1f : cosine(sum(List.of(p - 1)), sum(List.of(p))));
                check(row, "meaning:far", cosine(sum(List.of(p)), sum(far)));
                check(row, "meaning:bridge", cosine(sum(before(p)), sum(after(p))));
                check(row, "meaning:window", cosine(sum(List.of(p)), sum(both(p, p))));
                check(row, "meaning:relative", rest[p] - median(rest));
                if (size <= 64) {
                    check(row, "meaning:nearest", nearest(p, far));
                }
                check(row, "passage:words", byWords.deviation(p), within(0.01f));
                check(row, "passage:words-length", byWords.length(p));
                check(row, "passage:meaning", byMeaning.deviation(p), within(0.01f));
                check(row, "passage:meaning-length", byMeaning.length(p));
                int first = byMeaning.first(p);
                int last = byMeaning.last(p);
                check(row, "passage:bridge", cosine(sum(before(first)), sum(after(last))));
                check(row, "passage:around", cosine(sum(range(first, last)), sum(both(first, last))));
                check(row, "passage:own-words", ownWords(first, last));
            }
        }
    }

    /** A name is a capitalized word that does not start a sentence. */
    @Test
    void rarestNameIsOfNamesOnly() {
        Extractor extractor = RECIPE.compile(knowledge);
        AnalyzedPage page = new AnalyzedPage();
        float[] row = new float[extractor.columns().size()];
        List<String> known = List.copyOf(words.values());
        String one = known.get(7);
        String other = known.get(8);
        String name = one.substring(0, 1).toUpperCase(Locale.ROOT) + one.substring(1);
        page.open(
                Article.of(
                        "names", List.of("And " + name + " and " + other, one, "and", "and", name + " and " + other)),
                extractor.tokenizer());
        extractor.fill(page, 0, row);
        check(row, "cohesion:rarest-name", idf.getOrDefault(one, 0f));
        extractor.fill(page, 4, row);
        check(row, "cohesion:rarest-name", 0);
        extractor.fill(page, 1, row);
        check(row, "cohesion:rarest", 0);
    }

    private void checkRareWords(float[] row, int p) {
        Set<String> far = new HashSet<>();
        IntStream.range(0, prose.length).filter(q -> Math.abs(q - p) > 3).forEach(q -> far.addAll(paragraphs.get(q)));
        List<Float> shared = paragraphs.get(p).stream()
                .filter(far::contains)
                .map(word -> idf.getOrDefault(word, 0f))
                .sorted(Comparator.reverseOrder())
                .toList();
        long rare = paragraphs.get(p).stream()
                .filter(word -> idf.getOrDefault(word, 0f) > 3)
                .count();
        long rareFar = shared.stream().filter(weight -> weight > 3).count();
        check(row, "cohesion:rarest", shared.isEmpty() ? 0 : shared.get(0));
        check(row, "cohesion:next-rarest", shared.size() < 2 ? 0 : shared.get(1));
        check(row, "cohesion:rare-share", rare == 0 ? -0.5f : (float) rareFar / rare);
    }

    private static void check(float[] row, String column, float expected) {
        check(row, column, expected, NEXT_TO_NOTHING);
    }

    private static void check(float[] row, String column, float expected, Offset<Float> offset) {
        List<String> columns = RECIPE.families().stream()
                .flatMap(family -> ((DenseFamily) family).columns().stream())
                .map(Column::name)
                .toList();
        assertThat(row[columns.indexOf(column)]).as(column).isCloseTo(expected, offset);
    }

    /** Two thirds of the paragraphs are prose, and some have no words from the lexicon. */
    private Article article(int size, Random random) {
        List<String> known = List.copyOf(words.values());
        List<String> texts = new ArrayList<>();
        paragraphs = new ArrayList<>();
        prose = new boolean[size];
        for (int p = 0; p < size; p++) {
            prose[p] = random.nextInt(3) > 0;
            Set<String> some = new HashSet<>();
            for (int count = random.nextInt(9) == 0 ? 0 : 1 + random.nextInt(12); count > 0; count--) {
                some.add(known.get((int) (300 * Math.pow(random.nextDouble(), 2))));
            }
            paragraphs.add(some);
            texts.add(String.join(" ", some) + (prose[p] ? " and and and and and and and and." : " and"));
        }
        return Article.of("random", texts);
    }

    /** Computes a passage's value, or NaN if it has none. */
    private interface Value {
        float of(int first, int last);
    }

    private OutlierPassages outliers(ContentWords content, Value value) {
        OutlierPassages outliers = new OutlierPassages();
        outliers.clear(prose.length);
        for (int first = 0; first < prose.length; first++) {
            for (int last = first; last < Math.min(prose.length, first + OutlierPassages.LONGEST); last++) {
                int from = first;
                int to = last;
                boolean alone = proseWhere(q -> q < from || q > to).isEmpty();
                outliers.set(first, last - first + 1, alone ? Float.NaN : value.of(first, last));
            }
        }
        outliers.find(content, prose.length);
        return outliers;
    }

    private float cosineWithRest(int first, int last) {
        return cosine(sum(range(first, last)), sum(proseWhere(q -> q < first || q > last)));
    }

    private float wordShare(int first, int last) {
        return LexicalCohesion.share(
                weight(first, last, true, 1), weight(first, last, true, 1) + weight(first, last, false, 1));
    }

    private float ownWords(int first, int last) {
        double all = weight(first, last, true, 1) + weight(first, last, false, 1);
        return all > 0 ? (float) (weight(first, last, false, 2) / all) : 0;
    }

    /** Weighs the words found in at least {@code least} of a passage's paragraphs, by whether other prose has them. */
    private double weight(int first, int last, boolean elsewhere, int least) {
        Set<String> some = new HashSet<>();
        range(first, last).forEach(p -> some.addAll(paragraphs.get(p)));
        double sum = 0;
        for (String word : some) {
            boolean outside = proseWhere(q -> q < first || q > last).stream()
                    .anyMatch(q -> paragraphs.get(q).contains(word));
            long times = range(first, last).stream()
                    .filter(p -> paragraphs.get(p).contains(word))
                    .count();
            sum += outside == elsewhere && times >= least ? idf.getOrDefault(word, 0f) : 0;
        }
        return sum;
    }

    private float nearest(int p, Collection<Integer> far) {
        return (float) far.stream()
                .mapToDouble(q -> cosine(sum(List.of(p)), sum(List.of(q))))
                .max()
                .orElse(0.2);
    }

    private Collection<Integer> before(int first) {
        List<Integer> some = new ArrayList<>(proseWhere(q -> q < first && q >= first - 4));
        return some.subList(Math.max(0, some.size() - 2), some.size());
    }

    private Collection<Integer> after(int last) {
        return proseWhere(q -> q > last && q <= last + 4).stream().limit(2).toList();
    }

    private Collection<Integer> both(int first, int last) {
        List<Integer> some = new ArrayList<>(before(first));
        some.addAll(after(last));
        return some;
    }

    private static Collection<Integer> range(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    private Collection<Integer> proseWhere(IntPredicate which) {
        return IntStream.range(0, prose.length)
                .filter(p -> prose[p] && which.test(p))
                .boxed()
                .toList();
    }

    private double[] sum(Collection<Integer> some) {
        double[] sum = new double[DIMENSIONS];
        for (int p : some) {
            for (String word : paragraphs.get(p)) {
                double[] vector = vectors.getOrDefault(word, sum);
                for (int d = 0; d < DIMENSIONS; d++) {
                    sum[d] += vector[d];
                }
            }
        }
        return sum;
    }

    private static float cosine(double[] one, double[] other) {
        double product = Math.sqrt(dot(one, one) * dot(other, other));
        return product > 0 ? (float) (dot(one, other) / product) : 0;
    }

    private static double dot(double[] one, double[] other) {
        return IntStream.range(0, one.length)
                .mapToDouble(d -> one[d] * other[d])
                .sum();
    }

    private float median(float[] rest) {
        double[] sorted = proseWhere(p -> true).stream()
                .mapToDouble(p -> rest[p])
                .sorted()
                .toArray();
        int size = sorted.length;
        return size == 0 ? 0.3f : (float) (sorted[(size - 1) / 2] + sorted[size / 2]) / 2;
    }
}
