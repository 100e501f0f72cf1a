package org.parasift.classify;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a web page declares about itself in JSON-LD, Open Graph or meta tags. Values are never guessed or reformatted; a
 * value that the page does not declare is an empty string.
 *
 * @param title the title
 * @param author the authors, separated by semicolons
 * @param published the publication date
 * @param language the language tag, such as {@code de-CH}
 * @param url the canonical URL
 */
public record PageMetadata(String title, String author, String published, String language, String url) {
    /** The metadata of a page that declares nothing. */
    public static final PageMetadata NONE = new PageMetadata("", "", "", "", "");

    /** {@return the declared values by their names in JSONL and Spark output} */
    public Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("title", title);
        fields.put("author", author);
        fields.put("published", published);
        fields.put("language", language);
        fields.put("url", url);
        fields.values().removeIf(String::isEmpty);
        return Collections.unmodifiableMap(fields);
    }
}
