package org.parasift.io.internal.markdown;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/** Resolves the links of one page, and admits only {@code http}, {@code https} and {@code mailto}. Not thread-safe. */
final class Links {
    private static final Pattern WEB = Pattern.compile("(?i)https?://[^/?#]");
    private static final Pattern MAIL = Pattern.compile("(?i)mailto:.");
    private static final Pattern LINE_BREAKS = Pattern.compile("[\\t\\r\\n]");

    /** A link with a longer target is written as text. */
    static final int MAX_LENGTH = 4096;

    /** A long target is written again for every line in the link, so all targets share a limit. */
    private static final int MIN_BUDGET = 1 << 20;

    private static final int BUDGET_PER_CHARACTER = 32;

    private final String page;
    private final String base;
    private final Map<String, String> resolved = new HashMap<>();
    private long budget;

    /** Takes the page's URL and the target of its base element, which may be empty, and the length of its kept text. */
    Links(String address, String baseHref, int textLength) {
        String own = resolve("", address);
        String declared = baseHref.isBlank() ? "" : resolve(own, baseHref);
        this.page = withoutFragment(own);
        this.base = WEB.matcher(declared).lookingAt() ? declared : own;
        this.budget = MIN_BUDGET + (long) BUDGET_PER_CHARACTER * textLength;
    }

    /** Returns the URL to write for a link, or an empty string if only its text is written. */
    String target(String href) {
        // An empty fragment is a button for scripts.
        String url =
                href.isBlank() || href.equals("#") ? "" : resolved.computeIfAbsent(href, key -> resolve(base, key));
        budget -= url.length();
        return budget < 0 ? "" : url;
    }

    /** Returns whether a URL from {@link #target} leads to the page itself. */
    boolean isOwn(String url) {
        return withoutFragment(url).equals(page);
    }

    private static String withoutFragment(String url) {
        int hash = url.indexOf('#');
        return hash < 0 ? url : url.substring(0, hash);
    }

    private static String resolve(String base, String href) {
        if (href.length() > MAX_LENGTH) {
            return "";
        }
        String url = LINE_BREAKS.matcher(href).replaceAll("").trim();
        if (!isAllowed(url)) {
            Element link = new Element("a").attr("href", base.isEmpty() && url.startsWith("//") ? "https:" + url : url);
            link.setBaseUri(base);
            url = link.absUrl("href");
        }
        return isAllowed(url) ? encoded(url) : "";
    }

    private static boolean isAllowed(String url) {
        return WEB.matcher(url).lookingAt() || MAIL.matcher(url).lookingAt();
    }

    /** Percent-encodes the ASCII characters that no URL has, which could also end a link or a table cell. */
    private static String encoded(String url) {
        StringBuilder encoded = new StringBuilder(url.length());
        for (int i = 0; i < url.length(); i++) {
            char c = url.charAt(i);
            if (c <= ' ' || "\"<>\\`|\u007F".indexOf(c) >= 0) {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits((byte) c));
            } else {
                encoded.append(c);
            }
        }
        return encoded.toString();
    }
}
