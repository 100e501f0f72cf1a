package org.parasift.io.internal.markup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.PageMetadata;

/** Collects what a page declares about itself. JSON-LD takes precedence over Open Graph, and that over other tags. */
final class DeclaredMetadata {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .build();
    private static final Pattern ARTICLE_TYPE =
            Pattern.compile("(Article|BlogPosting|Report|(?<!Claim|Media|User|Employer)Review)\"");
    private static final Pattern SITE_SUFFIX = Pattern.compile("(.+) (?:[-|\u2013\u2014\u00B7\u00BB]|::) (.+)");
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    /** One story may have a headline for readers and another for search engines. */
    private static final int MAX_HEADLINES = 2;

    /** The values of each meta tag by its lower-case name; other elements are in angle brackets. */
    private final Map<String, Set<String>> tags = new HashMap<>();

    private final List<JsonNode> articles = new ArrayList<>();
    private final Map<String, String> namesById = new HashMap<>();
    private JsonNode webPage = MissingNode.getInstance();

    /** A fact check has its own author and date, which stand for the page's only if it declares no others. */
    private JsonNode factCheck = MissingNode.getInstance();

    private @Nullable JsonNode article;
    private final String address;

    /** Creates a collector for a page whose name may be its URL. */
    DeclaredMetadata(String address) {
        this.address = address;
    }

    /** Records an element if it declares something. */
    void visit(Element element) {
        switch (element.normalName()) {
            case "html" -> {
                put("<lang>", element.attr("lang"));
                put("<lang>", element.attr("xml:lang"));
            }
            case "title" -> put("<title>", element.wholeText());
            case "base" -> put("<base>", element.attr("href"));
            case "link" ->
                put("<canonical>", element.attr("rel").equalsIgnoreCase("canonical") ? element.attr("href") : "");
            case "meta" -> {
                // Microdata in the body may describe a comment or another article.
                for (String key : List.of("property", "name", "http-equiv", "itemprop")) {
                    String name = element.attr(key);
                    if (!name.isEmpty() && (!key.equals("itemprop") || element.parentNameIs("head"))) {
                        put(name.toLowerCase(Locale.ROOT), element.attr("content"));
                    }
                }
            }
            case "script" -> {
                if (element.attr("type").toLowerCase(Locale.ROOT).contains("ld+json")) {
                    readLinkedData(element.data());
                }
            }
            default -> {}
        }
    }

    private void put(String name, String value) {
        if (!value.isBlank()) {
            tags.computeIfAbsent(name, key -> new LinkedHashSet<>()).add(value);
        }
    }

    private void readLinkedData(String json) {
        try {
            collect(JSON.readTree(json));
        } catch (JsonProcessingException e) {
            // Malformed JSON-LD is common and declares nothing; the meta tags still apply.
        }
    }

    /** Visits the top-level items only, because nested ones describe other pages. */
    private void collect(JsonNode item) {
        if (item.isArray()) {
            item.forEach(this::collect);
        } else if (item.isObject()) {
            String type = item.path("@type").toString();
            if (ARTICLE_TYPE.matcher(type).find()) {
                articles.add(item);
            } else if (type.contains("ClaimReview") && factCheck.isMissingNode()) {
                factCheck = item;
            } else if (type.contains("WebPage\"") && webPage.isMissingNode()) {
                webPage = item;
            }
            if (item.has("@id") && item.has("name")) {
                namesById.putIfAbsent(item.path("@id").asText(), text(item.path("name")));
            }
            collect(item.path("@graph"));
            collect(item.path("mainEntity"));
        }
    }

    PageMetadata metadata() {
        JsonNode article = article();
        return new PageMetadata(
                first(headline(), tag("og:title", "twitter:title", "dc.title", "<title>")),
                first(
                        authors(article.path("author")),
                        authors("article:author", "author", "dc.creator", "dcterms.creator", "citation_author"),
                        authors(factCheck.path("author"))),
                first(
                        text(article.path("datePublished")),
                        tag("article:published_time", "og:article:published_time", "datepublished"),
                        text(webPage.path("datePublished")),
                        tag(
                                "dcterms.issued",
                                "dc.date.issued",
                                "citation_publication_date",
                                "pubdate",
                                "publishdate",
                                "dc.date",
                                "date"),
                        text(factCheck.path("datePublished"))),
                first(
                        tag("<lang>"),
                        text(article.path("inLanguage")),
                        tag("content-language", "og:locale", "dc.language", "language")),
                resolve(first(tag("<canonical>", "og:url"), first(urls(article))), first(urls(article))));
    }

    /** Returns every declared form of the title. */
    List<String> titles() {
        return Stream.of(headline(), tag("og:title"), tag("<title>"))
                .filter(title -> !title.isEmpty())
                .toList();
    }

    String description() {
        return tag("description") + " | " + tag("og:description");
    }

    String headline() {
        return text(article().path("headline"));
    }

