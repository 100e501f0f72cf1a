package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Browser;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.io.internal.write.Csv;

/** Tests how {@code clean} shows its doubts, with a model whose scores are fixed and whose drop label is not spam. */
class DoubtfulParagraphsTest {
    private static final Map<String, Double> LOG_ODDS = Map.of(
            "word:talks",
            -5.0,
            "word:perhaps",
            0.0,
            "word:maybe",
            1.0,
            "word:offer",
            2.0,
            "word:sale",
            3.0,
            "word:casino",
            9.0);
    private static final String STORY = "The talks ended on Monday.";
    private static final String OFFER = "- Tom's \"offer\" costs $HOME `pwd` \\ <more> today!";
    private static final String MAYBE = "@ maybe it's --one\tmore \u202Eliné; or two.";

    @TempDir
    Path root;

    @BeforeEach
    void writeModel() throws IOException {
        Recipe recipe = Recipe.parse("recipe 1\ntokens\nwords orders=1\nweighting tf=binary idf=no norm=none\n");
        Extractor extractor = recipe.compile();
        KeyNames names = extractor.names("talks perhaps maybe offer sale casino");
        long[] keys = names.byKey().keySet().stream().mapToLong(Long::longValue).toArray();
        double[] weights = names.byKey().values().stream()
                .flatMapToDouble(name -> DoubleStream.of(LOG_ODDS.getOrDefault(name, 0.0), 0))
                .toArray();
        Model model = ModelImpl.of(
                LinearEngine.of(recipe, List.of("junk", "news"), Link.SOFTMAX, new double[2], keys, weights));
        ModelFile.write(model.withPolicy(new DecisionPolicy("junk", 0.3, 0.8)), root.resolve("model.psm"));
    }

    @Test
    void theSummaryCountsTheDoubtsThatNoRuleSettles() throws IOException {
        String table = row(STORY, MAYBE, "Perhaps not.", OFFER);
        assertThat(clean(table).err())
                .contains("doubtful  kept 2 paragraphs that may be junk; for a list, use --report FILE.html\n");
        assertThat(report(table)).contains("Doubtful: kept 2 paragraphs that may be junk.");
        assertThat(clean(table, "--keep=maybe", "--drop=perhaps").err()).doesNotContain("doubtful ");
    }

    @Test
    void aModelWithOwnLabelsIsDescribedInThem() throws IOException {
        String table = row(STORY, OFFER) + row(OFFER) + row(STORY, MAYBE);
        String read = "3 articles: kept 2, emptied 1 as junk";
        assertThat(clean(table).err()).contains(read + "\n");
        String text = report(table).replaceAll("(?s)<(style|script)>.*?</\\1>|<[^>]*>", " ");
        assertThat(text)
                .contains(read, "Everything that was removed as junk", "removed entirely as junk")
                .doesNotContainIgnoringCase("boilerplate", "off-topic", "spam", "story", "stories");
    }

    @Test
    void theLikeliestMistakesComeFirst() throws IOException {
        String page = report(row(STORY, "A sale.", "Perhaps not.") + row(STORY, "An offer.", "Maybe so.", "A casino."));
        assertThat(page)
                .containsSubsequence(
                        "<h2>Least certain removals <small>2<",
                        STORY,
                        ">0.88",
                        "Maybe so.",
                        ">0.95",
                        "<h2>Doubtful paragraphs",
                        ">0.73",
                        ">0.50",
                        "<h2>Correct the result",
                        "<h2>All removals <small>3<",
                        "<del>A sale.",
                        "<del>An offer.",
                        "<del>A casino.");
    }

    @Test
    void aRemovalByARuleIsNotUncertain() throws IOException {
        assertThat(report(row(STORY, OFFER), "--drop=offer"))
                .contains("All removals")
                .doesNotContain("Least certain");
    }

    @Test
    void aRuleThatWouldDropTheStoryIsNotOffered() throws IOException {
        String page = report(row("The talks will maybe end in May.", "Maybe end in May.", "Perhaps not."));
        assertThat(page.substring(page.indexOf("<section id=\"doubtful\"")))
                .contains("also in kept text", "too short for a rule")
                .doesNotContain("type=\"checkbox\"");
    }

    @Test
    void theListsAreBoundedWithoutRepeatsAndTheSameForAnyThreadCount() throws IOException {
        String table = IntStream.range(0, 150)
                .mapToObj(i -> row(STORY, OFFER, "Maybe this is line " + i + "."))
                .collect(Collectors.joining());
        assertThat(report(table, "--threads=1"))
                .contains("This list has 1 of 150", "This list has 100 of 150")
                .isEqualTo(report(table, "--threads=3"));
    }

    @Test
    void emptySectionsAreOmitted() throws IOException {
        String page = report(row(STORY));
        assertThat(Pattern.compile("<h2>([^<]*)")
                        .matcher(page)
                        .results()
                        .map(heading -> heading.group(1).strip()))
                .containsExactly("All articles", "Kept articles", "Correct the result");
        assertThat(page).doesNotContain("Doubtful");
        assertThat(report(row(STORY, "A casino."))).doesNotContain("By site", "Most frequently", "<table");
    }

    @Test
    @Tag("slow")
    void theCommandCorrectsTheTickedParagraphs() throws IOException, InterruptedException {
        report(row(STORY, OFFER, MAYBE));
        String command;
        try (Browser browser =
                Browser.open(root, root.resolve("report.html").toUri().toString(), 320, 740)) {
            browser.await("document.readyState === 'complete' && document.getElementById('rescue') !== null");
            browser.click(".doubt [name=keep]");
            browser.click(".doubt [name=drop]");
            browser.reload();
            command = browser.value("document.getElementById('command').textContent");
            assertThat(browser.value("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                    .isEqualTo("0");
            browser.click("#clear");
            assertThat(browser.value("document.getElementById('options').textContent"))
                    .isEmpty();
            assertThat(browser.complaints()).isEmpty();
        }
        Run again = Run.in(root, "", splitByShell(command.substring(command.indexOf(" clean ")) + " --to text"));
        assertThat(again.succeeded().out()).contains(STORY, OFFER).doesNotContain("maybe");
    }

    private Object[] splitByShell(String arguments) throws IOException {
        Path script = Files.writeString(root.resolve("split.sh"), "printf '%s\\n' " + arguments);
        Process shell = new ProcessBuilder("sh", script.toString()).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toArray();
    }

    private static String row(String... paragraphs) {
        return Csv.line(String.join("\n", paragraphs));
    }

    private String report(String rows, String... options) throws IOException {
        Path page = root.resolve("report.html");
        List<String> words = new ArrayList<>(List.of(options));
        words.add("--report=" + page);
        clean(rows, words.toArray(String[]::new));
        return Files.readString(page);
    }

    private Run clean(String rows, String... options) throws IOException {
        Path in = Files.writeString(root.resolve("it's $a table.csv"), "text\n" + rows);
        List<Object> words = new ArrayList<>(List.of("clean", in, "-m", root.resolve("model.psm")));
        words.addAll(List.of(options));
        return Run.in(root, "", words.toArray()).succeeded();
    }
}
