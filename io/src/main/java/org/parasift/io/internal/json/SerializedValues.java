package org.parasift.io.internal.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses a list or object that was stored in a string, as JSON or as Python prints it. */
public final class SerializedValues {
    /** Is loaded on first use, because few inputs have such values. */
    private static final class Lists {
        static final ObjectMapper MAPPER = JsonMapper.builder()
                .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
                .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
    }

    private static final Pattern LIST = Pattern.compile("\\s*+(?:\\[\\s*+\\{?|\\{)\\s*+['\"]");

    /** Matches a quoted string, or else a constant that Python spells differently from JSON. */
    private static final Pattern PYTHON_CONSTANT =
            Pattern.compile("'(?:[^'\\\\]++|\\\\.)*+'?|\"(?:[^\"\\\\]++|\\\\.)*+\"?|(None|True|False|nan)");

    private static final Pattern PYTHON_HEX = Pattern.compile("\\\\x([0-9a-f]{2})");

    private SerializedValues() {}

    /** Returns the list or object, or empty if the value is something else. */
    public static Optional<JsonNode> parse(String value) {
        if (value.isEmpty()
                || Character.isLetterOrDigit(value.charAt(0))
                || !LIST.matcher(value).lookingAt()) {
            return Optional.empty();
        }
        try {
            String json = PYTHON_CONSTANT
                    .matcher(PYTHON_HEX.matcher(value).replaceAll("\\\\u00$1"))
                    .replaceAll(token -> token.group(1) == null ? "$0" : "null");
            return Optional.of(Lists.MAPPER.readTree(json));
        } catch (JsonProcessingException e) {
            return Optional.empty(); // prose in brackets
        }
    }
}
