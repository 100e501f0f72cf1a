package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.output.Console;

/** On a terminal, {@code train} puts the result and the next command on the first screen. */
class TrainHeadlineTest {
    private static final Console.Terminal OUTPUT = new Console.Terminal(true, false);
    private static final Console.Terminal MESSAGES = new Console.Terminal(false, true);
    private static final String SCORE = "[01]\\.\\d{3}";

    @TempDir
    Path root;

    @Test
    @Tag("slow")
    @Tag("ci")
    void theResultOfFineTuningFitsOnOneScreenAndAPipeGetsAllScores() {
        Path model = root.resolve("own.psm");
        String shown = train(OUTPUT, "", Run.SEEDS, "-o", model).out();
        assertThat(shown.lines()).hasSizeLessThan(20);
        assertThat(shown)
                .containsPattern("\nfine-tuned +1.000 +1.000\nfrom scratch +" + SCORE + " +" + SCORE + "\nbuilt-in ")
                .contains("chosen    fine-tuned: its spam F1 is higher than from scratch\n")
                .contains("gain      none: built-in scores the same on held-out articles\n")
                .endsWith("use it    parasift clean FILE -m " + model + "\n");
        assertThat(train(MESSAGES, "", Run.SEEDS, "-o", model).out())
                .contains("actual \\ predicted")
                .contains(
                        shown.lines().filter(line -> !line.startsWith("more  ")).toList());
    }

    @Test
    @Tag("slow")
    void articlesThatTrainedTheStartingModelGiveNoScore() {
        Path first = root.resolve("first.psm");
        train(Console.Terminal.NONE, "", Run.SEEDS, "-o", first);
        assertThat(train(OUTPUT, "", Run.SEEDS, "-m", first, "-o", root.resolve("second.psm"))
                        .out())
                .containsPattern("\nfine-tuned +- +-\n")
                .doesNotContain("gain  ");
    }

    @Test
    void aModelFromScratchLeadsWithBothF1Scores() {
        assertThat(headline("", Run.SEEDS, "--trainer=logistic", "-o", root.resolve("m.psm")))
                .containsPattern("^result    label F1 " + SCORE + ", spam F1 " + SCORE + ", accuracy " + SCORE);
    }

    @Test
    void singleTextsLeadWithMacroF1AndAccuracy() {
        Path model = root.resolve("my model.psm");
        assertThat(headline(table("world"), "-", "--recipe=words", "-o", model))
                .startsWith("result    macro F1 1.000, accuracy 1.000")
                .endsWith("use it    parasift predict FILE -m '" + model + "'\n\n");
    }

    @Test
    void severalLabelsLeadWithTheAverages() {
        assertThat(headline(table("world;law"), "-", "--multi-label", "--recipe=words", "-o", root.resolve("m.psm")))
                .startsWith("result    micro F1 1.000, macro F1 1.000")
                .contains("use it    parasift predict FILE -m ");
    }

    @Test
    void aTribuoModelIsNotOfferedToACommand() {
        Path config = Run.PROJECT.resolve("train/configs/sgd.xml");
        assertThat(headline(table("world"), "-", "--trainer-config", config, "-o", root.resolve("m.tribuo")))
                .contains("m.tribuo with Tribuo's Model.deserializeFromFile")
                .doesNotContain("parasift predict");
    }

    @Test
    void aModelOnStandardOutputMovesTheHeadlineToTheMessages() {
        Object[] words = {"-", "--recipe=words", "-o", "-"};
        Run run = train(MESSAGES, table("world"), words);
        assertThat(run.err()).contains("result    macro F1").doesNotContain("use it");
        Run redirected = train(OUTPUT, table("world"), words);
        assertThat(redirected.err()).doesNotContain("result    ");
        assertThat(redirected.out()).isEqualTo(run.out());
    }

    /** Returns what a terminal gets before the output that a pipe gets. */
    private String headline(String input, Object... arguments) {
        String piped = train(MESSAGES, input, arguments).out();
        String shown = train(OUTPUT, input, arguments).out();
        assertThat(piped).startsWith("data      ").contains("\nmethod    ");
        assertThat(shown).startsWith("result    ").endsWith(piped);
        return shown.substring(0, shown.length() - piped.length());
    }

    private Run train(Console.Terminal terminal, String input, Object... arguments) {
        List<Object> words = new ArrayList<>(List.of("train"));
        words.addAll(List.of(arguments));
        return Run.on(terminal, root, input, words.toArray()).succeeded();
    }

    private static String table(String secondLabel) {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int i = 0; i < 20; i++) {
            rows.append(i % 2 == 0 ? "sport,the team scored goal " : secondLabel + ",the minister signed treaty ")
                    .append(i)
                    .append('\n');
        }
        return rows.toString();
    }
}
