package org.parasift.encoder.internal;

import static org.parasift.encoder.internal.JsonFiles.field;
import static org.parasift.encoder.internal.JsonFiles.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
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
import org.parasift.features.internal.encoder.EncoderException;

/**
 * The configuration of an encoder, from the JSON files of sentence-transformers and transformers.
 *
 * @param maxTokens the length limit, including special tokens
 * @param lowerCase whether a text is converted to lower case before it is tokenized
 * @param furtherModules the layers after the pooling, other than normalization, which the ONNX file must then include
 * @param maxDimensions the number of leading values that are kept of a vector
 * @param poolsPrompt whether the tokens of a prompt are pooled with those of the text
 */
record EncoderSettings(
        Pooling pooling,
        int maxTokens,
        boolean lowerCase,
        List<String> furtherModules,
        int maxDimensions,
        boolean poolsPrompt) {
    static final String TOKENIZER = "tokenizer.json";

    /** The file with the prompts and the other settings of the whole encoder. */
    static final String ENCODER_CONFIG = "config_sentence_transformers.json";

    private static final String MODULES = "modules.json";
    private static final int ALL_DIMENSIONS = Integer.MAX_VALUE;
    private static final String MODE = "pooling_mode";

    /** Reads a folder as sentence-transformers does, and refuses the settings that would give other vectors. */
    static EncoderSettings read(Path folder) throws IOException {
        Path file = folder.resolve(ENCODER_CONFIG);
        JsonNode config = json(file);
        String type = config.path("model_type").asText("SentenceTransformer");
        if (!type.equals("SentenceTransformer")) {
            throw Failures.unsupported(file, "the model type " + type);
        }
        int maxDimensions =
                TransformerConfig.positive(config.path("truncate_dim")).orElse(ALL_DIMENSIONS);
        return read(folder, TransformerConfig.read(folder, Files.exists(folder.resolve(MODULES))), maxDimensions);
    }

    /** Reads a folder as release 0.9.0 did. The models of that release depend on the result. */
    static EncoderSettings readLegacy(Path folder) throws IOException {
        return read(folder, TransformerConfig.readLegacy(folder), ALL_DIMENSIONS);
    }

    private static EncoderSettings read(Path folder, TransformerConfig transformer, int maxDimensions)
            throws IOException {
        requireCharacterMaps(folder.resolve(TOKENIZER));
        String poolingFolder = "1_Pooling";
        boolean declaresPooling = false;
        List<String> further = new ArrayList<>();
        for (JsonNode module : json(folder.resolve(MODULES))) {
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
        return new EncoderSettings(
                readPooling(pooling),
                transformer.maxTokens(),
                transformer.lowerCase(),
                List.copyOf(further),
                maxDimensions,
                json(pooling).path("include_prompt").asBoolean(true));
    }

    /** Returns the settings as the encoder's hash includes them. Stored models depend on this text. */
    String hashedText() {
        return pooling + " " + maxTokens + " " + lowerCase + String.join(" ", furtherModules)
                + (maxDimensions == ALL_DIMENSIONS ? "" : " " + maxDimensions);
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
        Optional<Pooling> known = modes.size() == 1 ? Pooling.named(modes.getFirst()) : Optional.empty();
        return known.orElseThrow(() -> Failures.unsupported(
                file, "the pooling modes " + modes + ", instead of one of " + List.of(Pooling.values())));
    }
}
