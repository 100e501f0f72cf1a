package org.parasift.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the forms of a recipe that users type. */
class RecipeSyntaxTest {
    /** The right side is the complete recipe after its first line, with | for a line break. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            words orders=1,2                            => tokens|words orders=1,2|weighting tf=binary idf=no norm=none
            words orders=1, 2, shape                    => tokens|words orders=1,2|shape|weighting tf=binary idf=no norm=none
            words shape                                 => tokens|words orders=1|shape|weighting tf=binary idf=no norm=none
            words edges=yes orders=2;cues;              => tokens|words orders=2 edges=yes|cues|weighting tf=binary idf=no norm=none
            words edges=no position blocks=yes          => tokens|words orders=1|position|weighting tf=binary idf=no norm=none
            words tf=count orders=2 norm=l2             => tokens|words orders=2|weighting tf=count idf=no norm=l2
            chars orders=3; weighting idf=yes           => tokens|chars orders=3|weighting tf=binary idf=yes norm=none
            weighting norm=l2 tf=sublinear words        => tokens|words orders=1|weighting tf=sublinear idf=no norm=l2
            tokens address hyphen shape                 => tokens hyphen address|shape|weighting tf=binary idf=no norm=none
            recipe 1; shape                             => tokens|shape|weighting tf=binary idf=no norm=none
            words                                       => tokens|words orders=1|weighting tf=sublinear idf=yes norm=l2
            texts                                       => tokens|words orders=1,2|weighting tf=sublinear idf=yes norm=l2
            """)
    void aRecipeOnOneLineParses(String typed, String complete) {
        assertThat(FeatureRecipe.parse(typed)).hasToString("recipe 1\n" + complete.replace('|', '\n') + "\n");
    }

    @Test
    void everyPrintedFormParses() {
        FeatureRecipe recipe = FeatureRecipe.articles();
        String text = recipe.toString();
        for (String printed : new String[] {
            "articles",
            text,
            text.replace('\n', ' '),
            text.replace("\n", "; "),
            text.replace("\n", ", "),
            text.replace("\n", "\r\n\r\n"),
            text.replace("\n", "\\n"), // inspect --json
            "\nrecipe\n" + text.indent(2) // inspect
        }) {
            assertThat(FeatureRecipe.parse(printed)).as(printed).isEqualTo(recipe);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '"', textBlock = """
            ""                          => the recipe has no feature family (expected one such as words orders=1,2)
            idf=yes                     => the recipe has no feature family
            words shap                  => 'shap' (expected tokens, weighting or a feature family: words, chars, shape,
            words; orders=2             => 'orders=2' (expected tokens, weighting or a feature family
            words order=2               => 'words order=2' (expected words [orders=1,2] [edges=yes])
            words orders=1 orders=2     => (expected words [orders=1,2] [edges=yes])
            words edges=true            => (expected words [orders=1,2] [edges=yes])
            words orders=               => orders '' (expected ascending numbers
            chars                       => 'chars' (expected chars orders=3,4)
            terms zz=a                  => (expected terms 1f=word:read+more)
            shape size=2                => 'shape size=2' (expected shape)
            shape cues shape            => 'shape' (expected each family once)
            words idf=true              => 'weighting idf=true' (expected weighting tf=binary|count|sublinear idf=yes|no
            words tf=count tf=binary    => (expected weighting tf=
            tokens hyphn words          => 'tokens hyphn' (expected tailorings among
            recipe 2 words              => 'recipe 2' (expected 'recipe 1')
            words\\n\\nshap             => recipe line 3: 'shap'
            """)
    void errorsQuoteThePartAndSayWhatWasExpected(String typed, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FeatureRecipe.parse(typed))
                .withMessageContaining(message);
    }
}
