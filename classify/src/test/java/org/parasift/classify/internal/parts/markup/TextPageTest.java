package org.parasift.classify.internal.parts.markup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.text.Article;

class TextPageTest {
    private static String withFullStop(String line) {
        Article article = Article.of("a", List.of(line));
        return TextPage.withFullStops(TextPage.of(article, new Layout(article)))
                .blocks()
                .get(0)
                .text();
    }

    @Test
    void sentencesInScriptsWithoutFullStopsGetOne() {
        String thai = "รัฐมนตรีต่างประเทศของทั้งสองฝ่ายพบกันเมื่อวันพุธเพื่อหารือเรื่องการหยุดยิงตามแนวชายแดน";
        for (String line : List.of(thai, "ការចរចាបានបញ្ចប់។", "ဆွေးနွေးပွဲ ပြီးဆုံးသည်။", "གྲོས་མོལ་གྲོལ་སོང་།")) {
            assertThat(withFullStop(line)).isEqualTo(line + ".");
        }
    }

    @Test
    void headlinesStayAsTheyAre() {
        String english = "Two countries open talks on their disputed border after a week of clashes";
        for (String line : List.of("สองประเทศเปิดการเจรจาเรื่องชายแดน", english)) {
            assertThat(withFullStop(line)).isEqualTo(line);
        }
    }
}
