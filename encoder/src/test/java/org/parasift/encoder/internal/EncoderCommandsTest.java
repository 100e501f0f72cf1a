package org.parasift.encoder.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Parasift;
import org.parasift.cli.command.Verbs;
import org.parasift.cli.common.Console;
import org.parasift.cli.output.ModelOutput;
import org.parasift.features.internal.encoder.EncoderReference;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.train.Training;
import org.parasift.train.TrainingResult;

/** Trains on texts that share no word, so that only the encoder can tell their labels. */
class EncoderCommandsTest {
    private static final String NEW_TEXTS = "text\nstriker\nmerger\ndrought\n";

    @TempDir
    Path folder;

    private Path encoder;
    private Path model;

    private record Run(int code, String out, String err) {
        String output() {
            assertThat(code).as(err).isZero();
            return out;
        }

        String refusal(int expected) {
            assertThat(code).as(err).isEqualTo(expected);
            return err;
        }
    }

    @BeforeEach
    void writeEncoder() throws IOException {
        encoder = TinyEncoder.write(folder.resolve("project/encoders/tiny"));
        model = folder.resolve("project/models/own.psm");
    }

    @Test
    void trainingComparesTheCandidatesAndTheModelLabelsUnseenWords() throws IOException {
        assertThat(run(table(), "train", "-", "--encoder", encoder, "-o", model).output())
                .contains("\nchosen    among ", "0 texts truncated");
        assertThat(String.join(
                        "\n", ParagraphClassifier.load(model).model().manifest().values()))
                .contains("recipe encoder\n", "+encoder\n", "recipe texts+vectors\n", "org.tribuo.");
        assertThat(predict().output()).isEqualTo("1\n2\n3\n");
        assertThat(ParagraphClassifier.load(model).classifyText("merger").label())
                .isEqualTo("2");
        ParagraphClassifier classifier = ParagraphClassifier.load(model);
        List<String> texts = table().lines().toList();
        assertThat(classifier.classifyTexts(texts))
                .isEqualTo(texts.stream().map(classifier::classifyText).toList());
        assertThat(classifier.explainText("merger").verdict()).isEqualTo(classifier.classifyText("merger"));
        assertThat(ModelOutput.bytes(ModelFile.read(model))).isEqualTo(Files.readAllBytes(model));
        assertThat(run("goal\n\nbank\n", "clean", "-", "-m", model, "--drop-label=2")
                        .output())
                .contains("goal")
                .doesNotContain("bank");
    }

    @Test
    void aTextGetsSeveralLabels() throws IOException {
        String rows =
                table() + "1;2,goal bank\n1;3,team rain\n2;3,tax fog\n1;2,coach loan\n1;3,match snow\n2;3,debt hail\n";
        run(rows, "train", "-", "--multi-label", "--encoder", encoder, "-o", model)
                .output();
        assertThat(MultiLabelClassifier.load(model).predict("striker drought").labels())
                .containsExactlyInAnyOrder("1", "3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--from-scratch", "--multi-label"})
    void aModelOpensAfterBothHaveMoved(String kind) throws IOException {
        train(kind);
        Path moved = Files.move(folder.resolve("project"), folder.resolve("moved"));
        model = moved.resolve("models/own.psm");
        assertThat(predict().output()).isEqualTo("1\n2\n3\n");

        Path renamed = Files.move(moved.resolve("encoders/tiny"), folder.resolve("renamed"));
        assertThat(predict().refusal(3))
                .contains("encoder tiny", "was not found in", "--encoder DIR")
                .hasLineCount(1);
        assertThat(run("", "inspect", model).output()).contains("encoder = tiny", "encoder.sha256 = ");
        assertThat(predict("--encoder", renamed).output()).isEqualTo("1\n2\n3\n");
        assertThat(run(table(), "compare", model, model, "-", "--encoder", renamed)
                        .output())
                .contains("same prediction");
    }

    @Test
    void aDifferentEncoderIsRefused() throws IOException {
        train();
        TinyEncoder.write(encoder, "input_ids", "last_hidden_state", 2);
        assertThat(predict().refusal(3)).contains("different or damaged", "download that encoder again");
        assertThatThrownBy(() -> ParagraphClassifier.load(model)).isInstanceOf(ModelFormatException.class);
        Path right = TinyEncoder.write(folder.resolve("right"));
        assertThat(ParagraphClassifier.load(model, right).classifyText("merger").label())
                .isEqualTo("2");
    }

