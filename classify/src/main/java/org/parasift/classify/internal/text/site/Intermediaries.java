package org.parasift.classify.internal.text.site;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the publisher's address inside that of a web archive, cache, translator, aggregator or redirector. */
final class Intermediaries {
    /** An archived redirect to a cached page has three. */
    private static final int MAX_LAYERS = 5;

    private static final Set<String> HOSTS = Set.of(
            // archives
            "archive.org",
            "web.archive.org",
            "wayback.archive.org",
            "wayback.archive-it.org",
            "web.archive.org.au",
            "archive.today",
            "archive.fo",
            "archive.is",
            "archive.li",
            "archive.md",
            "archive.ph",
            "archive.vn",
            "arquivo.pt",
            "ghostarchive.org",
            "megalodon.jp",
            "perma.cc",
            "timetravel.mementoweb.org",
            "webarchive.loc.gov",
            "webarchive.nationalarchives.gov.uk",
            "webarchive.nla.gov.au",
            "webarchive.org.uk",
            "webcitation.org",
            // caches and proxies
            "cdn.ampproject.org",
            "webcache.googleusercontent.com",
            "translate.googleusercontent.com",
            "r.jina.ai",
            "12ft.io",
            // aggregators and redirectors
            "apple.news",
            "bing.com",
            "duckduckgo.com",
            "feedproxy.google.com",
            "feeds.feedburner.com",
            "href.li",
            "l.facebook.com",
            "lm.facebook.com",
            "l.instagram.com",
            "out.reddit.com",
            "r.search.yahoo.com",
            // link shorteners
            "bit.ly",
            "buff.ly",
            "dlvr.it",
            "goo.gl",
            "lnkd.in",
            "ow.ly",
            "t.co",
            "tinyurl.com");

    private static final Pattern HOST_FAMILIES = Pattern.compile(
            "(?:news\\.|translate\\.)?google\\.(?:com|(?:com?\\.)?[a-z]{2})|.+\\.safelinks\\.protection\\.outlook\\.com");

    /** Matches a host whose first label spells the publisher's: {@code my--paper-example} is {@code my-paper.example}. */
    private static final Pattern MIRROR = Pattern.compile(
            "(?:0-(?=.+-0\\.))?([^.]+?)(?:-0)?\\.(?:cdn\\.ampproject\\.org|bing-amp\\.com|translate\\.goog)");

    private static final Pattern HOST_AND_REST =
            Pattern.compile("(?i)(?:https?://)?(?:www\\.)?([^/:?#\\s]+)(?::\\d+)?([/?#].*|)", Pattern.DOTALL);

    /** Matches the path of a capture in any Wayback installation, such as a library's or a local one. */
    private static final Pattern CAPTURE = Pattern.compile("(?i)[^?#]*?/\\d{14}(?:[a-z]{2}_)?/https?:/");

    private static final Pattern EMBEDDED =
            Pattern.compile("""
            (?: (?: / | ^/?\\? | [?&/] (?:url|u|q|r|ru|uddg) = ) https?:/+   # /url?q=https://a.example
              | cache: (?: [\\w-]{12} : )? (?: https?:/+ )?                 # /search?q=cache:a.example
              | ^/ (?: amp | [cv] ) / (?: s/ )?                             # /amp/s/a.example
              | / (?: \\d{1,14} (?: [a-z]{2}_ | \\* )? | newest | oldest ) /  # /web/2024id_/a.example
              | [?&] (?:url|u) =                                            # /translate?u=a.example
            )
            (?! [^/.]+ \\. (?: s?html? | php | aspx? | pdf | txt | xml ) (?U:\\b) )  # not a file name
            ( [\\p{L}\\p{N}_-]+ \\. [\\p{L}\\p{N}_.-]* \\p{L} [\\p{L}\\p{N}-]* ) (?: :\\d+ )? ( [/?] .* | )
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** Matches the escapes of an address's delimiters, also if they were escaped repeatedly. */
    private static final Pattern ESCAPE = Pattern.compile("(?i)%(?:25){0,4}(2[6f]|3[adf])");

    /** Older Google News ids contain the address in Base64. Newer ones do not. */
    private static final Pattern NEWS_ID = Pattern.compile("/(?:articles|read)/((?:[\\w-]{4})++(?:[\\w-]{2,3})?)");

    private static final Pattern URL_IN_ID = Pattern.compile("https?://[!-~]+");

    private Intermediaries() {}

    /** Implements {@link SiteNames#original}. */
    static String unwrap(String address) {
        String current = address;
        for (int layer = 0; layer <= MAX_LAYERS; layer++) {
            String inner = inner(current);
            if (inner.equals(current)) {
                return current;
            }
            current = inner;
        }
        return "";
    }

    private static String inner(String address) {
        Matcher parts = HOST_AND_REST.matcher(address);
        if (!parts.matches()) {
            return address;
        }
        String host = parts.group(1).toLowerCase(Locale.ROOT);
        String rest = parts.group(2);
        Matcher mirror = MIRROR.matcher(host);
        if (mirror.matches()) {
            // An AMP cache hashes a long host, but repeats it in the path.
            String inPath = host.endsWith(".goog") ? "" : embedded(rest);
            return inPath.isEmpty() ? mirrored(mirror.group(1), rest) : inPath;
        }
        if (HOSTS.contains(host) || HOST_FAMILIES.matcher(host).matches()) {
            String inPath = embedded(rest);
            return inPath.isEmpty() && host.startsWith("news.") ? inNewsId(rest) : inPath;
        }
        return CAPTURE.matcher(rest).lookingAt() ? embedded(rest) : address;
    }

    private static String embedded(String rest) {
        String plain =
                ESCAPE.matcher(rest).replaceAll(escape -> Character.toString(Integer.parseInt(escape.group(1), 16)));
        Matcher found = EMBEDDED.matcher(plain);
        return found.find() ? "https://" + found.group(1) + found.group(2) : "";
    }

    private static String mirrored(String label, String rest) {
        String host = label.replace('-', '.').replace("..", "-");
        return host.contains(".") ? "https://" + host + rest : "";
    }

    private static String inNewsId(String rest) {
        Matcher id = NEWS_ID.matcher(rest);
        if (!id.find()) {
            return "";
        }
        byte[] bytes = Base64.getUrlDecoder().decode(id.group(1));
        Matcher url = URL_IN_ID.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        return url.find() ? url.group() : "";
    }
}
