package org.parasift.train.internal.markup;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.text.Hashes;

/** Reads the JSONL files of the built-in models' trainers, which may be compressed. Blank lines are skipped. */
public final class JsonLines {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonLines() {}

    /**
     * Passes on each record with its line number, and adds the file's SHA-256 to {@code hashes}. Throws {@link
     * InputException} if a line is not UTF-8 or JSON, or a required field is not a string.
     */
    public static void read(
            Path file, List<String> required, Map<String, String> hashes, ObjLongConsumer<JsonNode> records)
            throws IOException {
        hashes.put(file.getFileName().toString(), Hashes.sha256(Files.readAllBytes(file)));
        read(file, required, CodingErrorAction.REPORT, records);
    }

    static void read(Path file, List<String> required, CodingErrorAction malformed, ObjLongConsumer<JsonNode> records)
            throws IOException {
        String name = file.toString();
        CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder().onMalformedInput(malformed);
        long number = 0;
        // Lines are split as bytes and decoded one by one, so that an error names the right line.
        try (InputStream raw = Files.newInputStream(file);
                BufferedReader lines = new BufferedReader(new InputStreamReader(
                        Decompression.open(raw, name, Decompression.USUAL_RATIO), StandardCharsets.ISO_8859_1))) {
            for (String bytes = lines.readLine(); bytes != null; bytes = lines.readLine()) {
                number++;
                String line =
                        utf8.decode(StandardCharsets.ISO_8859_1.encode(bytes)).toString();
                if (line.isBlank()) {
                    continue;
                }
                JsonNode json = JSON.readTree(number == 1 && line.startsWith("\uFEFF") ? line.substring(1) : line);
                for (String field : required) {
                    if (!json.path(field).isTextual()) {
                        throw new InputException(name, number, "no " + field + " field", "a string");
                    }
                }
                records.accept(json, number);
            }
        } catch (CharacterCodingException e) {
            throw new InputException(name, number, "not UTF-8", "UTF-8", e);
        } catch (JacksonException e) {
            throw new InputException(name, number, "not JSON", "one object per line", e);
        }
    }
}
