package org.parasift.features.internal.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

class ArticleWordsTest {
    private static final String LEAD = "Rebels seized the border town on Monday.\n";
    private static final String FILLER = "Officials gave no further details when asked by reporters on Tuesday.\n";

    private final ArticleWords words = new ArticleWords();

    private static AnalyzedPage page(String text) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(ParagraphSplitter.split("", text), Tokenizer.standard());
        return page;
    }

    private static Map<Long, Float> map(FeatureBuffer vector) {
        Map<Long, Float> values = new HashMap<>();
        for (int i = 0; i < vector.size(); i++) {
            values.put(vector.key(i), vector.value(i));
        }
        return values;
    }

    private long key(String word) {
        return words.count(page(word), "").key(0);
    }

    private float count(String word, String text, String title) {
        long key = key(word);
        return map(words.count(page(text), title)).getOrDefault(key, 0f);
    }

    @Test
    void pluralsAndPossessivesShareAStem() {
        assertThat(key("Tariffs")).isEqualTo(key("tariff"));
        assertThat(key("Sudan’s")).isEqualTo(key("sudan"));
    }

    @Test
    void stopWordsAndNumbersAreSkippedButAbbreviationsAreNot() {
        assertThat(words.count(page("of the 2024"), "and in 15").size()).isZero();
        assertThat(words.count(page("EU"), "UN").size()).isEqualTo(2);
    }

    @Test
    void theTitleOutweighsTheLeadAndTheLeadOutweighsTheRest() {
        assertThat(count("rebel", FILLER, "Rebels advance")).isEqualTo(2);
        assertThat(count("rebel", LEAD, "")).isEqualTo(1);
        assertThat(count("rebel", FILLER.repeat(10) + LEAD, "")).isBetween(0.4f, 0.5f);
        assertThat(count("rebel", FILLER.repeat(120) + LEAD, "")).isZero();
    }

    @Test
    void menusCountLittleAndDoNotPushTheLeadDown() {
        String page = "Cricket\n" + "Home\nTen things to do this weekend\n".repeat(500) + LEAD;
        assertThat(count("rebel", page, "")).isEqualTo(1);
        assertThat(count("cricket", page, "")).isEqualTo(0.05f);
    }

    @Test
    void littleEvidenceGivesAShortVector() {
        long rebel = key("rebel");
        IdfTable idf = IdfTable.of(new long[] {rebel}, new float[] {1});
        Map<Long, Float> once = map(words.weigh(page(LEAD), "", idf));
        assertThat(once).containsOnlyKeys(rebel);
        assertThat(once.get(rebel)).isCloseTo((float) Math.sqrt(1.0 / 21), within(1e-6f));
        assertThat(words.weigh(page(LEAD.repeat(100)), "", idf).value(0)).isBetween(0.7f, 1f);
    }

    @Test
    void aReusedExtractorEqualsAFreshOne() {
        words.count(page(FILLER.repeat(3) + LEAD), "A long title about cricket ".repeat(30));
        assertThat(map(words.count(page(LEAD), "Talks"))).isEqualTo(map(new ArticleWords().count(page(LEAD), "Talks")));
    }
}
