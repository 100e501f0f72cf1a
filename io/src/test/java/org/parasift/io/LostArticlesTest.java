package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.ParsedPage;

class LostArticlesTest {
    private static final String PROSE = "The envoys met again and discussed the border. ".repeat(12);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <div><h2>Talks</h2><p>4 March 2031<p>#</div> | 10 | 3  | true
        <div><h2>Talks</h2><p>4 March 2031<p>#</div> | 10 | 0  | true
        <div><h2>Talks</h2><p>4 March 2031<p>#</div> | 10 | 18 | false
        <div><h2>Talks</h2><p>4 March 2031<p>#</div> | 3  | 3  | false
        <div><p>#<p>#</div>                          | 10 | 2  | true
        <p><b>Talks</b><p>#                          | 10 | 2  | true
        <h2>A section</h2><p>#                       | 10 | 0  | false
        <p>#                                         | 10 | 1  | false
        <div class=comment><h4>Ann</h4><p>#</div>    | 10 | 2  | false
        <div><h2>Talks</h2><a href=/a>#</a></div>    | 10 | 2  | false
        """)
    void onlyManySimilarBlocksOfProseCount(String block, int copies, int keptParagraphs, boolean loses) {
        WebPage page = ArticleIO.fromHtml(block.replace("#", PROSE).repeat(copies));
        assertThat(ParsedPage.of(page).losesArticles(index -> index >= keptParagraphs))
                .isEqualTo(loses);
    }
}
