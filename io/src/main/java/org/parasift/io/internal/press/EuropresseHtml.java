package org.parasift.io.internal.press;

import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.Elements;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.ExportHtml;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.Headlines;
import org.parasift.io.internal.press.article.PressArticle;

/** Reads Europresse's HTML. An article is an {@code <article>} with a header and a footer, or a table cell in older files. */
final class EuropresseHtml {
    static final String SOURCE = "DocPublicationName";
    private static final List<String> TITLES = List.of(".titreArticleVisu", ".titreArticle", ".grandTitre");

    /** The paragraphs in the title's block, such as a kicker, and those below it. */
    private static final String NEAR_TITLE =
            ".titreArticle p, .titreArticleVisu ~ p, .titreArticle ~ p, .titreArticle ~ * p";

    /** The header's fields, the licence, the list of other editions, and labels such as "Note(s) :". */
    private static final String NOT_BODY =
            "." + SOURCE + ", .DocHeader, .titreArticleVisu, .docAuthors, article > footer,"
                    + " .Doc-LegalInfo, .Doc-SourceText, #divPubliC, [class^=apd-], .source-name-APD, aside b:matches(:$)";

    private static final Pattern ISSUE_NUMBER = Pattern.compile("(?i), (?:no\\.?|n°|vol\\.) ?\\S*\\d.*");
    private static final Pattern COPYRIGHT = Pattern.compile("\\s*© \\d{4}");

    private EuropresseHtml() {}

    static List<PressArticle> articles(String html, Consumer<String> outside) {
        if (!html.contains(SOURCE)) {
            return List.of();
        }
        Element page = ExportHtml.parse(html);
        Elements sources = page.getElementsByClass(SOURCE);
        if (sources.isEmpty()) {
            return List.of();
        }
        List<Element> articles = page.select(":is(article, #docContain):has(." + SOURCE + ", .DocText)");
        if (articles.isEmpty()) {
            articles = sources.stream()
                    .flatMap(source -> Stream.ofNullable(source.closest("td")))
                    .distinct()
                    .toList();
        }
        // An unclosed tag puts the later articles inside an earlier one.
        articles.forEach(Element::remove);
        ExportHtml.proseIn(page.outerHtml()).forEach(outside);
        articles.forEach(page::appendChild);
        return articles.stream()
                .filter(Element::hasText)
                .map(EuropresseHtml::read)
                .toList();
    }

    private static PressArticle read(Element article) {
        String title = TITLES.stream()
                .map(query -> article.select(query).text())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        String source = article.getElementsByClass(SOURCE).stream()
                .filter(Element::hasText)
                .findFirst()
                .map(ExportHtml::firstLine)
                .orElse("");
        Citation citation = new Citation(
                title,
                ISSUE_NUMBER.matcher(source).replaceFirst(""),
                article.select(".DocHeader").text());

        Elements nearTitle = article.select(NEAR_TITLE);
        article.select(NOT_BODY).remove();
        article.select("> header").forEach(header -> keepOnlyLead(header, title, nearTitle));
        if (article.nameIs("td")) {
            removeLicence(article);
        }
        return citation.withSubheadings(ExportHtml.lines(article.select("> header")))
                .withHtml(article.childNodes());
    }

    private static void keepOnlyLead(Element header, String title, Elements nearTitle) {
        List<Element> lead = header.select("p, .rdp__subtitle").stream()
                .filter(block -> block.hasClass("rdp__subtitle")
                        || ExportLines.isProse(block.text())
                        || (mayBeHeadline(block, nearTitle) && !title.contains(block.text())))
                .toList();
        header.empty().appendChildren(lead);
    }

    /** A name above the title's block is a section. */
    private static boolean mayBeHeadline(Element block, Elements nearTitle) {
        return nearTitle.contains(block) ? Headlines.mayBelong(block.text()) : Headlines.isPhrase(block.text());
    }

    /** Removes the last copyright line and the certificate below it, which have no markup of their own in a cell. */
    private static void removeLicence(Element cell) {
        List<TextNode> texts = cell.nodeStream(TextNode.class).toList();
        for (int i = texts.size() - 1; i >= 0; i--) {
            if (COPYRIGHT.matcher(texts.get(i).text()).lookingAt()) {
                texts.subList(i, texts.size()).forEach(Node::remove);
                return;
            }
        }
    }
}
