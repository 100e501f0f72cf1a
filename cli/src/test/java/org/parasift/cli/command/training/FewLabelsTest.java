package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;

/** Tests the default settings of {@code train} for small data, and {@code --vectors}. */
class FewLabelsTest {
    private static final String ROWS = """
            label,text
            a,The striker scored twice in the final
            a,Their goalkeeper saved a late penalty
            a,Fans cheered as the coach lifted the trophy
            a,A tennis champion won in straight sets
            a,Sprinters broke the Olympic record
            b,Shares fell after weak quarterly earnings
            b,Central bankers raised interest rates
            b,Investors sold bonds as inflation rose
            b,The retailer reported higher profits
            b,A merger of two lenders was approved
            """;

    @TempDir
    Path root;

    private Run train(String rows, String... options) {
        Stream<Object> command = Stream.of("train", "-", "-o", root.resolve("m.psm"));
        Run run = Run.in(root, rows, Stream.concat(command, Stream.of(options)).toArray());
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private String labels(String lines) {
        return Run.in(root, lines, "classify", "-", "-m", root.resolve("m.psm"), "--from", "lines", "--to", "labels")
                .out();
    }

    @Test
    void theDefaultRunClassifiesUnseenWordsByMeaning() {
        assertThat(train(ROWS).out()).contains("recipe    texts+vectors, with vectors of length 1.0\n");
        assertThat(labels("basketball playoffs\nstock market dividends\nFu\u00dfballspiel\n"))
                .isEqualTo("a\nb\na\n");
    }

    @Test
    void labelNamesCountAsExamples() {
        train("label,text\nFood,qqq\nFood,zzz\nSpaceFlight,xxx\nSpaceFlight,jjj\n", "--vectors", "built-in");
        assertThat(labels("rocket astronauts orbit\ntasty soup recipe\n")).isEqualTo("SpaceFlight\nFood\n");
    }

    @Test
    void everyPrintedRecipeNameIsAccepted() {
        String out = train(ROWS).out()
                + train(ROWS, "--trainer", "logistic", "--trainer", "naive-bayes")
                        .out();
        List<String> names = Pattern.compile("recipe +([^\\s,]+)")
                .matcher(out)
                .results()
                .map(name -> name.group(1))
                .distinct()
                .toList();
        assertThat(names).containsExactly("texts+vectors", "texts");
        names.forEach(name -> train(ROWS, "--recipe", name, "--trainer", "naive-bayes"));
    }

    @Test
    void aUsersVectorsAreStoredInTheModel() throws IOException {
        Path vectors =
                Files.writeString(root.resolve("own.vec"), "4 2\nalpha 1 0\naleph 1 0.1\nomega 0 1\ntav 0.1 1\n");
        train("label,text\n1,alpha one\n1,alpha two\n2,omega six\n2,omega ten\n", "--vectors", vectors.toString());
        Files.delete(vectors);
        assertThat(labels("aleph\ntav\n")).isEqualTo("1\n2\n");
    }

    @Test
    void aStrayFullStopIsNoClassAndUselessVectorsAreReported() throws IOException {
        Path vectors = Files.writeString(root.resolve("tagged.vec"), "goal_NOUN 1 0\ntreaty_NOUN 0 1\n");
        String rows =
                "label,text\nsport,goal one\nsport,goal two\nsport.,goal six\nworld,treaty one\nworld,treaty two\n";
        Run run = Run.in(root, rows, "train", "-", "--vectors", vectors, "-o", root.resolve("tagged.psm"));
        assertThat(run.err()).contains("label 'sport.', read as 'sport'", "tagged.vec: the vectors cover only 0%");
    }
}
