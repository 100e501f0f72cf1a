package org.parasift.io.internal.write;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.json.JsonSpan;
import org.parasift.io.internal.json.JsonStrings;
import org.parasift.io.internal.record.JsonObject;

/** Edits the source of a JSON object: it replaces the text, and sets the member with Parasift's results. */
final class JsonEdits {
    static final String RESULTS = "parasift";

    /** The new name of a user's own member that is named like the results. */
    static final String DISPLACED = RESULTS + ".1";

    private static final String KEY = '"' + RESULTS + '"';
    private static final Set<String> STATUSES = Set.of("\"ok\"", "\"error\"");

    private JsonEdits() {}

    /** Edits an object that is one of an article's records. The source is its line, or the same with line breaks. */
    static String apply(JsonObject object, String source, Origin origin, int record, Edit edit) {
        String text = edit.textOf(origin, record);
        Optional<Edit.Cleaned> whole =
                edit.cleaned().filter(_ -> origin.paragraphs().isEmpty());
        return withResults(withText(object, source, text, whole), mayHaveResults(object), edit.results());
    }

    /** Edits an object on one line, replacing its text if one is given. */
    static String apply(JsonObject object, Optional<String> text, String results) {
        String edited = withText(object, object.line(), text.orElse(null), Optional.empty());
        return withResults(edited, mayHaveResults(object), results);
    }

    private static String withText(
            JsonObject object, String source, @Nullable String text, Optional<Edit.Cleaned> whole) {
        if (text == null || text.equals(object.text())) {
            return source;
        }
        String old = source.substring(object.start(), object.end());
        String value = old.startsWith("\"") ? JsonStrings.quoteLike(text, old) : TextParts.edit(old, text, whole);
        return source.substring(0, object.start()) + value + source.substring(object.end());
    }

    /** The text is most of the line, and cannot hold a member of the record. */
    private static boolean mayHaveResults(JsonObject object) {
        return object.line().lastIndexOf(KEY, object.start()) >= 0
                || object.line().indexOf(KEY, object.end()) >= 0;
    }

    /** Replaces the results of an earlier run, so that no key appears twice, or else appends the member. */
    private static String withResults(String object, boolean mayHaveResults, String results) {
        if (!mayHaveResults) {
            return append(object, results);
        }
        List<JsonSpan> members = JsonSpan.childrenOf(object);
        Optional<JsonSpan> earlier = members.stream()
                .filter(member -> object.startsWith(KEY, member.start()))
                .findFirst();
        if (earlier.isEmpty()) {
            return append(object, results);
        }
        JsonSpan member = earlier.get();
        if (isEarlierResult(member.valueIn(object))) {
            return object.substring(0, member.valueStart()) + results + object.substring(member.end());
        }
        String renamed = object.substring(0, member.start())
                + JsonObject.quote(
                        displacedName(members.stream().map(JsonSpan::name).toList()))
                + object.substring(member.start() + KEY.length());
        return append(renamed, results);
    }

    private static boolean isEarlierResult(String value) {
        return value.startsWith("{")
                && JsonSpan.childrenOf(value).stream()
                        .anyMatch(member -> member.name().equals("status") && STATUSES.contains(member.valueIn(value)));
    }

    /** Returns {@link #DISPLACED}, or the same with the first number that none of these names has. */
    static String displacedName(Collection<String> taken) {
        String name = DISPLACED;
        for (int number = 2; taken.contains(name); number++) {
            name = RESULTS + "." + number;
        }
        return name;
    }

    /** Appends the member after the last one, on a line of its own if the first has one. */
    private static String append(String object, String results) {
        int end = object.length() - 1;
        while (object.charAt(end - 1) <= ' ') {
            end--;
        }
        int first = 1;
        while (object.charAt(first) <= ' ') {
            first++;
        }
        String indent = object.substring(1, first);
        String comma = "{,".indexOf(object.charAt(end - 1)) >= 0 ? "" : ",";
        String member = comma + (indent.contains("\n") ? indent : " ") + KEY + ": ";
        return new StringBuilder(object.length() + member.length() + results.length())
                .append(object, 0, end)
                .append(member)
                .append(results)
                .append(object, end, object.length())
                .toString();
    }
}
