package org.parasift.train.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.text.Article;

class ClustersTest {
    private static final String NEWSLETTER =
            "Sign up for our morning newsletter and never miss a story from the region, the"
                    + " country and the world, free of charge and every day.";

    private static final String MENU = "Home News Sport Weather Travel Money Culture Television Radio More";

    @Test
    void anAgencyStoryOnManySitesIsOneCluster() {
        List<Article> copies = copies(40, 1);
        assertThat(Clusters.of(copies, false)).containsOnly(0);
    }

    @Test
    void copiesThatLackSomeParagraphsStayTogether() {
        List<Article> copies = copies(60, 1).stream()
                .map(copy -> without(copy, copy.id().hashCode() % 3 + 2))
                .toList();
        assertThat(Clusters.of(copies, false)).containsOnly(0);
    }

    @Test
    void twoStoriesOnTheSameSitesAreTwoClusters() {
        List<Article> copies = new ArrayList<>();
        for (int site = 0; site < 40; site++) {
            for (int story = 1; story <= 2; story++) {
                copies.add(article("site" + site + "-" + story, MENU, NEWSLETTER, story, 6, prose(1000 + site, 15)));
            }
        }
        assertThat(Clusters.of(copies, false))
                .containsExactly(IntStream.range(0, 80).map(i -> i % 2).toArray());
    }

    @Test
    void theMenuAndNewsletterLinesOfASiteTieNothingTogether() {
        List<Article> articles = IntStream.range(0, 40)
                .mapToObj(i -> article("a" + i, MENU, NEWSLETTER, 100 + i, 3, "Follow us on Facebook and Instagram"))
                .toList();
        assertThat(Clusters.of(articles, false))
                .containsExactly(IntStream.range(0, 40).toArray());
    }

    @Test
    void textsOfTheirOwnThatManySendAreOneCluster() {
        String offer = prose(1, 40);
        List<Article> texts = IntStream.range(0, 40)
                .mapToObj(i -> Article.of("t" + i, List.of(offer + " " + prose(100 + i, 8))))
                .toList();
        assertThat(Clusters.of(texts, true)).containsOnly(0);
    }

    @ParameterizedTest
    @CsvSource({"'Thank you, %s.', 1", "Is that so %s?, 1", "(APPLAUSE %s), 1", "uh-huh %s, 1", "More from %s, 0"})
    void sharedRepliesJoinNothingButASharedMenuDoes(String line, int secondCluster) {
        List<Article> articles = List.of(dialogue(1, line, 30), dialogue(2, line, 30));
        assertThat(Clusters.discountingReplies(articles, false)).containsExactly(0, secondCluster);
        assertThat(Clusters.of(articles, false)).containsOnly(0);
    }

    @Test
    void copiesThatConsistOfRepliesAreOneCluster() {
        Article dialogue = dialogue(1, "Thank you, %s.", 0);
        assertThat(Clusters.discountingReplies(List.of(dialogue, without(dialogue, 3)), false))
                .containsOnly(0);
    }

    @Test
    void theOrderOfTheArticlesDoesNotMatter() {
        List<Article> articles = new ArrayList<>(copies(30, 1));
        articles.addAll(copies(20, 2));
        articles.addAll(copies(3, 3));
        List<Article> shuffled = new ArrayList<>(articles);
        Collections.shuffle(shuffled, new Random(7));
        assertThat(groups(shuffled)).isEqualTo(groups(articles)).hasSize(3);
    }

    private static Set<String> groups(List<Article> articles) {
        int[] cluster = Clusters.of(articles, false);
        Map<Integer, TreeSet<String>> groups = new TreeMap<>();
        for (int a = 0; a < cluster.length; a++) {
            groups.computeIfAbsent(cluster[a], first -> new TreeSet<>())
                    .add(articles.get(a).id());
        }
        return groups.values().stream().map(TreeSet::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    /** A story as many sites print it, each below a line of its own. */
    private static List<Article> copies(int sites, int story) {
        return IntStream.range(0, sites)
                .mapToObj(
                        site -> article("story" + story + "-" + site, prose(1000 * story + site, 15), "", story, 6, ""))
                .toList();
    }

    private static Article article(String id, String first, String second, int story, int paragraphs, String last) {
        List<String> lines = new ArrayList<>(List.of(first, second));
        for (int p = 0; p < paragraphs; p++) {
            lines.add(prose(-10 * story - p, 30));
        }
        lines.add(last);
        lines.removeIf(String::isEmpty);
        return Article.of(id, lines);
    }

    /** Twenty short lines that depend only on their pattern, each after so many words of the article's own. */
    private static Article dialogue(int number, String pattern, int words) {
        List<String> lines = new ArrayList<>();
        for (int turn = 0; turn < 20; turn++) {
            lines.add(prose(100 * number + turn, words));
            lines.add(pattern.replace("%s", prose(turn, 1)));
        }
        lines.removeIf(String::isEmpty);
        return Article.of("dialogue" + number, lines);
    }

    private static Article without(Article article, int paragraph) {
        List<String> lines = new ArrayList<>();
        article.paragraphs().forEach(own -> lines.add(article.text(own)));
        lines.remove(paragraph);
        return Article.of(article.id(), lines);
    }

    /** Words that no other seed gives in this order. */
    private static String prose(int seed, int words) {
        SplittableRandom random = new SplittableRandom(seed);
        String[] text = new String[words];
        Arrays.setAll(text, i -> Integer.toString(random.nextInt(46656), 36) + "w");
        return String.join(" ", text);
    }
}
