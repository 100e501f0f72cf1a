package org.parasift.io.internal.markdown;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jsoup.nodes.Entities;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.ArticleIO;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Markdown changes only the form: parsed again, it has the words of the plain output, and no markup from the text. */
class SameWordsTest {
    private static final int SEEDS =
            Integer.getInteger("markdown.seeds", 300 * Integer.getInteger("parasift.caseFactor", 1));
    private static final String ADDRESS = "https://news.example/world/story.html";

    private static final List<String> BLOCKS = List.of(
            "p",
            "div",
            "h1",
            "h3",
            "blockquote",
            "pre",
            "ul",
            "ol",
            "ol start=7",
            "ol reversed",
            "li",
            "li",
            "table",
            "tr",
            "td",
            "td",
            "th",
            "td colspan=2",
            "td rowspan=3",
            "caption");

    private static final List<String> INLINES = List.of(
            "b",
            "i",
            "strong",
            "em",
            "code",
            "q",
            "sup",
            "span",
            "a href=/a",
            "a href='b (c)|`d\\'",
            "a href=#n",
            "a href=mailto:a@b.example",
            "a href=javascript:a()");

    /** Words, whitespace, and everything that Markdown could read as syntax. */
    private static final List<String> TEXTS = List.of(
            ("word,Iran,a,é,语,7,2024,\uD83D\uDE00,\uD835\uDC00,e\u0301, , , , ,    ,\t,\n,\n\n,\u00A0,\u3000,\u2028,\u200B,"
                            + "*,**,_,__,`,```,~,~~~,#,# , #,-,- ,---,+,+ ,=,===,1.,1. ,2) ,3.5,>,<,<b>,<!--,<https://a.example>,"
                            + "[,],(,),!,[a]: /b,[a](b),|,|-|,:-,:,\\,&,&amp;,&#35;,;,.,\",“,€,$,。")
                    .split(",", -1));

    @Test
    void randomPagesKeepTheirWords() {
        Set<String> seen = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            StringBuilder html = new StringBuilder();
            addContent(html, random, 5);
            seen.addAll(check(html.toString(), random, seed).nodes);
        }
        assertThat(seen).containsExactlyInAnyOrderElementsOf(Rendered.ALLOWED);
    }

    @Test
    void randomTextNeverBecomesMarkup() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            StringBuilder html = new StringBuilder();
            for (int line = 0; line < 6; line++) {
                addText(html.append(random.nextBoolean() ? "<p>" : "<br>"), random);
            }
            assertThat(check(html.toString(), random, seed).nodes)
                    .as("seed %d: %s", seed, html)
                    .isSubsetOf("Document", "Paragraph", "Text", "HardLineBreak");
        }
    }

    @Test
    @Tag("slow")
    @EnabledIfSystemProperty(named = "parasift.data", matches = ".+", disabledReason = "requires -Dparasift.data=DIR")
    void developmentPagesKeepTheirWords() throws IOException {
        Path file = Path.of(System.getProperty("parasift.data"), "html/html-dev.jsonl.xz");
        ArticleCleaner cleaner = ArticleCleaner.builtIn().anyTopic();
        Set<String> seen = new HashSet<>();
        try (Documents pages =
                ArticleIO.open(file, ReadOptions.DEFAULT.withText("html").withMarkdown(true))) {
            while (pages.hasNext()) {
                Document.Text page = (Document.Text) pages.next();
                CleanedArticle result = page.clean(cleaner);
                seen.addAll(check(page.cleanedText(result), result.text(), page.id()).nodes);
            }
        }
        assertThat(seen).contains("Heading", "OrderedList", "BlockQuote", "TableBlock", "Link");
    }

    private static void addContent(StringBuilder html, Random random, int depth) {
        for (int i = random.nextInt(4); i >= 0; i--) {
            int kind = depth == 0 ? 0 : random.nextInt(12);
            if (kind < 4) {
                addText(html, random);
            } else if (kind == 4) {
                html.append("<br>");
            } else if (kind == 5) {
                addContent(html.append("<table><tr><th>a<th>b<tr><td>"), random, depth - 1);
                addContent(html.append("<td>"), random, depth - 1);
                html.append("</table>");
            } else {
                String tag = pick(kind < 9 ? INLINES : BLOCKS, random);
                addContent(html.append('<').append(tag).append('>'), random, depth - 1);
                html.append(random.nextInt(10) == 0 ? "" : "</" + tag.split(" ", -1)[0] + ">");
            }
        }
    }

    private static void addText(StringBuilder html, Random random) {
        for (int i = random.nextInt(4); i >= 0; i--) {
            html.append(Entities.escape(pick(TEXTS.subList(0, random.nextBoolean() ? 14 : TEXTS.size()), random)));
        }
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Removes random paragraphs and parts of paragraphs from a page, and checks the Markdown of the rest. */
    private static Rendered check(String html, Random random, int seed) {
        HtmlText.Parsed parsed = HtmlText.parsePage("", html, notice -> {}, true);
        Article article = parsed.page().article();
        String text = article.text();
        assertThat(text)
                .as("seed %d", seed)
                .isEqualTo(HtmlText.page("", html).article().text());
        BitSet removed = new BitSet();
        for (Paragraph paragraph : article.paragraphs()) {
            int kind = random.nextInt(8);
            if (kind == 0) {
                removed.set(paragraph.start(), paragraph.end());
            } else if (kind == 1) {
                int start = offsetIn(text, paragraph.start(), paragraph.end(), random);
                removed.set(start, offsetIn(text, start, paragraph.end(), random));
            }
        }
        StringBuilder plain = new StringBuilder();
        for (int i = removed.nextClearBit(0); i < text.length(); i = removed.nextClearBit(i + 1)) {
            plain.append(text.charAt(i));
        }
        String markdown = parsed.outline().orElseThrow().toMarkdown(text, removed, ADDRESS);
        return check(markdown, plain.toString(), "seed " + seed + ": " + html + "\n" + markdown);
    }

    private static int offsetIn(String text, int start, int end, Random random) {
        return text.offsetByCodePoints(start, random.nextInt(text.codePointCount(start, end) + 1));
    }

    private static Rendered check(String markdown, String plain, String name) {
        Rendered rendered = new Rendered(markdown);
        assertThat(rendered.words()).as("%s", name).isEqualTo(Rendered.words(plain));
        assertThat(rendered.nodes).as("%s", name).isSubsetOf(Rendered.ALLOWED);
        assertThat(rendered.links).as("%s", name).allMatch(url -> url.matches("(?is)(https?://|mailto:).+"));
        return rendered;
    }
}
