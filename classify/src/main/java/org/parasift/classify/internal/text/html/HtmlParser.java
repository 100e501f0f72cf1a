package org.parasift.classify.internal.text.html;

import org.parasift.classify.WebPage;

/** Parses HTML. {@code parasift-io} provides this service, because this module has no dependencies. Thread-safe. */
public interface HtmlParser {
    /** Returns the visible text of a page or fragment, as training reads it. */
    String text(String html);

    /** Returns a page with its structure and metadata. */
    WebPage page(String html);
}
