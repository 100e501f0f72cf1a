package org.parasift.io.internal.markup;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the URLs by which a page and its metadata refer to a story. */
final class PageAddresses {
    private static final Pattern SCHEME_OR_FRAGMENT = Pattern.compile("^(https?:)?//(www\\.)?|#.*");
    private static final Pattern PATH_ENDING = Pattern.compile("(/amp)?/?$");
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final String DELIMITERS = "%/?#&=;+";

    /** Query parameters that track the reader or select the AMP version, and never select a story. */
    private static final Pattern INCIDENTAL = Pattern.compile("(utm_\\w*|fbclid|gclid|amp)(=.*)?|outputType=amp|");

    private static final Pattern PARAMETER = Pattern.compile("[?&](?!page=)(?:([^?&=]++)=)?([^&]*+)");

    /** A last segment that identifies a story in any section: a long number, or a slug of three or more words. */
    private static final Pattern UNIQUE_ENDING = Pattern.compile("(\\d{6}|[^/-]-[^/-]++-[^/-])[^/]*+$");

    /** The host, and an optional edition such as {@code /en}, {@code /en-gb} or {@code /amp}. */
    private static final String SITE_ROOT = "^[^/]*+(/amp|/[a-z]{2}([-_][A-Za-z]{2})?)?";

    private static final String SEGMENT_END = "(\\.[a-z]+){0,2}([/?;]|$)";

    private PageAddresses() {}

    /** Returns a key that is equal for URLs that differ only in scheme, fragment, percent-encoding, tracking or an AMP suffix. */
    static String comparable(String url) {
        String[] parts =
                unescape(SCHEME_OR_FRAGMENT.matcher(url).replaceAll("")).split("\\?", 2);
        String path = PATH_ENDING.matcher(parts[0]).replaceFirst("");
        String query = Stream.of(parts.length > 1 ? parts[1].split("&") : new String[0])
                .filter(parameter -> !INCIDENTAL.matcher(parameter).matches())
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "/?" + query;
    }

    /** Returns one char per byte, because decoding as UTF-8 would make different escapes of another charset equal. */
    private static String unescape(String url) {
        String bytes = new String(url.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return ESCAPE.matcher(bytes).replaceAll(escape -> Matcher.quoteReplacement(unescape(escape)));
    }

    private static String unescape(MatchResult escape) {
        char value = (char) Integer.parseInt(escape.group(1), 16);
        boolean staysEscaped = DELIMITERS.indexOf(value) >= 0;
        return staysEscaped ? escape.group().toUpperCase(Locale.ROOT) : String.valueOf(value);
    }

    /**
     * Allows for the other addresses of one page: another host or edition, further path segments or parameters, a suffix such as
     * {@code .html}, or the site's home page as a placeholder. Both arguments are {@linkplain #comparable keys}.
     */
    static boolean isSamePage(String item, String page) {
        String path = item.replaceAll("(?s)^[^/]*|/\\?.*", "");
        String start = UNIQUE_ENDING.matcher(path).find() ? "" : SITE_ROOT;
        boolean samePath = path.isEmpty()
                || Pattern.compile(start + Pattern.quote(path) + SEGMENT_END)
                        .matcher(page)
                        .find();
        Map<String, String> others = parameters(page);
        return samePath
                && parameters(item).entrySet().stream()
                        .allMatch(own -> others.getOrDefault(own.getKey(), own.getValue())
                                .equals(own.getValue()));
    }

    /** Returns the query parameters that may select a story, such as {@code id=12}. A bare value has an empty name. */
    private static Map<String, String> parameters(String url) {
        return PARAMETER
                .matcher(url)
                .results()
                .collect(Collectors.toMap(
                        found -> found.group(1) == null ? "" : found.group(1),
                        found -> found.group(2),
                        (first, second) -> first));
    }
}
