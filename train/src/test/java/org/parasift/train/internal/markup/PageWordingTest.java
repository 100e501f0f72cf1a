package org.parasift.train.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.parts.markup.WordingScore;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.internal.settings.Settings;

class PageWordingTest {
    private static final String STORY = "The ministers agreed to resume the talks.";

    @Test
    void theNgramsOfFewerThanThreePagesAreNotStored() {
        PageWording wording = new PageWording(Settings.defaults());
        for (int i = 0; i < 6; i++) {
            String planted = i < 2 ? "<p>Vantrask 555</p><p>Ask Vantrask</p><p>Vantrask again</p>" : "";
            TrainingPage<LabelledPage> page =
                    page("<p>" + STORY + "</p><p>Get voucher " + i + "</p>" + planted, "site" + i);
            wording.add(page, new double[page.story().length], i % 2);
        }

        LinearWeights weights = wording.fit().all().weights();

        assertThat(weights.weightOf(ngram("vouc"), 0)).isPositive();
        for (String rare : List.of("vant", "ntra", "rask", "k 55")) {
            assertThat(weights.weightOf(ngram(rare), 0)).as(rare).isZero();
        }
    }

    private static TrainingPage<LabelledPage> page(String html, String site) {
        WebPage page = HtmlText.page(site, "<html><body>" + html + "</body></html>");
        LabelledPage source = new LabelledPage(site, site, "", page, STORY, List.of(), List.of());
        double[] weights = new double[source.blocks().size()];
        Arrays.fill(weights, 1);
        return new TrainingPage<>(source, site, MarkupRows.of(page), source.story(), weights);
    }

    /** The keys of a line of four characters begin with four at the line feed, and then four at its first character. */
    private static long ngram(String fourCharacters) {
        return WordingScore.keys(fourCharacters)[7];
    }
}
