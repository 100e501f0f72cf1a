package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageDataTest {
    private static final List<String> STORY = List.of(
            "Envoys from both capitals met in Muscat on Monday, two months after the strait was closed to tankers.",
            "“We have a draft,” the mediator said. She declined to say when the two presidents might sign it.",
            "“Nothing is agreed,” replied a spokesman for the navy, whose ships still patrol the northern channel.",
            "Insurers have withdrawn cover for the route, and forty vessels are waiting at anchor outside the gulf.",
            "A second round is planned for June in Doha, where the question of inspections will be on the agenda.");
    private static final String BODY = String.join("\n", STORY);
    private static final String LEAD = "<p>" + STORY.get(0) + "</p><p>" + STORY.get(1) + "</p>";

    private final List<String> notices = new ArrayList<>();

    private static String page(String body, String shown) {
        return "<html><script type='application/ld+json'>{\"@type\":\"NewsArticle\",\"headline\":\"Talks\","
                + "\"articleBody\":" + new TextNode(body) + "}</script><h1>Talks</h1>" + shown + "<p>Contact</p>";
    }

    private List<String> read(String html) {
        String text = HtmlText.page("", html, notices::add).article().text();
        assertThat(HtmlText.of(html)).isEqualTo(text);
        return text.lines().filter(line -> !line.isEmpty()).toList();
    }

    private static List<String> around(List<String> story) {
        List<String> lines = new ArrayList<>(story);
        lines.add(0, "Talks");
        lines.add("Contact");
        return lines;
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n\r\n", "</p><p>", "<br />", "&lt;/p&gt;&lt;p&gt;"})
    void theDeclaredBodyContinuesTheVisibleLead(String separator) {
        assertThat(read(page(String.join(separator, STORY), LEAD))).isEqualTo(around(STORY));
        assertThat(notices).singleElement().asString().contains("was read from its JSON-LD articleBody");
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", ""})
    void aBodyWithoutLineBreaksContinuesAsOneParagraph(String separator) {
        assertThat(read(page(String.join(separator, STORY), LEAD)))
                .isEqualTo(around(List.of(STORY.get(0), STORY.get(1), String.join(separator, STORY.subList(2, 5)))));
    }

    @Test
    void aParagraphThatFadesOutIsRepeatedInFull() {
        assertThat(read(page(BODY, "<p>" + STORY.get(0).substring(0, 45) + "…</p>")))
                .containsSequence(STORY);
    }

    @Test
    void aPageThatShowsOnlyItsHeadlineGetsTheWholeBody() {
        assertThat(read(page(BODY, ""))).isEqualTo(around(STORY));
    }

    @Test
    void aCompleteStoryIsNotRepeated() {
        assertThat(read(page(BODY.replaceAll("[“”]", "&quot;"), "<p>" + String.join("<p>", STORY))))
                .isEqualTo(around(STORY));
        assertThat(notices).isEmpty();
    }

    @Test
    void theBodyOfAnotherStoryIsReportedAndNotUsed() {
        String other = "The harvest festival drew a record crowd to the valley this year. ".repeat(9);
        assertThat(read(page(other, LEAD))).isEqualTo(around(STORY.subList(0, 2)));
        assertThat(notices).singleElement().asString().contains("does not continue the visible text");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<script id=__NEXT_DATA__ type=application/json>{\"props\":{\"body\":%s}}</script>",
                "<nav>Home</nav><script>window.__NUXT__=(function(a){return {body:%s}}(1))</script>",
                "<h1>Talks</h1><script>Site.content={text:%s}</script>",
                "<div id=app></div><script src=app.js></script>"
            })
    void aStoryInScriptDataIsReported(String html) {
        read(html.formatted(new TextNode(BODY + "\n" + BODY)));
        assertThat(notices).singleElement().asString().contains("script data");
    }

    @Test
    void ordinaryScriptsOnAShortPageAreNotReported() {
        read(LEAD + "<script>" + "var a = document.body; if (a) { a.className = 'js'; }\n".repeat(99) + "</script>");
        assertThat(notices).isEmpty();
    }
}
