package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.text.Article;

class TemplateLearnerTest {
    private static final String SITE = "ledger.example";
    private static final String FOOTER =
            "The Harbor Ledger has covered diplomacy, defence and trade across the region since 1998 from three capitals.";
    private static final String SUBSCRIBE = "Readers like you keep the Harbor Ledger independent.";
    private static final List<String> NAMES = List.of("Ann Lee", "Bo Chan", "Carl Diaz", "Eva Roth", "Omar Haddad");

    private static SiteTemplates learn(List<List<String>> stories) throws IOException {
        return TemplateLearner.of(StoredNetwork.classifier())
                .learn(sink -> stories.forEach(story -> sink.add(SITE, Article.of("", story))))
                .templates();
    }

    private static List<String> dropped(List<List<String>> stories) throws IOException {
        return learn(stories).list().stream()
                .filter(template -> template.action() == Template.Action.DROP)
                .map(Template::line)
                .toList();
    }

    private static List<List<String>> with(List<List<String>> stories, int count, int at, IntFunction<String> line) {
        IntStream.range(0, count).forEach(i -> stories.get(i).add(at, line.apply(i)));
        return stories;
    }

    @Test
    void aFooterThatReadsLikeNewsIsRemovedWithItsCount() throws IOException {
        List<List<String>> stories = with(Briefs.stories(30, "."), 28, 3, i -> FOOTER);
        ArticleCleaner cleaner = StoredNetwork.cleaner().anyTopic().withTemplates(learn(stories));
        CleanedArticle cleaned = cleaner.forSite(() -> SITE).clean(Article.of("", stories.get(0)));
        assertThat(cleaned.isRemoved(3)).isTrue();
        assertThat(cleaned.removed())
                .last()
                .extracting(RemovedSpan::reason)
                .isEqualTo("in 28 of 30 articles of this site");
    }

    @Test
    void linesThatDifferInANameAndDateMatch() throws IOException {
        IntFunction<String> credit = i -> NAMES.get(i % 5) + " wrote this piece for our edition of " + (i + 1) + " "
                + List.of("March", "May", "June").get(i % 3) + " 2024.";
        SiteTemplates templates = learn(with(Briefs.stories(15, "."), 15, 3, credit));
        List<String> unseen = new ArrayList<>(Briefs.about("Sudan").subList(0, 3));
        unseen.add("Li Wei wrote this piece for our edition of 30 December 2026.");
        CleanedArticle cleaned = StoredNetwork.cleaner()
                .anyTopic()
                .withTemplates(templates)
                .forSite(() -> SITE)
                .clean(Article.of("", unseen));
        assertThat(CleaningResult.of(cleaned).template(3)).map(Template::match).contains(Template.Match.NAMES);
    }

    @Test
    void aTeaserIsLeftToTheModelIfItIsTheHeadlineOfAnotherArticle() throws IOException {
        List<List<String>> stories = Briefs.stories(20, "Ukrain|Russia");
        String teaser = "Sudan's army retakes the presidential palace in Khartoum";
        stories.forEach(story -> story.addAll(List.of("Most read", teaser, "Ten films to see this winter")));
        assertThat(dropped(stories)).contains(teaser);

        stories.add(List.of(
                teaser,
                "Sudan's army said on Friday that it had retaken the presidential palace in Khartoum after two years.",
                "The Rapid Support Forces still hold most of Darfur, and said that the battle was not over."));
        assertThat(dropped(stories)).contains("Most read").doesNotContain(teaser);
    }

    @Test
    void everyLineThatMatchesARowMarkedDropIsDropped() throws IOException {
        List<List<String>> stories = with(Briefs.stories(20, "."), 20, 3, i -> SUBSCRIBE);
        SiteTemplates templates = learn(stories);
        assertThat(templates.list()).isNotEmpty().allMatch(row -> row.minScore() == 0);

        List<String> quoting = new ArrayList<>(Briefs.about("Sudan").subList(0, 3));
        quoting.add(1, SUBSCRIBE);
        CleanedArticle cleaned = StoredNetwork.cleaner()
                .anyTopic()
                .withTemplates(templates)
                .forSite(() -> SITE)
                .clean(Article.of("", quoting));
        assertThat(CleaningResult.of(cleaned).template(1)).map(Template::action).contains(Template.Action.DROP);
    }

