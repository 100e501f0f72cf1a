package org.parasift.bench.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.parasift.train.internal.html.Html;

/** Escapes report text for HTML and Markdown. Backticks mark code. */
final class Markup {
    private Markup() {}

    static String paragraph(String startTag, String text) {
        return text.isEmpty() ? "" : startTag + inline(text) + "</p>\n";
    }

    static String inline(String text) {
        return Html.escape(text).replaceAll("`([^`]+)`", "<code>$1</code>");
    }

    /** Escapes text so that Markdown shows no HTML, link or image in it. */
    static String markdown(String text) {
        return text.replace("<", "&lt;").replace("](", "]\\(");
    }

    /** Encodes a file name for a relative link. */
    static String link(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
