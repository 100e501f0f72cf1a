package org.parasift.train.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.internal.settings.Settings;

class DoubtfulPagesTest {
    private static final String SENTENCE = "The ministers met again on Monday. ";

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            omitted prose that looks like story,      20, -5, 5, -5, 1, true
            omitted prose that may be boilerplate,    20, -5, 5, -1, 1, false
            little omitted prose in a long story, 60, -5, 5, -5, 1, false
            a short omitted line,                      3, -5, 1, -5, 1, false
            an omitted caption,                       20, -5, 5, -5, 0, false
            a story that the model misses,            20,  5, 5,  5, 1, false
            """)
    void onlySubstantialOmissionsAreDoubtful(
            String name,
            int sentences,
            double score,
            int omitted,
            double omittedScore,
            double weight,
            boolean doubtful) {
        String html = "<p>" + SENTENCE.repeat(sentences) + "<p>" + SENTENCE.repeat(omitted);
        MarkupRows rows = MarkupRows.of(HtmlText.page(name, html));
        TrainingPage<String> page =
                new TrainingPage<>(name, "site", rows, new boolean[] {true, false}, new double[] {1, weight});
        assertThat(DoubtfulPages.of(Settings.defaults()).isDoubtful(page, new double[] {score, omittedScore}))
                .isEqualTo(doubtful);
    }
}
