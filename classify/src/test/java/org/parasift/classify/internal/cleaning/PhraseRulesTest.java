package org.parasift.classify.internal.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.text.ParagraphSplitter;

class PhraseRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        featured image   | The talks ended.Featured image: a flag | true
        featured image   | the talks ended.featured image: a flag | true
        Qatar            | They met in Qatar.The talks ended.     | true
        Qatar            | They met in Qatar.A deal is near.      | true
        Qatar            | Source:Qatar                           | true
        Qatar            | They met in the U.S.Qatar objected.    | true
        U.S.             | They met in the U.S.Qatar objected.    | true
        Катар            | Переговоры закончились.Катар против.   | true
        Qatar            | They met in a cafe\u0301.Qatar paid.   | true
        read more        | The talks ended.Read:more              | true
        ended.Read more  | The talks ended. Read more             | true
        example.com      | The talks ended.Example.com has more.  | true
        example.com      | See Example.Com                        | true
        example          | See example.com or example.co.uk       | false
        com              | See example.com                        | false
        U.S.             | Made in the U.S.A.                     | false
        5                | Prices rose by 3.5 percent.            | false
        Qatar            | The talks ended.Qatari envoys left.    | false
        """)
    void aMissingSpaceAfterPunctuationDoesNotHideAPhrase(String phrase, String paragraph, boolean found) {
        PhraseRules rules = new PhraseRules(List.of(phrase), List.of());
        assertThat(rules.matches(ParagraphSplitter.split("", paragraph))).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        NATO             | NATO's ministers met.                  | true
        NATO             | NATO’S MINISTERS MET                   | true
        NATO             | NATOʼs and NATO‘s                      | true
        NATO             | NATO´s ministers met.                  | true
        NATO             | NATO'nun kararı                        | true
        OTAN             | Le sommet de l’OTAN                    | true
        Ucraina          | La difesa dell'Ucraina                 | true
        États-Unis       | Il n’y a qu’États-Unis                 | true
        White House      | The White House's reply                | true
        Ukraine's allies | They met.Ukraine’s allies objected.    | true
        l'Ukraine        | Pour l’Ukraine                         | true
        l'Ukraine        | Pour l’ Ukraine                        | true
        NATO             | The _NATO_ summit                      | true
        won't            | They won’t go.                         | true
        won              | They won't go.                         | false
        NATO's           | NATO said so.                          | false
        Iran             | The Iranian's reply                    | false
        """)
    void anApostropheDoesNotHideAPhrase(String phrase, String paragraph, boolean found) {
        PhraseRules rules = new PhraseRules(List.of(phrase), List.of());
        assertThat(rules.matches(ParagraphSplitter.split("", paragraph))).isEqualTo(found);
    }
}
