package org.parasift.train.news;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.features.Knowledge;
import org.parasift.features.Lexicon;
import org.parasift.features.Stems;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

@Tag("slow")
@Tag("ci")
class UnsupervisedKnowledgeTest {
    private static final int ARTICLES = 240;
    private static final int LABELLED = 12;

    /** Articles of sixty words, each its own mixture; the labelled ones share a word that no other has. */
    private static NewsData data() {
        SplittableRandom random = new SplittableRandom(5);
        List<RawArticle> raw = new ArrayList<>();
        List<Example> labelled = new ArrayList<>();
        for (int a = 0; a < ARTICLES; a++) {
            List<String> paragraphs = new ArrayList<>();
            for (int p = 0; p < 5; p++) {
                StringBuilder text = new StringBuilder(a < LABELLED ? "Zeppelins" : "Ferries");
                for (int w = 0; w < 12; w++) {
                    text.append(" word")
                            .append((char) ('a' + random.nextInt(20)))
                            .append((char) ('a' + random.nextInt(10)));
                }
                paragraphs.add(text + ".");
            }
            Article article = Article.of("a" + a, paragraphs);
            raw.add(new RawArticle(article, "site" + a % 7 + ".org", "", ""));
            if (a < LABELLED) {
                labelled.add(new Example(article, 0, "on-topic", "", Sure.YES, "site" + a % 7 + ".org", 0));
            }
        }
        return new NewsData(
                labelled,
                List.of(),
                raw,
                List.of(),
                Set.of(),
                NewsData.clusters(labelled, List.of(), raw),
                Set.of(),
                new TreeMap<>());
    }

    private static boolean knows(Knowledge knowledge, String word) {
        Tokens tokens = new Tokens();
        Tokenizer.standard().tokenize(word, 0, word.length(), tokens);
        long key = Stems.key(word.toCharArray(), tokens, 0);
        Lexicon lexicon = knowledge.lexicon().orElseThrow();
        return IntStream.range(0, lexicon.size()).anyMatch(row -> lexicon.key(row) == key);
    }

    @Test
    void treesGrowWithoutWhatLabelledArticlesTeachAndTheModelHasIt() {
        UnsupervisedKnowledge known = UnsupervisedKnowledge.learn(data(), NewsSettings.USUAL, 1);
        assertThat(knows(known.growing(), "ferries")).isTrue();
        assertThat(knows(known.growing(), "zeppelins")).isFalse();
        assertThat(knows(known.serving(), "zeppelins")).isTrue();
        assertThat(known.serving().memory()).isEmpty();
    }

    @Test
    void aMemoryIsOnlyThereWhereTheSettingsAskForIt() {
        UnsupervisedKnowledge known = UnsupervisedKnowledge.learn(data(), NewsSettings.USUAL.remembering(), 1);
        assertThat(known.growing().memory()).isPresent();
        assertThat(known.serving().memory()).isPresent();
    }
}
