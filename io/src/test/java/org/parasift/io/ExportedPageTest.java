package org.parasift.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.ParsedPage;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.write.JsonRecords;

class ExportedPageTest {
    private static final String EXPORT = """
            <html><body><div class="article enArticle"><div id="hd"><b>Talks resume</b></div>
            <div>12 words</div><div>4 March 2031</div><div>The Courier</div><div>COURIE</div><div>© 2031</div>
            <p class="articleParagraph">The envoys met.</p><p class="articleParagraph">They leave today.</p>
            <p>Document COURIE0020310304er3400001</p></div></body></html>
            """;

    @Test
    void anArticleOfAnHtmlExportHasAPageThatCleaningDoesNotUse() throws IOException {
        try (InputDocuments documents = InputDocuments.open(
                new ByteArrayInputStream(EXPORT.getBytes(UTF_8)), "in.html", ReadSettings.DEFAULT)) {
            InputDocument.Text text = (InputDocument.Text) documents.next();
            WebPage page = text.origin().page().orElseThrow();
            assertThat(page.article()).isEqualTo(text.article());
            assertThat(page.metadata()).isEqualTo(new PageMetadata("Talks resume", "", "2031-03-04", "", ""));
            assertThat(ParsedPage.of(page).losesArticles(paragraph -> false)).isFalse();

            assertThat(text.origin().markup()).isEmpty();
            assertThat(JsonRecords.ok(text).toString()).doesNotContain("Talks resume");
        }
    }
}
