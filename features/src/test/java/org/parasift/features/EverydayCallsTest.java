package org.parasift.features;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Uses only the supported types. */
class EverydayCallsTest {
    private static final List<String> TEXTS = List.of("Talks resume today", "Talks fail in Geneva", "Rain in Paris");
    private static final Article ARTICLE =
            ParagraphSplitter.split("a", "Talks re\u00ADsume\n\n  Cafe\u0301 talks ended in Geneva.\nRead more");

    @Test
    void fitLearnsTheSmoothedIdfAndDropsUnseenWords() {
        FeatureExtractor features = FeatureRecipe.parse("words tf=count").fit(List.of("a a b", "a", "a c"));
        assertThat(features.extract("b a new a").toMap())
                .containsExactly(entry("word:b", (float) (Math.log(4 / 2.0) + 1)), entry("word:a", 2f));
    }

    @Test
    void theDefaultRecipeFitsStandardTfIdfAndPrintsByName() {
        FeatureExtractor features = FeatureRecipe.texts().fit(TEXTS);
        assertThat(features.extract("Talks resume in Geneva"))
                .hasToString("{word:talks=0.3349, word:talks resume=0.4404, word:resume=0.4404, word:in=0.3349,"
                        + " word:in geneva=0.4404, word:geneva=0.4404}");
        assertThat(features)
                .hasToString("FeatureExtractor[recipe 1; tokens; words orders=1,2;"
                        + " weighting tf=sublinear idf=yes norm=l2; IDF of 15 features]");
    }

    @ParameterizedTest
    @CsvSource({
        "shape words,           tf=sublinear idf=yes norm=l2",
        "shape,                 tf=sublinear idf=yes norm=l2",
        "words idf=yes,         tf=binary idf=yes norm=none",
        "words tf=count,        tf=count idf=yes norm=none",
        "articles,              tf=binary idf=yes norm=l2"
    })
    void fitReplacesOnlyTheDefaultWeighting(String recipe, String weighting) {
        assertThat(FeatureRecipe.parse(recipe).fit(TEXTS).recipe().text()).endsWith(weighting + "\n");
    }

    @Test
    void aSavedIdfRestoresTheExtractor() {
        FeatureExtractor fitted = FeatureRecipe.texts().fit(TEXTS);
        Idf idf = fitted.idf().orElseThrow();
        long[] keys = new long[idf.size()];
        float[] weights = new float[idf.size()];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = idf.key(i);
            weights[i] = idf.weight(i);
        }
        FeatureExtractor restored = FeatureRecipe.parse(fitted.recipe().text()).compile(Idf.of(keys, weights));
        assertThat(restored.extract("Talks in Paris").toMap())
                .isEqualTo(fitted.extract("Talks in Paris").toMap());
        assertThat(FeatureRecipe.texts().compile(idf).idf()).isEmpty();
    }

    @Test
    void mistakesHaveClearErrors() {
        assertThatIllegalStateException()
                .isThrownBy(FeatureRecipe.parse("words idf=yes")::compile)
                .withMessageContaining("fit(texts)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FeatureRecipe.texts().fit(List.of()))
                .withMessageContaining("no texts");
        assertThatNullPointerException()
                .isThrownBy(() -> FeatureRecipe.texts().fit(Arrays.asList("a", null)))
                .withMessageContaining("index 1");
        FeatureExtractor features = FeatureRecipe.texts().compile();
        assertThatIndexOutOfBoundsException().isThrownBy(() -> features.extract(new Page(), 0, new FeatureVector()));
        assertThatIndexOutOfBoundsException()
                .isThrownBy(() -> features.extract("one").name(1));
    }

    @Test
    void aBlankTextHasNoFeatures() {
        assertThat(FeatureRecipe.texts().fit(List.of("", "a")).extract(" \n")).hasToString("{}");
        assertThat(new FeatureVector()).hasToString("{}");
    }

    @Test
    void newVectorsEqualReusedOnes() {
        FeatureExtractor features = FeatureRecipe.parse("words orders=1,2 edges=yes chars orders=3 shape position")
                .compile();
        List<FeatureVector> vectors = features.extract(ARTICLE);
        Page page = new Page();
        page.open(ARTICLE, features.tokenizer());
        FeatureVector reused = features.extract(""); // the smallest buffers
        FeatureNames names = new FeatureNames();
        assertThat(vectors).hasSize(3);
        for (int p = 0; p < page.paragraphs(); p++) {
            features.extract(page, p, reused);
            features.extract(page, p, names);
            assertThat(reused.toMap()).containsExactlyEntriesOf(vectors.get(p).toMap());
            for (int i = 0; i < reused.size(); i++) {
                assertThat(reused.name(i)).isEqualTo(names.name(reused.key(i))).doesNotStartWith("key:");
            }
        }
    }

    @Test
    void aVectorKeepsItsNamesAfterItsPageIsReused() {
        FeatureExtractor features = FeatureRecipe.texts().compile();
        Page page = new Page();
        FeatureVector vector = new FeatureVector();
        page.open("Share", features.tokenizer());
        features.extract(page, 0, vector);
        page.open(ARTICLE, features.tokenizer());
        assertThat(vector).hasToString("{word:share=1}");
    }

    @Test
    void threadsShareAnExtractor() {
        List<String> texts = IntStream.range(0, 300)
                .mapToObj(n -> IntStream.range(n, 4 * n).mapToObj(i -> "w" + i).collect(Collectors.joining(" ")))
                .toList();
        FeatureExtractor features = FeatureRecipe.texts().fit(texts);
        List<Map<String, Float>> expected =
                texts.stream().map(text -> features.extract(text).toMap()).toList();
        assertThat(texts.parallelStream()
                        .map(features::extract)
                        .map(FeatureVector::toMap)
                        .toList())
                .isEqualTo(expected);
    }

    @Test
    @Tag("slow")
    void reusedBuffersStopAllocating() throws ReflectiveOperationException {
        FeatureExtractor features = FeatureRecipe.articles().fit(TEXTS);
        Page page = new Page();
        FeatureVector vector = new FeatureVector();
        Article article = Article.of("a", TEXTS);
        long bytes = Allocation.bytesPerRun(() -> {
            page.open(article, features.tokenizer());
            features.extract(page, 1, vector);
        });
        assertThat(bytes).isLessThan(16);
    }
}
