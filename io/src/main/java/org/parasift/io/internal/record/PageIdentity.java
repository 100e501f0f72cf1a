package org.parasift.io.internal.record;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.json.JsonSyntax;

/**
 * The URLs and titles of a row, which tell articles apart whatever their names. A missing value agrees with any other.
 *
 * @param hashes the hash of each value by column, sorted
 */
record PageIdentity(Map<String, Long> hashes) {
    static final PageIdentity NONE = new PageIdentity(Map.of());

    /** What a URL or title may belong to: {@code metadata.article_title} counts, but {@code image_url} does not. */
    private static final Set<String> OWNERS = combine(
            Set.of("", "meta", "metadata", "data"),
            Set.of("", "article", "document", "doc", "story", "news", "post", "page", "source", "canonical", "web"));

    private static final Set<String> URLS = combine(OWNERS, Set.of("url", "link", "uri", "permalink"));

    private static final Set<String> TITLES = combine(OWNERS, Set.of("title", "headline"));

    /** Matches a place within a page, but not the route of a web application, which starts with {@code #/} or {@code #!}. */
    private static final Pattern FRAGMENT = Pattern.compile("#(?![/!]).*");

    /** Reads the columns of a row, or the members of an object and its metadata. */
    static PageIdentity of(DataRecord record) {
        PageIdentity page = new PageIdentity(new TreeMap<>());
        record.json().ifPresentOrElse(page::addMembers, () -> record.row().ifPresent(page::addCells));
        return page;
    }

    private void addCells(TableRow row) {
        List<String> columns = row.header().names();
        for (int i = 0; i < columns.size(); i++) {
            if (isUrlOrTitle(columns.get(i))) {
                add(columns.get(i), row.cell(i));
            }
        }
    }

    private void addMembers(JsonObject object) {
        try (JsonParser parser = JsonSyntax.parser(object.line())) {
            parser.nextToken();
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING && isUrlOrTitle(parser.currentName())) {
                    add(parser.currentName(), parser.getText());
                } else if (token == JsonToken.START_ARRAY
                        || (token == JsonToken.START_OBJECT
                                && !OWNERS.contains(FieldNames.plain(parser.currentName())))) {
                    parser.skipChildren();
                }
            }
        } catch (IOException e) {
            throw JsonSyntax.broken(e);
        }
    }

    private static boolean isUrlOrTitle(String column) {
        String plain = FieldNames.plain(column);
        return URLS.contains(plain) || TITLES.contains(plain);
    }

    private void add(String column, String value) {
        if (!NameValues.isMissing(value)) {
            boolean hasFragment = value.indexOf('#') >= 0 && URLS.contains(FieldNames.plain(column));
            String page = hasFragment ? FRAGMENT.matcher(value).replaceFirst("") : value;
            hashes.putIfAbsent(column, NameValues.hash(page.strip()));
        }
    }

    /** Returns a column in which both rows have a value, but not the same. */
    Optional<String> conflictWith(PageIdentity other) {
        for (Map.Entry<String, Long> own : hashes.entrySet()) {
            if (!own.getValue().equals(other.hashes.getOrDefault(own.getKey(), own.getValue()))) {
                return Optional.of(own.getKey());
            }
        }
        return Optional.empty();
    }

    /** Returns the values of two rows that agree. */
    PageIdentity with(PageIdentity other) {
        Map<String, Long> both = new TreeMap<>(hashes);
        both.putAll(other.hashes);
        return new PageIdentity(both);
    }

    private static Set<String> combine(Set<String> prefixes, Set<String> names) {
        return prefixes.stream()
                .flatMap(prefix -> names.stream().map(prefix::concat))
                .collect(Collectors.toUnmodifiableSet());
    }
}
