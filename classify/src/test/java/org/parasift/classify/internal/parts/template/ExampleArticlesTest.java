package org.parasift.classify.internal.parts.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;

class ExampleArticlesTest {
    private static final String SITE = "ledger.example";
    private static final String HEADING = "Northern flooding";

    private static Article report(String town) {
        String lead = "STAFF: Officials in " + town + " said on Monday that flooding had closed the northern roads, and"
                + " that the army would bring food and water to the villages by boat.";
        return Article.of(
                town, List.of(lead, HEADING, "Schools in " + town + " will stay shut until Friday at the earliest."));
    }

    @Test
    void aLeadWithARecurringDatelineCountsAsStoryButDoesNotOverlapWithItself() throws IOException {
        List<Article> articles = List.of(
                report("Arlen"),
                other("Ministers agreed a budget after a night of talks that twice came close to collapse", "Tax"),
                other("Voters queued for hours outside polling stations despite a boycott by the opposition", "Poll"),
                other("Diplomats left the summit early when the hosts refused to discuss the disputed border", "Aid"));
        Candidates candidates = new Candidates();
        try (LineCounter counter = new LineCounter()) {
            articles.forEach(article -> counter.add(ArticleLines.of(SITE, article)));
            counter.finish(candidates::add);
        }
        Article first = articles.get(0);
        List<Observation> seen = candidates
                .exampleArticles()
                .observe(SITE, first, ParagraphClassifier.builtIn().anyTopic().classify(first), "spam");

        assertThat(seen).extracting(Observation::line).containsExactly(first.text(0), HEADING);
        assertThat(seen.get(0).overlap()).isLessThan(0.2);
        assertThat(seen.get(1).overlap()).isEqualTo(1);
        assertThat(seen).extracting(Observation::place).containsOnly(Observation.Place.INSIDE);
    }

    private static Article other(String lead, String word) {
        return Article.of(word, List.of("STAFF: " + lead + ".", HEADING, word + " figures follow. " + lead + "."));
    }
}
