package org.parasift.io.internal.markup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.parasift.classify.PageMetadata;

/** Collects what a page declares about itself. JSON-LD takes precedence over Open Graph, and that over other tags. */
final class DeclaredMetadata {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .build();
    private static final Pattern ARTICLE_TYPE = Pattern.compile("(Article|BlogPosting|Report|Review)\"");
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    /** The values of each meta tag by its lower-case name; other elements are in angle brackets. */
    private final Map<String, Set<String>> tags = new HashMap<>();

    private final List<JsonNode> articles = new ArrayList<>();
    private final Map<String, String> namesById = new HashMap<>();
    private JsonNode webPage = MissingNode.getInstance();

    /** Records an element if it declares something. */
    void visit(Element element) {
        switch (element.normalName()) {
            case "html" -> {
                put("<lang>", element.attr("lang"));
                put("<lang>", element.attr("xml:lang"));
            }
            case "title" -> put("<title>", element.wholeText());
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
                first(text(article.path("headline")), tag("og:title", "twitter:title", "dc.title", "<title>")),
                first(
                        authors(article.path("author")),
                        authors("article:author", "author", "dc.creator", "dcterms.creator", "citation_author")),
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
                                "date")),
                first(
                        tag("<lang>"),
                        text(article.path("inLanguage")),
                        tag("content-language", "og:locale", "dc.language", "language")),
                first(
                        tag("<canonical>", "og:url"),
                        text(article.path("url")),
                        text(article.path("mainEntityOfPage")),
                        text(article.path("mainEntityOfPage").path("@id"))));
    }

    /** Returns every declared form of the title. */
    List<String> titles() {
        return Stream.of(text(article().path("headline")), tag("og:title"), tag("<title>"))
                .filter(title -> !title.isEmpty())
                .toList();
    }

    String description() {
        return tag("description") + " | " + tag("og:description");
    }

    String headline() {
        return text(article().path("headline"));
    }

    String body() {
        JsonNode body = article().path("articleBody");
        return body.isArray()
                ? body.valueStream().map(JsonNode::asText).collect(Collectors.joining("\n"))
                : body.asText("");
    }

    /** Returns the article with the page's own URL, or else the first one. */
    private JsonNode article() {
        String url = tag("<canonical>", "og:url");
        return articles.stream()
                .filter(item -> articles.size() > 1
                        && !url.isEmpty()
                        && item.path("url").asText().equals(url))
                .findFirst()
                .orElse(articles.isEmpty() ? MissingNode.getInstance() : articles.get(0));
    }

    private String authors(JsonNode value) {
        List<String> names = new ArrayList<>();
        for (JsonNode author : value.isArray() ? value : List.of(value)) {
            names.add(first(
                    text(author),
                    text(author.path("name")),
                    namesById.getOrDefault(author.path("@id").asText(), "")));
        }
        return joinNames(names.stream());
    }

    private String authors(String... keys) {
        return first(Stream.of(keys)
                .map(key -> joinNames(tags.getOrDefault(key, Set.of()).stream().map(DeclaredMetadata::normalize)))
                .toArray(String[]::new));
    }

    /** A link to a profile is not a name. */
    private static String joinNames(Stream<String> names) {
        return String.join(
                "; ",
                names.filter(name -> !name.isEmpty() && !name.contains("://"))
                        .distinct()
                        .toList());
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
        return normalize(text.indexOf('&') < 0 ? text : Parser.unescapeEntities(text, true));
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
