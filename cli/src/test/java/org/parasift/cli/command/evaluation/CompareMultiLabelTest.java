package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;

class CompareMultiLabelTest {
    @TempDir
    Path root;

    @Test
    void aModelWithSwappedLabelsLoses() throws IOException {
        Path swapped = train("swapped.psm", rows("dry", "wet", "a"));
        Path right = train("right.psm", rows("wet", "dry", "a"));
        Run run = Run.in(root, rows("wet", "dry", "b"), "compare", swapped, right, "-", "--json", "-")
                .succeeded();
        JsonNode result = new ObjectMapper().readTree(run.out());
        assertThat(result.at("/f1/a").asDouble()).isEqualTo(0.5);
        assertThat(result.at("/f1/b").asDouble()).isEqualTo(1);
        assertThat(result.at("/averagePrecision/a").asDouble()).isCloseTo(2.0 / 3, within(1e-9));
        assertThat(result.at("/onlyB").asInt()).isEqualTo(16);
        assertThat(result.at("/sentence").asText())
                .startsWith("B is better than A")
                .contains("micro F1");

        assertThat(Run.in(root, rows("wet", "dry", "a"), "compare", swapped, right, "-")
                        .out())
                .contains("Undecided: A was trained on standard input; B was trained on");
        assertThat(Run.in(root, "", "compare", "built-in", right, "-").err()).contains("compare it with another one");
    }

    private Path train(String name, String rows) {
        Run.in(root, rows, "train", "-", "--multi-label", "--recipe", "words", "-o", root.resolve(name))
                .succeeded();
        return root.resolve(name);
    }

    private static String rows(String rain, String sun, String place) {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (char town = 'a'; town < 'i'; town++) {
            rows.append(rain + ",rain x" + place + town + "\n");
            rows.append(sun + ",sun y" + place + town + "\n");
            rows.append("wet;dry,rain sun z" + place + town + "\n");
        }
        return rows.toString();
    }
}
