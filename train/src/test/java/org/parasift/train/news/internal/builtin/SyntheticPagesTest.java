package org.parasift.train.news.internal.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.news.internal.examples.NewsExamples;
import org.parasift.train.news.internal.examples.SourceTexts;

class SyntheticPagesTest {
    private static final List<String> MENU = List.of("Home", "World", "Sport", "Video", "Log in");
    private static final List<String> FOOTER = List.of("About", "Contact", "Privacy", "Terms", "Jobs");

    private static SourceTexts data() {
        List<String> page = new ArrayList<>(MENU);
        page.add("The story of the page.");
        page.addAll(FOOTER);
        Article story = Article.of("s", List.of("Troops left Iraq.", "Read more"));
        List<Example> pages = rows(Article.of("p", page), "page.com", Set.of(5));
        List<Example> labelled = rows(story, "story.com", Set.of(0));
        return new SourceTexts(labelled, pages, Map.of("s", "Troops leave"), List.of());
    }

    private static List<Example> rows(Article article, String site, Set<Integer> own) {
        List<Example> rows = new ArrayList<>();
        for (int p = 0; p < article.paragraphs().size(); p++) {
            String label = own.contains(p) ? NewsExamples.ON_TOPIC : NewsExamples.SPAM;
            rows.add(new Example(article, p, label, "", Sure.YES, site, 0));
        }
        return rows;
    }

    @Test
    void aStoryStandsBetweenAMenuAndAFooterOfAnotherSite() {
        List<Example> rows = SyntheticPages.make(data(), 40, 1);
        assertThat(rows.stream().map(Example::article).distinct()).hasSize(40);
        List<String> whole = new ArrayList<>(MENU);
        whole.addAll(List.of("Troops leave", "Troops left Iraq.", "Read more"));
        whole.addAll(FOOTER);
        assertThat(rows.stream()
                        .map(Example::article)
                        .distinct()
                        .map(page -> page.paragraphs().stream().map(page::text).toList()))
                .contains(whole);
        assertThat(rows)
                .allSatisfy(row -> assertThat(row.label())
                        .isEqualTo(row.text().startsWith("Troops") ? NewsExamples.ON_TOPIC : NewsExamples.SPAM));
    }

    @Test
    void withoutWholePagesNothingIsMade() {
        SourceTexts data = data();
        assertThat(SyntheticPages.make(
                        new SourceTexts(data.labelled(), List.of(), data.titles(), data.headlines()), 40, 1))
                .isEmpty();
    }
}
