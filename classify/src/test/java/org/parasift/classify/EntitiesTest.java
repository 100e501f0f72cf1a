package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.language.LanguageIdModelImpl;
import org.parasift.classify.internal.parts.layout.UnitReader;
import org.parasift.classify.internal.text.Entities;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.text.ParagraphSplitter;

class EntitiesTest {
    private static final String STORY =
            "Chile&rsquo;s army reopened the border crossing on Monday after talks in La Paz.";

    private static UnitLayout read(String text, boolean decodes) {
        Model model = ParagraphClassifier.builtIn().model();
        var english = LanguageIdModelImpl.detectorOf(model.languageIdModel().orElseThrow())
                .englishCheck();
        return new UnitReader(NewsModel.of(model).parts().segmenter().orElseThrow(), english, true, decodes)
                .read(ParagraphSplitter.split("a", text), true);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        Share this story&nbsp;              => Share this story
        &#160;Share this story&nbsp         => Share this story
        **Read more** &raquo;               => Read more »
        &copy; Smith &amp; Sons             => © Smith & Sons
        Don&#8217;t, don&#x2019;t, don&#146;t => Don’t, don’t, don’t
        More&amp;hellip; &amp;amp;#187;     => More… »
        Pub&shy;licite&#769; &Zcaron;       => Publicité Ž
        One&#10;line &#x1F449;              => One line 👉
        R&amp;D; AT&T; ?a=1&copy=2 &        => R&D; AT&T; ?a=1&copy=2 &
        &#0; &#xD800; &#9999999; &unknown;  => &#0; &#xD800; &#9999999; &unknown;
        &nbsp;                              => &nbsp;
        """)
    void aUnitHasTheCharactersOfItsEntities(String line, String scored) {
        assertThat(read(line, true).layout().article().text()).isEqualTo(scored);
    }

    @Test
    void earlierModelsReadEntitiesLiterally() {
        assertThat(read(STORY, false).layout().article().text()).isEqualTo(STORY);
    }

    @Test
    void noCutLiesInsideAnEntity() {
        List<String> parts =
                List.of(STORY, STORY, " ", "&nbsp;", "&quot;", "&#x1F449;", "&zwnj;", "&copy; Sign up", "\n", "**");
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            String text = random.ints(30, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            for (SourceRange range : read(text, true).ranges()) {
                assertThat(Entities.decode(text.substring(range.start(), range.end())))
                        .as(text)
                        .isNotEmpty()
                        .doesNotContain("&", ";");
            }
        }
    }
}
