package org.parasift.encoder.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.onnxruntime.OrtEnvironment;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.encoder.EncoderRuntime;
import org.parasift.features.internal.encoder.SentenceEncoder;

class OnnxEncodersTest {
    @TempDir
    Path folder;

    @BeforeEach
    void writeEncoder() throws IOException {
        TinyEncoder.write(folder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"pooling_mode_mean_tokens": true, "pooling_mode_cls_token": false} | 2 | 2 | 1
        {"pooling_mode_mean_sqrt_len_tokens": true}                         | 2 | 2 | 1
        {"pooling_mode_cls_token": true}                                    | 1 | 0 | 0
        {"pooling_mode_max_tokens": true}                                   | 1 | 1 | 1
        {"pooling_mode_weightedmean_tokens": true}                          | 6 | 5 | 4
        {"pooling_mode": "max"}                                             | 1 | 1 | 1
        {"pooling_mode": ["lasttoken"]}                                     | 1 | 0 | 0
        """)
    void followsTheFoldersPooling(String config, int special, int sport, int money) throws IOException {
        write("1_Pooling/config.json", config);
        float length = (float) Math.sqrt(special * special + sport * sport + money * money);
        assertThat(encode("goal team bank").vector())
                .containsExactly(new float[] {special / length, sport / length, money / length, 0}, within(1e-6f));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tokenizer_config.json     | {"model_max_length": 1e30}                                  | 8
        sentence_bert_config.json | {"max_seq_length": 12}                                      | 12
        sentence_xlnet_config.json | {"max_seq_length": 12}                                     | 12
        sentence_bert_config.json | {"max_seq_length": 12, "tokenizer_args": {"model_max_length": 9}} | 9
        sentence_bert_config.json | {"processor_kwargs": {"model_max_length": 9}}               | 9
        sentence_bert_config.json | {"processing_kwargs": {"text": {"max_length": 9}}}          | 9
        config.json               | {"max_position_embeddings": 7}                              | 7
        config.json               | {"max_position_embeddings": 7, "model_type": "xlm-roberta"} | 5
        """)
    void followsTheFoldersLengthLimit(String file, String config, int limit) throws IOException {
        write(file, config);
        String fitting = "goal ".repeat(limit - 2);
        assertThat(encode(fitting).isTruncated()).isFalse();
        assertThat(encode(fitting + "bank").isTruncated()).isTrue();
        assertThat(encode(fitting + "bank ".repeat(100_000)).vector())
                .isEqualTo(encode(fitting).vector());
    }

    @ParameterizedTest
    @CsvSource({"README.md, 8", "modules.json, 20", "sentence_bert_config.json, 20"})
    void theTokenizersTruncationCountsOnlyInAConvertedFolder(String file, int limit) throws IOException {
        write("tokenizer_config.json", "{\"model_max_length\": 20}");
        write(file, "{}");
        assertThat(read(folder).maxTokens()).isEqualTo(limit);
    }

