package org.parasift.classify.internal.parts.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Template;
import org.parasift.classify.internal.parts.template.Observation.Place;

class TemplateRuleTest {
    private static final Map<String, String> MANIFEST = Map.of(TemplateThresholds.KEY, "0.001 0.02 0.4");

    private static Template.Action decide(Place place, double score, Map<String, String> manifest) {
        LineCounts.Site site = new LineCounts.Site("a.example", 40, 40 * ArticleLines.UNIT);
        Candidate line =
                new Candidate(new LineCounts(site, 1, Template.Match.WORDS, 5, 5 * ArticleLines.UNIT, 1, 20, 1, 2));
        line.observe(new Observation(1, 1, "Who are you?", score, 0, place, false));
        return TemplateRule.decide(line, TemplateThresholds.of(manifest)).action();
    }

    @ParameterizedTest
    @CsvSource({
        "DETACHED, 0.01, AUTO, AUTO",
        "DETACHED, 0.05, DROP, AUTO",
        "INSIDE,   0.45, DROP, AUTO",
        "CLOSING,  0.15, AUTO, AUTO",
        "CLOSING,  0.23, DROP, AUTO",
        "OPENING,  0.3,  AUTO, AUTO",
        "PROMPT,   0.1,  AUTO, AUTO",
        "PROMPT,   0.7,  KEEP, AUTO",
        "PROMPT,   0.95, AUTO, AUTO"
    })
    void aModelsOwnThresholdsReplaceTheEarlierOnes(
            Place place, double score, Template.Action stored, Template.Action earlier) {
        assertThat(decide(place, score, MANIFEST)).isEqualTo(stored);
        assertThat(decide(place, score, Map.of())).isEqualTo(earlier);
    }

    /** All lines of a copy recur, so each of them seems to be about its story. */
    @Test
    void anExampleInACopyDoesNotProtectAFooter() {
        LineCounts.Site site = new LineCounts.Site("a.example", 40, 40 * ArticleLines.UNIT);
        Candidate footer =
                new Candidate(new LineCounts(site, 1, Template.Match.WORDS, 40, 38 * ArticleLines.UNIT, 1, 80, 1, 2));
        String text = "The Courier has reported on the region since 1921, and is owned by its readers.";
        footer.observe(new Observation(1, 1, text, 0.01, 1, Place.DETACHED, true));
        assertThat(TemplateRule.decide(footer, TemplateThresholds.of(MANIFEST)).action())
                .as("only copies")
                .isEqualTo(Template.Action.AUTO);

        footer.observe(new Observation(1, 2, text, 0.01, 0.1, Place.CLOSING, false));
        assertThat(TemplateRule.decide(footer, TemplateThresholds.of(MANIFEST)).action())
                .isEqualTo(Template.Action.DROP);
    }

    @Test
    void aSubHeadingOfASeriesStaysProtectedIfItEndsOneOriginal() {
        LineCounts.Site site = new LineCounts.Site("a.example", 40, 40 * ArticleLines.UNIT);
        Candidate heading =
                new Candidate(new LineCounts(site, 1, Template.Match.WORDS, 40, 20 * ArticleLines.UNIT, 1, 20, 1, 2));
        heading.observe(new Observation(1, 1, "What comes next", 0.01, 0, Place.PROMPT, true));
        heading.observe(new Observation(1, 2, "What comes next", 0.01, 0, Place.CLOSING, false));
        assertThat(TemplateRule.decide(heading, TemplateThresholds.of(MANIFEST)).action())
                .isEqualTo(Template.Action.AUTO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0.1 0.2", "0.1 0.2 2", "0.1 NaN 0.5", "a b c"})
    void aMalformedEntryIsRefused(String entry) {
        assertThatThrownBy(() -> TemplateThresholds.of(Map.of(TemplateThresholds.KEY, entry)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
