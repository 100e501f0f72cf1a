package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

/** Every article in the input is either read as its own record or reported as skipped. */
class EveryArticleTest {
    private static final int CASE_FACTOR = Integer.getInteger("parasift.caseFactor", 1);

    private static final Pattern MARK = Pattern.compile("#\\d+#");
    private static final String STORY =
            " The envoys of both countries met in Malmö {on Monday} to discuss the terms of a lasting ceasefire.";

    private SplittableRandom random = new SplittableRandom(0);
    private int articles;

    @Test
    void inNestedJson() throws IOException {
        for (int seed = 0; seed < 50 * CASE_FACTOR; seed++) {
            begin(seed);
            String json = json(4, pick("text", "body", "content"));
            assertThat(check(seed, json, "a.json")).isGreaterThan(0);
        }
    }

    @Test
    void inNestedXml() throws IOException {
        for (int seed = 0; seed < 50 * CASE_FACTOR; seed++) {
            begin(seed);
            String xml = pick("<?xml version='1.0'?>", "") + several(() -> xml(3), "\n");
            assertThat(check(seed, xml, "a.xml")).as(xml).isEqualTo(articles);
        }
    }

    @Test
    void inCollectionsOfBareXmlTexts() throws IOException {
        for (int seed = 0; seed < 50 * CASE_FACTOR; seed++) {
            begin(seed);
            String xml = element("corpus", bareTexts(3, pick("text", "news", "bericht", "article", "body")));
            assertThat(check(seed, xml, "a.xml")).as(xml).isEqualTo(articles);
        }
    }

