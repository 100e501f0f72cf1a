package org.parasift.io.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URLs and titles of a row, which tell articles apart whatever their names. A missing value agrees with any other.
 *
 * @param hashes the hash of each value by column, sorted
 */
record PageIdentity(Map<String, Long> hashes) {
    static final PageIdentity NONE = new PageIdentity(Map.of());

    private static final String OWNER =
            "(?:meta)?(?:data)?(?:article|document|doc|story|news|post|page|source|canonical|web)?";

    private static final Pattern OBJECT = Pattern.compile(OWNER);

    /** Matches {@code url} and {@code metadata.article_title}, but not {@code image_url}. */
    private static final Pattern COLUMN = Pattern.compile(OWNER + "(?:(url|link|uri|permalink)|title|headline)");

    /** Matches a place within a page, but not the route of a web application, which starts with {@code #/} or {@code #!}. */
    private static final Pattern FRAGMENT = Pattern.compile("#(?![/!]).*");

    /** Reads the columns of a row, or the members of an object and its metadata. */
    static PageIdentity of(Optional<TableRow> row, Optional<JsonObject> json) {
        PageIdentity page = new PageIdentity(new TreeMap<>());
        json.or(() -> row.flatMap(TableRow::json))
                .ifPresentOrElse(object -> page.addMembers(object.metadata()), () -> row.ifPresent(page::addCells));
        return page;
    }

    private void addCells(TableRow row) {
        List<String> columns = row.header().names();
        for (int i = 0; i < columns.size(); i++) {
            add(columns.get(i), row.cell(i));
        }
    }

    private void addMembers(JsonNode object) {
        object.properties().forEach(member -> {
            if (member.getValue().isTextual()) {
                add(member.getKey(), member.getValue().asText());
            } else if (OBJECT.matcher(FieldNames.plain(member.getKey())).matches()) {
                addMembers(member.getValue());
            }
        });
    }

    private void add(String column, String value) {
        Matcher name = COLUMN.matcher(FieldNames.plain(column));
        if (name.matches() && !ArticleNames.isMissing(value)) {
            String page =
                    name.group(1) == null ? value : FRAGMENT.matcher(value).replaceFirst("");
            hashes.putIfAbsent(column, ArticleNames.hash(page.strip()));
        }
    }

    /** Returns a column in which both rows have a value, but not the same. */
    Optional<String> conflictWith(PageIdentity other) {
        return hashes.entrySet().stream()
                .filter(own -> !own.getValue().equals(other.hashes.getOrDefault(own.getKey(), own.getValue())))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the values of two rows that agree. */
    PageIdentity with(PageIdentity other) {
        Map<String, Long> both = new TreeMap<>(hashes);
        both.putAll(other.hashes);
        return new PageIdentity(both);
    }
}
