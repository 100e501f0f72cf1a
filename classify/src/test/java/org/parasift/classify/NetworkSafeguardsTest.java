package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.score.Output;
import org.parasift.text.Article;

/** Tests the rules for short items and captions, mostly with networks that give every unit the same score. */
class NetworkSafeguardsTest {
    private static final Model ALL_ERRORS = NetworkTest.constant(9, Output.ERROR_PAGE, Network.Offsets.NONE);
    private static final Model ALL_STORY = NetworkTest.constant(-2, Output.REPEAT, Network.Offsets.NONE);
    private static final Model BUILT_IN = ParagraphClassifier.builtIn().model();

    private static final String HEADLINE = "Hackers take Latvian ministry websites offline";
    private static final String CAPTION =
            "Chilean soldiers guard the border with Peru near Arica on Monday, a day before the talks.";
    private static final String BEFORE =
            "The foreign ministers of Chile and Peru agreed on Tuesday to patrol their border together, after months of talks.\n\n";
    private static final String AFTER =
            "\n\nBolivia said that it would study the agreement, and warned against a build-up of troops in the region.";

    private static ArticleCleaner cleaner(Model model) {
        return ArticleCleaner.of(ParagraphClassifier.of(model)).anyTopic();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                HEADLINE,
                "Follow our lead on sanctions, EU tells China",
                "Iran has blocked VPN access, our correspondent reports.",
                "We have lost access to our servers in Kharkiv.",
                "Access denied: Gaza",
                "Access denied - how Iran cut off the internet",
                "Sorry: PM quits",
                "Security checkpoint attacked",
                "The convoy has vanished. It may have been moved to Crimea.",
                "Power is out in Odesa. Our engineers are working to restore it.",
                "Toll: 512",
                "Premier resigns",
                "How spies read your browser history",
                "Hackers took down the servers of three ministries.",
                "****** NAVY SEIZES TWO TANKERS",
                "Access denied to inspectors at nuclear site",
                "Access denied: how Iran cut off the internet",
                "404 migrants rescued off Libya",
                "Server error grounds flights across Canada",
                "Error 404: Kashmir goes offline",
                "Page not found: ministry deletes report",
                "The website is unavailable across Russia after a court order.",
                "\"This page is not available\": Turkey blocks opposition sites",
                "Sign up for the army, president urges students",
                "[Envoys meet in Doha](https://example.org/a)",
                "BREAKING\nBlasts heard in the capital\nThe airport is closed.",
                "Regierung sperrt Webseiten\nDer Zugriff auf mehrere Nachrichtenseiten ist seit Montag im ganzen Land gesperrt."
            })
    void aShortItemIsKeptForReview(String text) {
        CleanedArticle cleaned = cleaner(ALL_ERRORS).clean(text);
        assertThat(cleaned.segments()).map(Verdict::decision).containsOnly(Decision.REVIEW);
        assertThat(cleaned.segments()).map(Verdict::basis).doesNotContain(Basis.ERROR_PAGE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "404 Not Found",
                "Page not found - Daily Post",
                "Page not found - The Washington Herald Tribune",
                "Daily Post | Page not found",
                "The page could not be found.",
                "Request unsuccessful. Incapsula incident ID: 123000-456",
                "Access Denied\nYour request was blocked according to our security policy.",
                "There has been a critical error on this website.\nLearn more about troubleshooting WordPress.",
                "Just a moment...",
                "Edge: Too Many Requests",
                "Briefly unavailable for scheduled maintenance. Check back in a minute.",
                "Vercel Security Checkpoint\nWe're verifying your browser",
                "Something went wrong. Wait a moment and try again.",
                "This story is no longer available.\nIt may have expired or been moved.",
                "Bandwidth Limit Exceeded\nThe server is temporarily unable to service your request.",
                "Error 503: service unavailable",
                "Clearing your cache often helps.",
                "403 Forbidden\nThe story has been unpublished.",
                "403 Forbidden\nnginx/1.18.0",
                "Please enable JS and disable any ad blocker",
                "You need to enable JavaScript to run this app.",
                "Sorry, this content isn’t available in your region.",
                "Access Denied\nYou don't have permission to access \"http://example.org/a\" on this server.\nReference #18.2d351ab8.1557333295.a4e16ab",
                "example.org\nVerifying you are human. This may take a few seconds.\nRay ID: 8c1f00a2"
            })
    void anErrorPageIsEmptiedAndReported(String text) {
        CleanedArticle cleaned = cleaner(ALL_ERRORS).clean(text);
        assertThat(cleaned.text()).isBlank();
        assertThat(cleaned.outcome()).isEqualTo(Outcome.ERROR_PAGE);
        Model allPrompts = NetworkTest.constant(9, Output.PROMO, Network.Offsets.NONE);
        assertThat(cleaner(allPrompts).clean(text).text()).isBlank();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Sign up for our newsletter.", "Share this article", "Advertisement", "Please enable JavaScript."
            })
    void aPromptGoesAndItsHeadlineStays(String prompt) {
        assertThat(cleaner(ALL_ERRORS).clean(prompt).text()).isBlank();
        assertThat(cleaner(ALL_ERRORS).clean(HEADLINE + "\n\n" + prompt).text().strip())
                .isEqualTo(HEADLINE);
        assertThat(cleaner(ALL_ERRORS).clean(prompt + "\n\n" + HEADLINE).text().strip())
                .isEqualTo(HEADLINE);
    }

    @Test
    void aStatusLineDecidesOnlyIfTheNetworkAgrees() {
        String text = "The host took a long time\nERR_TIMED_OUT\nRun network diagnostics";
        assertThat(cleaner(ALL_ERRORS).clean(text).outcome()).isEqualTo(Outcome.ERROR_PAGE);
        Model allPrompts = NetworkTest.constant(9, Output.PROMO, Network.Offsets.NONE);
        assertThat(cleaner(allPrompts).clean(text).text()).contains("The host");
    }

    @Test
    void aCaptionBesideTheStoryIsRescued() {
        assertThat(rescues(ALL_STORY, "# Border reopens\n\n" + figure("Gabriel Boric in La Paz") + AFTER))
                .isTrue();
        assertThat(rescues(ALL_STORY, BEFORE + figure("Support our troops banners hang at the crossing") + AFTER))
                .isTrue();
        assertThat(rescues(ALL_STORY, BEFORE + figure(CAPTION))).isTrue();
    }

    @Test
    void cardsSlogansAndAdvertsAreNotRescued() {
        assertThat(rescues(ALL_STORY, BEFORE + figure(HEADLINE) + "\n\n" + figure(CAPTION)))
                .isFalse();
        assertThat(rescues(
                        BUILT_IN,
                        figure("Daily Post - independent journalism since 1901") + "\n\nHome\n\nWorld\n\nSport"
                                + AFTER))
                .isFalse();
        assertThat(rescues(BUILT_IN, BEFORE + figure("Become a member today and get 50% off your first year") + AFTER))
                .isFalse();
    }

    @Test
    void aDescriptionThatAddsASentenceStays() {
        String text = BEFORE + "![" + CAPTION + " Twelve people died.](a.jpg)\n\n" + CAPTION + AFTER;
        for (Model model : List.of(ALL_STORY, BUILT_IN)) {
            assertThat(cleaner(model).clean(text).text()).contains("Twelve people died.");
        }
    }

    private static String figure(String caption) {
        return "![" + caption + "](a.jpg)\n\n" + caption;
    }

    private static boolean rescues(Model model, String text) {
        Article article = cleaner(model).clean(text).original();
        return ParagraphClassifier.of(model).anyTopic().explain(article).stream()
                .flatMap(why -> why.reasons().stream())
                .anyMatch(reason -> reason.feature().equals("markdown:caption"));
    }

    @Test
    void theTopicFilterPhrasesAndTemplatesStillEmptyAShortItem() {
        String recipe =
                "Bake the chocolate cake for forty minutes, and serve it with whipped cream and fresh strawberries.";
        assertThat(ArticleCleaner.of(ParagraphClassifier.of(ALL_ERRORS))
                        .clean(recipe)
                        .isDroppedAsOffTopic())
                .isTrue();
        Template template =
                new Template("example.org", HEADLINE, Template.Match.WORDS, Template.Action.DROP, 9, 9, 0.9, 0.6);
        ArticleCleaner forSite = cleaner(ALL_ERRORS)
                .withTemplates(SiteTemplates.of(List.of(template)))
                .forSite(() -> "example.org");
        assertThat(forSite.clean(HEADLINE).text()).isBlank();
        assertThat(cleaner(ALL_ERRORS).drop("hackers").clean(HEADLINE).text()).isBlank();
    }

    @Test
    void fineTuningEmptiesAShortItemOnlyIfItIsTheCause() {
        FineTuning stricter = FineTuning.of(1.5, 8, new long[0], new double[0], true);
        assertThat(cleaner(FeatureWeights.of(ALL_STORY).fineTuned(stricter).orElseThrow())
                        .clean(HEADLINE)
                        .text())
                .isBlank();
        assertThat(cleaner(FeatureWeights.of(ALL_ERRORS).fineTuned(stricter).orElseThrow())
                        .clean(HEADLINE)
                        .text())
                .contains(HEADLINE);
    }

    @Test
    void onlyTheSecondGenerationHasTheRulesAndItsCopiesKeepIt() {
        Model copy = ALL_ERRORS
                .withManifest(Map.of())
                .withBuiltInMarkup()
                .withDropThreshold(0.4)
                .anySubject();
        assertThat(cleaner(ModelSections.parse(ModelSections.bytes(copy)))
                        .clean(HEADLINE)
                        .text())
                .contains(HEADLINE);
        assertThat(cleaner(NetworkTest.withoutSafeguards(ALL_ERRORS))
                        .clean(HEADLINE)
                        .outcome())
                .isEqualTo(Outcome.ERROR_PAGE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "![@](a.jpg)\n\n@",
                "![@](a.jpg)\n\nPhoto: Reuters\n\n@",
                "![@](a.jpg)\n@",
                "@\n\n![@](a.jpg)",
                "![@](a.jpg)\n\n*@*",
                "![@](a.jpg)\n\n@ Photo: Ana Rojas/Reuters",
                "![@ Photo: Ana Rojas](a.jpg)\n\n@",
                "![Image 3: @](a.jpg)\n\n@",
                "[![@](a.jpg)](large.jpg)\n\n@",
                "[![@](a.jpg)](https://example.org/gallery)\n\n@",
                "![Chilean soldiers guard the border with Pe…](a.jpg)\n\n@",
                "![Chilean soldiers guard the border with](a.jpg)\n@",
                "![@](a.jpg)\n\n@\n\n![@](b.jpg)\n\n@"
            })
    void aCaptionStaysAndItsImageGoes(String figure) {
        for (Model model : List.of(ALL_STORY, BUILT_IN)) {
            CleanedArticle cleaned = cleaner(model).clean(BEFORE + figure.replace("@", CAPTION) + AFTER);
            assertThat(cleaned.text()).contains(CAPTION).doesNotContain("![");
            assertThat(cleaned.removed()).map(RemovedSpan::reason).contains("image that repeats its caption");
            for (Explanation why : ParagraphClassifier.of(model).explain(cleaned.original())) {
                assertThat(why.reasons().stream()
                                .mapToDouble(Reason::contribution)
                                .sum())
                        .isEqualTo(why.score());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[![@](a.jpg)](/news/1)\n\n[@](/news/1)" + AFTER,
                "![@](a.jpg)\n\n### [@](/news/1)" + AFTER,
                "![@](a.jpg)\n\n[@](/news/1) 2 hours ago" + AFTER,
                "[![@](a.jpg)](/news/1)\n\n@",
                "![Sign up for our daily newsletter](a.jpg)\n\nSign up for our daily newsletter" + AFTER
            })
    void aTeaserOrPromptIsNoCaption(String teaser) {
        assertThat(rescues(ALL_STORY, BEFORE + teaser.replace("@", HEADLINE))).isFalse();
    }
}
