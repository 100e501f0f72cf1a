package org.parasift.builder.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.train.corpus.Example;

class WebPagesTest {
    private static final String FIRST = "Peru and Ecuador reopened their border bridge on Monday morning.";
    private static final String LAST = "Diplomats from Brazil will visit the crossing early next week.";

    @Test
    void blocksAreLabelledFromTheGroundTruth() {
        List<Example> page =
                Example.byArticle(rows(FIRST + "\n" + LAST)).values().iterator().next();
        assertThat(page)
                .extracting(row -> row.isCounted() ? row.kind() : "uncertain")
                .containsExactly("page", "body", "body", "uncertain", "body", "page", "comment", "notice");
        assertThat(page).extracting(Example::site).containsOnly("example.org");
    }

    @Test
    void aPageThatLacksItsGroundTruthIsSkipped() {
        assertThat(rows(FIRST + " Words that are not on the page.".repeat(10))).isEmpty();
    }

    private static List<Example> rows(String body) {
        String html = "<p><a href=/>Home</a><h1>Border opens after eleven days</h1><p>" + FIRST + "<p>A caption<p>"
                + LAST + "<p><a href=/s>Share</a><div id=comments><p>Good news at last</div><footer>About us</footer>";
        return WebPages.rows(
                new ObjectMapper()
                        .createObjectNode()
                        .put("id", "a")
                        .put("html", html)
                        .put("body", body),
                "example.org",
                BuiltInSettings.defaults());
    }
}
