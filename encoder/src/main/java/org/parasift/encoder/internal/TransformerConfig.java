package org.parasift.encoder.internal;

import static org.parasift.encoder.internal.JsonFiles.field;
import static org.parasift.encoder.internal.JsonFiles.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How an encoder's first module prepares a text.
 *
 * <p>The length limit is {@code max_seq_length} in {@code sentence_bert_config.json}, unless the tokenizer options in
 * that file set one. Next come the truncation in {@code tokenizer.json}, but only in a converted folder, and
 * {@code model_max_length} in {@code tokenizer_config.json}. The number of positions in {@code config.json} caps all of
 * these. Without any of them, the limit is 512.
 *
 * @param maxTokens the length limit, including special tokens
 * @param lowerCase whether a text is converted to lower case before it is tokenized
 */
record TransformerConfig(int maxTokens, boolean lowerCase) {
    private static final String FILE = "sentence_bert_config.json";

    /** Early versions of sentence-transformers named the file after the architecture. */
    private static final List<String> ARCHITECTURES =
            List.of("bert", "roberta", "distilbert", "camembert", "albert", "xlm-roberta", "xlnet");

    private static final String TOKENIZER_CONFIG = "tokenizer_config.json";
    private static final String LIMIT = "model_max_length";
    private static final String SIDE = "truncation_side";
    private static final int DEFAULT_TOKENS = 512;

    /** A lower limit may leave no room for text besides the special tokens. */
    private static final int MIN_TOKENS = 4;

    /** Reads the settings. {@code hasModules} means that the folder has the module list of sentence-transformers. */
    static TransformerConfig read(Path folder, boolean hasModules) throws IOException {
        Path file = ARCHITECTURES.stream()
                .map(architecture -> folder.resolve("sentence_" + architecture + "_config.json"))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElse(folder.resolve(FILE));
        JsonNode config = json(file);
        JsonNode tokenizer = json(folder.resolve(TOKENIZER_CONFIG));
        JsonNode overrides = config.path(config.has("tokenizer_args") ? "tokenizer_args" : "processor_kwargs");
        JsonNode truncation = truncation(folder);
        requirePlainText(file, config);
        String side = overrides.path(SIDE).asText(tokenizer.path(SIDE).asText(""));
        if (side.equals("left") || truncation.path("direction").asText().equals("Left")) {
            throw Failures.unsupported(folder, "a tokenizer that truncates the start of a text");
        }

        List<JsonNode> limits = new ArrayList<>(List.of(
                config.at("/processing_kwargs/text/max_length"),
                config.at("/processing_kwargs/common/max_length"),
                overrides.path(LIMIT),
                config.path("max_seq_length")));
        // sentence-transformers ignores the truncation, which is left from the tokenizer's last use before it was
        // saved.
        // A converted folder lacks the files of that library, so there it is the only trace of the encoder's own limit.
        if (!hasModules && config.isMissingNode()) {
            limits.add(truncation.path("max_length"));
        }
        limits.add(tokenizer.path(LIMIT));
        return of(folder, config, limits);
    }

    /** Reads the settings as release 0.9.0 did. The models of that release depend on the result. */
    static TransformerConfig readLegacy(Path folder) throws IOException {
        JsonNode config = json(folder.resolve(FILE));
        List<JsonNode> limits = List.of(
                config.path("max_seq_length"),
                truncation(folder).path("max_length"),
                json(folder.resolve(TOKENIZER_CONFIG)).path(LIMIT));
        return of(folder, config, limits);
    }

    /** Ignores 1e30, which transformers writes for an unknown limit. */
    static Optional<Integer> positive(JsonNode value) {
        return value.canConvertToInt() && value.asInt() > 0 ? Optional.of(value.asInt()) : Optional.empty();
    }

    private static JsonNode truncation(Path folder) throws IOException {
        return field(folder.resolve(EncoderSettings.TOKENIZER), "truncation");
    }

    /** Refuses a module that does more than to tokenize a text and to return the vectors of its tokens. */
    private static void requirePlainText(Path file, JsonNode config) {
        String task = config.path("transformer_task").asText("feature-extraction");
        if (!task.equals("feature-extraction")) {
            throw Failures.unsupported(file, "the task " + task);
        }
        if (config.path("modality_config").has("message")) {
            throw Failures.unsupported(file, "texts in a chat template");
        }
        String output = config.at("/modality_config/text/method_output_name").asText("last_hidden_state");
        if (!output.equals("last_hidden_state")) {
            throw Failures.unsupported(file, "the output " + output);
        }
        for (String group : List.of("text", "common")) {
            for (Map.Entry<String, JsonNode> option :
                    config.path("processing_kwargs").path(group).properties()) {
                if (!option.getKey().matches("max_length|truncation|padding|pad_to_multiple_of")) {
                    throw Failures.unsupported(file, "the tokenizer option " + option.getKey());
                }
            }
        }
    }

    /** Takes the first limit that is set, up to the number of positions that the architecture has. */
    private static TransformerConfig of(Path folder, JsonNode config, List<JsonNode> limits) throws IOException {
        JsonNode architecture = json(folder.resolve("config.json"));
        // These architectures reserve their first two positions.
        int reserved = architecture.path("model_type").asText().matches(".*roberta|camembert|mpnet") ? 2 : 0;
        Optional<Integer> positions =
                positive(architecture.path("max_position_embeddings")).map(all -> all - reserved);
        int declared = limits.stream()
                .flatMap(value -> positive(value).stream())
                .findFirst()
                .orElse(positions.orElse(DEFAULT_TOKENS));
        int limit = Math.min(declared, positions.orElse(declared));
        if (limit < MIN_TOKENS) {
            throw Failures.unsupported(folder, "a length limit of " + limit + " tokens");
        }
        return new TransformerConfig(limit, config.path("do_lower_case").asBoolean());
    }
}
