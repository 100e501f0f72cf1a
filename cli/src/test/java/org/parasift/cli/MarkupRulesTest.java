package org.parasift.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Decision;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.io.ArticleIO;
import org.parasift.io.internal.markup.MarkupChoice;

/** Shows the benefit of the rules that change no benchmark page. If a new model no longer needs one, omit the rule. */
class MarkupRulesTest {
    private static final String STORY = "<p>The council approved the new harbour plan on Tuesday after a debate that"
            + " lasted for more than six hours, the mayor said.</p>";

    private final MarkupModel model = MarkupModel.builtIn();

    @Test
    void theTextModelRemovesANoteFromBareParagraphs() {
        String html = STORY + "<p>This material may not be published, broadcast, rewritten or redistributed.</p>"
                + "<p>Work on the eastern pier will begin in March and is expected to take two years, according to the"
                + " port authority.</p>";
        assertThat(classify(html, model).get(1).decision()).isEqualTo(Decision.DROP);
        assertThat(classify(html, model.without(FixedRule.UNMARKED_BLOCK))
                        .get(1)
                        .decision())
                .isNotEqualTo(Decision.DROP);
    }

    @Test
    void theOnlyProseOfAPageIsNotSpam() {
        String html =
                "<body><nav>" + "<a href=/a>World news</a><br>".repeat(30) + "</nav><footer class=footer>" + STORY;
        assertThat(classify(html, model).get(30).probability("spam")).isLessThan(0.5);
        assertThat(classify(html, model.without(FixedRule.ONLY_PROSE)).get(30).probability("spam"))
                .isGreaterThan(0.5);
    }

    @Test
    void commentsThatOutweighAShortStoryAreRemoved() throws IOException {
        String html;
        try (InputStream page =
                Objects.requireNonNull(getClass().getResourceAsStream("/released-models/comments.html"))) {
            html = new String(page.readAllBytes(), UTF_8);
        }
        int firstComment = 4;
        assertThat(classify(html, model).get(firstComment).decision()).isEqualTo(Decision.DROP);
        assertThat(classify(html, model.without(FixedRule.COMMENT))
                        .get(firstComment)
                        .decision())
                .isEqualTo(Decision.KEEP);
    }

    private static List<Verdict> classify(String html, MarkupModel markup) {
        WebPage page = ArticleIO.fromHtml(html);
        return MarkupChoice.of(markup)
                .applyTo(ParagraphClassifier.builtIn())
                .anyTopic()
                .classify(page);
    }
}
