package org.parasift.io.internal.press.article;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.parasift.io.internal.markup.HtmlText;

/** Parses the HTML of exports and writes parts of it again. */
public final class ExportHtml {
    /** These tags highlight search terms, also inside a word, which must not be divided there. */
    private static final Pattern HIGHLIGHT =
            Pattern.compile("</?(?:span|font|mark)(?U:\\b)(?:[^<>\"]++|\"[^\"]*+\")*+>");

    private static final Pattern PADDING = Pattern.compile("&nbsp;(?=\\s*+<(?:/p|/div|br)>)");

    private ExportHtml() {}

    /** Returns the body of a page or fragment. */
    public static Element parse(String html) {
        Document page = Jsoup.parse(html);
        page.outputSettings().prettyPrint(false);
        return page.body();
    }

    /** Returns the markup of nodes as one block. */
    static String fragment(List<? extends Node> nodes) {
        String html = nodes.stream().map(Node::outerHtml).collect(Collectors.joining("", "<div>", "</div>"));
        return PADDING.matcher(HIGHLIGHT.matcher(html).replaceAll("")).replaceAll("");
    }

    /** Returns the lines of the text of nodes. */
    public static List<ExportLine> lines(List<? extends Node> nodes) {
        return nodes.isEmpty() ? List.of() : ExportLine.inText(HtmlText.of(fragment(nodes)));
    }

    /** Returns the prose in markup that is outside the articles. */
    public static List<String> proseIn(String html) {
        return ExportLine.texts(CoverPage.proseIn(ExportLine.inText(HtmlText.of(html))));
    }

    /** Returns the first line of an element's text. */
    public static String firstLine(Element element) {
        return HtmlText.of(fragment(List.of(element))).lines().findFirst().orElse("");
    }
}
