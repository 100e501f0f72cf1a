package org.parasift.io.internal.write;

import java.util.Optional;
import org.parasift.classify.Outcome;
import org.parasift.io.document.Document;
import org.parasift.train.io.JsonObject;
import org.parasift.train.io.JsonWriter;

/**
 * Writes records as lines of JSON: the fields that came in as they came in, and one field {@code parasift} with what we add,
 * so that no name of ours meets one of theirs.
 */
public final class JsonRecords {
    private static final String OURS = EarlierResult.MEMBER;

    private JsonRecords() {}

    /** What we say of a processed record, to be completed by the verb. */
    public static JsonWriter ok(Document.Text document) {
        return new JsonWriter().put("id", document.id()).put("status", "ok");
    }

    /** Adds what becomes of the article as a whole, unless it is as usual. */
    public static JsonWriter withOutcome(JsonWriter ours, Outcome outcome) {
        return outcome == Outcome.USUAL ? ours : ours.put("outcome", outcome.field());
    }

    /** A processed record, with another text if one is given. */
    public static String done(Document.Text document, Optional<String> text, JsonWriter ours) {
        Optional<JsonObject> json = document.origin().json();
        if (json.isPresent()) {
            return EarlierResult.removeFrom(json.get()).with(text, OURS, ours.toString()) + "\n";
        }
        JsonWriter fresh = new JsonWriter().put("id", document.id());
        text.ifPresent(other -> fresh.put("text", other));
        return fresh.putJson(OURS, ours.toString()) + "\n";
    }

    /** A record that could not be processed. */
    public static String failed(String id, String reason) {
        JsonWriter ours = new JsonWriter().put("id", id).put("status", "error").put("reason", reason);
        return new JsonWriter().put("id", id).putJson(OURS, ours.toString()) + "\n";
    }
}
