package org.parasift.features.internal.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.Allocation;
import org.parasift.features.internal.family.CharGrams;
import org.parasift.features.internal.family.CohesionColumns;
import org.parasift.features.internal.family.MeaningColumns;
import org.parasift.features.internal.family.MemoryColumns;
import org.parasift.features.internal.family.NeighbourColumns;
import org.parasift.features.internal.family.PassageColumns;
import org.parasift.features.internal.family.PositionColumns;
import org.parasift.features.internal.family.RepetitionColumns;
import org.parasift.features.internal.family.RunColumns;
import org.parasift.features.internal.family.ShapeColumns;
import org.parasift.features.internal.family.TextScoreColumns;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.features.internal.learned.TextScorer;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.FeatureCollisionException;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

class ExtractorTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            words orders=1    => Read more, READ        => word:more word:read*2
            words orders=1,2  => Read more, read        => word:more | word:more read | word:read more | word:read*2
            words orders=2    => more                   =>
            words orders=1,2 edges=yes => a b           => word:a | word:b | word:a b | word:^ a | word:b $
            words orders=1,3 edges=yes => a b           => word:a | word:b | word:^ a b | word:a b $
            words orders=1,2 edges=yes => .             =>
            chars orders=3    => ab                     => chars:<ab chars:ab>
            chars orders=1,2  => Ö                      => chars:< chars:<ö chars:> chars:ö chars:ö>
            """)
    void bagsCountRuns(String line, String text, String expected) {
        Recipe recipe = Recipe.parse("recipe 1\ntokens\n" + line + "\nweighting tf=count idf=no norm=none");
        Set<String> wanted = new TreeSet<>();
        String separator = expected != null && expected.contains("|") ? " \\| " : " ";
        if (expected != null) {
            wanted.addAll(Arrays.asList(expected.split(separator, -1)));
        }
        assertThat(features(recipe, Article.of("a", List.of(text)), 0)).isEqualTo(wanted);
    }

    /** Paragraphs are separated by |, a blank line by ||; the last paragraph counts. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            A headline|Text of it.                  => shape:ends-sentence shape:chars<20 shape:begins-upper -shape:headline
            US troops leave|He said: "We go."       => shape:ends-sentence -shape:ends-quote
            A|“Our policy”                          => shape:ends-quote shape:begins-quote shape:headline
            A|And so on...                          => shape:ends-ellipsis
            A|• Sonia Alvarado                      => shape:begins-bullet shape:ends-letter
            A|He said:                              => shape:ends-colon
            A|Eric Dane -                           => shape:ends-dash
            A|BBC, 2019                             => shape:ends-digit
            A|b                                     => position:index<2 -position:index<1 position:from-end<1 -position:block-first
            A||b                                    => position:block-first position:block-last position:block-size<2
            A long day ends.|Head|Line              => runs:to-end neighbours:before-headline runs:length<3 -runs:length<2
            Troops leave Iraq|x|Troops leave IRAQ!  => repetition:equal repetition:of-first -repetition:words-before<1
            Vote is 7 to 3|x|Vote is 4 to 2         => repetition:equal -repetition:of-first
            One two three four five.|two three four => -repetition:equal -repetition:runs-before<1 repetition:runs-after<1
            One two three four.|five six            => -repetition:equal repetition:runs-before<0.10
            Advertisement|x|Advertisement|x|Advertisement => repetition:equal-before<3 -repetition:equal-before<2
            A|PHOTO CREDIT: AFP/Getty               => shape:credit shape:label-capitals shape:label-words<4 -shape:label-words<2
            A|Read it at www.bbc.com, he said.      => shape:address -shape:time
            A|At 7:30 in 2019                       => shape:time shape:year
            A|“We will not go, he said.             => shape:open-quote
            A|He said: "No."                        => shape:ends-in-quote -shape:open-quote
            A|Follow us                             => -shape:small-words<0.50 shape:you-words<0.01
            A|Do you want your copy?                => -shape:you-words<0.10
            Iran fires missiles at Israel today, generals told reporters.|Missiles hit Israel => -cohesion:share<0.40
            Iran fires missiles at Israel today, generals told reporters.|Harry likes Meghan  => cohesion:share<0.10 cohesion:names<2
            """)
    void columnsBecomeReadableFlags(String text, String expected) {
        Recipe recipe = new Recipe(
                EnumSet.noneOf(org.parasift.token.Tailoring.class),
                List.of(
                        new ShapeColumns(),
                        new PositionColumns(),
                        new NeighbourColumns(),
                        new RunColumns(),
                        new RepetitionColumns(),
                        new CohesionColumns()),
                Weighting.BINARY);
        Article article = ParagraphSplitter.split("a", text.replace('|', '\n'));
        Set<String> found = features(recipe, article, article.paragraphs().size() - 1);
        for (String name : expected.split(" ", -1)) {
            if (name.startsWith("-")) {
                assertThat(found).doesNotContain(name.substring(1));
            } else {
                assertThat(found).contains(name);
            }
        }
    }

    @Test
    @Tag("slow")
    void everyFeatureHasAName() {
        Recipe recipe = everything(Weighting.BINARY);
        Random random = new Random(7);
        for (int n = 0; n < 20; n++) {
            Article article = ParagraphSplitter.split("a", randomText(random, 400));
            for (int p = 0; p < article.paragraphs().size(); p++) {
                assertThat(features(recipe, article, p)).noneMatch(name -> name.startsWith("key:"));
            }
        }
    }

    /** Uses distinct words and fresh buffers, so that every table is as full as it can get. */
    @Test
    void articlesOfAnyLengthAreExtracted() {
        Extractor extractor = Recipe.articles().compile();
        for (int words = 1; words < 3000; words = words * 5 / 4 + 1) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < words; i++) {
                text.append("w").append(Integer.toString(i, 36)).append(i % 40 == 39 ? ".\n" : " ");
            }
            AnalyzedPage article = open(ParagraphSplitter.split("a", text.toString()), extractor);
            FeatureBuffer vector = new FeatureBuffer();
            for (int p = 0; p < article.paragraphs(); p++) {
                extractor.extract(article, p, vector);
                assertThat(vector.size()).as("%s words, paragraph %s", words, p).isPositive();
            }
        }
    }

    @Test
    void reusedBuffersEqualFreshOnes() {
        Extractor extractor = everything(Weighting.TFIDF).compile(knowledge());
        Random random = new Random(8);
        FeatureBuffer reused = new FeatureBuffer();
        AnalyzedPage page = new AnalyzedPage();
        for (int n = 0; n < 60; n++) {
            Article article = ParagraphSplitter.split("a", randomText(random, 1 + random.nextInt(n == 9 ? 3000 : 300)));
            page.open(article, extractor.tokenizer());
            for (int p = 0; p < article.paragraphs().size(); p++) {
                FeatureBuffer fresh = new FeatureBuffer();
                extractor.extract(open(article, extractor), p, fresh);
                extractor.extract(page, p, reused);
                assertThat(text(reused)).isEqualTo(text(fresh));
            }
        }
    }

    @Test
    void weightingByHand() {
        Article article = Article.of("a", List.of("b b b c"));
        assertThat(values("tf=binary idf=no norm=none", article)).containsExactly(1f, 1f);
        assertThat(values("tf=count idf=no norm=none", article)).containsExactly(3f, 1f);
        assertThat(values("tf=sublinear idf=no norm=none", article)).containsExactly((float) (1 + Math.log(3)), 1f);
        assertThat(values("tf=count idf=no norm=l2", article))
                .containsExactly((float) (3 * (1 / Math.sqrt(10))), (float) (1 / Math.sqrt(10)));
    }

    @Test
    void idfWeighsByDocumentFrequency() {
        Recipe recipe = Recipe.texts().with(new Weighting(Weighting.Tf.BINARY, true, false));
        FeatureBuffer vector = new FeatureBuffer();
        AnalyzedPage article = open(Article.of("a", List.of("b c")), recipe.compile());
        recipe.compile().extract(article, 0, vector);
        IdfTable idf = IdfTable.learned(new long[] {vector.key(0), vector.key(2)}, new int[] {1, 9}, 9);
        recipe.compile(idf).extract(article, 0, vector);
        assertThat(vector.value(0)).isEqualTo((float) (Math.log(10 / 2.0) + 1));
        assertThat(vector.value(1)).isZero();
        assertThat(vector.value(2)).isEqualTo(1f);
    }

    @Test
    void aCollisionNamesBoth() {
        KeyNames names = new KeyNames();
        names.put(1, "word:a");
        names.put(1, "word:a");
        assertThatThrownBy(() -> names.put(1, "word:b"))
                .isInstanceOf(FeatureCollisionException.class)
                .hasMessageContaining("'word:a' and 'word:b'");
    }

    /** Uses more words than a new vector's capacity, each twice. */
    @Test
    void longParagraphsHaveAllTheirWords() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 4000; i++) {
            text.append('w').append(i % 2000).append(' ');
        }
        Extractor words = Recipe.parse("recipe 1\ntokens\nwords orders=1\nweighting tf=count idf=no norm=none")
                .compile();
        FeatureBuffer vector = new FeatureBuffer();
        words.extract(open(Article.of("a", List.of(text.toString())), words), 0, vector);
        assertThat(vector.size()).isEqualTo(2000);
        for (int i = 0; i < 2000; i++) {
            assertThat(vector.key(i)).isEqualTo(NGrams.wordKey(Tokenizer.hash("w" + i)));
            assertThat(vector.value(i)).isEqualTo(2);
        }
    }

    @Test
    void rowsAreInUnsignedKeyOrder() {
        assertThat(KeyTable.order(new long[] {5, -1, 3, 0, 3})).containsExactly(3, 2, 4, 0, 1);
        assertThat(KeyTable.order(new long[] {0, 3, 3, -1})).containsExactly(0, 1, 2, 3);
    }

    @Test
    void batchLookupsEqualSingleLookups() {
        long[] keys = new Random(4).longs().distinct().limit(1000).toArray();
        KeyTable table = KeyTable.of(Arrays.copyOf(keys, 511)); // half full, so many keys collide
        long[] rows = new long[keys.length];
        table.rows(keys, rows);
        for (int i = 0; i < keys.length; i++) {
            assertThat(rows[i]).isEqualTo(table.row(keys[i])).isEqualTo(i < 511 ? i : -1);
        }
    }

    @Test
    void tablesFindAllTheirKeysAndNoOthers() {
        Random random = new Random(3);
        for (int size : new int[] {0, 1, 2, 3, 100, 70_000}) {
            long[] keys = random.longs().distinct().limit(size).toArray();
            KeyTable table = KeyTable.of(keys);
            for (int i = 0; i < size; i++) {
                assertThat(table.row(keys[i])).isEqualTo(i);
                assertThat(table.row(keys[i] + 1)).isEqualTo(-1);
            }
        }
        assertThatThrownBy(() -> KeyTable.of(new long[] {5, 6, 5})).hasMessageContaining("rows 0 and 2");
    }

    @Test
    void tablesFindNotesBesideShortKeys() {
        Random random = new Random(9);
        long[] keys = random.longs(5000)
                .map(key -> key & KeyTable.high(40))
                .distinct()
                .toArray();
        int[] notes = random.ints(keys.length, 0, 1 << 24).toArray();
        KeyTable table = KeyTable.of(keys, 40, notes);
        long[] found = new long[keys.length];
        long[] asked = new long[keys.length];
        for (int i = 0; i < keys.length; i++) {
            // Randomize the insignificant bits. Every second key is absent.
            asked[i] = (i % 2 == 0 ? keys[i] : random.nextLong()) ^ random.nextInt(1 << 24);
        }
        table.index().find(asked, 0, asked.length, found);
        for (int i = 0; i < keys.length; i++) {
            int row = table.row(asked[i]);
            assertThat(row).isEqualTo(i % 2 == 0 ? i : -1);
            assertThat(table.index().foundRow(found[i])).isEqualTo(row + 1);
            assertThat(table.index().foundNote(found[i])).isEqualTo(row < 0 ? 0 : notes[row]);
        }
        assertThatThrownBy(() -> KeyTable.of(new long[] {0}, 40, new int[] {1 << 24}))
                .hasMessageContaining("40 bits");
        assertThatThrownBy(() -> KeyTable.of(new long[] {0}, 64, new int[] {1})).hasMessageContaining("64 bits");
    }

    /** Linear code takes a second or two. Comparing all 125 billion pairs of lines would take many minutes. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void aPageOfManyEqualLinesIsNotQuadratic() {
        Article article = ParagraphSplitter.split("a", "the same line again\n".repeat(500_000));
        Extractor extractor = Recipe.articles().compile();
        AnalyzedPage page = new AnalyzedPage();
        FeatureBuffer vector = new FeatureBuffer();
        page.open(article, extractor.tokenizer());
        for (int p = 0; p < page.paragraphs(); p++) {
            extractor.extract(page, p, vector);
        }
        assertThat(vector.size()).isPositive();
    }

    @Test
    @Tag("slow")
    void aPageInUseStopsAllocating() throws ReflectiveOperationException {
        Extractor extractor = everything(Weighting.TFIDF).compile(knowledge());
        Article article = ParagraphSplitter.split("a", randomText(new Random(9), 2000));
        AnalyzedPage page = new AnalyzedPage();
        FeatureBuffer vector = new FeatureBuffer();
        long bytes = Allocation.bytesPerRun(() -> {
            page.open(article, extractor.tokenizer());
            for (int p = 0; p < page.paragraphs(); p++) {
                extractor.extract(page, p, vector);
            }
        });
        assertThat(bytes).as("bytes for an article of 2000 words").isLessThan(64);
    }

    private static AnalyzedPage open(Article article, Extractor extractor) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(article, extractor.tokenizer());
        return page;
    }

    private static Recipe everything(Weighting weighting) {
        return new Recipe(
                EnumSet.allOf(org.parasift.token.Tailoring.class),
                List.of(
                        new WordGrams(Orders.of(1, 2, 3), true),
                        new CharGrams(Orders.of(2, 4)),
                        new ShapeColumns(),
                        new PositionColumns(),
                        new NeighbourColumns(),
                        new RunColumns(),
                        new RepetitionColumns(),
                        new CohesionColumns(),
                        new MeaningColumns(),
                        new PassageColumns(),
                        new MemoryColumns(),
                        new TextScoreColumns(List.of("even", "odd"), List.of("odd"), List.of("even"))),
                weighting);
    }

    /** Creates a few word vectors, two stored lines and two arbitrary scores derived from the keys. */
    private static Knowledge knowledge() {
        long[] words = {Tokenizer.hash("troops"), Tokenizer.hash("iraq"), Tokenizer.hash("ünal")};
        float[][] vectors = {{1, 0.5f, 0}, {0.75f, 0.5f, -0.25f}, {-1, 0, 1}};
        AnalyzedPage page = new AnalyzedPage();
        page.open("Troops", Tokenizer.standard());
        TextScorer scorer = new TextScorer() {
            @Override
            public List<String> names() {
                return List.of("even", "odd");
            }

            @Override
            public void score(FeatureBuffer bag, double[] into) {
                Arrays.fill(into, 0);
                for (int i = 0; i < bag.size(); i++) {
                    into[(int) (bag.key(i) & 1)] += bag.value(i);
                }
            }
        };
        return Knowledge.NONE
                .with(Lexicon.learned(7, words, new float[] {3, 4, 6}, vectors))
                .with(LineMemory.of(new long[] {LineMemory.lineKey(page, 0)}, new int[] {9}, new int[] {2}))
                .with(scorer);
    }

    private static Set<String> features(Recipe recipe, Article article, int paragraph) {
        boolean learned = recipe.families().contains(new MemoryColumns());
        Extractor extractor = learned ? recipe.compile(knowledge()) : recipe.compile();
        AnalyzedPage page = open(article, extractor);
        KeyNames names = new KeyNames();
        FeatureBuffer vector = new FeatureBuffer();
        extractor.extract(page, paragraph, names);
        extractor.extract(page, paragraph, vector);
        Set<String> found = new TreeSet<>();
        for (int i = 0; i < vector.size(); i++) {
            float value = vector.value(i);
            found.add(names.name(vector.key(i)) + (value == 1 ? "" : "*" + (int) value));
        }
        return found;
    }

    private static List<Float> values(String weighting, Article article) {
        Recipe recipe = Recipe.parse("recipe 1\ntokens\nwords orders=1\nweighting " + weighting);
        Extractor extractor = recipe.compile();
        FeatureBuffer vector = new FeatureBuffer();
        extractor.extract(open(article, extractor), 0, vector);
        List<Float> values = new ArrayList<>();
        for (int i = 0; i < vector.size(); i++) {
            values.add(vector.value(i));
        }
        return values;
    }

    private static String text(FeatureBuffer vector) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < vector.size(); i++) {
            text.append(vector.key(i)).append('=').append(vector.value(i)).append(' ');
        }
        return text.toString();
    }

    private static String randomText(Random random, int words) {
        String[] parts = {
            "troops", "Iraq", "the", "of", "…", "\n", "\n\n", ".", "?", "´s", "2019", "Ünal", "\uD83D", "😀", "- ",
            "a,b"
        };
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < words; i++) {
            text.append(parts[random.nextInt(parts.length)]).append(random.nextInt(4) == 0 ? "" : " ");
        }
        return text.toString();
    }
}
