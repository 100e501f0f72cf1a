package org.parasift.io.internal.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.document.Format;
import org.parasift.io.internal.field.Site;
import org.parasift.io.internal.field.Title;
import org.parasift.io.internal.json.NestedFields;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.TableRow;

/** Finds an article's site, address and title in the other fields of its record, its name and its folder. */
record DocumentFields(String id, Origin origin) {
    /** {@return the article's site, or an empty string if it is unknown} */
    String site() {
        return Site.of(siteFields(), id, origin.folder());
    }

    /**
     * Returns the site under which templates are learned and applied. Unlike {@link #site()}, it also considers the URL
     * that a web page declares, which takes precedence over a {@code source} field and the name of a folder.
     *
     * @return the site in lower case, or an empty string if it is unknown
     */
    String templateSite() {
        return Site.forTemplates(siteFields(), id, origin.folder(), pageUrl());
    }

    /**
     * Returns the site in the form that {@code ArticleContext.withSite} takes. It supplies {@link #templateSite()},
     * and also selects the templates for the web archive or redirector that the record names.
     *
     * @return a supplier that looks the site up when it is called
     */
    Supplier<String> templateSiteSupplier() {
        return new ArticleSite(this::templateSite, this::literalSite);
    }

    /** Until version 0.6.0, a record that names its site only beside a nested text had the templates for every site. */
    private String literalSite() {
        String literal = Site.literal(members(), id, origin.folder(), pageUrl());
        if (!literal.isEmpty()) {
            return literal;
        }
        Map<String, String> fields = siteFields();
        boolean isNested = fields.keySet().removeIf(name -> name.startsWith(NestedFields.BESIDE_TEXT + "."));
        boolean hadNoSite = isNested
                && Site.forTemplates(fields, id, origin.folder(), pageUrl()).isEmpty();
        return hadNoSite && !templateSite().isEmpty() ? ArticleSite.EVERY_SITE : "";
    }

    /** {@return the article's <code>http</code> or <code>https</code> address, or an empty string if it is unknown} */
    String url() {
        return Site.url(siteFields(), id, pageUrl());
    }

    private String pageUrl() {
        return origin.page().map(page -> page.metadata().url()).orElse("");
    }

    /** {@return the record's <code>title</code> or <code>headline</code> field, which may be nested, or an empty string} */
    String title() {
        Optional<JsonNode> json = origin.json().map(JsonObject::metadata);
        Map<String, String> members = members(json);
        // No nested field outranks this one, and collecting them takes longer than parsing the record.
        boolean hasTitle = !members.getOrDefault("title", "").isBlank();
        return Title.of(hasTitle ? members : siteFields(json, members));
    }

    /** The field {@code site} may hold a URL too, which is better than none. */
    String address() {
        String url = url();
        return url.isEmpty() ? members().getOrDefault("site", "") : url;
    }

    /** Returns the members, and the nested fields that describe the article. */
    private Map<String, String> siteFields() {
        Optional<JsonNode> json = origin.json().map(JsonObject::metadata);
        return siteFields(json, members(json));
    }

    private Map<String, String> siteFields(Optional<JsonNode> json, Map<String, String> members) {
        Map<String, String> fields = new LinkedHashMap<>(members);
        if (json.isPresent() && NestedFields.isFlat(json.get())) {
            return fields;
        }
        origin.json().ifPresent(object -> NestedFields.add(json.orElseThrow(), object.path(), fields));
        NestedFields.addRow(members, textName(), fields);
        return fields;
    }

    /** Returns the name of the text's column, which is a path if the record was flattened. */
    private String textName() {
        return origin.row()
                .map(TableRow::header)
                .filter(header -> header.text() >= 0)
                .map(header -> header.names().get(header.text()))
                .orElse("");
    }

    private Map<String, String> members() {
        return members(origin.json().map(JsonObject::metadata));
    }

    private Map<String, String> members(Optional<JsonNode> json) {
        Map<String, String> members = new LinkedHashMap<>();
        json.ifPresent(object -> object.properties().stream()
                .filter(member ->
                        member.getValue().isTextual() || member.getValue().isNumber())
                .forEach(
                        member -> members.put(member.getKey(), member.getValue().asText())));
        origin.row().ifPresent(row -> {
            for (int i = 0; i < row.header().names().size(); i++) {
                members.putIfAbsent(row.header().names().get(i), row.cell(i));
            }
        });
        if (origin.format() == Format.TEXT) {
            // A text export repeats the database's lines in every source, and stored templates name its folder.
            members.remove("source");
        }
        return members;
    }

    /** {@return the <code>site</code> field as written, by which labelled data is split, or else the site} */
    String labelledSite() {
        return origin.json()
                .map(line -> line.metadata().path("site").asText())
                .filter(site -> !site.isBlank())
                .orElseGet(this::site);
    }
}
