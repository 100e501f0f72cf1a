package org.parasift.io.internal.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import java.io.IOException;
import java.io.Reader;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.MalformedDataException;

/** Parses JSON as exports write it, with NaN and trailing commas, and describes syntax errors. */
public final class JsonSyntax {
    /** The parser's limit for objects and arrays, whether or not they lead to the text. */
    private static final int MAX_NESTING = 1000;

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNestingDepth(MAX_NESTING)
                    .build())
            .build();

    /** Leaves escapes to the parser of each record, and keeps the default limit for the strings that it cannot skip. */
    private static final JsonFactory SKIPPING = JSON.rebuild()
            .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_NESTING).build())
            .build();

    private JsonSyntax() {}

    /** Creates a parser whose char offsets are indices of the string. */
    public static JsonParser parser(String json) throws IOException {
        return JSON.createParser(json);
    }

    /** Creates a parser that only locates records, which may have {@code comments} between them. */
    public static JsonParser skippingParser(Reader json, boolean comments) throws IOException {
        return SKIPPING.createParser(json)
                .configure(JsonParser.Feature.ALLOW_COMMENTS, comments)
                .configure(JsonParser.Feature.ALLOW_YAML_COMMENTS, comments);
    }

    /** Parses a value. */
    public static JsonNode tree(String object) {
        try (JsonParser parser = parser(object)) {
            parser.nextToken();
            return JsonTrees.read(parser, () -> JsonTrees.mapper().reader());
        } catch (IOException e) {
            throw broken(e);
        }
    }

    /** Like {@link #tree}, but numbers keep their digits when the tree is written again. */
    public static JsonNode exactTree(String object) {
        try (JsonParser parser = parser(object)) {
            parser.nextToken();
            return JsonTrees.read(
                    parser,
                    () -> JsonTrees.mapper()
                            .reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES));
        } catch (IOException e) {
            throw broken(e);
        } catch (NumberFormatException e) {
            return tree(object); // an exponent that only a double accepts, as infinity
        }
    }

    /** Describes an error in a value that begins on {@code firstLine}. */
    public static Problem describe(JsonProcessingException e, JsonLocation at, long firstLine) {
        String cause = e instanceof StreamConstraintsException limit
                ? beyondLimit(limit).getMessage()
                : cause(e);
        return Problem.of("broken JSON")
                .withDetail(" (at or after line " + (firstLine + at.getLineNr() - 1) + ", column " + at.getColumnNr()
                        + "): " + cause);
    }

    /** Converts an error in one record. */
    public static MalformedDataException broken(IOException e) {
        MalformedDataException broken =
                e instanceof StreamConstraintsException limit ? beyondLimit(limit) : syntaxError(e);
        broken.initCause(e);
        return broken;
    }

    /** Jackson gives no position for an exceeded limit, and names the limit only in its message. */
    private static MalformedDataException beyondLimit(StreamConstraintsException e) {
        String message = e.getOriginalMessage();
        if (message.contains("nesting depth")) {
            return new MalformedDataException(0, "deeply nested JSON", "at most " + MAX_NESTING + " levels");
        }
        if (message.startsWith("Name")) {
            return new MalformedDataException(
                    0,
                    "a very long field name",
                    "at most " + StreamReadConstraints.DEFAULT_MAX_NAME_LEN + " characters");
        }
        return new MalformedDataException(
                0, "a very long number", "at most " + StreamReadConstraints.DEFAULT_MAX_NUM_LEN + " digits");
    }

    private static MalformedDataException syntaxError(IOException e) {
        long column = 0;
        String message = String.valueOf(e.getMessage());
        if (e instanceof JsonProcessingException json) {
            column = json.getLocation() == null ? 0 : json.getLocation().getColumnNr();
            message = cause(json);
        }
        boolean python = message.contains("(code 39)");
        String expected = python ? "double quotes, as Python's json.dumps writes them" : "a JSON object";
        return new MalformedDataException(
                0, Problem.of("broken JSON", expected).withDetail(" at column " + column + ": " + message));
    }

    private static String cause(JsonProcessingException e) {
        return e.getOriginalMessage().split(" \\((start marker|for \\w+ starting) at ", 2)[0];
    }
}