    @Test
    void theAddressOfALinkDoesNotAffectAMatch() throws IOException {
        IntFunction<String> linked =
                i -> "Our [members](https://ledger.example/" + (char) ('a' + i) + ") pay for this newsletter.";
        List<List<String>> stories = with(
                Briefs.stories(20, "."), 20, 3, i -> i < 18 ? linked.apply(i) : "Our members pay for this newsletter.");
        SiteTemplates templates = learn(stories);
        assertThat(templates.list())
                .extracting(Template::line, Template::articles)
                .containsExactly(tuple("Our members pay for this newsletter.", 20));
        ArticleCleaner cleaner =
                StoredNetwork.cleaner().anyTopic().withTemplates(templates).forSite(() -> SITE);
        assertThat(CleaningResult.of(cleaner.clean(Article.of("", stories.get(0))))
                        .template(3))
                .isPresent();
    }

    @Test
    void theQuestionsOfAnInterviewSeriesStayAndItsFooterGoes() throws IOException {
        List<List<String>> stories = Briefs.stories(12, ".");
        List<String> answers = Briefs.about("Ukrain|Russia");
        for (int i = 0; i < stories.size(); i++) {
            stories.get(i).add(1, "Introduce yourself to our subscribers.");
            stories.get(i).add(3, "Share one tip with us.");
            stories.get(i)
                    .addAll(List.of("Where can people follow you?", answers.get(answers.size() - 1 - i), SUBSCRIBE));
        }
        assertThat(dropped(stories)).containsExactly(SUBSCRIBE);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aSentenceWithNewFiguresStays(int position) throws IOException {
        IntFunction<String> price = i -> "You can buy a dollar for " + (410 + i) + " naira at our banks this morning.";
        assertThat(dropped(with(Briefs.stories(12, "."), 12, position, price))).isEmpty();
    }

    @Test
    void anAdvertisementDoesNotEndTheStory() throws IOException {
        List<List<String>> stories = Briefs.stories(16, "Ukrain|Russia");
        stories.forEach(story -> story.addAll(
                List.of("Advertisement", "The Kremlin denies targeting civilians.", "The investigation is ongoing.")));
        assertThat(dropped(stories)).containsExactly("Advertisement");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Recovered: 20%02d|Deaths: %d",
                "tanks – %d|submarines – 1|helicopters – 331",
                "Sunrise: 6:%02d|Sunset: 18:%02d"
            })
    void aTableOfDailyFiguresStaysWhole(String rows) throws IOException {
        List<List<String>> stories = Briefs.stories(12, "Ukrain|Russia");
        for (int day = 0; day < stories.size(); day++) {
            for (String row : rows.split("\\|", -1)) {
                stories.get(day).add(String.format(Locale.ROOT, row, 10 + day));
            }
        }
        assertThat(learn(stories).list()).isNotEmpty().allMatch(row -> row.action() == Template.Action.AUTO);
    }

    @Test
    void aRowThatKeepsVisibleWordsOverridesAPrefixThatDropsTheirSource() {
        SiteTemplates templates = SiteTemplates.of(List.of(
                Template.of(SITE, "Read also: Our guide to the talks", Template.Action.KEEP),
                new Template(SITE, "Read also: Ten films", Template.Match.PREFIX, Template.Action.DROP, 0, 0, 1, 0)));
        List<String> story = new ArrayList<>(Briefs.about("Sudan").subList(0, 3));
        story.add("Read also: [Our guide to the talks](https://ledger.example/guide)");
        ArticleCleaner cleaner =
                StoredNetwork.cleaner().anyTopic().withTemplates(templates).forSite(() -> SITE);
        assertThat(cleaner.clean(Article.of("", story)).isRemoved(3)).isFalse();
    }

