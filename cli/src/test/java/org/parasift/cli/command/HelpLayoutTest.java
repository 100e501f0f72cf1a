package org.parasift.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.output.RecordOutput;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** What {@code -h} and {@code --help} show, and in which order, on a terminal with 80 columns. */
class HelpLayoutTest {
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final Pattern OPTION = Pattern.compile("(?<= )--?[a-z][a-z-]*");

    @TempDir
    Path root;

    /** Leaves out the separate programs, which print their own help. */
    static Stream<String> commands() {
        return Verbs.NAMES.stream().filter(name -> !name.equals("bench") && !name.equals("spark"));
    }

    /** The empty name stands for the program. */
    static Stream<String> programAndCommands() {
        return Stream.concat(Stream.of(""), commands());
    }

    @ParameterizedTest
    @MethodSource("programAndCommands")
    void shortHelpFitsOnOneScreenAndPointsToTheFullHelp(String command) {
        List<String> lines = help(command + " -h").lines().toList();
        assertThat(lines).hasSizeLessThanOrEqualTo(40).allMatch(line -> line.length() <= 80);
        assertThat(lines).last().asString().contains("'" + ("parasift " + command).strip() + " --help'");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shortExamplesAreNotWrappedAndUseOnlyTheOptionsShown(String command) {
        String help = help(command + " -h");
        List<String> shown = options(help.substring(0, help.indexOf("\nExamples:\n")));
        List<String> examples = section(help, "Examples");
        assertThat(examples).isNotEmpty().allMatch(line -> line.startsWith("  ") && line.contains("parasift "));
        assertThat(examples.stream()
                        .filter(line -> line.startsWith("  parasift " + command + " "))
                        .flatMap(line -> options(line.replaceFirst("\\|.*", "")).stream()))
                .allMatch(shown::contains);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shortHelpShowsEveryRequiredOption(String command) {
        OutputStream nowhere = OutputStream.nullOutputStream();
        Console console = new Console(new RecordOutput(nowhere, "nothing"), nowhere, root);
        List<String> required = new CommandLine(Verbs.verb(command, console))
                .getCommandSpec().options().stream()
                        .filter(OptionSpec::required)
                        .map(OptionSpec::longestName)
                        .toList();
        assertThat(options(String.join("\n", section(help(command + " -h"), "Common options"))))
                .containsAll(required);
    }

    @ParameterizedTest
    @CsvSource({
        "clean, --any-topic --topic-threshold --output --out-dir --text-column --report --model",
        "train, --any-topic --topic-threshold --output --text-column --label-column --drop-label --model"
    })
    void shortHelpListsWhatMostUsersNeed(String command, String needed) {
        assertThat(options(String.join("\n", section(help(command + " -h"), "Common options"))))
                .contains(needed.split(" ", -1));
    }

    @Test
    void onlyTheFullHelpOfTrainHasTheDetailsOfItsMethods() {
        String[] details = {"clearly worse than the starting model", "correct the topic filter", "20,000 rows"};
        assertThat(unwrapped(help("train --help"))).contains(details);
        assertThat(unwrapped(help("train -h")))
                .contains("fine-tune the built-in model", "trained from scratch")
                .doesNotContain(details);
    }

    @Test
    void onlyTheFullHelpHasRareOptionsAliasesAndDetails() {
        String[] details = {"--largest-ratio", "--text-field", "A name ending in .gz", "byte for byte"};
        assertThat(unwrapped(help("clean --help"))).contains(details);
        assertThat(unwrapped(help("clean -h")))
                .contains("-o, --output=FILE Output file, created when the run completes (default: standard output).")
                .doesNotContain(details);
    }

    @ParameterizedTest
    @CsvSource({
        "clean missing.txt --any-topic -h, clean -h",
        "clean -hV,                        clean -h",
        "clean missing.txt --help,         clean --help",
        "help clean,                       clean --help"
    })
    void theFullHelpIsShownOnlyIfAskedFor(String line, String equivalent) {
        assertThat(help(line)).isEqualTo(help(equivalent));
    }

    @Test
    void noArgumentsGiveTheShortHelp() {
        assertThat(Run.in(root, "").err()).isEqualTo(Run.in(root, "", "-h").out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "--help", "clean -h", "clean --help", "help spark"})
    void theFirstLinesSayThatArticlesAreEmptied(String line) {
        assertThat(firstLines(help(line)))
                .contains("articles that are not about geopolitics are emptied", "--any-topic");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "--help"})
    void theFirstLinesSayThatTheProgramClassifiesText(String line) {
        assertThat(firstLines(help(line))).contains("Classifies text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classify", "explain", "label", "evaluate", "compare", "tune"})
    void otherCommandsThatApplyTheTopicFilterSaySoFirst(String command) {
        for (String option : List.of(" -h", " --help")) {
            assertThat(firstLines(help(command + option))).contains("not about geopolitics", "--any-topic");
        }
    }

    @Test
    void manualPagesMentionTheTopicFilterAfterTheirSummary() {
        assertThat(help("man"))
                .contains(
                        "\nparasift \\- Classifies text with your own labels, and removes boilerplate from scraped news\n",
                        "geopolitics");
        assertThat(help("man clean")).contains("not about geopolitics are emptied");
    }

    @Test
    void commandsAreGroupedByTask() {
        String help = help("--help");
        assertThat(help)
                .containsSubsequence(
                        "\nClean articles:\n  clean ",
                        "\nTrain and use your own models:\n  train ",
                        "\nLabel training data:\n  label ",
                        "\nEvaluate models:\n  evaluate ",
                        "\nGet help:\n  help ")
                .doesNotContain("Other commands");
        assertThat(help("-h")).contains("\nClean articles:\n  clean ").doesNotContain("Get help", "Exit codes");
    }

    @Test
    void theHelpOptionDescribesBothOfItsNames() {
        assertThat(unwrapped(help("clean --help")))
                .contains("-h, --help Show a summary (-h) or the full help (--help)");
    }

    @Test
    void generatedIdsAreDescribedAsRecordNumbers() {
        assertThat(unwrapped(help("clean --help"))).contains("the file name and record number");
    }

    private String help(String line) {
        Object[] words = line.strip().split(" ", -1);
        Run run = Run.on(new Console.Terminal(true, false, 80), root, "", words).succeeded();
        assertThat(run.err()).isEmpty();
        return COLOUR.matcher(run.out()).replaceAll("");
    }

    /** Returns the lines between a heading and the next blank line. */
    private static List<String> section(String help, String heading) {
        return help.lines()
                .dropWhile(line -> !line.equals(heading + ":"))
                .skip(1)
                .takeWhile(line -> !line.isBlank())
                .toList();
    }

    private static List<String> options(String text) {
        return OPTION.matcher(text).results().map(MatchResult::group).toList();
    }

    private static String firstLines(String help) {
        return unwrapped(String.join("\n", help.lines().limit(6).toList()));
    }

    private static String unwrapped(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
