package org.parasift.features.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.text.WordEntries.Field;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.features.internal.vectors.SubwordList;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

/** What a page remembers about words never changes a result. */
class WordEntriesTest {
    /** Includes words that have the same hash but not the same stem or kind. */
    private static final List<String> WORDS = List.of(
            "Border",
            "border",
            "borders",
            "Iraq's",
            "Iraqʼs",
            "Iraq’s",
            "EU",
            "the",
            "bor\u200c\u00adders",
            "3'3",
            "3ʼ3",
            "国",
            "境",
            "국경",
            ".\n");

    private static final List<Subwords> VOCABULARIES =
            List.of(vocabulary("▁border", "s", "▁iraq", "国境", "▁3"), vocabulary("▁bord", "er", "ers", "国", "▁국"));

    private static Subwords vocabulary(String... entries) {
        return new Subwords(
                KeyTable.of(Stream.of(entries).mapToLong(Subwords::key).toArray()), true);
    }

    private static AnalyzedPage open(AnalyzedPage page, String text) {
        page.open(ParagraphSplitter.split("", text), Tokenizer.standard());
        return page;
    }

    /** Every tenth text has so many new words that the table is trimmed or emptied after it. */
    private static String text(int seed) {
        Random random = new Random(seed);
        String known = random.ints(40, 0, WORDS.size())
                .mapToObj(word -> WORDS.get(word) + (random.nextInt(5) == 0 ? "" : " "))
                .collect(Collectors.joining());
        return known
                + IntStream.range(0, seed % 10 == 9 ? 3_000 * seed : 0)
                        .mapToObj(word -> " w" + word)
                        .collect(Collectors.joining());
    }

    private static Map<Long, Float> values(FeatureBuffer vector) {
        Map<Long, Float> values = new LinkedHashMap<>();
        IntStream.range(0, vector.size()).forEach(i -> values.put(vector.key(i), vector.value(i)));
        return values;
    }

    @Test
    void aReusedPageGivesTheSameTopicWordsAsANewOne() {
        AnalyzedPage reused = new AnalyzedPage();
        ArticleWords words = new ArticleWords();
        List<IdfTable> idfs = Stream.of("border Iraq", "EU Iraqʼs border")
                .map(text ->
                        values(words.count(open(new AnalyzedPage(), text), "")).keySet())
                .map(keys -> keys.stream().mapToLong(Long::longValue).toArray())
                .map(keys -> IdfTable.learned(
                        keys, IntStream.rangeClosed(1, keys.length).toArray(), 9))
                .toList();
        for (int seed = 0; seed < 50; seed++) {
            IdfTable idf = idfs.get(seed / 3 % 2);
            Map<Long, Float> expected =
                    values(new ArticleWords().weigh(open(new AnalyzedPage(), text(seed)), "Borders", idf));
            assertThat(values(words.weigh(open(reused, text(seed)), "Borders", idf)))
                    .as("seed %d", seed)
                    .isNotEmpty()
                    .containsExactlyEntriesOf(expected);
        }
    }

    @Test
    void theTextOfAPageNeedsNoFurtherNormalization() {
        String parts = "aeяก \u0301\u0323\u00ad\u200b\u200c\u200d\u200e\u034f\u1100\u1161";
        for (int seed = 0; seed < 3_000; seed++) {
            AnalyzedPage page = new AnalyzedPage();
            page.open(
                    new Random(seed)
                            .ints(8, 0, parts.length())
                            .mapToObj(part -> parts.substring(part, part + 1))
                            .collect(Collectors.joining()),
                    Tokenizer.standard());
            char[] chars = page.paragraphText(0).toCharArray();
            assertThat(Tokenizer.normalize(chars, 0, chars.length))
                    .as("seed %d", seed)
                    .isEqualTo(chars.length);
        }
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void rememberedSubwordsAreThoseOfASearch() {
        AnalyzedPage page = new AnalyzedPage();
        SubwordList found = new SubwordList();
        for (int seed = 0; seed < 50; seed++) {
            Subwords vocabulary = VOCABULARIES.get(seed / 3 % 2);
            ArticleText text = open(page, text(seed)).text();
            int end = text.tokens().size();
            List<String> expected = new ArrayList<>();
            List<String> actual = new ArrayList<>();
            vocabulary.split(
                    text.chars(), text.tokens(), 0, end, (row, from, to) -> expected.add(row + " " + from + " " + to));
            vocabulary.split(page.entries(), Field.TOPIC_SUBWORDS, 0, end, found);
            for (int i = 0; i < found.size(); i++) {
                actual.add(found.rows()[i] + " " + found.start(i) + " " + found.end(i));
            }
            assertThat(actual).as("seed %d", seed).isNotEmpty().isEqualTo(expected);
        }
    }
}
