package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldMarkupTest {
    private static final String ID = "https://example.org/talks";
    private static final String LEAD = "The two ministers met in Geneva on Tuesday.";

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aKeptPageEqualsOneThatIsParsedAgain(int hiddenSentences) {
        String html = "<html><script type='application/ld+json'>{\"@type\": \"NewsArticle\", \"articleBody\": \"" + LEAD
                + " Both sides promised further talks.".repeat(hiddenSentences) + "\"}</script><p>" + LEAD;
        FieldMarkup markup = new FieldMarkup(false);
        String text = markup.apply(html);
        assertThat(text.contains("promised")).isEqualTo(hiddenSentences > 0);
        assertThat(markup.takePage(ID, html).orElseThrow().page()).isEqualTo(HtmlText.page(ID, html));
    }

    @Test
    void aReaderThatLooksAheadNeverGetsThePageOfAnotherRow() {
        FieldMarkup markup = new FieldMarkup(false);
        assertThat(markup.apply("<html>One")).startsWith("One");
        assertThat(markup.apply("<html>Two")).startsWith("Two");
        assertThat(markup.takePage(ID, "<html>One")).isEmpty();
    }
}
