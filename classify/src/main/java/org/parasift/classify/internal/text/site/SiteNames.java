package org.parasift.classify.internal.text.site;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reduces the ways of writing a site to one name. */
public final class SiteNames {
    private static final Pattern HOST =
            Pattern.compile("(?i)(?:https?://)?(?:www\\.)?([^/:?#\\s]+\\.[a-z]{2,})(?:[/:?#].*)?", Pattern.DOTALL);

    /** Matches what {@link #HOST} does not: numeric and internationalized hosts. */
    private static final Pattern URL = Pattern.compile("(?i)https?://(?:www\\.)?([^/:?#\\s]+).*", Pattern.DOTALL);

    private SiteNames() {}

    /**
     * Returns the host of a URL or domain name, or else the name itself, in lower case. The host is that of the {@link
     * #original} address, so the result is empty if there is none.
     */
    public static String normalize(String site) {
        return literal(original(site.strip()));
    }

    /** Returns the same as {@link #normalize}, except that a web archive, cache or redirector is itself the site. */
    public static String literal(String site) {
        String name = site.strip().toLowerCase(Locale.ROOT);
        if (name.indexOf('/') < 0 && name.indexOf(':') < 0 && !name.startsWith("www.")) {
            return name;
        }
        return host(name).or(() -> group(URL, name)).orElse(name);
    }

    /**
     * Returns the publisher's address. For a web archive, cache or redirector, that is the embedded address, or an empty
     * string if there is none. Any other address or name is returned unchanged.
     */
    public static String original(String address) {
        return Intermediaries.unwrap(address);
    }

    /** Returns the site of the URL that a page declares, or an empty string if that URL is relative. */
    public static String ofPage(String url) {
        return isAbsolute(url) ? normalize(url) : "";
    }

    /** Returns whether an address is an {@code http} or {@code https} URL with a host. */
    static boolean isAbsolute(String url) {
        return URL.matcher(url.strip()).matches();
    }

    /** Returns the host of a URL or domain name, in lower case and without {@code www.}. */
    public static Optional<String> host(String address) {
        return group(HOST, address);
    }

    private static Optional<String> group(Pattern pattern, String address) {
        Matcher host = pattern.matcher(address);
        return host.matches() ? Optional.of(host.group(1).toLowerCase(Locale.ROOT)) : Optional.empty();
    }
}