    @Test
    void theCommasBetweenTagsGoButNotThoseOfABrokenSentence() throws IOException {
        List<List<String>> stories = Briefs.stories(12, "Ukrain|Russia");
        stories.forEach(
                story -> story.addAll(List.of("Share this article", "Tags:", "Ukraine", ",", "Europe", "Subscribe")));
        SiteTemplates templates = learn(stories);
        assertThat(templates.list())
                .extracting(Template::line, Template::action, Template::minScore)
                .contains(tuple(",", Template.Action.DROP, 0.1));
        String broken = String.join("\n", stories.get(0).subList(0, 3))
                + "\nThe plan was drafted by the\nEuropean Commission\n,\nwhich wants the talks to resume.\n";
        ArticleCleaner cleaner =
                StoredNetwork.cleaner().anyTopic().withTemplates(templates).forSite(() -> SITE);
        assertThat(cleaner.clean(broken).text()).isEqualTo(broken);
    }

    @ParameterizedTest
    @ValueSource(strings = {"–", "-", "✓", "$", "%"})
    void theValueOfACellIsNotATemplate(String mark) throws IOException {
        List<List<String>> stories = Briefs.stories(12, "Ukrain|Russia");
        stories.forEach(story -> story.addAll(List.of("Share this article", "Poland", mark, "Spain", mark)));
        assertThat(learn(stories).list())
                .extracting(Template::line)
                .isNotEmpty()
                .doesNotContain(mark);
    }

    @Test
    void figuresAboveTheStoryGoOnlyWhereTheyScoreAsSpam() throws IOException {
        SiteTemplates templates = learn(with(Briefs.stories(14, "."), 14, 0, i -> i + " dead, " + 3 * i + " injured"));
        assertThat(templates.list())
                .isNotEmpty()
                .allMatch(row -> row.action() != Template.Action.DROP || row.minScore() >= 0.5);
    }

    @Test
    void aReadingTimeAboveTheStoryGoes() throws IOException {
        assertThat(dropped(with(Briefs.stories(12, "."), 12, 0, i -> (2 + i) + " min read")))
                .singleElement()
                .asString()
                .endsWith(" min read");
    }

    @Test
    void aFooterGoesAlthoughItsDateChanges() throws IOException {
        IntFunction<String> notice =
                i -> "This page was last updated by our editors on " + (i + 1) + " May 2024 at 9:" + (10 + i) + ".";
        assertThat(dropped(with(Briefs.stories(12, "."), 12, 3, notice)))
                .anyMatch(line -> line.startsWith("This page"));
    }

    @Test
    void updatesOfAStoryKeepTheirCaptions() throws IOException {
        List<String> story = new ArrayList<>(Briefs.about("Sudan").subList(0, 6));
        story.add(1, "A view of the bridge at dawn (file photo)");
        List<List<String>> versions = new ArrayList<>();
        for (String update : Briefs.about("Ukrain").subList(0, 4)) {
            versions.add(Stream.concat(story.stream(), Stream.of(update)).toList());
        }
        assertThat(learn(versions).list()).hasSize(7).allMatch(row -> row.action() == Template.Action.AUTO);
    }

    @Test
    void copiesOfAStoryAreNotTemplates() throws IOException {
        List<List<String>> stories = Briefs.stories(4, ".");
        stories.addAll(Collections.nCopies(20, stories.get(0)));
        assertThat(learn(stories).list()).isEmpty();
    }

