package org.parasift.io.internal.cleaning;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.markup.MarkupSource;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.stream.TextDecoder;
import org.parasift.text.ParagraphSplitter;

/**
 * What the Python package asks {@code clean} to do with one JSON record.
 *
 * <pre>
 * {"text": "PHA+SGk=", "request": {"classify": true, "details": true, "page": true}}
 * </pre>
 *
 * @param classify whether to write predictions instead of the cleaned text
 * @param details whether to add reasons
 * @param page whether the text is a web page in Base64. The reader leaves it alone, so it is parsed once, on a worker
 *     thread.
 * @param utf8 whether the page is in UTF-8, whatever it declares; otherwise its charset is detected as for a file
 * @param batch names the articles whose sites are checked together, or is empty; see {@link ClientBatches}
 * @param endsBatch whether the record has no article and asks for the warnings on its batch
 * @param compare whether to apply {@code --mark-duplicates} to the text without cleaning it
 */
record ClientRequest(
        boolean classify,
        boolean details,
        boolean page,
        boolean utf8,
        String batch,
        boolean endsBatch,
        boolean compare) {
    static final ClientRequest CLEAN = new ClientRequest(false, false, false, false, "", false, false);

    /** Reads the request in a field of a record. A record without one is cleaned. */
    static ClientRequest in(InputDocument.Text record, String field) {
        return record.origin()
                .json()
                .filter(json -> json.line().contains('"' + field + '"')) // avoids parsing again
                .map(json -> of(json.metadata().path(field)))
                .orElse(CLEAN);
    }

    private static ClientRequest of(JsonNode request) {
        return new ClientRequest(
                request.path("classify").asBoolean(),
                request.path("details").asBoolean(),
                request.path("page").asBoolean(),
                request.path("utf8").asBoolean(),
                request.path("batch").asText(""),
                request.path("ends_batch").asBoolean(),
                request.path("compare").asBoolean());
    }

    /** Returns the article that a record holds. A page without text gives an article without paragraphs. */
    InputDocument.Text article(InputDocument.Text record, ReadSettings options) {
        if (!page) {
            return record;
        }
        byte[] bytes = pageBytes(record);
        String html = utf8 ? new String(bytes, StandardCharsets.UTF_8) : decode(bytes, record.id());

        String id = record.id();
        InputDocument parsed = InputDocument.ofPage(
                id,
                html,
                options.whole() || options.wholeRecords(),
                Phrase.of(id),
                record.origin(),
                new Notices(),
                options.markdown());
        return parsed instanceof InputDocument.Text text
                ? text
                : new InputDocument.Text(id, ParagraphSplitter.split(id, ""), record.origin());
    }

    private static String decode(byte[] page, String id) {
        try {
            MarkupSource source = MarkupSource.decode(page, Optional.empty());
            if (source.problem().isPresent()) {
                throw source.problem().get();
            }
            return source.text();
        } catch (MalformedDataException e) {
            throw InputFiles.invalid(id, new MalformedDataException(0, withRemedyForBytes(e.problem())));
        }
    }

    /** Python has no setting for the charset, because a program can decode the page itself. */
    private static Problem withRemedyForBytes(Problem problem) {
        if (!problem.isUndecodable() || !problem.mentionsSetting()) {
            return problem;
        }
        String argument = problem.remedy().equals(TextDecoder.NAME_CHARSET) ? "'windows-1252'" : "errors='replace'";
        return problem.withRemedy("pass a str, such as page.decode(" + argument + ")");
    }

    private static byte[] pageBytes(InputDocument.Text record) {
        try {
            return Base64.getDecoder()
                    .decode(record.origin().json().map(JsonObject::text).orElse(""));
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(record.id(), 0, String.valueOf(e.getMessage()), "a page in Base64");
        }
    }
}
