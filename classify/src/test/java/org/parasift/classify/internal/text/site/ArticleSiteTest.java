package org.parasift.classify.internal.text.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class ArticleSiteTest {
    private static final ArticleSite ARCHIVED = ArticleSite.of(() -> "https://archive.ph/newest/a.example/1");

    @Test
    void theLiteralNameIsChosenOnlyIfThePublisherIsNotListed() {
        assertThat(ARCHIVED.nameAmong(Set.of("archive.ph"))).isEqualTo("archive.ph");
        assertThat(ARCHIVED.nameAmong(Set.of("archive.ph", "a.example"))).isEqualTo("a.example");
        assertThat(ARCHIVED.nameAmong(Set.of())).isEqualTo("a.example");
    }

    @Test
    void bothNamesSurviveAsOneString() {
        ArticleSite read = ArticleSite.parse(new ArticleSite(() -> "a.example", () -> "Crawl").format());
        assertThat(read.name()).isEqualTo("a.example");
        assertThat(read.literalName()).isEqualTo("crawl");
        assertThat(ArticleSite.parse("a.example").format()).isEqualTo("a.example");
        assertThat(new ArticleSite(() -> "a.example", () -> "").format()).isEqualTo("a.example");
    }

    @Test
    void aPageSuppliesOnlyTheMissingName() {
        ArticleSite site = ArticleSite.of(() -> "https://archive.ph/Ab3dE").orPage("https://b.example/1");
        assertThat(site.name()).isEqualTo("b.example");
        assertThat(site.literalName()).isEqualTo("archive.ph");
    }
}
