package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.select.Elements;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.ExportHtml;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.Headlines;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.io.internal.press.article.PressDate;

/**
 * Reads Factiva's HTML. An article is a {@code <div class="article enArticle">}, named after its language. It holds
 * either a header and paragraphs, or a table with one row per field if it was saved with its indexing.
 */
final class FactivaHtml {
    static final String PARAGRAPH = "articleParagraph";
    private static final String ARTICLE = "div.article[class~=(?U:\\b)[a-zA-Z-]{2,5}Article(?U:\\b)]";
    private static final String HEADLINE = "#hd, [class~=(?U:\\b)[a-zA-Z-]{2,5}Headline(?U:\\b)]";

    private static final Pattern START = Pattern.compile("(?=<div class=[\"']article [a-zA-Z-]{2,5}Article[\"'])");

    /** The column of results on Factiva's own page. */
    private static final Pattern OWN_PAGE = Pattern.compile("id=[\"']?contentLeft(?U:\\b)");

    private static final Pattern ACCESSION_NUMBER = Pattern.compile(ExportMarkers.ACCESSION_NUMBER);

    /** A list of index terms, or an identifier. */
    private static final Pattern CODES = Pattern.compile(" \\| |^\\p{Graph}+$");

    private static final int MAX_NAME_LENGTH = 80;

    private FactivaHtml() {}

    static List<PressArticle> articles(String html, Consumer<String> outside) {
        if (!html.contains(PARAGRAPH)) {
            return List.of();
        }
        List<PressArticle> articles = new ArrayList<>();
        boolean isOwnPage = OWN_PAGE.matcher(html).find();
        boolean fromFactiva = false;
        long articleChars = 0;
        long otherChars = 0;
        // The tree of a whole export would take many times the memory of its file.
        for (String part : START.split(html, -1)) {
            Element page = ExportHtml.parse(part);
            Elements own = page.select(ARTICLE);
            // An unclosed tag puts the later articles inside an earlier one.
            own.forEach(Element::remove);
            otherChars += page.text().length();
            // Factiva's own page has long lines that are not sentences, such as the query.
            ExportHtml.proseIn(page.outerHtml()).stream()
                    .filter(line -> !isOwnPage || ExportLines.isStatement(line))
                    .forEach(outside);
            for (Element article : own) {
                String text = article.text();
                articleChars += text.length();
                fromFactiva |= article.selectFirst("#hd, td.index") != null
                        || ACCESSION_NUMBER.matcher(text).find();
                page.appendChild(article);
                articles.add(article.selectFirst("td.index") == null ? plain(article) : indexed(article));
            }
        }
        // Exclude a site that has the same class names, and a page into which an article was pasted.
        return fromFactiva && (articles.size() > 1 || isOwnPage || articleChars > otherChars) ? articles : List.of();
    }

    private static PressArticle plain(Element article) {
        article.select("> :has(#hd):has(." + PARAGRAPH + ")").unwrap();
        List<Element> blocks =
                article.children().stream().filter(Element::hasText).toList();
        int headline = ExportLines.find(blocks, 0, block -> block.selectFirst(HEADLINE) != null);
        int header = headline == blocks.size() ? 0 : headline + 1;
        int start = ExportLines.find(blocks, header, FactivaHtml::isBody);
        List<String> lines =
                blocks.subList(header, start).stream().map(Element::text).toList();
        int subheading = ExportLines.find(blocks.subList(0, start), header, block -> !isSubheading(block)) - header;
        String title = title(article) + " " + String.join(" ", lines.subList(0, subheading));
        int count = Math.max(subheading, FactivaHeader.countIndex(lines));
        List<Element> doubtful = doubtful(blocks.subList(header + subheading, header + count));
        Citation citation = FactivaHeader.below(title, lines).withSubheadings(ExportHtml.lines(doubtful));
        List<Node> body = new ArrayList<>(doubtful);
        if (start < blocks.size()) {
            removeClosingFields(blocks);
            body.addAll(article.childNodes().subList(blocks.get(start).siblingIndex(), article.childNodeSize()));
        }
        return body.isEmpty() ? citation.withText("") : citation.withHtml(body);
    }

    /** Selects the blocks above the word count that may belong to the headline. The author and a credit follow them. */
    private static List<Element> doubtful(List<Element> blocks) {
        return blocks.stream()
                .takeWhile(block -> !block.hasClass("author") && Headlines.mayBelong(block.text()))
                .toList();
    }

    /** Paragraphs without a class follow the body: captions and notes, then the publisher and the accession number. */
    private static void removeClosingFields(List<Element> blocks) {
        for (int i = blocks.size() - 1; !isBody(blocks.get(i)); i--) {
            String text = blocks.get(i).text();
            boolean note = text.length() > MAX_NAME_LENGTH || (i < blocks.size() - 2 && ExportLines.isSentence(text));
            if (blocks.get(i).nameIs("p") && (!note || CODES.matcher(text).find())) {
                blocks.get(i).empty();
            }
        }
    }

    private static boolean isBody(Element block) {
        return block.selectFirst("pre, ." + PARAGRAPH) != null;
    }

    private static PressArticle indexed(Element article) {
        Map<String, String> fields = new HashMap<>();
        List<Element> body = new ArrayList<>();
        for (Element code : article.select("td.index")) {
            Element value = code.nextElementSibling();
            if (value != null && (FactivaFields.PROSE_CODES.contains(code.text()) || isBody(value))) {
                body.add(value.tagName("div"));
            } else if (value != null) {
                fields.putIfAbsent(code.text(), value.text());
            }
        }
        return new Citation(fields.getOrDefault("HD", ""), fields.getOrDefault("SN", ""), fields.getOrDefault("PD", ""))
                .withHtml(body);
    }

    /** Returns the headline without its number in the results, as in "12) Talks resume". */
    private static String title(Element article) {
        Element headline = article.selectFirst(HEADLINE);
        if (headline == null) {
            return "";
        }
        return headline.selectFirst(".counted") == null
                ? headline.text()
                : headline.text().replaceFirst("^\\d+\\) ", "");
    }

    /** Returns whether a block is a further line of a headline. These precede the author and the word count. */
    private static boolean isSubheading(Element block) {
        return block.selectFirst(HEADLINE) != null || isUnmarkedSubheading(block);
    }

    private static boolean isUnmarkedSubheading(Element block) {
        return !block.hasClass("author")
                && Headlines.isPhrase(block.text())
                && PressDate.iso(block.text()).isEmpty();
    }
}