    @Test
    void snapshotsOfALiveBlogAreNotTemplates() throws IOException {
        List<String> entries = Briefs.about("Ukrain");
        List<List<String>> growing = new ArrayList<>();
        List<List<String>> sliding = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            growing.add(entries.subList(12 - i, 16));
            List<String> window = new ArrayList<>(entries.subList(0, 1));
            window.addAll(entries.subList(1 + 2 * i, 7 + 2 * i));
            sliding.add(window);
        }
        assertThat(dropped(growing)).isEmpty();
        assertThat(dropped(sliding)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 8, 12})
    void aBackgroundSentenceStays(int count) throws IOException {
        String background =
                "Russia launched its full-scale invasion of Ukraine in February 2022 and now holds a fifth of it.";
        assertThat(dropped(with(Briefs.stories(12, "Ukrain|Russia"), count, 2, i -> background)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Both sides deny targeting civilians.", "The front has barely moved in a year."})
    void aShortBackgroundSentenceStaysEvenIfItEndsNearlyEveryArticle(String line) throws IOException {
        assertThat(dropped(with(Briefs.stories(30, "Ukrain|Russia"), 29, 3, i -> line)))
                .isEmpty();
    }

    @Test
    void aLongLineThatEndsNearlyEveryArticleGoesWhateverItsWording() throws IOException {
        String footer =
                "Two brothers founded the harbour almanac in 1871, and their family printed it until the flood.";
        assertThat(dropped(with(Briefs.stories(12, "Ukrain|Russia"), 11, 3, i -> footer)))
                .containsExactly(footer);
    }

    @Test
    void aShortFooterInTheSamePlaceIsRemoved() throws IOException {
        String footer = "Our war coverage is free to all thanks to our members.";
        assertThat(dropped(with(Briefs.stories(30, "Ukrain|Russia"), 29, 3, i -> footer)))
                .containsExactly(footer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"What this means", "Will it work?", "Why now", "Yes.", "I don't think so."})
    void subHeadingsAndShortAnswersStay(String line) throws IOException {
        assertThat(dropped(with(Briefs.stories(30, "."), 15, 2, i -> line))).isEmpty();
    }

    @Test
    void rowsOfFiguresStay() throws IOException {
        List<List<String>> stories = Briefs.stories(30, "Ukrain|Russia");
        for (String item : List.of("armoured vehicles", "cruise missiles", "fuel trucks")) {
            with(stories, 12, 3, i -> item + " – " + (150 + 7 * i) + " (+" + i + ");");
        }
        assertThat(learn(stories).list()).hasSize(3).allMatch(row -> row.action() == Template.Action.AUTO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ADDIS ABABA (Reuters) - ", "LEDGER.EXAMPLE – ", "(Ledger Example): "})
    void datelinesStay(String dateline) throws IOException {
        List<List<String>> stories = Briefs.stories(20, ".");
        stories.forEach(story -> story.set(0, dateline + story.get(0)));
        assertThat(dropped(stories)).isEmpty();
        assertThat(dropped(with(Briefs.stories(20, "."), 20, 0, i -> "ADDIS ABABA —")))
                .isEmpty();
    }

    @Test
    void theResultDoesNotDependOnOrderOrThreads() throws IOException {
        List<List<String>> stories = with(Briefs.stories(40, "."), 35, 3, i -> FOOTER);
        with(stories, 20, 0, i -> "By " + NAMES.get(i % 5));
        List<Template> expected = learn(stories).list();
        Collections.shuffle(stories, new Random(1));
        TemplateLearner.Result parallel = TemplateLearner.of(StoredNetwork.classifier())
                .learn(sink -> stories.parallelStream().forEach(story -> sink.add(SITE, Article.of("", story))));
        assertThat(parallel.templates().list()).hasSizeGreaterThan(2).isEqualTo(expected);
    }

    @Test
    void theResultCountsArticlesAndSites() throws IOException {
        TemplateLearner.Result result = TemplateLearner.builtIn().learn(sink -> {
            sink.add("https://www.a.example/1", Article.of("", List.of("One.")));
            sink.add("A.example", Article.of("", List.of()));
            sink.add(" ", Article.of("", List.of("Two.")));
        });
        assertThat(List.of(result.articles(), (long) result.sites(), result.withoutSite()))
                .containsExactly(3L, 1L, 1L);
    }

    @Test
    void aModelWithoutASpamLabelIsRefused() {
        assertThatThrownBy(() -> TemplateLearner.of(ParagraphClassifier.of(Models.threeLabels())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("two labels");
    }
}
