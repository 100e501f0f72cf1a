package org.parasift.train.io;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.classify.internal.text.SiteNames;

/**
 * Determines an article's site. It tries, in order, a site field or a folder such as {@code site=cnn}, the host of the
 * URL, the source field, and the first folder whose name is not a number.
 */
public final class Site {
    /** Field names as {@link FieldNames#plain} returns them, in order of preference. */
    private static final List<String> NAMES = List.of("site", "domain", "sourcedomain", "hostname", "website");

    private static final List<String> ADDRESSES =
            List.of("url", "link", "uri", "permalink", "articleurl", "pageurl", "sourceurl");

    /** This field names a collection rather than a site if the record also has a URL. */
    private static final String SOURCE = "source";

    private static final Pattern URL = Pattern.compile("(?i)https?://[^/:?#\\s]");

    private Site() {}

    /**
     * Returns the site, or an empty string if it is unknown.
     *
     * @param members the record's values by field name
     * @param id the record's id, which is its URL in a crawl
     * @param folder the folder where it was found, with a slash after each name
     */
    public static String of(Map<String, String> members, String id, String folder) {
        Map<String, String> known = fields(members, folder);
        Stream<String> hosts =
                ADDRESSES.stream().flatMap(name -> SiteNames.host(known.getOrDefault(name, "")).stream());
        return named(known, NAMES)
                .or(hosts::findFirst)
                .or(() -> named(known, List.of(SOURCE)))
                .or(() -> id.startsWith("http") ? SiteNames.host(id) : Optional.empty())
                .or(() -> namedFolder(folder))
                .orElse("");
    }

    /**
     * Returns the normalized site whose templates apply, or an empty string if it is unknown. Unlike {@link #of}, this
     * prefers every URL, including the one that a web page declares, to the source field and the folder.
     *
     * @param pageUrl the URL that the page declares, or an empty string
     */
    public static String forTemplates(Map<String, String> members, String id, String folder, String pageUrl) {
        Map<String, String> known = fields(members, folder);
        Stream<String> fields = ADDRESSES.stream().map(name -> known.getOrDefault(name, ""));
        Stream<String> urls = Stream.of(id, pageUrl).filter(Site::isUrl);
        return named(known, NAMES)
                .or(() -> Stream.concat(fields, urls)
                        .filter(address ->
                                isUrl(address) || SiteNames.host(address).isPresent())
                        .findFirst())
                .or(() -> named(known, List.of(SOURCE)))
                .or(() -> namedFolder(folder))
                .map(SiteNames::normalize)
                .orElse("");
    }

    /**
     * Returns the article's {@code http} or {@code https} address, or an empty string if it is unknown.
     *
     * @param pageUrl the URL that the page declares, or an empty string
     */
    public static String url(Map<String, String> members, String id, String pageUrl) {
        Map<String, String> known = fields(members, "");
        Stream<String> fields = ADDRESSES.stream().map(name -> known.getOrDefault(name, ""));
        return Stream.concat(fields, Stream.of(id, pageUrl, known.getOrDefault(SOURCE, "")))
                .map(String::strip)
                .filter(Site::isUrl)
                .findFirst()
                .orElse("");
    }

    /** Returns whether an address starts with {@code http://} or {@code https://} and a host. */
    public static boolean isUrl(String address) {
        return URL.matcher(address).lookingAt();
    }

    /** Returns the record's values and those of folders such as {@code site=cnn}, by plain name. */
    private static Map<String, String> fields(Map<String, String> members, String folder) {
        Map<String, String> known = new HashMap<>();
        members.forEach((name, value) -> known.putIfAbsent(FieldNames.plain(name), value.strip()));
        for (String name : folder.split("/", -1)) {
            int equals = name.indexOf('=');
            if (equals > 0) {
                known.putIfAbsent(FieldNames.plain(name.substring(0, equals)), name.substring(equals + 1));
            }
        }
        return known;
    }

    private static Optional<String> namedFolder(String folder) {
        return Stream.of(folder.split("/"))
                .filter(name -> !name.contains("=") && name.chars().anyMatch(Character::isLetter))
                .findFirst();
    }

    private static Optional<String> named(Map<String, String> known, List<String> names) {
        return names.stream()
                .map(name -> known.getOrDefault(name, ""))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .map(site -> SiteNames.host(site).orElse(site));
    }
}
