package org.parasift.train.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ArticleCleaner;

class CleaningReportTest {
    private final ArticleCleaner cleaner =
            ArticleCleaner.builtIn().anySubject().keep("talks").drop("advert");
    private final CleaningReport report = new CleaningReport();

    @Test
    void removedTextIsCountedEscapedAndStruckThrough() {
        for (String site : List.of("a.example", "a.example", "<b>")) {
            report.add("<i>", site, cleaner.clean("The talks ended.\nAdvert <script> {{title}}\n"));
        }
        report.addFailure();
        assertThat(report.html())
                .contains(
                        "Removed 3 of 6 paragraphs",
                        "1 record could not be read",
                        "a.example</th><td>2</td><td>2</td>",
                        "<del>Advert &lt;script&gt; {{title}}</del> <small>phrase: advert",
                        "× 3",
                        "<p>The talks ended.</p>")
                .doesNotContain("<script", "<i>", "<b>");
    }

    @Test
    void aLargeCorpusGivesASmallPageThatKeepsTheFrequentLines() {
        for (int i = 0; i < 210; i++) {
            StringBuilder text = new StringBuilder("Common advert\n");
            for (int line = 0; line < 100; line++) {
                text.append("Advert ").append(100 * i + line).append('\n');
            }
            report.add("a" + i, "site" + i, cleaner.clean(text.toString()));
        }
        assertThat(report.html())
                .contains("Common advert</bdi> <small>× 209", "too low by at most 1,", "(all others)</th><td>180</td>")
                .hasSizeLessThan(200_000);
    }
}