    private String bareTexts(int depth, String name) {
        return depth == 0 || random.nextInt(3) == 0
                ? several(
                        () -> element(
                                name,
                                pick("%", "<p>%</p><p>More.</p>", "<![CDATA[<p>%</p>]]>")
                                        .replace("%", story())),
                        "")
                : several(() -> element(pick("asia", "europe", "group", "section"), bareTexts(depth - 1, name)), "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a.json | {"asia": [{"text": "%"}], "none": [], "europe": [{"text": "%"}, {"text": "%"}]}
        a.json | {"message": "ok", "data": {"articles": [{"body": "%"}, {"body": "%"}]}}
        a.json | [{"articles": [{"text": "%"}]}, {"articles": []}, {"articles": [{"text": "%"}]}]
        a.json | [{"content": {"rendered": "%"}, "title": {"rendered": "T"}, "excerpt": {"rendered": "The envoys of both countries met on Monday to discuss the terms of a lasting ceasefire."}}]
        a.json | [[{"text": "%"}], [{"text": "%"}]]
        a.json | {"a": {"b": {"c": {"d": {"e": {"text": "%"}}}}}}
        a.json | {"body": {"summary": ["%"], "sections": [{"paragraphs": ["More."]}]}}
        a.xml  | <rss><channel><title>T</title><item><description>%</description></item><item><title>%</title></item></channel></rss>
        a.xml  | <feed><entry><content type="html">&lt;p&gt;%&lt;/p&gt;</content></entry></feed>
        a.xml  | <data><row text="%"/><row text="%"/></data>
        a.xml  | <s:Envelope><s:Body><list><row><a>%</a></row><row><a>%</a></row></list></s:Body></s:Envelope>
        a.txt  | %␊End of Document␊␊%␊End of Document␊
        a.txt  | Cover␊  1 of 2 DOCUMENTS␊%␊  2 of 2 DOCUMENTS␊%
        a.txt  | %␊Document LBA0000020310303er3300001␊%␊Document J000000020310304er3400002
        a.csv  | url,position,text␊a,1,%␊b,2,%␊c,1,%
        a.csv  | url,position,text␊a,1,%␊a,2,%
        a.csv  | url,position,text␊a,1,%␊a,1,%␊b,2,%␊b,2,%
        a.csv  | url,position,text␊a,1,%␊a,4,%␊b,2,%␊b,7,%
        a.csv  | url,position,text␊a,1,%␊a,2,%␊b,3,%␊b,4,%
        -      | Unnamed: 0,text,url (long)␊0,"%␊More.",a␊1,%,b
        -      | <article><title>T</title><body>%</body></article><article><title>T</title><body>%</body></article>
        -      | <article><h1>T</h1><p>%<br></article>␊<article><p>%</p></article>
        a.html | <html><p>%</p></html>␊<!doctype html><html><p>%</p></html>
        a.xml  | <article><p>%</p></article><article><p>%</p></article>
        a.xml  | <doc><text>%</text><text>%</text></doc>
        a.xml  | <export><title>T</title><text id="1">%</text><text id="2">%</text></export>
        a.xml  | <export><title>T</title><news>%</news><news>%</news></export>
        a.xml  | <export><x><title>T</title><y>%</y></x><x><title>T</title><y>%</y></x></export>
        a.xml  | <article><body><p>%</p><article><p>%</p></article></body></article>
        a.txt  | Talks␊␊<p>%</p><p>More.</p>
        """)
    void commonLayoutsAreReadWhole(String name, String layout) throws IOException {
        String input = Pattern.compile("%").matcher(layout.replace('␊', '\n')).replaceAll(slot -> story());
        assertThat(check(0, input, name)).isEqualTo(articles);
    }

    /** Checks the invariant and returns the number of articles read. */
    private int check(int seed, String input, String name) throws IOException {
        String context = "seed " + seed + ": " + input;
        List<String> marks = new ArrayList<>();
        try (InputDocuments documents = InputDocuments.open(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), name, ReadSettings.DEFAULT)) {
            documents.forEachRemaining(document -> {
                assertThat(document).as(context).isInstanceOf(InputDocument.Text.class);
                String text = ((InputDocument.Text) document).article().text();
                List<String> own =
                        MARK.matcher(text).results().map(MatchResult::group).toList();
                assertThat(own).as(context).hasSize(1);
                assertThat(text).as(context).doesNotContain("<p>");
                marks.addAll(own);
            });
            long skipped = documents.notices().skipped().values().stream().reduce(0L, Long::sum);
            assertThat(marks).as(context).doesNotHaveDuplicates().hasSize(articles - (int) skipped);
        }
        return marks.size();
    }

    private String json(int depth, String field) {
        int[] key = {0};
        return switch (depth == 0 ? 0 : random.nextInt(6)) {
            case 0 -> "{\"title\": \"T\", \"" + field + "\": \"" + story() + "\"}";
            case 1 ->
                "{\"title\": \"T\", \"" + field + "\": \"" + story() + "\", \"related\": " + json(depth - 1, field)
                        + "}";
            case 2, 3 -> "[" + several(() -> json(depth - 1, field), ",\n") + "]";
            default ->
                "{" + pick("", "\"count\": 3, ", "\"tags\": [\"é\"], ") + (depth == 4 ? unrecognized() : "")
                        + several(() -> "\"k" + key[0]++ + "\": " + json(depth - 1, field), ", ") + "}";
        };
    }

    /** Returns nothing, or an array of articles that have no text field. */
    private String unrecognized() {
        String form = pick("", "\"%\"", "{\"title\": \"T\", \"description\": \"%\"}");
        return form.isEmpty()
                ? ""
                : "\"briefs\": ["
                        + several(() -> form.replace("%", "#" + articles++ + "# The envoys met on Monday."), ", ")
                        + "], ";
    }

    private String xml(int depth) {
        if (depth > 0 && random.nextInt(4) > 0) {
            return element(
                    pick("resultSet", "data", "hit", "itemSet", "section", "document", "content"),
                    pick("", "<count>3</count>") + several(() -> xml(depth - 1), ""));
        }
        String body = pick("%", "<p>%</p><p>More.</p>", "<![CDATA[<p>%</p>]]>").replace("%", story());
        return element(
                pick("article", "row", "item", "newsItem", "meldung"),
                "<title>T</title>" + element(pick("body", "text"), body) + nested(depth));
    }

    /** Returns nothing, or an untitled article that contains another one. */
    private String nested(int depth) {
        return depth == 0 || random.nextInt(3) > 0 ? "" : element("article", element("body", story()) + xml(0));
    }

    private static String element(String name, String content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }

    private void begin(int seed) {
        random = new SplittableRandom(seed);
        articles = 0;
    }

    private String story() {
        return "#" + articles++ + "#" + STORY;
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String several(Supplier<String> part, String separator) {
        return Stream.generate(part).limit(1 + random.nextInt(3)).collect(Collectors.joining(separator));
    }
}
