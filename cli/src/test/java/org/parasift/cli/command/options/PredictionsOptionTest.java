package org.parasift.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;

class PredictionsOptionTest {
    @TempDir
    Path folder;

    private Path data;
    private Path model;
    private Path predictions;

    /** Writes 40 rows, of which {@code row-7} has the wrong label. */
    @BeforeEach
    void writeData() throws IOException {
        StringBuilder rows = new StringBuilder("id,text,label\n");
        for (int i = 0; i < 40; i++) {
            String text = (i % 2 == 0 ? "the team scored goal " : "the minister signed treaty ") + i;
            rows.append("row-" + i + "," + text + (i % 2 == 0 || i == 7 ? ",sport\n" : ",world\n"));
        }
        data = Files.writeString(folder.resolve("data.csv"), rows);
        model = folder.resolve("topics.psm");
        predictions = folder.resolve("checked.csv");
    }

    private Run train(Path input, Object... options) {
        Stream<Object> words = Stream.of("train", input, "--recipe", "words", "-o", model);
        return Run.in(folder, "", Stream.concat(words, Stream.of(options)).toArray());
    }

    @Test
    void aWrongLabelComesFirstAndCanBeCorrectedInPlace() throws IOException {
        Path report = folder.resolve("report.html");
        train(data, "--predictions", predictions, "--report", report).succeeded();
        assertThat(Files.readAllLines(predictions))
                .hasSize(41)
                .element(1)
                .asString()
                .startsWith("row-7,the minister signed treaty 7,sport,world,0.");
        assertThat(report).content().contains("<p class=\"where\">row-7</p>");

        Files.writeString(predictions, Files.readString(predictions).replace(",sport,world,", ",world,world,"));
        Run again = train(predictions, "--predictions", folder.resolve("again.csv"));
        assertThat(again.succeeded().out() + again.err()).contains("40 rows, 0 errors");
    }

    @Test
    void aMultiLabelModelListsItsErrorsToo() throws IOException {
        train(data, "--multi-label", "--predictions", predictions).succeeded();
        assertThat(Files.readAllLines(predictions))
                .hasSize(41)
                .element(1)
                .asString()
                .startsWith("row-7,");
    }

    @Test
    void evaluateLeavesOutTheTrainingTexts() throws IOException {
        train(data).succeeded();
        Path test = Files.writeString(folder.resolve("test.csv"), """
                text,label
                a goal for the team,sport
                the team scored goal 2,sport
                the minister has signed,sport
                """);
        Run.in(folder, "", "evaluate", test, "-m", model, "--predictions", predictions)
                .succeeded();
        assertThat(Files.readAllLines(predictions))
                .map(line -> line.substring(0, line.indexOf(',')))
                .containsExactly("id", test + ":4", test + ":2");
    }

    @ParameterizedTest
    @CsvSource({"data.csv, would overwrite the input", "checked.xlsx, cannot write this format"})
    void aBadNameIsRefusedBeforeTraining(String name, String message) {
        Run run = train(data, "--predictions", folder.resolve(name));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains(message);
        assertThat(model).doesNotExist();
    }
}
