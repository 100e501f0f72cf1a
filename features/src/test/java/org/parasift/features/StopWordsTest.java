package org.parasift.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class StopWordsTest {
    @Test
    void aTextHasTheFeaturesOfItsOtherWords() {
        String families = "words orders=1,2 edges=yes; chars orders=3";
        FeatureExtractor skipping =
                FeatureRecipe.parse(families + "; stop words=The,of,u.s.").compile();
        FeatureExtractor plain = FeatureRecipe.parse(families).compile();
        assertThat(skipping.extract("THE Bank of the U.S. theatre, of").toMap())
                .isEqualTo(plain.extract("Bank theatre").toMap());
        assertThat(skipping.extract("of the").toMap()).isEmpty();
    }

    @Test
    void theEnglishListIsStoredAsItsWords() {
        FeatureRecipe recipe = FeatureRecipe.parse("words; stop list=english words=reuters");
        assertThat(recipe.text()).contains("\nstop words=a,about,").contains(",reuters,");
        assertThat(FeatureRecipe.parse(recipe.text())).isEqualTo(recipe);
        FeatureExtractor fitted = recipe.fit(List.of("Reuters says that the talks are over"));
        assertThat(fitted.idf().orElseThrow().size()).isEqualTo(1);
        assertThat(fitted.extract("the talks").toMap()).containsOnlyKeys("word:talks");
    }

    @Test
    void extractorsThatShareAPageKeepTheirOwnWords() {
        FeatureExtractor skipping = FeatureRecipe.parse("words; stop words=the").compile();
        FeatureExtractor plain = FeatureRecipe.parse("words orders=1").compile();
        Page page = new Page();
        FeatureVector vector = new FeatureVector();
        page.open("the end", plain.tokenizer());
        for (int round = 0; round < 2; round++) {
            skipping.extract(page, 0, vector);
            assertThat(vector.toMap()).containsOnlyKeys("word:end");
            plain.extract(page, 0, vector);
            assertThat(vector.toMap()).containsOnlyKeys("word:the", "word:end");
        }
    }

    @Test
    void aStopWordThatCouldNeverMatchIsRefused() {
        assertThatThrownBy(() -> FeatureRecipe.parse("words; stop words=e-mail"))
                .hasMessage("stop word 'e-mail' (expected one token, but the tokenizer finds [e, mail])");
        assertThat(FeatureRecipe.parse("tokens hyphen; words; stop words=e-mail")
                        .text())
                .contains("stop words=e-mail");
        assertThatThrownBy(() -> FeatureRecipe.parse("words; stop")).hasMessageContaining("no stop words");
        assertThatThrownBy(() -> FeatureRecipe.parse("stop words=a")).hasMessageContaining("no feature family");
    }
}