    @Test
    void keepsOnlyTheLeadingDimensionsIfTheFolderSaysSo() throws IOException {
        write("config_sentence_transformers.json", "{\"truncate_dim\": 2}");
        assertThat(encode("goal ".repeat(2) + "bank").vector())
                .containsExactly(new float[] {0.707107f, 0.707107f}, within(1e-6f));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"prompts": {"topic": "topic: "}, "default_prompt_name": "topic"} |         | 'topic: '
        {"prompts": {"topic": "topic: "}, "default_prompt_name": "topic"} | ''      | ''
        {"prompts": {"topic": "topic: "}, "default_prompt_name": "topic"} | 'own: ' | 'own: '
        {"prompts": {"topic": "topic: "}, "default_prompt_name": null}    |         | ''
        {"prompts": {"topic": null}, "default_prompt_name": "topic"}      |         | ''
        {"default_prompt_name": "query"}                                  |         | ''
        {"default_prompt_name": "topic"}                                  | 'own: ' | 'own: '
        """)
    void theDefaultPromptAppliesUnlessAPrefixIsGiven(String config, String given, String prefix) throws IOException {
        write("config_sentence_transformers.json", config);
        assertThat(SentenceEncoder.forTraining(folder, given).reference().prefix())
                .isEqualTo(prefix);
    }

    @Test
    void anUndefinedDefaultPromptIsRefused() throws IOException {
        write("config_sentence_transformers.json", "{\"default_prompt_name\": \"topic\"}");
        assertThatThrownBy(() -> read(folder).prefix(null)).hasMessageContaining("lacks its default prompt 'topic'");
    }

    @Test
    void poolingWithoutThePromptIsRefusedOnlyWithAPrefix() throws IOException {
        write("1_Pooling/config.json", "{\"pooling_mode\": \"mean\", \"include_prompt\": false}");
        assertThat(read(folder).prefix(null)).isEmpty();
        assertThatThrownBy(() -> read(folder).prefix("query: ")).hasMessageContaining("leaves out the prompt");
        write("config_sentence_transformers.json", "{\"prompts\": {\"a\": \"a: \"}, \"default_prompt_name\": \"a\"}");
        assertThatThrownBy(() -> read(folder).prefix(null)).hasMessageContainingAll("'a: '", "an empty encoder prefix");
        assertThat(read(folder).prefix("")).isEmpty();
    }

    @Test
    void aGraphThatPoolsIsDescribedAsSuch() throws IOException {
        assertThat(read(folder).load().pooling()).isEqualTo("mean pooling");
        TinyEncoder.addPooling(folder);
        assertThat(read(folder).load().pooling()).isEqualTo("pooled by the graph");
        assertThat(encode("goal team bank rain").vector()).containsExactly(0.5f, 0.5f, 0.5f, 0.5f);
    }

    @Test
    void weightsAreFoundInAFolderWithAnEmoji() throws IOException {
        assumeTrue(Charset.forName(System.getProperty("sun.jnu.encoding"))
                .newEncoder()
                .canEncode("🤗"));
        // No other test has this weight, so the encoder is not loaded yet.
        Path named = TinyEncoder.write(folder.resolve("models 🤗"), "input_ids", "last_hidden_state", 7);
        TinyEncoder.moveWeights(named, "model.onnx_data");
        assertThat(read(named).load().encode("goal team").vector())
                .containsExactly(new float[] {0.707107f, 0.707107f, 0, 0}, within(1e-6f));
        assertThat(named.resolve("onnx/model.onnx_data")).exists();
    }

    @Test
    void lowerCasesIfTheFolderSaysSo() throws IOException {
        assertThat(encode("GOAL").vector()).isNotEqualTo(encode("goal").vector());
        write("sentence_bert_config.json", "{\"do_lower_case\": true}");
        assertThat(encode("GOAL").vector()).isEqualTo(encode("goal").vector());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0", "\ud83d", "😀"})
    void anyCharacterIsAccepted(String unknown) {
        assertThat(encode(unknown + " goal").vector())
                .isEqualTo(encode("? goal").vector());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        onnx/model.onnx           | nonsense                                        | model.onnx is damaged
        onnx/model.onnx           | version https://git-lfs.github.com/spec/v1      | git lfs pull
        tokenizer.json            | {"version":                                     | tokenizer.json is damaged
        tokenizer.json            | {}                                              | tokenizer.json is damaged
        tokenizer.json            | {"normalizer": {"precompiled_charsmap": null}}  | invalid precompiled_charsmap
        config.json               | ''                                              | config.json is damaged
        1_Pooling/config.json     | {"pooling_mode": ["cls", "max"]}                | the pooling modes [cls, max]
        modules.json              | [{"type": "models.Dense"}]                      | lacks the layers [Dense]
        modules.json              | [{"type": "models.Pooling", "path": "pooling"}] | config.json is missing
        sentence_bert_config.json | {"max_seq_length": 1}                           | a length limit of 1
        sentence_bert_config.json | {"transformer_task": "fill-mask"}               | the task fill-mask
        sentence_bert_config.json | {"modality_config": {"message": {}}}            | chat template
        sentence_bert_config.json | {"modality_config": {"text": {"method_output_name": "pooler_output"}}} | the output pooler_output
        sentence_bert_config.json | {"processing_kwargs": {"text": {"add_special_tokens": false}}} | option add_special_tokens
        tokenizer_config.json     | {"truncation_side": "left"}                     | truncates the start
        config_sentence_transformers.json | {"model_type": "CrossEncoder"}          | the model type CrossEncoder
        """)
    void aBadFileIsNamed(String file, String content, String message) throws IOException {
        write(file, content);
        assertRefused(message);
    }

    @ParameterizedTest
    @CsvSource({
        "pixel_values, last_hidden_state, 1, its inputs are",
        "input_ids, logits, 1, its outputs are",
        "input_ids, last_hidden_state, NaN, the value NaN"
    })
    void anotherKindOfGraphIsRefused(String input, String output, float weight, String message) throws IOException {
        TinyEncoder.write(folder, input, output, weight);
        assertRefused(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tokenizer.json", "onnx/model.onnx"})
    void aMissingFileGetsTheDownloadCommand(String file) throws IOException {
        Files.delete(folder.resolve(file));
        assertRefused("hf download Xenova/all-MiniLM-L6-v2 onnx/model.onnx --local-dir");
    }

    @Test
    void aTokenizerWithoutItsUnknownTokenIsReported() throws IOException {
        write(
                "tokenizer.json",
                Files.readString(folder.resolve("tokenizer.json")).replace("\"[UNK]\": 0", "\"other\": 0"));
        assertThatThrownBy(() -> encode("unknown")).hasMessageContaining("tokenizer.json is damaged");
    }

    @Test
    void aModelKeepsItsOnnxFileWhenAnotherIsDownloaded() throws IOException {
        String quantized = "onnx/model_quantized.onnx";
        Files.copy(folder.resolve("onnx/model.onnx"), folder.resolve(quantized));
        assertThat(read(folder).graph()).isEqualTo("onnx/model.onnx");
        assertThat(new OnnxEncoders()
                        .readStored(folder, quantized, read(folder).hash())
                        .graph())
                .isEqualTo(quantized);
    }

    @Test
    void theHashCoversWeightsAndSettingsButNoOtherFile() throws IOException {
        write("README.md", "about");
        write("onnx/libonnxruntime.so", "never loaded");
        write("onnx/model.onnx_data", "not named by the graph");
        String stored = "f6ff066ca711afc4c12f145a99f8456a45bd9614e783e7191ed237f195981864";
        assertThat(read(folder).hash()).as("stored models depend on it").isEqualTo(stored);
        TinyEncoder.moveWeights(folder, "weights.bin");
        String withData = read(folder).hash();
        write("onnx/weights.bin", "other weights");
        String withOtherData = read(folder).hash();
        write("sentence_bert_config.json", "{\"max_seq_length\": 12}");
        assertThat(List.of(stored, withData, withOtherData, read(folder).hash()))
                .doesNotHaveDuplicates();
    }

    /** The hash is from release 0.9.0, which gave all these folders a limit of 8 tokens. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        modules.json                      | []
        sentence_bert_config.json         | {"processor_kwargs": {"model_max_length": 9}}
        sentence_bert_config.json         | {"transformer_task": "fill-mask"}
        sentence_xlnet_config.json        | {"max_seq_length": 12, "do_lower_case": true}
        config_sentence_transformers.json | {"truncate_dim": 2}
        config_sentence_transformers.json | damaged
        """)
    void aStoredModelKeepsTheSettingsThatItWasTrainedWith(String file, String content) throws IOException {
        String stored = "f6ff066ca711afc4c12f145a99f8456a45bd9614e783e7191ed237f195981864";
        write("tokenizer_config.json", "{\"model_max_length\": 20}");
        write(file, content);
        EncoderRuntime.Folder found = new OnnxEncoders().readStored(folder, "onnx/model.onnx", stored);
        assertThat(found.hash()).isEqualTo(stored);
        assertThat(found.load().encode("goal goal goal goal goal GOAL bank").vector())
                .containsExactly(new float[] {0.514496f, 0.857493f, 0, 0}, within(1e-6f));
    }

    /** The hash is from release 0.9.0, which left out weights of this name. */
    @Test
    void aStoredHashWithoutTheWeightsStillLoadsEachFoldersOwn() throws IOException {
        String stored = "f18372cba5f09496ae1d9c9f42af4566da57d51d30b2a44eba292dc2a0b06071";
        Path negated = TinyEncoder.write(folder.resolve("negated"), "input_ids", "last_hidden_state", -1);
        for (Path path : List.of(folder, negated)) {
            TinyEncoder.moveWeights(path, "weights.bin");
            EncoderRuntime.Folder found = new OnnxEncoders().readStored(path, "onnx/model.onnx", stored);
            assertThat(found.hash()).isEqualTo(stored).isNotEqualTo(read(path).hash());
            assertThat(found.load().encode("").vector()[0]).isEqualTo(path.equals(negated) ? -1 : 1);
        }
    }

    /** Read the new version's Privacy.md before you change this test. */
    @Test
    void theLibrariesAreThoseWithoutAnUploader() {
        NativeLibraries.load();
        assertThat(OrtEnvironment.getEnvironment().getVersion()).isEqualTo("1.28.0");
        assertThat(getClass().getResource("/ai/djl/util/Ec2Utils.class")).isNull();
    }

    /** The expected values are from Python's tokenizers and onnxruntime, with mean pooling. */
    @ParameterizedTest
    @Tag("slow")
    @Tag("ci")
    @CsvSource(delimiter = '|', textBlock = """
        The ministers agreed on a ceasefire. | 1 | 0.022304 | 0.010188 | -0.014706
        Zürich, Київ and 東京 😀 | 1 | 0.056489 | 0.013055 | 0.012141
        Wheat exports rose. | 100 | -0.001944 | -0.013204 | -0.018905
        """)
    void miniLmGivesTheVectorsOfThePythonLibraries(String text, int repeats, float first, float middle, float last) {
        String real = Objects.requireNonNullElse(System.getenv("PARASIFT_TEST_ENCODER"), "");
        assumeTrue(!real.isEmpty(), "PARASIFT_TEST_ENCODER must name a folder with Xenova/all-MiniLM-L6-v2");
        float[] vector = read(Path.of(real)).load().encode(text.repeat(repeats)).vector();
        assertThat(new float[] {vector[0], vector[191], vector[383]})
                .containsExactly(new float[] {first, middle, last}, within(1e-5f));
    }

    private void write(String file, String content) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), content);
    }

    private void assertRefused(String message) {
        assertThatThrownBy(() -> encode("goal"))
                .isInstanceOf(EncoderException.class)
                .hasMessageContainingAll(folder.toString(), message);
    }

    private EncoderRuntime.Encoding encode(String text) {
        return read(folder).load().encode(text);
    }

    private static EncoderRuntime.Folder read(Path path) {
        return new OnnxEncoders().read(path);
    }
}
