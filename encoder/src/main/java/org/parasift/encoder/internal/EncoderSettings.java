package org.parasift.encoder.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.features.internal.encoder.EncoderException;

/**
 * The configuration of an encoder, from the JSON files of sentence-transformers and transformers.
 *
 * @param maxTokens the length limit, including special tokens
 * @param lowerCase whether a text is converted to lower case before it is tokenized
 * @param furtherModules the layers after the pooling, other than normalization, which the ONNX file must then include
 */
record EncoderSettings(Pooling pooling, int maxTokens, boolean lowerCase, List<String> furtherModules) {
    static final String TOKENIZER = "tokenizer.json";

    private static final int DEFAULT_TOKENS = 512;

    /** A lower limit may leave no room for text besides the special tokens. */
    private static final int MIN_TOKENS = 4;

    private static final String MODE = "pooling_mode";
    private static final ObjectMapper JSON = new ObjectMapper();

    static EncoderSettings read(Path folder) throws IOException {
        requireCharacterMaps(folder.resolve(TOKENIZER));
        String poolingFolder = "1_Pooling";
        boolean declaresPooling = false;
        List<String> further = new ArrayList<>();
        for (JsonNode module : json(folder.resolve("modules.json"))) {
            String type = module.path("type").asText().replaceFirst(".*\\.", "");
            String path = module.path("path").asText();
            if (type.equals("Pooling") && path.matches("[\\w-]+")) {
                poolingFolder = path;
                declaresPooling = true;
            } else if (!type.equals("Transformer") && !type.equals("Normalize")) {
                further.add(type);
            }
        }
        Path pooling = folder.resolve(poolingFolder).resolve("config.json");
        if (declaresPooling && !Files.isRegularFile(pooling)) {
            throw new EncoderException(pooling + " is missing", "download all JSON files of the encoder");
        }
        JsonNode sentence = json(folder.resolve("sentence_bert_config.json"));
        return new EncoderSettings(
                readPooling(pooling),
                readLimit(folder, sentence),
                sentence.path("do_lower_case").asBoolean(),
                List.copyOf(further));
    }

    /** Returns the settings as the encoder's hash includes them. Stored models depend on this text. */
    String hashedText() {
        return pooling + " " + maxTokens + " " + lowerCase + String.join(" ", furtherModules);
    }

    /** Checks the character map of a SentencePiece tokenizer. If that is invalid, the native library aborts the process. */
    private static void requireCharacterMaps(Path file) throws IOException {
        for (JsonNode text : field(file, "normalizer").findValues("precompiled_charsmap")) {
            try {
                // The size of a trie, the trie, and then the replacements in UTF-8.
                ByteBuffer map = ByteBuffer.wrap(Base64.getDecoder().decode(text.asText("")))
                        .order(ByteOrder.LITTLE_ENDIAN);
                int trieSize = map.getInt();
                StandardCharsets.UTF_8.newDecoder().decode(map.position(Integer.BYTES + trieSize));
            } catch (IllegalArgumentException | BufferUnderflowException | CharacterCodingException e) {
                throw Failures.damaged(file, "invalid precompiled_charsmap", e);
            }
        }
    }

    private static Pooling readPooling(Path file) throws IOException {
        JsonNode config = json(file);
        if (config.isMissingNode()) {
            return Pooling.MEAN;
        }
        if (!config.path("include_prompt").asBoolean(true)) {
            throw Failures.unsupported(file, "pooling that leaves out the prompt");
        }
        // Newer files name the mode or list several, and older ones have a flag for each.
        List<String> modes = new ArrayList<>();
        if (config.path(MODE).isTextual()) {
            modes.add(config.path(MODE).asText());
        }
        config.path(MODE).forEach(mode -> modes.add(mode.asText()));
        for (Map.Entry<String, JsonNode> field : config.properties()) {
            if (!config.hasNonNull(MODE)
                    && field.getKey().startsWith(MODE + "_")
                    && field.getValue().asBoolean()) {
                modes.add(field.getKey().substring(MODE.length() + 1));
            }
        }
        Optional<Pooling> known = modes.size() == 1 ? Pooling.named(modes.get(0)) : Optional.empty();
        return known.orElseThrow(() -> Failures.unsupported(
                file, "the pooling modes " + modes + ", instead of one of " + List.of(Pooling.values())));
    }

    private static int readLimit(Path folder, JsonNode sentence) throws IOException {
        JsonNode config = json(folder.resolve("config.json"));
        // These architectures reserve their first two positions.
        int reserved = config.path("model_type").asText().matches(".*roberta|camembert|mpnet") ? 2 : 0;
        Optional<Integer> positions =
                positive(config.path("max_position_embeddings")).map(all -> all - reserved);
        int declared = Stream.of(
                        sentence.path("max_seq_length"),
                        field(folder.resolve(TOKENIZER), "truncation").path("max_length"),
                        json(folder.resolve("tokenizer_config.json")).path("model_max_length"))
                .flatMap(value -> positive(value).stream())
                .findFirst()
                .orElse(positions.orElse(DEFAULT_TOKENS));
        int limit = Math.min(declared, positions.orElse(declared));
        if (limit < MIN_TOKENS) {
            throw Failures.unsupported(folder, "a length limit of " + limit + " tokens");
        }
        return limit;
    }

    /** Ignores 1e30, which transformers writes for an unknown limit. */
    private static Optional<Integer> positive(JsonNode value) {
        return value.canConvertToInt() && value.asInt() > 0 ? Optional.of(value.asInt()) : Optional.empty();
    }

    /** Reads one field of the tokenizer, whose vocabulary would take up to 100 MB as a tree. */
    private static JsonNode field(Path file, String wanted) throws IOException {
        try (JsonParser parser = JSON.createParser(Files.newInputStream(file))) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                if (parser.nextToken() == JsonToken.START_OBJECT && name.equals(wanted)) {
                    return parser.readValueAsTree();
                }
                parser.skipChildren();
            }
            return MissingNode.getInstance();
        } catch (JsonProcessingException e) {
            throw Failures.damaged(file, e.getOriginalMessage(), e);
        }
    }

    /** Reads an optional file. */
    private static JsonNode json(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return MissingNode.getInstance();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return JSON.readValue(in, JsonNode.class);
        } catch (JsonProcessingException e) {
            throw Failures.damaged(file, e.getOriginalMessage(), e);
        }
    }
}
