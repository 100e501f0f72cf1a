package org.parasift.cli.command.help;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;
import org.parasift.cli.command.Verbs;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.ExitCode;

/** What the program says of itself: help, manual pages, completion. */
class HelpTest {
    @TempDir
    Path root;

    static Stream<String> verbs() {
        return Verbs.NAMES.stream();
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void everyVerbHasHelpWithExamplesAndAManualPage(String verb) throws Exception {
        assertThat(Run.in(root, "", "--help").out()).containsPattern("(?m)^  " + verb + " +[A-Z]");
        Run page = Run.in(root, "", "man", verb);
        assertThat(page.code()).isZero();
        assertThat(page.out())
                .startsWith(".TH PARASIFT\\-" + escaped(verb).toUpperCase(java.util.Locale.ROOT) + " 1 ")
                .contains(
                        "\n.SH NAME\nparasift\\-" + escaped(verb) + " \\- ",
                        "\n.SH EXAMPLES\n.nf\n",
                        "\n.SH EXIT STATUS\n")
                .doesNotContain("%%");
        Path groff = Path.of("/usr/bin/groff");
        if (Files.isExecutable(groff)) {
            Path file = Files.writeString(root.resolve("page.1"), page.out());
            Run set = process(List.of(groff.toString(), "-man", "-Tutf8", "-ww", file.toString()));
            assertThat(set.err()).as("what groff warns of").isEmpty();
            assertThat(set.out()).contains("parasift-" + verb);
        }
        if (!verb.equals("bench") && !verb.equals("spark")) {
            Run help = Run.in(root, "", verb, "--help");
            assertThat(help.code()).isZero();
            assertThat(help.out())
                    .contains("Usage: parasift " + verb, "\nExamples:\n  ", "\nOptions:\n")
                    .doesNotContain("\u001B[", "%%");
            assertThat(help.err()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void topicsAreNeverCalledSubjects(String verb) {
        assertThat(Run.in(root, "", "help", verb).succeeded().out()).doesNotContainIgnoringCase("subject");
    }

    @Test
    void trainSaysWhereItWritesByDefault() {
        assertThat(Run.in(root, "", "train", "--help").out().replaceAll("\\s+", " "))
                .contains("in the checkout, from any working directory");
    }

    @Test
    void commonOptionsComeBeforeTheGroups() {
        assertThat(Run.in(root, "", "clean", "--help").out())
                .containsSubsequence(
                        "\nOptions:\n  -o, --output",
                        "--removed=",
                        "\nPhrase rules:\n",
                        "--keep=",
                        "\nColumn names:\n",
                        "--text-column=",
                        "--help");
    }

    @Test
    void theProgramHasAManualPageOfItsVerbs() {
        String page = Run.in(root, "", "man").out();
        verbs().forEach(verb -> assertThat(page).contains("\n.TP\n.B " + escaped(verb) + "\n"));
        Run none = Run.in(root, "", "man", "frobnicate");
        assertThat(none.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(none.err()).contains("no command 'frobnicate' (expected one of clean, ");
    }

    @Test
    void helpOfAVerbIsWhatTheVerbSays() {
        assertThat(Run.in(root, "", "help", "clean").out())
                .isEqualTo(Run.in(root, "", "clean", "--help").out())
                .startsWith("Usage: parasift clean");
        assertThat(Run.in(root, "", "help").out())
                .isEqualTo(Run.in(root, "", "--help").out());
        Run none = Run.in(root, "", "help", "claen");
        assertThat(none.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(none.err()).contains("no command 'claen' (did you mean clean? ");
    }

    @Test
    void benchIsListedAndSaysWhereItIs() {
        Run run = Run.in(root, "", "bench", "tokenizers", "--quick");
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains("start them with ./parasift bench").hasLineCount(1);
    }

    @Test
    void sparkIsListedAndSaysWhereItIs() {
        Run run = Run.in(root, "", "spark", "crawl", "classified", "--resume");
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains("start it with ./parasift spark").hasLineCount(1);
    }

    @Test
    void nothingAskedIsWrongUsageAndTheVersionIsKnown() {
        assertThat(Run.in(root, "").code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(Run.in(root, "").err()).contains("Usage: parasift");
        assertThat(Run.in(root, "", "--version").out()).startsWith("parasift ");
    }

    @Test
    void helpIsColouredOnATerminalOnly() {
        Run run = Run.on(new Console.Terminal(true, false), root, "", "classify", "--help");
        assertThat(run.out()).contains("\u001B[");
    }

    @Test
    void bashCompletesVerbsAndOptions() throws Exception {
        Path bash = Path.of("/bin/bash");
        assumeTrue(Files.isExecutable(bash), "needs bash");
        Path script = Files.writeString(
                root.resolve("completion"),
                Run.in(root, "", "completion", "bash").out());
        assertThat(completed(script, "parasift", "cl"))
                .contains("classify", "clean")
                .doesNotContain("train");
        assertThat(completed(script, "parasift", "classify", "--res")).contains("--resume");
        assertThat(completed(script, "parasift", "clean", "--to", "")).containsIgnoringCase("jsonl");
        assertThat(completed(script, "parasift", "classify", "--to", "j")).contains("jsonl");
        assertThat(completed(script, "parasift", "classify", "--from", "w")).contains("warc");
        Run zsh = Run.in(root, "", "completion", "zsh");
        assertThat(zsh.out()).startsWith("autoload -U +X compinit").contains("complete -F _complete_parasift");
        assertThat(Run.in(root, "", "completion", "csh").code()).isEqualTo(ExitCode.WRONG_USAGE);
    }

    @Test
    void fishCompletesVerbsOptionsAndValues() throws Exception {
        String script = Run.in(root, "", "completion", "fish").out();
        assertThat(script.lines())
                .contains("complete -c parasift -n '__fish_use_subcommand' -f -a classify"
                        + " -d 'Writes a prediction for every paragraph'")
                .anyMatch(line -> line.startsWith("complete -c parasift -n '__fish_seen_subcommand_from classify' -l to"
                        + " -x -a 'csv jsonl text labels tsv json' -d 'csv, tsv, jsonl, json, text, or labels"))
                .allMatch(line -> line.startsWith("complete -c parasift -n '") && line.endsWith("'"));
        Path fish = Path.of("/usr/bin/fish");
        if (Files.isExecutable(fish)) {
            Path file = Files.writeString(root.resolve("parasift.fish"), script);
            String ask = "source '" + file + "'; complete -C 'parasift classify --to j'";
            assertThat(process(List.of(fish.toString(), "-c", ask)).out()).contains("jsonl");
        }
    }

    @Test
    void zshReadsTheScript() throws Exception {
        Path zsh = Stream.of("/bin/zsh", "/usr/bin/zsh")
                .map(Path::of)
                .filter(Files::isExecutable)
                .findFirst()
                .orElse(Path.of("zsh"));
        assumeTrue(Files.isExecutable(zsh), "needs zsh");
        Path script = Files.writeString(
                root.resolve("completion"),
                Run.in(root, "", "completion", "zsh").out());
        String setUp = "ZDOTDIR='" + root + "'; source '" + script + "'; print -r -- $_comps[parasift]";
        Run run = process(List.of(zsh.toString(), "-f", "-c", setUp));
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("_bash_complete", "_complete_parasift");
    }

    private static String escaped(String roff) {
        return roff.replace("-", "\\-");
    }

    private String completed(Path script, String... words) throws Exception {
        StringBuilder line = new StringBuilder("compopt() { :; }; source '" + script + "'; COMP_WORDS=(");
        for (String word : words) {
            line.append('\'').append(word).append("' ");
        }
        line.append("); COMP_CWORD=").append(words.length - 1);
        line.append("; _complete_parasift; printf '%s\\n' \"${COMPREPLY[@]}\"");
        Run run = process(List.of("/bin/bash", "-c", line.toString()));
        assertThat(run.err()).isEmpty();
        return run.out();
    }

    private Run process(List<String> words) throws IOException, InterruptedException {
        Path out = root.resolve("out");
        Path err = root.resolve("err");
        int code = new ProcessBuilder(words)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start()
                .waitFor();
        return new Run(
                code, Files.readString(out, StandardCharsets.UTF_8), Files.readString(err, StandardCharsets.UTF_8));
    }
}
