package org.parasift.io.internal.field;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.classify.internal.text.site.SiteNames;
import org.parasift.io.internal.json.NestedFields;

/**
 * Determines an article's site. It tries, in order, a site field or a folder such as {@code site=cnn}, the host of the
 * URL, the same fields in the record's metadata, the source field, and the first folder whose name is not a number. The
 * address of a web archive or redirector counts as the address that it embeds, and is skipped if it embeds none.
 */
public final class Site {
    /** Field names as {@link FieldNames#plain} returns them, in order of preference. */
    private static final List<String> NAMES = List.of("site", "domain", "sourcedomain", "hostname", "website");

    private static final List<String> ADDRESSES =
            List.of("url", "link", "uri", "permalink", "articleurl", "pageurl", "sourceurl");

    /** This field names a collection rather than a site if the record also has a URL. */
    private static final String SOURCE = "source";

    /** The prefixes of nested fields, such as {@code metadata.url}, in order of preference. */
    private static final List<String> METADATA = List.of("metadata", "meta", NestedFields.BESIDE_TEXT);

    /** LangChain's {@code metadata.source} is a path if the document was loaded from a file. */
    private static final Pattern FILE = Pattern.compile(
            "(?i)[/\\\\]|\\.(?:txt|md|pdf|s?html?|xml|csv|tsv|jsonl?|docx?|pptx?|xlsx?|epub|eml|rtf|rst)$");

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
        return inFields(known, SiteNames::host)
                .or(() -> source(known))
                .or(() -> id.startsWith("http") ? SiteNames.host(SiteNames.original(id)) : Optional.empty())
                .or(() -> namedFolder(folder))
                .orElse(known.getOrDefault("site", "")); // labelled data can still be split by an archive's name
    }

    /**
     * Returns the normalized site whose templates apply, or an empty string if it is unknown. Unlike {@link #of}, this
     * prefers every URL, including the one that a web page declares, to the source field and the folder.
     *
     * @param pageUrl the URL that the page declares, or an empty string
     */
    public static String forTemplates(Map<String, String> members, String id, String folder, String pageUrl) {
        Map<String, String> known = fields(members, folder);
        return inFields(known, Site::address)
                .or(() -> first(Stream.of(id, pageUrl).filter(Site::isUrl), Site::address))
                .or(() -> source(known))
                .or(() -> namedFolder(folder))
                .map(SiteNames::normalize)
                .orElse("");
    }

    /**
     * Returns the same as {@link #forTemplates}, except that it ignores metadata, and that a web archive or redirector is
     * itself the site. Version 0.4.0 learned templates under this name.
     *
     * @param pageUrl the URL that the page declares, or an empty string
     */
    public static String literal(Map<String, String> members, String id, String folder, String pageUrl) {
        Map<String, String> known = fields(members, folder);
        return Stream.of(
                        values(known, NAMES).flatMap(value -> name(value).stream()),
                        values(known, ADDRESSES).flatMap(value -> address(value).stream()),
                        Stream.of(id, pageUrl).filter(Site::isUrl),
                        values(known, List.of(SOURCE)).flatMap(value -> name(value).stream()),
                        namedFolder(folder).stream())
                .flatMap(Function.identity())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .map(SiteNames::literal)
                .orElse("");
    }

    /**
     * Returns the article's {@code http} or {@code https} address, or an empty string if it is unknown.
     *
     * @param pageUrl the URL that the page declares, or an empty string
     */
    public static String url(Map<String, String> members, String id, String pageUrl) {
        Map<String, String> known = fields(members, "");
        return Stream.of(
                        values(known, ADDRESSES),
                        nested(known, ADDRESSES),
                        Stream.of(id, pageUrl, known.getOrDefault(SOURCE, "")),
                        nested(known, List.of(SOURCE)))
                .flatMap(Function.identity())
                .map(String::strip)
                .filter(Site::isUrl)
                .findFirst()
                .orElse("");
    }

    /** Returns whether a field that is not {@linkplain NestedFields#mayNest nested} can name a site. */
    public static boolean mayBeIn(String field) {
        String plain = FieldNames.plain(field);
        return plain.endsWith(SOURCE)
                || NAMES.stream().anyMatch(plain::endsWith)
                || ADDRESSES.stream().anyMatch(plain::endsWith);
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

    /** Returns the site that a site or URL field gives, preferring the record's own fields to its metadata. */
    private static Optional<String> inFields(Map<String, String> known, Function<String, Optional<String>> ofAddress) {
        return first(values(known, NAMES), Site::name)
                .or(() -> first(values(known, ADDRESSES), ofAddress))
                .or(() -> first(nested(known, ADDRESSES), ofAddress))
                .or(() -> first(nested(known, List.of(SOURCE)).filter(Site::isUrl), ofAddress))
                .or(() -> first(nested(known, NAMES), Site::name)); // metadata.domain may be a topic
    }

    private static Optional<String> source(Map<String, String> known) {
        Stream<String> inMetadata = nested(known, List.of(SOURCE))
                .filter(value -> !FILE.matcher(value).find());
        return first(Stream.concat(values(known, List.of(SOURCE)), inMetadata), Site::name);
    }

    private static Stream<String> values(Map<String, String> known, List<String> names) {
        return names.stream().map(name -> known.getOrDefault(name, ""));
    }

    private static Stream<String> nested(Map<String, String> known, List<String> names) {
        return METADATA.stream().flatMap(prefix -> names.stream().map(name -> known.getOrDefault(prefix + name, "")));
    }

    private static Optional<String> first(Stream<String> values, Function<String, Optional<String>> site) {
        return values.filter(value -> !value.isEmpty())
                .map(SiteNames::original)
                .filter(value -> !value.isEmpty())
                .flatMap(value -> site.apply(value).stream())
                .findFirst();
    }

    private static Optional<String> name(String value) {
        return Optional.of(SiteNames.host(value).orElse(value));
    }

    private static Optional<String> address(String value) {
        return isUrl(value) ? Optional.of(value) : SiteNames.host(value);
    }
}