    /** Returns the longest body of the items that describe the page. A theme and a plug-in often declare one item each. */
    String body() {
        // The posts of a live blog share the page's address too, but each has only a part of the story.
        boolean hasPosts = articles.stream()
                        .filter(this::hasSameAddress)
                        .map(item -> text(item.path("headline")))
                        .distinct()
                        .count()
                > MAX_HEADLINES;
        return articles.stream()
                .filter(item -> item.has("articleBody") && match(item) >= 0)
                .filter(item -> hasSameHeadline(item) || (!hasPosts && hasSameAddress(item)))
                .map(DeclaredMetadata::body)
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    private static String body(JsonNode item) {
        JsonNode body = item.path("articleBody");
        return body.isArray()
                ? body.valueStream().map(JsonNode::asText).collect(Collectors.joining("\n"))
                : body.asText("");
    }

    /** Returns whether an item's headline, if any, is the page's. A related story may have no URL, but has its own headline. */
    private boolean hasSameHeadline(JsonNode item) {
        String headline = text(item.path("headline"));
        return headline.isEmpty()
                || withoutSiteName(headline).equalsIgnoreCase(withoutSiteName(headline()))
                || isTitle(headline);
    }

    /** Removes a suffix only if it is the site's name, since "Talks - what comes next" is another story than "Talks". */
    private String withoutSiteName(String headline) {
        Matcher parts = SITE_SUFFIX.matcher(headline);
        return parts.matches() && isSiteName(parts.group(2)) ? parts.group(1) : headline;
    }

    private boolean isSiteName(String name) {
        Matcher title = SITE_SUFFIX.matcher(tag("<title>"));
        return name.equalsIgnoreCase(tag("og:site_name")) || (title.matches() && name.equalsIgnoreCase(title.group(2)));
    }

    /** Returns whether an item has the address of the page or of the best match. Any story may use the home page as a placeholder. */
    private boolean hasSameAddress(JsonNode item) {
        return addresses(item).stream()
                .filter(own -> own.contains("/"))
                .anyMatch(own -> own.equals(pageUrl()) || addresses(article()).contains(own));
    }

    /** Returns the item that best matches the page, or the first in a tie. Call it after the last {@link #visit}. */
    private JsonNode article() {
        if (article == null) {
            article = articles.stream()
                    .filter(item -> match(item) >= 0)
                    .max(Comparator.comparingInt(this::match))
                    .orElse(MissingNode.getInstance());
        }
        return article;
    }

    /** Scores the evidence that an item describes this page; negative if it describes another. */
    private int match(JsonNode item) {
        String url = pageUrl();
        List<String> urls = addresses(item);
        boolean titled = isTitle(text(item.path("headline")));
        if (!url.isEmpty()
                && !urls.isEmpty()
                && !titled
                && urls.stream().noneMatch(own -> PageAddresses.isSamePage(own, url))) {
            return -1;
        }
        boolean review = item.path("@type").toString().matches("(?!.*Article).*Review.*");
        return (review ? 0 : 8)
                + (urls.contains(url) ? 4 : 0)
                + (titled ? 2 : 0)
                + (item.has("mainEntityOfPage") ? 1 : 0);
    }

    private boolean isTitle(String headline) {
        return !headline.isEmpty()
                && (tag("og:title").contains(headline) || tag("<title>").contains(headline));
    }

    private String pageUrl() {
        return comparable(first(tag("<canonical>", "og:url"), address.contains("://") ? address : ""));
    }

    private List<String> addresses(JsonNode item) {
        return Stream.concat(
                        Stream.of(urls(item)), Stream.of(text(item.path("@id"))).filter(id -> id.contains("://")))
                .map(this::comparable)
                .filter(own -> !own.isEmpty())
                .toList();
    }

    private static String[] urls(JsonNode item) {
        JsonNode page = item.path("mainEntityOfPage");
        return new String[] {text(item.path("url")), text(page), text(page.path("@id")), text(page.path("url"))};
    }

    private String comparable(String url) {
        return PageAddresses.comparable(resolve(url, ""));
    }

    /** Returns the target of the base element, or an empty string. */
    String base() {
        return tag("<base>");
    }

    /** Resolves a relative URL against the base element and the first absolute URL of the page, if there is one. */
    private String resolve(String url, String declared) {
        if (url.isEmpty() || url.contains("://")) {
            return url;
        }
        String page = Stream.of(address, tag("<canonical>"), tag("og:url"), declared)
                .filter(other -> other.startsWith("http"))
                .findFirst()
                .orElse("");
        return first(absolute(first(absolute(page, tag("<base>")), page), url), url);
    }

    private static String absolute(String base, String url) {
        Element link = new Element("a").attr("href", url);
        link.setBaseUri(base);
        return link.absUrl("href");
    }

    private String authors(JsonNode value) {
        Stream<JsonNode> authors = value.isArray() ? value.valueStream() : Stream.of(value);
        return joinNames(authors.map(author -> first(
                text(author),
                text(author.path("name")),
                namesById.getOrDefault(author.path("@id").asText(), ""))));
    }

    private String authors(String... keys) {
        return first(Stream.of(keys)
                .map(key -> joinNames(tags.getOrDefault(key, Set.of()).stream().map(DeclaredMetadata::normalize)))
                .toArray(String[]::new));
    }

    /** A link to a profile is not a name. */
    private static String joinNames(Stream<String> names) {
        return names.filter(name -> !name.isEmpty() && !name.contains("://"))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private String tag(String... names) {
        for (String name : names) {
            if (tags.containsKey(name)) {
                return normalize(tags.get(name).iterator().next());
            }
        }
        return "";
    }

    /** Publishers often leave HTML entities in JSON-LD strings. */
    private static String text(JsonNode value) {
        JsonNode single = value.isArray() && value.size() == 1 ? value.get(0) : value;
        String text = single.isTextual() ? single.asText() : "";
        return normalize(Parser.unescapeEntities(text, true));
    }

    private static String normalize(String value) {
        return value.isEmpty()
                ? value
                : WHITESPACE.matcher(value).replaceAll(" ").strip();
    }

    private static String first(String... values) {
        return Stream.of(values).filter(value -> !value.isEmpty()).findFirst().orElse("");
    }
}
