package org.parasift.classify.internal.text.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SiteNamesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://web.archive.org/web/20250301080000/https://www.My-Paper.example/1",
                "http://web.archive.org/web/20250301080000id_/http://my-paper.example:80/1",
                "web.archive.org/web/2025/my-paper.example",
                "https://web.archive.org/web/20250301080000/https:/my-paper.example/1",
                "https://web.archive.org/web/20250301080000/https%3A%2F%2Fmy-paper.example%2F1",
                "https://wayback.archive-it.org/4321/20250301080000/https://my-paper.example/1",
                "https://library.example/wayback/20250301080000mp_/https://my-paper.example/1",
                "https://archive.ph/2025.03.01-080000/https://my-paper.example/1",
                "https://archive.today/newest/my-paper.example/1",
                "https://archive.is/o/Ab3dE/https://my-paper.example/1",
                "https://www.google.com/amp/s/my-paper.example/1/amp#referrer=https://other.example",
                "https://www.google.co.uk/amp/my-paper.example/1",
                "https://my--paper-example.cdn.ampproject.org/v/s/my-paper.example/1?amp_js_v=0.1",
                "https://k5xq7d2hashed.cdn.ampproject.org/c/s/my-paper.example/1",
                "my--paper-example.cdn.ampproject.org",
                "https://www-my--paper-example.translate.goog/1?_x_tr_sl=auto",
                "https://translate.google.com/translate?sl=auto&u=my-paper.example/1",
                "https://webcache.googleusercontent.com/search?q=cache:Ab3dE5gH7jK9:https://my-paper.example/1+&cd=1",
                "https://webcache.googleusercontent.com/search?q=cache%3Amy-paper.example+&cd=1",
                "https://www.google.com/url?q=https://my-paper.example&sa=D",
                "https://www.google.de/url?rct=j&q=&url=https%3A%2F%2Fmy-paper.example%2F1&ct=ga",
                "https://l.facebook.com/l.php?u=https%3A%2F%2Fmy-paper.example%2F1",
                "http://www.bing.com/news/apiclick.aspx?ref=FexRss&url=https%3a%2f%2fmy-paper.example%2f1",
                "https://r.jina.ai/https://my-paper.example/1",
                "https://web.archive.org/web/20250301080000/https://www.google.com/amp/s/my-paper.example/1",
                "https://my-paper.example/share?url=https://other.example/1",
                "https://my-paper.example/amp/s/other.example/1"
            })
    void theSiteIsThePublishers(String address) {
        assertThat(SiteNames.normalize(address)).isEqualTo("my-paper.example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://news.google.com/rss/articles/CBMiAAAAx?oc=5&hl=en-US",
                "https://archive.ph/Ab3dE",
                "https://t.co/Ab3dE",
                "http://feedproxy.google.com/~r/paper/~3/Ab3dE/2025/story.html",
                "web.archive.org",
                "Google.com"
            })
    void anIntermediaryIsNotASite(String address) {
        assertThat(SiteNames.normalize(address)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"blog.archive.org", "cloud.google.com", "google.example", "google news"})
    void similarNamesAreSites(String name) {
        assertThat(SiteNames.normalize(name)).isEqualTo(name);
    }

    @Test
    void anOlderGoogleNewsIdContainsTheAddress() {
        byte[] message = "\b\u0013\"\u0013https://a.example/1\u00D2\u0001\0".getBytes(StandardCharsets.ISO_8859_1);
        String id = Base64.getUrlEncoder().withoutPadding().encodeToString(message);
        assertThat(SiteNames.normalize("https://news.google.com/rss/articles/" + id + "?oc=5"))
                .isEqualTo("a.example");
    }

    @Test
    @Timeout(20)
    void veryLongAddressesAreHandled() {
        assertThat(SiteNames.normalize("https://news.google.com/articles/" + "A".repeat(200_000)))
                .isEmpty();
        assertThat(SiteNames.normalize("https://archive.ph/".repeat(10_000))).isEmpty();
        assertThat(SiteNames.normalize("a-".repeat(100_000))).hasSize(200_000);
    }
}
