package org.parasift.io.internal.write;

import java.util.Optional;
import org.parasift.train.io.JsonObject;

/**
 * The {@code parasift} member that an earlier run added to a JSON object. It is replaced, so that no key appears twice.
 *
 * @param start its offset in the object's line; the range includes one adjacent comma
 * @param end the end offset, exclusive
 */
record EarlierResult(int start, int end) {
    static final String MEMBER = "parasift";

    static Optional<EarlierResult> in(JsonObject json) {
        String line = json.line();
        String key = '"' + MEMBER + '"';
        if (!line.contains(key)) {
            return Optional.empty();
        }
        int depth = 0;
        int separator = line.indexOf('{');
        for (int i = separator; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '"') {
                i = OriginalText.literalEnd(line, i) - 1;
            } else if (depth == 1 && (c == ',' || c == '}')) {
                boolean holdsText = json.start() > separator && json.start() < i;
                String member =
                        holdsText ? "" : line.substring(separator + 1, i).strip();
                if (member.startsWith(key) && member.endsWith("}")) {
                    int shift = line.charAt(separator) == '{' && c == ',' ? 1 : 0;
                    return Optional.of(new EarlierResult(separator + shift, i + shift));
                }
                separator = i;
            } else if (c == '{' || c == '[') {
                depth++;
            } else if (c == '}' || c == ']') {
                depth--;
            }
        }
        return Optional.empty();
    }

    /** Returns the object without an earlier result. Its line breaks still refer to the complete line. */
    static JsonObject removeFrom(JsonObject json) {
        return in(json).map(found -> {
                    int shift = found.start < json.start() ? found.end - found.start : 0;
                    String line =
                            json.line().substring(0, found.start) + json.line().substring(found.end);
                    return new JsonObject(
                            line,
                            json.id(),
                            json.text(),
                            json.start() - shift,
                            json.end() - shift,
                            json.before(),
                            json.lineEnd(),
                            json.breaks());
                })
                .orElse(json);
    }
}
