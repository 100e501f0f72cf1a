package org.parasift.io.internal.field;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SiteTest {
    private static String site(String name, String value) {
        return Site.of(Map.of(name, value), "a1", "");
    }

    @Test
    void namesOfSitesAreRecognisedAsThoseOfColumns() {
        assertThat(site("site", "cnn")).isEqualTo("cnn");
        assertThat(site("Domain", "www.CNN.com")).isEqualTo("cnn.com");
        assertThat(site("source_domain", "cnn.com")).isEqualTo("cnn.com");
        assertThat(site("URL", "https://www.cnn.com/2026/a?b")).isEqualTo("cnn.com");
        assertThat(site("Article URL", "http://edition.cnn.com:80")).isEqualTo("edition.cnn.com");
        assertThat(site("Source", "The Times")).isEqualTo("The Times");
        assertThat(site("title", "cnn.com")).isEmpty();
    }

    @Test
    void theSurestNameCounts() {
        Map<String, String> members = Map.of("source", "crawl 7", "link", "https://a.example/1");
        assertThat(Site.of(members, "https://b.example/1", "c/")).isEqualTo("a.example");
        assertThat(Site.of(members, "", "site=c/")).isEqualTo("c");
        assertThat(Site.of(Map.of("site", " ", "url", "none"), "https://b.example/1", "c/"))
                .isEqualTo("b.example");
    }

    @Test
    void anAddressThatNamesNoPublisherIsSkipped() {
        Map<String, String> members = Map.of(
                "domain", "news.google.com", "url", "https://news.google.com/read/CBMiAAAA", "source", "Courier");
        assertThat(Site.of(members, "", "")).isEqualTo("Courier");
        assertThat(Site.forTemplates(members, "", "", "")).isEqualTo("courier");
        assertThat(Site.forTemplates(members, "https://t.co/x", "", "https://a.example/1"))
                .isEqualTo("a.example");
        assertThat(Site.forTemplates(Map.of("url", "https://archive.ph/Ab3dE"), "", "", ""))
                .isEmpty();
    }

    @Test
    void theRecordsOwnFieldsPrecedeItsMetadata() {
        assertThat(Site.of(Map.of("url", "https://a.example/1", "metadata.domain", "news"), "", ""))
                .isEqualTo("a.example");
        assertThat(Site.of(Map.of("source", "crawl", "metadata.url", "https://a.example/1"), "", ""))
                .isEqualTo("a.example");
    }

    @Test
    void aFileInTheMetadataIsNotASite() {
        assertThat(site("metadata.source", "saved/story")).isEmpty();
        assertThat(site("metadata.source", "story.pdf")).isEmpty();
        assertThat(site("metadata.source", "https://a.example/story.pdf")).isEqualTo("a.example");
    }

    @Test
    void aFolderOfArticlesIsASite() {
        assertThat(Site.of(Map.of(), "a1.txt", "2026/day=1/cnn/07/")).isEqualTo("cnn");
        assertThat(Site.of(Map.of(), "a1.txt", "")).isEmpty();
    }
}
