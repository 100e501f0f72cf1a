package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;

class WorstMistakesTest {
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");

    @TempDir
    Path folder;

    private String evaluate(String training, String rows, String option) throws IOException {
        Path model = folder.resolve("model.psm");
        Run.in(folder, "", "train", EXAMPLES.resolve(training), option, "-o", model)
                .succeeded();
        Path test = Files.writeString(folder.resolve("test.csv"), "label,text\n" + rows);
        return Run.in(folder, "", "evaluate", test, "-m", model).succeeded().out();
    }

    @Test
    void theMostConfidentMistakesAreListedWithTheirLines() throws IOException {
        String rows = "sport,The striker scored twice in a cup final\n"
                + "science,A match\n".repeat(6)
                + "business,\"The striker scored twice\nin a cup final\"\n";

        assertThat(evaluate("sections.csv", rows, "--seed=1"))
                .containsPattern(
                        "The worst mistakes \\(5 of 7\\).*\n.*test.csv:9: is business, predicted sport \\((0.9\\d+|1.000)\\)\n"
                                + "    'The striker scored twice in a cup final'\n.*test.csv:3: is science")
                .doesNotContain("test.csv:2:", "test.csv:8:");
    }

    @Test
    void aMultiLabelMistakeNamesOneLabel() throws IOException {
        String rows =
                "weather,The heatwave will last until Friday\nweather;economy,Heavy rain and storms are forecast\n";

        assertThat(evaluate("tags.csv", rows, "--multi-label"))
                .contains("The worst mistakes (1 of 1)", "test.csv:3: missed economy (0.");
    }
}
