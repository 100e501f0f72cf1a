package org.parasift.io.internal.objects;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.stream.MalformedDataException;

/** Identifies a JSON object of which only the beginning can be read. */
final class OversizedObject {
    /** The bytes at the start of the object that are searched. */
    static final int HEAD = 4096;

    private OversizedObject() {}

    /** Returns the id among the complete top-level members, or null if there is none. */
    static @Nullable String id(String head, FieldNames fields) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        try (JsonParser parser = JsonSyntax.parser(head)) {
            parser.nextToken();
            for (JsonToken token = parser.nextToken(); token == JsonToken.FIELD_NAME; ) {
                String name = parser.currentName();
                JsonToken type = parser.nextToken();
                String value = parser.skipChildren().getText();
                token = parser.nextToken(); // fails if the value was cut off
                if (type == JsonToken.VALUE_STRING || type.isNumeric()) {
                    names.add(name);
                    values.add(value);
                }
            }
        } catch (IOException e) {
            // The head ends here.
        }
        try {
            int index = fields.find(Field.ID, names);
            return index < 0 ? null : values.get(index);
        } catch (MalformedDataException e) {
            return null; // the record fails for its size in any case
        }
    }
}
