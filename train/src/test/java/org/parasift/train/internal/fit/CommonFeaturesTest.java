package org.parasift.train.internal.fit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

class CommonFeaturesTest {

    private static final Recipe RECIPE = Recipe.parse("words orders=1,2\nchars orders=4");

    @Test
    void aRareWordStaysOnlyIfItIsPublic() {
        assertThat(stored(texts("Thackeray paid 5550134", "the bank")))
                .containsExactlyInAnyOrder("word:paid", "word:the", "word:bank");
    }

    @Test
    void aCharacterOfAScriptWithoutSpacesIsAWord() {
        assertThat(stored(texts("水", "山"))).containsExactlyInAnyOrder("word:水", "word:山");
    }

    @Test
    void anyFeatureOfThreeTextsStays() {
        assertThat(stored(texts("qzx late fee", "qzx late fee again", "a qzx late fine")))
                .contains("word:qzx", "word:qzx late", "chars:late")
                .doesNotContain("word:late fee", "chars:<fee");
    }

    @Test
    void copiesAndTheParagraphsOfAnArticleCountAsOneText() {
        assertThat(stored(texts("late fee", "Late  fee", "late fee", "no late fee")))
                .doesNotContain("word:late fee");

        Article article = Article.of("a", List.of("late fee", "a late fee", "the late fee"));
        List<Example> rows = new ArrayList<>();
        article.paragraphs().forEach(line -> rows.add(new Example(article, line.index(), "x", "", Sure.YES, "", 0)));
        assertThat(stored(rows)).doesNotContain("word:late fee");
    }

    @Test
    void textsThatShareAnIdCountAsOneWhereverTheyAre() {
        List<Example> rows = texts("late fee", "a late fee", "the late fee", "no late fee", "one late fee");

        assertThat(stored(inGroups(rows, "a", "b", "a", "b", "a"))).doesNotContain("word:late fee");
        assertThat(stored(inGroups(rows, "a", "b", "a", "c", "a"))).contains("word:late fee");
    }

    private static List<Example> inGroups(List<Example> rows, String... groups) {
        return IntStream.range(0, groups.length)
                .mapToObj(i -> rows.get(i).withMetadata(new Example.Metadata("", "", false, groups[i])))
                .toList();
    }

    private static List<Example> texts(String... texts) {
        List<Example> rows = new ArrayList<>();
        for (String text : texts) {
            rows.add(Example.ofText("t" + rows.size(), text, "x", ""));
        }
        return rows;
    }

    private static List<String> stored(List<Example> rows) {
        long[] keys = MatrixExtractor.storableCounts(rows, List.of("x"), RECIPE).keys();
        Map<Long, String> names =
                KeyNaming.names(RECIPE, Arrays.stream(keys).boxed().collect(Collectors.toSet()), rows);
        return List.copyOf(names.values());
    }
}
