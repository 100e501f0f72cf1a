package org.parasift.train.io;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The field names of Firecrawl, Crawl4AI and LangChain. They are tried after all other names, so a record that has both
 * {@code html} and {@code markdown} is read as a web page.
 */
final class CrawlerFields {
    private static final Pattern TEXT = Pattern.compile("(?i)(?:raw[-_ ]?)?markdown|page[-_ ]?content");

    /** Members that describe a page. Most hold arbitrary names, such as those of its meta tags. */
    private static final Set<String> METADATA = Set.of(
            "metadata",
            "links",
            "media",
            "response_headers",
            "console_messages",
            "network_requests",
            "extracted_content");

    private CrawlerFields() {}

    static boolean isText(String name) {
        return TEXT.matcher(name.strip()).matches();
    }

    /** Returns whether a path of member names passes through a description of the page. */
    static boolean isMetadata(List<String> path) {
        return !Collections.disjoint(path, METADATA);
    }

    /** Returns the index of the first path that leads to a crawler's text, or -1. */
    static int findText(List<List<String>> paths) {
        for (int i = 0; i < paths.size(); i++) {
            List<String> path = paths.get(i);
            if (isText(path.get(path.size() - 1)) && !isMetadata(path)) {
                return i;
            }
        }
        return -1;
    }
}
