package org.parasift.train.internal.markup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.parasift.classify.WebPage;
import org.parasift.io.internal.markup.HtmlText;

/**
 * A web page with its known article text.
 *
 * @param site pages of one site are never split between folds
 * @param language a language code, or empty
 * @param body the ground truth
 * @param optional paragraphs that the ground truth leaves open
 * @param extras the headline, standfirst and captions that the ground truth omits
 * @param html the source of the page, from which synthetic variants are made; may be empty
 */
public record LabelledPage(
        String id,
        String site,
        String language,
        WebPage page,
        String body,
        List<String> optional,
        List<String> extras,
        String html) {

    public LabelledPage {
        optional = List.copyOf(optional);
        extras = List.copyOf(extras);
    }

    /** Creates a page without its source. */
    public LabelledPage(
            String id,
            String site,
            String language,
            WebPage page,
            String body,
            List<String> optional,
            List<String> extras) {
        this(id, site, language, page, body, optional, extras, "");
    }

    /**
     * Reads a JSONL file, optionally compressed. Each line requires {@code html} and {@code body}; the other fields have the
     * names of this record's components.
     */
    public static List<LabelledPage> read(Path file) throws IOException {
        return readLines(file, List.of("html", "body"), json -> {
            String id = json.path("id").asText();
            String body = json.path("body").asText();
            return new LabelledPage(
                    id,
                    json.path("site").asText(id.isEmpty() ? body : id),
                    json.path("language").asText(),
                    HtmlText.page(id, json.path("html").asText()),
                    body,
                    texts(json.path("optional")),
                    texts(json.path("extras")),
                    json.path("html").asText());
        });
    }

    /** Converts each line of a JSONL file, after checking that the required fields are strings. */
    public static <T> List<T> readLines(Path file, List<String> required, Function<JsonNode, T> convert)
            throws IOException {
        List<T> records = new ArrayList<>();
        JsonLines.read(file, required, CodingErrorAction.REPLACE, (json, line) -> records.add(convert.apply(json)));
        return records;
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the text of each block. */
    public List<String> blocks() {
        return page.article().paragraphs().stream().map(page.article()::text).toList();
    }

    /** Returns whether each block is part of the ground truth. */
    public boolean[] story() {
        return WordGrams.label(blocks(), body);
    }

    /** Returns the page's cross-validation fold, which depends only on its site. */
    public int fold(int folds) {
        CRC32 sum = new CRC32();
        sum.update(site.getBytes(StandardCharsets.UTF_8));
        return (int) (sum.getValue() % folds);
    }

    /** Scores an extracted text; with {@code forgive}, the extras do not count as errors. */
    public WordGrams.Score score(String extracted, boolean forgive) {
        List<String> forgiven =
                forgive ? Stream.concat(optional.stream(), extras.stream()).toList() : optional;
        return WordGrams.score(body, extracted, forgiven);
    }
}