    @Test
    void anEncoderThatComputesOtherVectorsIsRefused() {
        EncoderReference own = SentenceEncoder.forTraining(encoder, "").reference();
        SentenceEncoder stored = new SentenceEncoder(new EncoderReference(
                own.folder(), own.graph(), own.hash(), "", new float[] {0, 1, 0, 0}, own.centre()));
        assertThatThrownBy(() -> stored.open(List.of())).hasMessageContaining("other vectors than in training");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--from-scratch", "--multi-label"})
    void truncatedRowsAreCountedWithTheStoredPrefix(String kind) {
        train(kind, "--encoder-prefix=query: ");
        String rows = "label,text\n2,bank loan tax debt\n" + "1,goal team coach match league\n".repeat(2);
        String count = "2 texts truncated to the encoder's limit of 8 tokens";
        assertThat(run(rows, "predict", "-", "--from=csv", "-m", model).err()).contains(count);
        assertThat(run(rows, "evaluate", "-", "-m", model).err()).contains(count);
    }

    @Test
    void aRowsResultDependsNeitherOnItsNeighboursNorOnTheThreads() {
        train();
        String alone = run("text\ngoal tax\n", "predict", "-", "--from=csv", "-m", model, "--threads=1")
                .output();
        String rows = "text\n" + "goal tax\nrain snow fog hail bank\n".repeat(500);
        assertThat(run(rows, "predict", "-", "--from=csv", "-m", model, "--threads=4")
                        .output()
                        .lines()
                        .distinct())
                .hasSize(3)
                .containsAll(alone.lines().toList());
    }

    @Test
    void eachDistinctTextIsEncodedOnce() {
        SentenceEncoder own = SentenceEncoder.forTraining(encoder, "");
        List<Integer> totals = new ArrayList<>();
        own.fit(List.of("goal", "go\u00adal ", "bank", " "), (done, total) -> totals.add(total));
        own.encodeAll(List.of("bank", "rain"), (done, total) -> totals.add(total));
        assertThat(totals).containsExactly(2, 2, 1);
    }

    @Test
    void optionsThatDoNotApplyAreRefused() {
        assertThat(run(table(), "train", "-", "--encoder-prefix=x").refusal(2)).contains("requires --encoder");
        assertThat(run(table(), "train", "-", "--encoder", encoder, "--vectors=built-in")
                        .refusal(2))
                .contains("cannot be combined");
    }

    @Test
    void javaTrainsTheModelOfTheCommandLine() throws IOException {
        Path table = Files.writeString(folder.resolve("table.csv"), table());
        run("", "train", table, "--encoder", encoder, "-o", model).output();
        TrainingResult result = Training.of(table).encoder(encoder).run();

        assertThat(result.classifier().classifyText("merger").label()).isEqualTo("2");
        assertThat(ModelOutput.bytes(result.model())).isEqualTo(Files.readAllBytes(model));
    }

    private static String table() {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int label = 1; label <= 3; label++) {
            for (String word : TinyEncoder.WORDS.get(label).subList(0, 8)) {
                rows.append(label + "," + word + "\n");
            }
        }
        return rows.toString();
    }

    private void train(Object... more) {
        run(
                        table(),
                        Stream.concat(
                                        Stream.of(
                                                "train",
                                                "-",
                                                "--recipe=words",
                                                "--encoder=" + encoder,
                                                "--output=" + model),
                                        Stream.of(more))
                                .toArray())
                .output();
    }

    private Run predict(Object... more) {
        return run(
                NEW_TEXTS,
                Stream.concat(
                                Stream.of("predict", "-", "--from=csv", "--to=labels", "--model=" + model),
                                Stream.of(more))
                        .toArray());
    }

    private Run run(String input, Object... arguments) {
        String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new RecordOutput(out, "standard output"),
                err,
                folder,
                Console.Terminal.NONE,
                false);
        int code = Parasift.run(console, List.of(Verbs.verb(words[0], console)), words);
        return new Run(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
