package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Styled letters read as plain ones, and teasers in capitals are found inside a line. */
class TypographyTest {
    private static final String OPENING = "Sudan's army and its rival fought for a provincial capital on Sunday, a day"
            + " after talks in Jeddah ended without a ceasefire. Shelling killed at least 19 people and wounded dozens"
            + " more in two northern districts, the regional health ministry said.";
    private static final String ENDING = "The United States and Saudi Arabia, which mediated the talks, blamed both"
            + " sides for their collapse and threatened new sanctions. Egypt's foreign minister called for an emergency"
            + " meeting of the Arab League.";
    private static final String TEASER = "SENATOR SLAMS PENTAGON OVER DELAYED DRONE CONTRACT, DEMANDS HEARING";
    private static final String PROMPT = "Sign up for our newsletter to get the latest news in your inbox.";

    private final ParagraphClassifier classifier = ParagraphClassifier.builtIn();
    private final ArticleCleaner cleaner = ArticleCleaner.builtIn();

    /** Writes letters in the alphabet that starts at a code point. */
    private static String styled(String text, int capitalA) {
        int smallA = capitalA + (capitalA == 'Ａ' ? 32 : 26);
        return text.chars()
                .map(c -> c >= 'a' && c <= 'z' ? smallA + c - 'a' : c >= 'A' && c <= 'Z' ? capitalA + c - 'A' : c)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private static List<Double> probabilities(List<Verdict> verdicts) {
        return verdicts.stream().map(verdict -> verdict.probability("spam")).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0x1D400, 0x1D4D0, 0x1D608, 'Ａ', 'Ⓐ'})
    void aStyledTextHasThePredictionsOfThePlainOne(int alphabet) {
        for (String text : List.of(PROMPT, OPENING, OPENING + "\n" + PROMPT)) {
            assertThat(classifier.classifyText(styled(text, alphabet)).probability("spam"))
                    .isEqualTo(classifier.classifyText(text).probability("spam"));
        }
        assertThat(classifier.identifyLanguage(styled(OPENING, alphabet))).isEqualTo("en");
    }

    @ParameterizedTest
    @ValueSource(ints = {0x1D400, 'Ａ', 'Ⓐ'})
    void aStyledArticleIsCutInTheSamePlacesAndKeepsItsCharacters(int alphabet) {
        String title = "Army talks collapse";
        for (String separator : List.of("\n", " ", "")) {
            String text = String.join(separator, OPENING, TEASER, ENDING, PROMPT);
            CleanedArticle plain = cleaner.withTitle(title).clean(text);
            CleanedArticle styled = cleaner.withTitle(styled(title, alphabet)).clean(styled(text, alphabet));

            assertThat(styled.text()).isEqualTo(styled(plain.text(), alphabet));
            assertThat(probabilities(styled.segments())).isEqualTo(probabilities(plain.segments()));
            assertThat(styled.topic()).isEqualTo(plain.topic());
            assertThat(styled.language()).isEqualTo("en");
        }
    }

    @Tag("model")
    @ParameterizedTest
    @ValueSource(strings = {" ", "  ", ""})
    void aTeaserGoesFromAnArticleOnOneLine(String separator) {
        String text = String.join(separator, OPENING, TEASER, ENDING);

        assertThat(cleaner.clean(text).text()).isEqualTo(OPENING + separator + ENDING);
        assertThat(cleaner.keepUnrelated().clean(text).text()).isEqualTo(OPENING + separator + ENDING);
        assertThat(cleaner.wholeLines().clean(text).text()).isEqualTo(text);
    }

    @Test
    void theOwnHeadlineStays() {
        String afterPrompt = String.join(" ", PROMPT, TEASER, OPENING, ENDING);
        String inStory = String.join(" ", OPENING, TEASER, ENDING);
        String title = "Senator slams Pentagon over delayed drone contract, demands hearing | Daily Post";

        assertThat(cleaner.anyTopic().clean(afterPrompt).text()).contains(TEASER);
        assertThat(cleaner.anyTopic().withTitle(title).clean(inStory).text()).contains(TEASER);
    }

    /** Otherwise, retraining would give that pass other weights. */
    @Test
    void theModelThatTrainsThePassForUnrelatedParagraphsReadsTheTextAsItIs() {
        Model network = NetworkModel.of(classifier.model()).withParts(parts -> parts.withUnrelated(null));
        ParagraphClassifier teacher = ParagraphClassifier.of(network);
        Article article = ParagraphSplitter.split("a", String.join(" ", OPENING, TEASER, ENDING));

        assertThat(teacher.classifyText(styled(PROMPT, 0x1D400)).probability("spam"))
                .isNotEqualTo(teacher.classifyText(PROMPT).probability("spam"));
        assertThat(ArticleCleaner.of(teacher).clean(article).segments())
                .noneMatch(segment -> article.text(segment.paragraph()).equals(TEASER));
    }
}
