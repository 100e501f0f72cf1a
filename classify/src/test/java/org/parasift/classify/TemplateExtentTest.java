package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.TemplateExtent;
import org.parasift.classify.internal.parts.template.TemplateExtent.End;
import org.parasift.classify.internal.parts.template.TemplateKeys;

class TemplateExtentTest {
    private static final String TEASER = "Also read: Five films to see";
    private static final String LEAD =
            "Chile and Bolivia reopened their border crossing on Monday after talks in La Paz.";
    private static final String REST =
            "Traders on both sides said that they had lost most of their income during the closure."
                    + " The ministers will meet again in Santiago next month to discuss access to the sea.";

    private static Template prefix(String line) {
        return new Template("", line, Match.PREFIX, Action.DROP, 6, 6, 0.9, 0);
    }

    private static boolean covers(Template template, String text, End end) {
        TemplateKeys keys = new TemplateKeys();
        keys.open(text);
        return new TemplateExtent().covers(template, keys, end);
    }

    /** Leaves all removing to the template. */
    private static String clean(Template template, String text) {
        Model model = ParagraphClassifier.builtIn().model().withDropThreshold(1);
        return ArticleCleaner.of(ParagraphClassifier.of(model).anyTopic())
                .withTemplates(SiteTemplates.of(List.of(template)))
                .clean(text)
                .text();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        Ten beaches in Portugal                  => SEGMENT  => true
        Ten beaches in Portugal.                 => SEGMENT  => true
        Why the U.S. Army left Niger             => SEGMENT  => true
        Will Chile open its border?              => LINE     => true
        Why Chile closed its...                  => LINE     => true
        Five films to see                        => DOUBTFUL => true
        Ten beaches Bolivian President           => DOUBTFUL => false
        Ten beaches Soldiers closed it.          => LINE     => false
        Ten beaches. Soldiers closed it.         => LINE     => false
        Ten beachesSoldiers closed it.           => SEGMENT  => false
        Ten beaches 40 soldiers left the U.S.    => SEGMENT  => false
        Ten beaches „Wir gehen jetzt.“           => SEGMENT  => false
        Ten beaches Who closed it?               => SEGMENT  => false
        Ten beaches The minister said:           => SEGMENT  => false
        Ten beaches Soldiers have left. Share    => SEGMENT  => false
        十大海滩 士兵关闭了口岸。                => SEGMENT  => false
        दस समुद्र तट सैनिकों ने सीमा बंद की।          => SEGMENT  => false
        """)
    void aPrefixCoversOnlyATeaser(String rest, End end, boolean expected) {
        assertThat(covers(prefix(TEASER), "Also read: " + rest, end)).isEqualTo(expected);
    }

    @Test
    void aNoticeMayHaveSentencesLikeItsExample() {
        Template notice = prefix("Disclaimer: These views are those of Ann Lee alone.");
        String line = "Disclaimer: These views are those of Bo Park alone.";
        assertThat(covers(notice, line, End.LINE)).isTrue();
        assertThat(covers(notice, line + " " + LEAD, End.LINE)).isFalse();
    }

    @Test
    void aStorySentenceStaysWhateverItsEndingAndTheExample() {
        String longTeaser = "Also read: Five films to see this weekend if you are staying at home with the family.";
        for (String example : List.of(TEASER, longTeaser)) {
            for (String ending : List.of(".", "?", ":", ": \"Never!\"")) {
                String line = "Also read: Ten beaches in Portugal The minister of defence replied" + ending;
                assertThat(covers(prefix(example), line, End.LINE)).as(line).isFalse();
            }
            assertThat(covers(prefix(example), example + " Twelve died.", End.LINE))
                    .isFalse();
        }
    }

    @Test
    void aLongLineMayEndWithAQuestionOfTheStory() {
        assertThat(covers(prefix(TEASER), TEASER + " " + REST.replace('.', '?'), End.LINE))
                .isFalse();
    }

    @Test
    void aNameDoesNotRunIntoTheStory() {
        Template byline = new Template("", "By Ann Lee", Match.NAMES, Action.DROP, 6, 6, 0.9, 0);
        assertThat(covers(byline, "By Bo Park", End.DOUBTFUL)).isTrue();
        assertThat(covers(byline, "By Bo Park President", End.DOUBTFUL)).isFalse();
    }

    @Test
    void theSentenceAfterATeaserStaysInEveryLayout() {
        String sentence = "Bolivian soldiers had closed the crossing in March after an exchange of fire.";
        for (String gap : List.of(" ", ". ", "", "&nbsp;")) {
            String line = "Also read: Ten beaches to visit in Portugal" + gap + sentence;
            for (String text : List.of(
                    line, line + " " + REST, String.join(" ", LEAD, line, REST), String.join("\n", LEAD, line, REST))) {
                assertThat(clean(prefix(TEASER), text)).as(text).contains(sentence);
            }
        }
    }

    @Test
    void entitiesDoNotHideAMatch() {
        String text = String.join("\n", LEAD, "Also&nbsp;read&#58; Ten beaches", REST);
        assertThat(clean(prefix(TEASER), text)).isEqualTo(LEAD + "\n" + REST);
    }
}
